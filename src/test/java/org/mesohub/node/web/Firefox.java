package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.Eventually;
import org.mesohub.node.ClientPrograms;

/**
 * One tab of a headless Firefox, driven by WebDriver BiDi. It resolves no names, and exits rather
 * than connect to another machine. Not thread-safe.
 */
final class Firefox implements AutoCloseable {
  private static final Duration WAIT =
      Duration.ofSeconds(Long.getLong("browser.wait", Chromium.TIMEOUT_S));
  private static final Pattern LISTENING = Pattern.compile("WebDriver BiDi listening on (\\S+)\\R");

  /** Remote control itself switches off updates, telemetry and most other online services. */
  private static final String PREFERENCES =
      """
      user_pref("network.dns.disabled", true);
      user_pref("network.proxy.type", 0);
      user_pref("network.trr.mode", 5);
      user_pref("network.captive-portal-service.enabled", false);
      user_pref("network.connectivity-service.enabled", false);
      user_pref("services.settings.server", "data:,#remote-settings-dummy/v1");
      user_pref("dom.push.connection.enabled", false);
      user_pref("media.gmp-manager.updateEnabled", false);
      user_pref("dom.ipc.processPrelaunch.enabled", false);
      user_pref("browser.download.alwaysOpenPanel", false);
      user_pref("browser.download.folderList", 2);
      user_pref("browser.download.dir", %s);
      """;

  /** The centre of an element, once it stays in place for a frame and nothing covers it. */
  private static final String CENTRE =
      """
      (async (element) => {
        const centre = () => (b => [b.x + b.width / 2, b.y + b.height / 2].map(Math.round))(element.getBoundingClientRect());
        element.scrollIntoView({ block: 'nearest' });
        await new Promise(requestAnimationFrame);
        const before = centre();
        await new Promise(requestAnimationFrame);
        if (String(centre()) !== String(before)) throw new Error('it moves');
        if (!element.contains(document.elementFromPoint(...before))) throw new Error('it is covered');
        return before;
      })(%s)
      """;

  /** The folder of the files that pages save. */
  final Path downloads;

  private final Map<Integer, CompletableFuture<JsonObject>> pending = new ConcurrentHashMap<>();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private final Process process;
  private final WebSocket socket;
  private final String tab;
  private int calls;

  /** Starts it with its files in a folder. Skips the test if there is no Firefox. */
  Firefox(Path folder) throws Exception {
    Optional<Path> program = ClientPrograms.onPath("firefox-esr", "firefox");
    assumeTrue(program.isPresent(), "no Firefox: install Debian's firefox-esr");
    downloads = Files.createDirectories(folder.resolve("downloads"));
    Path profile = Files.createDirectories(folder.resolve("profile"));
    Files.writeString(
        profile.resolve("user.js"), PREFERENCES.formatted(Json.encode(downloads.toString())));
    Path log = folder.resolve("firefox.log");
    var builder =
        new ProcessBuilder(
                program.orElseThrow().toString(),
                "--headless",
                "--no-remote",
                "--profile",
                profile.toString(),
                "--remote-debugging-port=0",
                "about:blank")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("HOME", folder.toString());
    builder.environment().put("MOZ_DISABLE_NONLOCAL_CONNECTIONS", "1");
    builder.environment().put("MOZ_CRASHREPORTER_DISABLE", "1");
    process = builder.start();
    try {
      socket = connect(log);
      call("session.new", JsonObject.of("capabilities", new JsonObject()));
      call("session.subscribe", JsonObject.of("events", JsonArray.of("log.entryAdded")));
      JsonArray tabs = call("browsingContext.getTree", new JsonObject()).getJsonArray("contexts");
      tab = tabs.getJsonObject(0).getString("context");
    } catch (Exception | AssertionError e) {
      close();
      throw e;
    }
  }

  private WebSocket connect(Path log) throws Exception {
    Eventually.until(
        "Firefox starts",
        Duration.ofSeconds(Chromium.TIMEOUT_S),
        () -> !process.isAlive() || LISTENING.matcher(read(log)).find());
    Matcher address = LISTENING.matcher(read(log));
    assertThat(address.find()).as("Firefox did not start: %s", read(log)).isTrue();
    return HttpClient.newHttpClient()
        .newWebSocketBuilder()
        .buildAsync(URI.create(address.group(1) + "/session"), new Listener())
        .get(Chromium.TIMEOUT_S, TimeUnit.SECONDS);
  }

