package org.mesohub.node.web;

import io.vertx.core.json.Json;
import java.util.List;

/** Watches the requests of a browser's pages, and makes some of them fail. */
record Requests(Browser browser) {
  /** What a proxy, a node without a leader and a broken connection do to a request. */
  static final List<String> FAILURES = List.of("refused", "proxy", "offline", "cut");

  private static final String SCRIPT =
      """
      window.requests = { pending: 0, changed: 0, paths: new Set(), failing: '', how: '', failed: 0 };
      const real = fetch;
      const json = { 'content-type': 'application/json' };
      const FAILURES = {
        refused: () => new Response('{"error": "UNREACHABLE: io.netty: Connection refused"}', { status: 503, headers: json }),
        proxy: () => new Response('<html>nginx</html>', { status: 502, statusText: 'Bad Gateway' }),
        offline: () => Promise.reject(new TypeError('Failed to fetch')),
        cut: () => new Response('{"table": {"colum', { headers: json }),
      };
      window.fetch = async (address, options) => {
        const path = new URL(address, location).pathname;
        requests.paths.add(path);
        requests.pending++;
        try {
          if (path !== requests.failing) {
            const response = await real(address, options);
            await response.clone().arrayBuffer();
            return response;
          }
          requests.failed++;
          return await FAILURES[requests.how]();
        } finally {
          requests.pending--;
          requests.changed = performance.now();
        }
      };
      """;

  /** Applies from the next document on. */
  static Requests of(Browser browser) throws Exception {
    browser.inject("{" + SCRIPT + "}");
    return new Requests(browser);
  }

  /** Waits until no request is under way, and no part of the page awaits one. */
  void settle() throws Exception {
    browser.value("requests.changed = performance.now()");
    browser.until(
        """
        !requests.pending && performance.now() - requests.changed > 60
          && [...document.querySelectorAll('main, dialog')].some((e) => e.checkVisibility())
          && ![...document.querySelectorAll('[data-late], [aria-busy]')].some((e) => e.parentElement.checkVisibility())\
        """);
  }

  /** The paths that were requested since the last call. */
  List<String> takePaths() throws Exception {
    return browser
        .value("((all) => (requests.paths.clear(), all))([...requests.paths].join('\\n'))")
        .lines()
        .toList();
  }

  /** Makes the requests of one path fail in one of the {@link #FAILURES}; empty for no path. */
  void fail(String path, String how) throws Exception {
    browser.value(
        "Object.assign(requests, { failing: %s, how: %s, failed: 0 })"
            .formatted(Json.encode(path), Json.encode(how)));
  }

  boolean hasFailed() throws Exception {
    return !browser.value("requests.failed").equals("0");
  }
}
