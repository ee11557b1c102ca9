package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.mesohub.node.ClientPrograms;

/**
 * A headless Chromium that the tests of a class share, and its DevTools connection. Register it as
 * a static extension. It starts on first use and can reach only 127.0.0.1.
 */
final class Chromium implements AfterAllCallback {
  static final long TIMEOUT_S = 120;
  private static final String LISTENING = "DevTools listening on ";

  private final Map<Integer, CompletableFuture<JsonObject>> pending = new ConcurrentHashMap<>();
  private final Map<String, Consumer<JsonObject>> listeners = new ConcurrentHashMap<>();
  private final AtomicInteger ids = new AtomicInteger();
  private final CompletableFuture<Void> outputEnded = new CompletableFuture<>();
  private Path profile;
  private Process process;
  private WebSocket socket;

  /** A page with its own storage and cache. Skips the test if there is no Chromium. */
  Browser newBrowser() throws Exception {
    if (process == null) {
      start();
    }
    return new Browser(this);
  }

  private void start() throws Exception {
    Optional<Path> program =
        Optional.ofNullable(System.getenv("MESOHUB_CHROMIUM"))
            .map(Path::of)
            .or(() -> ClientPrograms.onPath("chromium", "chromium-browser", "google-chrome"));
    assumeTrue(program.isPresent(), "no Chromium: install it, or name one in MESOHUB_CHROMIUM");
    profile = Files.createTempDirectory("chromium");
    List<String> command =
        new ArrayList<>(
            List.of(
                program.orElseThrow().toString(),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-extensions",
                // Without a graphics processor, each frame of an animation is costly.
                "--force-prefers-reduced-motion",
                // Each window would otherwise start processes for its toolbar, and a spare one.
                "--disable-features=InitialWebUI,WebUIReloadButton,WebUIOmniboxPopup,"
                    + "WebUIOmniboxAimPopup,PreloadTopChromeWebUI,SpareRendererForSitePerProcess",
                // Some services ignore the flags above. The rule also applies to IP literals.
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--no-proxy-server",
                "--no-startup-window",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox"); // it does not start otherwise
    }
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var address = new CompletableFuture<URI>();
    var reader = new Thread(() -> readOutput(address), "chromium-output");
    reader.setDaemon(true);
    reader.start();
    socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .buildAsync(address.get(TIMEOUT_S, TimeUnit.SECONDS), new Listener())
            .get(TIMEOUT_S, TimeUnit.SECONDS);
  }

  private void readOutput(CompletableFuture<URI> address) {
    var startup = new StringBuilder();
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(LISTENING)) {
          address.complete(URI.create(line.substring(LISTENING.length())));
        } else if (!address.isDone()) {
          startup.append('\n').append(line);
        }
      }
    } catch (IOException e) {
      startup.append('\n').append(e);
    }
    address.completeExceptionally(new IllegalStateException("Chromium did not start:" + startup));
    outputEnded.complete(null);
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
        } else {
          listeners.getOrDefault(message.getString("sessionId", ""), event -> {}).accept(message);
        }
      }
      from.request(1);
      return null;
    }
  }

  /** Passes the events of a page's session to a listener, on the thread of the connection. */
  void listen(String session, Consumer<JsonObject> listener) {
    listeners.put(session, listener);
  }

  /**
   * Calls a DevTools method and returns its result; an error fails the test.
   *
   * @param session of a page, or empty for the browser itself
   */
  JsonObject call(String session, String method, JsonObject params) throws Exception {
    int id = ids.incrementAndGet();
    var reply = new CompletableFuture<JsonObject>();
    pending.put(id, reply);
    JsonObject call = JsonObject.of("id", id, "method", method, "params", params);
    socket
        .sendText((session.isEmpty() ? call : call.put("sessionId", session)).encode(), true)
        .join();
    JsonObject response = reply.get(TIMEOUT_S, TimeUnit.SECONDS);
    if (response.containsKey("error")) {
      throw new AssertionError(call + " failed: " + response);
    }
    return response.getJsonObject("result");
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    if (process == null) {
      return;
    }
    if (socket != null) {
      socket.abort();
    }
    process.toHandle().destroy(); // unlike Process.destroy, this leaves the output open
    try {
      // Its child processes write to the profile too, and share its output.
      outputEnded.get(TIMEOUT_S, TimeUnit.SECONDS);
    } finally {
      process.destroyForcibly();
    }
    try (Stream<Path> files = Files.walk(profile)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
