package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds back the responses to a page's requests, releases them one at a time, and records each
 * visible control that moves as a result.
 */
final class HeldResponses {
  private static final String SCRIPT =
      """
      (() => {
        const held = [];
        const hold = (url, arrival) => new Promise((release) => {
          held.push({ path: new URL(url, location).pathname, arrival: arrival.catch(() => {}), release });
        });
        const fetchNow = fetch;
        window.fetch = async (url, options) => {
          const arrival = fetchNow(url, options).then((response) => response.clone().arrayBuffer().then(() => response));
          await hold(url, arrival);
          options?.signal?.throwIfAborted();
          return arrival;
        };
        const { open, send } = XMLHttpRequest.prototype;
        Object.assign(XMLHttpRequest.prototype, {
          open(method, url) {
            this.url = url;
            open.call(this, method, url);
          },
          send(body) {
            const { onload } = this;
            const arrival = new Promise((resolve) => this.addEventListener('loadend', resolve));
            const released = hold(this.url, arrival);
            this.onload = (event) => released.then(() => onload.call(this, event));
            send.call(this, body);
          },
        });

        const nameOf = (e) => `${e.localName} "${(e.ariaLabel || e.labels?.[0]?.innerText || e.innerText || e.id).split('\\n')[0]}"`;
        const scope = () => [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
        const places = new Map();
        // A control that grows keeps one edge in each direction.
        const least = (...shifts) => Math.round(shifts.reduce((a, b) => (Math.abs(a) < Math.abs(b) ? a : b)));
        const scrolled = (e) => (e ? e.scrollTop + scrolled(e.parentElement) : 0);

        /** Names the controls that are not where they were last seen. A redrawn one is known by its name. */
        const moves = () => {
          const root = scope();
          const controls = [...root.querySelectorAll('button, a[href], input, select, textarea, summary')]
            .filter((e) => e.checkVisibility({ visibilityProperty: true, opacityProperty: true }));
          const names = controls.map(nameOf);
          return controls.flatMap((e, i) => {
            const keys = names.indexOf(names[i]) === names.lastIndexOf(names[i]) ? [e, names[i]] : [e];
            const now = { root, box: e.getBoundingClientRect(), scroll: scrolled(e) };
            const was = keys.map((key) => places.get(key)).find((place) => place?.root === root);
            for (const key of keys) places.set(key, now);
            if (!was) return [];
            const [left, right, top, bottom] = ['left', 'right', 'top', 'bottom'].map((edge) => now.box[edge] - was.box[edge]);
            const x = least(left, right);
            const y = least(top, bottom, top + now.scroll - was.scroll); // a page may scroll to a result
            return Math.max(Math.abs(x), Math.abs(y)) > 1 ? [`${names[i]} by ${x}, ${y} px`] : [];
          });
        };
        const drawn = async () => {
          for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
        };
        let faults = [];
        let last = '';
        const look = () => {
          const moved = moves();
          if (moved.length) faults.push(`${last} moved ${moved.slice(0, 3).join('; ')} (${moved.length} in all)`);
        };
        window.responses = {
          async begin() {
            await drawn();
            places.clear();
            moves();
            [faults, last] = [[], 'a script'];
          },
          /** Releases those that are held and those that they lead to, and tells whether a text is shown then. */
          async release(newestFirst, text) {
            while (held.length) {
              const { path, arrival, release } = newestFirst ? held.pop() : held.shift();
              await arrival;
              look();
              last = path;
              release();
              await drawn();
            }
            look();
            return document.body.innerText.includes(text)
              && ![...scope().querySelectorAll('[data-late]')].some((e) => e.parentElement.checkVisibility());
          },
          faults: () => faults.join('\\n'),
        };
      })()
      """;

  private final Browser browser;
  private final boolean newestFirst;
  private final List<String> moves = new ArrayList<>();

  /** Applies to the documents that the browser opens from now on. */
  HeldResponses(Browser browser, boolean newestFirst) throws Exception {
    this.browser = browser;
    this.newestFirst = newestFirst;
    browser.inject(SCRIPT);
  }

  /** Releases responses until the page shows a text and waits for nothing more. */
  void releaseUntil(String text) throws Exception {
    browser.value("responses.begin()");
    browser.until("responses.release(%s, %s)".formatted(newestFirst, Json.encode(text)));
    String page = browser.value("location.hash");
    for (String fault : browser.value("responses.faults()").lines().toList()) {
      moves.add("%s, before \"%s\": %s".formatted(page, text, fault));
    }
  }

  void assertNothingMoved() {
    assertThat(String.join("\n", moves)).as("controls that responses moved").isEmpty();
  }
}
