package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.mesohub.node.ClientPrograms;

/** One page in a browser context of its own, driven by the DevTools protocol. */
final class Browser implements AutoCloseable {
  /** Whether tests save screenshots, which a phone then draws with twice the pixels. */
  static final boolean SAVES_SCREENSHOTS = Boolean.getBoolean("browser.screenshots");

  private static final long POLL_MS = 20;

  /** Polls slow down, because each takes processor time from the work that it waits for. */
  private static final long POLL_MS_MAX = 250;

  private static final long WAIT_S = Long.getLong("browser.wait", Chromium.TIMEOUT_S);

  /** A finger that is lifted while it moves starts a fling, and the next tap only stops that. */
  private static final long REST_MS = 200;

  private static final int DRAG_STEPS = 8;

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
      })(%s)
      """;

  /**
   * Yields the element that a function finds, and defines {@code missed()}: what the next press or
   * its click hit instead, or nothing. The page may redraw the element in its place before the
   * press. A mouse clicks as it is released, but a tap's click comes later.
   */
  private static final String AIM =
      """
      ((find, touch) => {
        const element = find();
        window.aim?.abort();
        const options = { capture: true, once: true, signal: (window.aim = new AbortController()).signal };
        const describe = (target) => `${target.cloneNode().outerHTML} "${target.textContent.slice(0, 60)}"`;
        let aimed = element;
        let missed = '';
        const check = ({ target }) => {
          if (!(aimed?.closest('label') ?? aimed)?.contains(target)) missed ||= describe(target);
        };
        addEventListener('pointerdown', (event) => {
          try { if (!element.isConnected) aimed = find(); } catch { aimed = null; }
          check(event);
        }, options);
        const ended = new Promise((resolve) => {
          addEventListener(touch ? 'click' : 'pointerup', (event) => resolve(check(event)), options);
        });
        const lost = () => new Promise((resolve) => setTimeout(resolve, %d, 'nothing'));
        window.missed = () => (touch ? Promise.race([ended.then(() => missed), lost()]) : missed);
        return element;
      })(() => (%s), %s)
      """;

  /** One line for each element with a serious or critical violation. */
  private static final String VIOLATIONS =
      """
      axe.run({ resultTypes: ['violations'], preload: false, ...%s }).then(({ violations }) => violations
        .filter(({ impact }) => ['serious', 'critical'].includes(impact))
        .flatMap(({ id, nodes }) => nodes.map((node) => `${id} at ${node.target}: ${node.failureSummary}`))
        .join('\\n'))
      """;

  /** The rules of axe-core whose result depends on the colour scheme. */
  private static final String RULES_OF_COLOUR =
      "{ runOnly: ['color-contrast', 'link-in-text-block'] }";

  private final List<String> complaints = new CopyOnWriteArrayList<>();
  private final Chromium chromium;
  private final JsonObject context;
  private final String session;
  private boolean touch;
  private boolean dark;

  Browser(Chromium chromium) throws Exception {
    this(chromium, chromium.call("", "Target.createBrowserContext", new JsonObject()));
  }

  private Browser(Chromium chromium, JsonObject context) throws Exception {
    this.chromium = chromium;
    this.context = context;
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

  /** Shares this browser's storage, and closes with it. */
  Browser newTab() throws Exception {
    return new Browser(chromium, context);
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

  /** Runs a script in each new document, before the document's own. */
  void inject(String script) throws Exception {
    call("Page.enable", new JsonObject());
    call("Page.addScriptToEvaluateOnNewDocument", JsonObject.of("source", script));
  }

  /** Navigates, and waits until the document has loaded. */
  void open(String url) throws Exception {
    assertThat(call("Page.navigate", JsonObject.of("url", url)).getString("errorText")).isNull();
    until("document.readyState === 'complete' && location.protocol !== 'about:'");
  }

  /** Cuts or restores the connection. */
  void setOffline(boolean offline) throws Exception {
    call("Network.enable", new JsonObject());
    call(
        "Network.emulateNetworkConditions",
        JsonObject.of(
            "offline", offline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
  }

  /** Emulates a phone of 390 by 844 pixels: from now on, clicks are taps and drags are touches. */
  void emulatePhone() throws Exception {
    emulateScreen(390, 844);
    call("Emulation.setTouchEmulationEnabled", JsonObject.of("enabled", true));
    touch = true;
  }

  /** Emulates a small phone, 360 pixels wide and dark, that is still driven by a mouse. */
  void becomeATelephoneAtNight() throws Exception {
    emulateScreen(360, 740);
    emulateDark(true);
  }

  /** Gives the page another size, and lets it adapt. */
  void resize(int width, int height) throws Exception {
    call(
        "Emulation.setDeviceMetricsOverride",
        JsonObject.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    until("innerWidth === " + width);
    value("new Promise(requestAnimationFrame)");
  }

  private void emulateScreen(int width, int height) throws Exception {
    int scale = SAVES_SCREENSHOTS ? 2 : 1;
    call(
        "Emulation.setDeviceMetricsOverride",
        JsonObject.of(
            "width", width, "height", height, "deviceScaleFactor", scale, "mobile", true));
  }

  /** Sets the preferred colour scheme. */
  void emulateDark(boolean dark) throws Exception {
    this.dark = dark;
    var scheme = JsonObject.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
    call("Emulation.setEmulatedMedia", JsonObject.of("features", JsonArray.of(scheme)));
  }

  /**
   * Asserts that axe-core finds nothing serious or critical in the light and in the dark scheme,
   * and that the page is no wider than the screen. Skips the test if axe-core is not installed.
   */
  void assertAccessible() throws Exception {
    if (value("'axe' in window").equals("false")) {
      String axe = Files.readString(ClientPrograms.nodeModules().resolve("axe-core/axe.min.js"));
      call("Runtime.evaluate", JsonObject.of("expression", axe + ";0"));
    }
    for (String rules : List.of(RULES_OF_COLOUR, "{}")) {
      emulateDark(!dark);
      assertThat(value(VIOLATIONS.formatted(rules)))
          .as("%s, dark: %s", value("location.href"), dark)
          .isEmpty();
    }
    assertThat(value("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
        .as("pixels by which the page is too wide")
        .isEqualTo("0");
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
    if (result.containsKey("exceptionDetails")) {
      throw new AssertionError(
          result.getJsonObject("result").getString("description") + "\nin " + summary(expression));
    }
    return result.getJsonObject("result").getString("value");
  }

  /** The first line of an expression that is a comment, else all of it. */
  private static String summary(String expression) {
    return expression.lines().filter(line -> line.startsWith("// ")).findFirst().orElse(expression);
  }

  /** Waits until the assertions of a check hold, and returns its result. */
  <T> T eventually(Callable<T> check) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_S);
    for (long pause = POLL_MS; ; pause = Math.min(2 * pause, POLL_MS_MAX)) {
      try {
        return check.call();
      } catch (AssertionError e) {
        if (System.nanoTime() > deadline) {
          throw new AssertionError(
              e.getMessage() + "\nThe page shows: " + value("document.body.innerText"), e);
        }
        Thread.sleep(pause);
      }
    }
  }

  /** Waits until an expression is true. */
  void until(String expression) throws Exception {
    eventually(() -> assertThat(value(expression)).as("%s", expression).isEqualTo("true"));
  }

  /** The text of an element, with each run of white space as one space. */
  String text(String selector) throws Exception {
    return value(element(selector) + ".innerText.replace(/\\s+/g, ' ')");
  }

  /** Waits until the text of an element contains all the parts, and returns it. */
  String awaitText(String selector, String... parts) throws Exception {
    return eventually(() -> assertThat(text(selector)).as(selector).contains(parts).actual());
  }

  /** Clicks or taps the centre of an element. */
  void click(String selector) throws Exception {
    clickElement(element(selector));
  }

  /** Follows a link of the header, through the menu if there is one. */
  void showPage(String name) throws Exception {
    if (value(element("#menu") + ".checkVisibility()").equals("true")) {
      click("#menu");
    }
    click("nav a[href='#/" + name + "']");
  }

  /**
   * Clicks or taps the element that an expression yields, once. Fails if the page moves it away
   * between the aim and the click.
   */
  void clickElement(String expression) throws Exception {
    double[] at = centre(AIM.formatted(WAIT_S * 1_000 / 2, expression, touch));
    stroke(at[1], at[0]);
    // A click that loads another document leaves none to ask for a moment, and then no aim.
    String hit = eventually(() -> value("window.missed?.() ?? ''"));
    if (!hit.isEmpty()) {
      throw new AssertionError(
          "The page displaced %s, so the click hit %s. See late.js.\nThe page shows: %s"
              .formatted(summary(expression), hit, value("document.body.innerText")));
    }
  }

  /**
   * Drags horizontally through the middle of an element, with the mouse or a finger.
   *
   * @param from share of the element's width, from 0 to 1
   */
  void drag(String selector, double from, double to) throws Exception {
    double[] at = centre(element(selector));
    double width = Double.parseDouble(value(element(selector) + ".getBoundingClientRect().width"));
    var xs = new double[DRAG_STEPS + 1];
    Arrays.setAll(xs, i -> at[0] + width * (from + (to - from) * i / DRAG_STEPS - 0.5));
    stroke(at[1], xs);
  }

  /** Presses at the first position, moves through the others, and releases. */
  private void stroke(double y, double... xs) throws Exception {
    if (touch) {
      for (int i = 0; i < xs.length; i++) {
        touch(i == 0 ? "touchStart" : "touchMove", JsonArray.of(JsonObject.of("x", xs[i], "y", y)));
      }
      if (xs.length > 1) {
        Thread.sleep(REST_MS);
      }
      touch("touchEnd", new JsonArray());
    } else {
      mouse("mouseMoved", xs[0], y, "none");
      for (int i = 0; i < xs.length; i++) {
        mouse(i == 0 ? "mousePressed" : "mouseMoved", xs[i], y, "left");
      }
      mouse("mouseReleased", xs[xs.length - 1], y, "left");
    }
  }

  private void touch(String type, JsonArray points) throws Exception {
    call("Input.dispatchTouchEvent", JsonObject.of("type", type, "touchPoints", points));
  }

  /** Replaces the text of an input by typing. */
  void fill(String selector, String text) throws Exception {
    click(selector);
    value(element(selector) + ".select()");
    type(text);
  }

  /** Chooses the option with a value, once a select has it. */
  void select(String selector, String option) throws Exception {
    String literal = Json.encode(option);
    until("[...%s.options].some(o => o.value === %s)".formatted(element(selector), literal));
    value(
        "(e => { e.value = %s; for (const type of ['input', 'change']) e.dispatchEvent(new Event(type, { bubbles: true })); })(%s)"
            .formatted(literal, element(selector)));
  }

  /** Chooses a file in a file input, which may be hidden. */
  void chooseFile(String selector, Path file) throws Exception {
    until(element(selector) + " !== null");
    JsonObject input =
        call("Runtime.evaluate", JsonObject.of("expression", element(selector)))
            .getJsonObject("result");
    JsonArray files = JsonArray.of(file.toAbsolutePath().toString());
    call(
        "DOM.setFileInputFiles",
        JsonObject.of("objectId", input.getString("objectId"), "files", files));
  }

  private static String element(String selector) {
    return "document.querySelector(" + Json.encode(selector) + ")";
  }

  /** Moves the mouse to the centre of an element. */
  void hover(String selector) throws Exception {
    double[] at = centre(element(selector));
    mouse("mouseMoved", at[0] - 2, at[1], "none"); // it may have been there already
    mouse("mouseMoved", at[0], at[1], "none");
  }

  private double[] centre(String expression) throws Exception {
    String[] at = eventually(() -> value(CENTRE.formatted(expression))).split(",", -1);
    return new double[] {Double.parseDouble(at[0]), Double.parseDouble(at[1])};
  }

  private void mouse(String type, double x, double y, String button) throws Exception {
    call(
        "Input.dispatchMouseEvent",
        new JsonObject()
            .put("type", type)
            .put("x", x)
            .put("y", y)
            .put("button", button)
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
      } else if (key.equals("Escape")) {
        event.put("windowsVirtualKeyCode", 27);
      } else if (key.equals("Tab")) {
        event.put("windowsVirtualKeyCode", 9);
      } else if (key.length() == 1) {
        event.put("text", key);
      }
      call("Input.dispatchKeyEvent", event);
    }
  }

  /** Saves what the page shows as {@code target/screenshots/NAME.png}, if tests save any. */
  void screenshot(String name) throws Exception {
    if (SAVES_SCREENSHOTS) {
      screenshot(Path.of("target", "screenshots", name + ".png"));
    }
  }

  /** Saves what the page shows as a PNG file. */
  void screenshot(Path file) throws Exception {
    JsonObject result = call("Page.captureScreenshot", JsonObject.of("optimizeForSpeed", true));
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
