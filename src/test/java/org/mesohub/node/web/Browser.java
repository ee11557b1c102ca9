package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** One page in a browser context of its own, driven by the DevTools protocol. */
final class Browser implements AutoCloseable {
  private static final long POLL_MS = 20;

  /** The centre of an element, once it stays in place for a frame and nothing covers it. */
  private static final String CENTRE =
      """
      (async (element) => {
        const centre = () => (b => [b.x + b.width / 2, b.y + b.height / 2])(element.getBoundingClientRect());
        element.scrollIntoView({ block: 'nearest' });
        await new Promise(requestAnimationFrame);
        const before = centre();
        await new Promise(requestAnimationFrame);
        if (String(centre()) !== String(before)) throw new Error('it moves');
        const top = document.elementFromPoint(...before);
        if (!(element.closest('label') ?? element).contains(top)) throw new Error('covered by ' + top?.outerHTML);
        return before;
      })(document.querySelector('%s'))
      """;

  private final List<String> complaints = new CopyOnWriteArrayList<>();
  private final Chromium chromium;
  private final JsonObject context;
  private final String session;

  Browser(Chromium chromium) throws Exception {
    this.chromium = chromium;
    context = chromium.call("", "Target.createBrowserContext", new JsonObject());
    JsonObject window =
        JsonObject.of("url", "about:blank", "newWindow", true, "width", 1280, "height", 800);
    JsonObject target = chromium.call("", "Target.createTarget", window.mergeIn(context));
    session =
        chromium
            .call("", "Target.attachToTarget", target.put("flatten", true))
            .getString("sessionId");
    chromium.listen(session, this::onEvent);
    call("Runtime.enable", new JsonObject());
    call("Log.enable", new JsonObject());
    call("Emulation.setFocusEmulationEnabled", JsonObject.of("enabled", true));
  }

  private void onEvent(JsonObject event) {
    JsonObject params = event.getJsonObject("params");
    boolean error =
        switch (event.getString("method")) {
          case "Runtime.exceptionThrown" -> true;
          case "Runtime.consoleAPICalled" -> params.getString("type").equals("error");
          case "Log.entryAdded" -> params.getJsonObject("entry").getString("level").equals("error");
          default -> false;
        };
    if (error) {
      complaints.add(params.encode());
    }
  }

  /** Errors in the console so far. */
  List<String> complaints() {
    return List.copyOf(complaints);
  }

  private JsonObject call(String method, JsonObject params) throws Exception {
    return chromium.call(session, method, params);
  }

  /** Navigates, and waits until the document has loaded. */
  void open(String url) throws Exception {
    assertThat(call("Page.navigate", JsonObject.of("url", url)).getString("errorText")).isNull();
    until("document.readyState === 'complete' && location.protocol !== 'about:'");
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

  /** The value of an expression as text. A promise is awaited; an exception fails the test. */
  String value(String expression) throws Exception {
    JsonObject result =
        call(
            "Runtime.evaluate",
            JsonObject.of(
                "expression",
                "Promise.resolve(" + expression + ").then(String)",
                "awaitPromise",
                true));
    assertThat(result.getValue("exceptionDetails")).as("%s", expression).isNull();
    return result.getJsonObject("result").getString("value");
  }

  /** Waits until the assertions of a check hold, and returns its result. */
  <T> T eventually(Callable<T> check) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Chromium.TIMEOUT_S);
    while (true) {
      try {
        return check.call();
      } catch (AssertionError e) {
        if (System.nanoTime() > deadline) {
          throw new AssertionError(
              e.getMessage() + "\nThe page shows: " + value("document.body.innerText"), e);
        }
        Thread.sleep(POLL_MS);
      }
    }
  }

  /** Waits until an expression is true. */
  void until(String expression) throws Exception {
    eventually(() -> assertThat(value(expression)).as("%s", expression).isEqualTo("true"));
  }

  /** The text of an element, with each run of white space as one space. */
  String text(String selector) throws Exception {
    return value(
        "document.querySelector('%s').innerText.replace(/\\s+/g, ' ')".formatted(selector));
  }

  /** Waits until the text of an element contains all the parts, and returns it. */
  String awaitText(String selector, String... parts) throws Exception {
    return eventually(() -> assertThat(text(selector)).as(selector).contains(parts).actual());
  }

  /** Clicks the centre of an element. */
  void click(String selector) throws Exception {
    double[] at = centre(selector);
    for (String type : List.of("mouseMoved", "mousePressed", "mouseReleased")) {
      mouse(type, at[0], at[1]);
    }
  }

  /** Moves the mouse to the centre of an element. */
  void hover(String selector) throws Exception {
    double[] at = centre(selector);
    mouse("mouseMoved", at[0] - 2, at[1]); // it may have been there already
    mouse("mouseMoved", at[0], at[1]);
  }

  private double[] centre(String selector) throws Exception {
    String[] at = eventually(() -> value(CENTRE.formatted(selector))).split(",", -1);
    return new double[] {Double.parseDouble(at[0]), Double.parseDouble(at[1])};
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
    JsonObject result = call("Page.captureScreenshot", new JsonObject());
    Files.createDirectories(file.getParent());
    Files.write(file, Base64.getDecoder().decode(result.getString("data")));
  }

  /** Allows downloads, into a folder. */
  void saveTo(Path folder) throws Exception {
    JsonObject behavior = JsonObject.of("behavior", "allow", "downloadPath", folder.toString());
    chromium.call("", "Browser.setDownloadBehavior", behavior.mergeIn(context));
  }

  @Override
  public void close() throws Exception {
    chromium.call("", "Target.disposeBrowserContext", context);
  }
}
