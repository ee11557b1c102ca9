package org.mesohub.node.web;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A headless Chromium with one page, spoken to by its DevTools protocol. */
final class Browser implements AutoCloseable {
  private static final long PATIENCE_S = 120;
  private static final long LOOK_AGAIN_MS = 100;

  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<Integer, CompletableFuture<JsonObject>> answers = new ConcurrentHashMap<>();
  private final List<String> complaints = new ArrayList<>();
  private final AtomicInteger calls = new AtomicInteger();
  private final Process process;
  private final WebSocket socket;

  /** Where Chromium is: of the environment's MESOHUB_CHROMIUM, else on the path. */
  static Optional<Path> find() {
    String named = System.getenv("MESOHUB_CHROMIUM");
    if (named != null) {
      return Optional.of(Path.of(named));
    }
    for (String folder : System.getenv("PATH").split(File.pathSeparator, -1)) {
      for (String name : List.of("chromium", "chromium-browser", "google-chrome")) {
        Path file = Path.of(folder, name);
        if (Files.isExecutable(file)) {
          return Optional.of(file);
        }
      }
    }
    return Optional.empty();
  }

  Browser(Path chromium, Path profile) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                chromium.toString(),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--window-size=1280,800",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox"); // it does not start otherwise
    }
    command.add("about:blank");
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    socket = client.newWebSocketBuilder().buildAsync(page(profile), new Listener()).join();
    call("Runtime.enable", new JsonObject());
    call("Log.enable", new JsonObject());
    call("Page.enable", new JsonObject());
  }

  private URI page(Path profile) throws Exception {
    Path port = profile.resolve("DevToolsActivePort");
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
    while (System.nanoTime() < end && process.isAlive()) {
      if (Files.exists(port) && !Files.readAllLines(port).isEmpty()) {
        var list = URI.create("http://127.0.0.1:" + Files.readAllLines(port).get(0) + "/json/list");
        try {
          HttpResponse<String> pages =
              client.send(
                  HttpRequest.newBuilder(list).build(), HttpResponse.BodyHandlers.ofString());
          for (Object target : new JsonArray(pages.body())) {
            if (((JsonObject) target).getString("type").equals("page")) {
              return URI.create(((JsonObject) target).getString("webSocketDebuggerUrl"));
            }
          }
        } catch (IOException e) {
          // it does not listen yet
        }
      }
      Thread.sleep(LOOK_AGAIN_MS);
    }
    process.destroyForcibly();
    throw new IllegalStateException("Chromium did not start");
  }

  private final class Listener implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
      text.append(data);
      if (last) {
        message(new JsonObject(text.toString()));
        text.setLength(0);
      }
      from.request(1);
      return null;
    }
  }

  private void message(JsonObject message) {
    if (message.containsKey("id")) {
      answers.remove(message.getInteger("id")).complete(message);
      return;
    }
    JsonObject told = message.getJsonObject("params");
    boolean bad =
        switch (message.getString("method")) {
          case "Runtime.exceptionThrown" -> true;
          case "Runtime.consoleAPICalled" -> told.getString("type").equals("error");
          case "Log.entryAdded" -> told.getJsonObject("entry").getString("level").equals("error");
          default -> false;
        };
    if (bad) {
      synchronized (complaints) {
        complaints.add(told.encode());
      }
    }
  }

  /** Errors in the console so far. */
  List<String> complaints() {
    synchronized (complaints) {
      return List.copyOf(complaints);
    }
  }

  private JsonObject call(String method, JsonObject params) throws Exception {
    int id = calls.incrementAndGet();
    var answer = new CompletableFuture<JsonObject>();
    answers.put(id, answer);
    var call = new JsonObject().put("id", id).put("method", method).put("params", params);
    socket.sendText(call.encode(), true).join();
    return answer.get(PATIENCE_S, TimeUnit.SECONDS);
  }

  void open(String url) throws Exception {
    call("Page.navigate", new JsonObject().put("url", url));
  }

  /** Shows the pages as a telephone at night does: 360 pixels wide and dark. */
  void becomeATelephoneAtNight() throws Exception {
    call(
        "Emulation.setDeviceMetricsOverride",
        new JsonObject()
            .put("width", 360)
            .put("height", 740)
            .put("deviceScaleFactor", 2)
            .put("mobile", true));
    var dark = new JsonObject().put("name", "prefers-color-scheme").put("value", "dark");
    call("Emulation.setEmulatedMedia", new JsonObject().put("features", JsonArray.of(dark)));
  }

  /** Value of an expression in the page, as text. */
  String value(String expression) throws Exception {
    JsonObject answer =
        call(
            "Runtime.evaluate",
            new JsonObject()
                .put("expression", "String(" + expression + ")")
                .put("awaitPromise", true));
    return answer.getJsonObject("result").getJsonObject("result").getString("value", "");
  }

  /** Waits until an expression is true. */
  void until(String expression) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
    while (!value(expression).equals("true")) {
      if (System.nanoTime() > end) {
        throw new AssertionError(
            expression + " did not come true; the page says: " + value("document.body.innerText"));
      }
      Thread.sleep(LOOK_AGAIN_MS);
    }
  }

  /** A click in the middle of the element that a selector finds. */
  void click(String selector) throws Exception {
    double[] at = middle(selector);
    for (String type : List.of("mouseMoved", "mousePressed", "mouseReleased")) {
      mouse(type, at[0], at[1]);
    }
  }

  /** Moves the mouse to the middle of an element. */
  void hover(String selector) throws Exception {
    double[] at = middle(selector);
    mouse("mouseMoved", at[0] - 2, at[1]); // it may have been there already
    mouse("mouseMoved", at[0], at[1]);
  }

  private double[] middle(String selector) throws Exception {
    String element = "document.querySelector('%s')".formatted(selector);
    value(element + ".scrollIntoView({ block: 'nearest' })");
    String box = element + ".getBoundingClientRect()";
    return new double[] {
      Double.parseDouble(value("(b => b.x + b.width / 2)(" + box + ")")),
      Double.parseDouble(value("(b => b.y + b.height / 2)(" + box + ")"))
    };
  }

  private void mouse(String type, double x, double y) throws Exception {
    call(
        "Input.dispatchMouseEvent",
        new JsonObject()
            .put("type", type)
            .put("x", x)
            .put("y", y)
            .put("button", type.equals("mouseMoved") ? "none" : "left")
            .put("clickCount", 1));
  }

  /** Types into what has the focus. */
  void type(String text) throws Exception {
    call("Input.insertText", new JsonObject().put("text", text));
  }

  /** Presses a key by its name, or by what it writes. */
  void press(String key) throws Exception {
    for (String type : List.of("keyDown", "keyUp")) {
      var event = new JsonObject().put("type", type).put("key", key);
      if (key.equals("Enter")) {
        event.put("text", "\r").put("windowsVirtualKeyCode", 13);
      } else if (key.equals("Tab")) {
        event.put("windowsVirtualKeyCode", 9);
      } else if (key.length() == 1) {
        event.put("text", key);
      }
      call("Input.dispatchKeyEvent", event);
    }
  }

  /** Saves what the page shows as a PNG file. */
  void screenshot(Path file) throws Exception {
    JsonObject result = call("Page.captureScreenshot", new JsonObject()).getJsonObject("result");
    Files.createDirectories(file.getParent());
    Files.write(file, Base64.getDecoder().decode(result.getString("data")));
  }

  /** Lets files be saved, into a folder. */
  void saveTo(Path folder) throws Exception {
    call(
        "Browser.setDownloadBehavior",
        new JsonObject().put("behavior", "allow").put("downloadPath", folder.toString()));
  }

  @Override
  public void close() throws Exception {
    socket.abort();
    process.destroy();
    process.waitFor(PATIENCE_S, TimeUnit.SECONDS);
  }
}
