/** What stands in for a page whose scripts could not be loaded. */

import { url } from "./ask.js";
import { h } from "./words.js";

const RETRY_MS = 2000;

/** A browser remembers a failed import, so only a reload recovers. That waits for the node, or the browser would show its own error. */
export function offlinePage() {
  let timer = 0;
  const retry = () =>
    fetch(url("health/live"), { cache: "no-store" }).then(
      (response) => response.ok && timer && location.reload(),
      () => {},
    );
  return {
    /** @param {HTMLElement} element */
    show(element) {
      element.replaceChildren(
        h(
          "p",
          { className: "empty", role: "alert" },
          "There is no connection to the server. This page opens by itself when the connection is back.",
        ),
      );
      timer ||= window.setInterval(retry, RETRY_MS);
    },
    hide() {
      clearInterval(timer);
      timer = 0;
    },
  };
}