  /** Tolerates a character that is only partly written. */
  private static String read(Path log) throws IOException {
    return new String(Files.readAllBytes(log), UTF_8);
  }

  private final class Listener implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
      text.append(data);
      if (last) {
        var message = new JsonObject(text.toString());
        text.setLength(0);
        if (message.containsKey("id")) {
          pending.remove(message.getInteger("id")).complete(message);
        } else if (message.getJsonObject("params").getString("level").equals("error")) {
          errors.add(message.getJsonObject("params").encode());
        }
      }
      from.request(1);
      return null;
    }
  }

  /** Calls a BiDi method and returns its result; an error fails the test. */
  private JsonObject call(String method, JsonObject params) {
    var reply = new CompletableFuture<JsonObject>();
    pending.put(++calls, reply);
    JsonObject call = JsonObject.of("id", calls, "method", method, "params", params);
    socket.sendText(call.encode(), true).join();
    JsonObject response = reply.orTimeout(Chromium.TIMEOUT_S, TimeUnit.SECONDS).join();
    if (response.containsKey("error")) {
      throw new AssertionError(call + " failed: " + response);
    }
    return response.getJsonObject("result");
  }

  /** Removes and returns the uncaught errors, and the errors that scripts have logged. */
  List<String> takeErrors() {
    List<String> taken = List.copyOf(errors);
    errors.subList(0, taken.size()).clear();
    return taken;
  }

  /** Navigates, and waits until the document has loaded. */
  void open(String url) {
    call("browsingContext.navigate", JsonObject.of("context", tab, "url", url, "wait", "complete"));
  }

  /** The value of an expression as text. A promise is awaited; an exception fails the test. */
  String value(String expression) {
    JsonObject result =
        call(
            "script.evaluate",
            new JsonObject()
                .put("expression", "Promise.resolve(" + expression + ").then(String)")
                .put("target", JsonObject.of("context", tab))
                .put("awaitPromise", true));
    if (result.containsKey("exceptionDetails")) {
      throw new AssertionError(
          result.getJsonObject("exceptionDetails").getString("text") + "\nin " + expression);
    }
    return result.getJsonObject("result").getString("value");
  }

  /** Waits until the assertions of a check hold, and returns its result. */
  <T> T eventually(Supplier<T> check) {
    try {
      return Eventually.get("Firefox", WAIT, UncheckedIOException.class, check);
    } catch (AssertionError e) {
      throw new AssertionError(
          "%s\nErrors: %s\nThe page shows: %s"
              .formatted(e.getMessage(), errors, value("document.body.innerText")),
          e);
    }
  }

  /** Waits until an expression is true. */
  void until(String expression) {
    eventually(() -> assertThat(value(expression)).as("%s", expression).isEqualTo("true"));
  }

  /** Waits until the text of an element, with each run of white space as one space, has a part. */
  void awaitText(String selector, String part) {
    String text =
        "document.querySelector(%s).innerText.replace(/\\s+/g, ' ')"
            .formatted(Json.encode(selector));
    eventually(() -> assertThat(value(text)).as("%s", selector).contains(part));
  }

  /** Clicks the first visible link or button with a text, within the elements of a selector. */
  void press(String selector, String label) {
    String element =
        """
        [...document.querySelectorAll(%s)].find((e) => e.checkVisibility() && e.innerText.trim() === %s)
        """
            .formatted(Json.encode(selector + " :is(a, button)"), Json.encode(label));
    String[] at = eventually(() -> value(CENTRE.formatted(element))).split(",", -1);
    perform(
        "pointer",
        JsonArray.of(
            JsonObject.of(
                "type", "pointerMove", "x", Integer.parseInt(at[0]), "y", Integer.parseInt(at[1])),
            JsonObject.of("type", "pointerDown", "button", 0),
            JsonObject.of("type", "pointerUp", "button", 0)));
  }

  /** Types into what has the focus. */
  void type(String text) {
    var keys = new JsonArray();
    for (String key : text.codePoints().mapToObj(Character::toString).toList()) {
      keys.add(JsonObject.of("type", "keyDown", "value", key));
      keys.add(JsonObject.of("type", "keyUp", "value", key));
    }
    perform("key", keys);
  }

  private void perform(String device, JsonArray actions) {
    JsonObject source = JsonObject.of("type", device, "id", device, "actions", actions);
    call("input.performActions", JsonObject.of("context", tab, "actions", JsonArray.of(source)));
  }

  /** Its child processes write to the profile too, so they end with it. */
  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
