/** Shows the warnings of a page's reads, and the failures of its lesser parts, in one place, which floats so that it moves no control. */

import { sentence } from "./notices.js";
import { Refused } from "./refused.js";
import { h } from "./words.js";

/** @typedef {import("./notices.js").Notice} Notice */

/** @type {Map<string, {texts: string[], signal?: AbortSignal, hash: string}>} By URL, or by the part that failed. */
const warnings = new Map();

/** @type {Set<string>} What the user has closed on this page. */
const closed = new Set();

/** @type {(hash: string) => string} */
const pageOf = (hash) => hash.split("?")[0].replace(/^#?\/?/, "") || "map";

/** @type {(response: Response) => Notice[]} Those of its header; none if that is absent or malformed. */
export function noticesIn(response) {
  try {
    return JSON.parse(decodeURIComponent(response.headers.get("mesohub-notices") ?? "[]"));
  } catch {
    return [];
  }
}

function draw() {
  const place = document.getElementById("read-warnings");
  const texts = [...new Set([...warnings.values()].flatMap((one) => one.texts))].filter((text) => !closed.has(text));
  // Screen readers announce every change.
  if (!place || place.dataset.shown === JSON.stringify(texts)) return;
  place.dataset.shown = JSON.stringify(texts);
  const close = () => {
    for (const text of texts) closed.add(text);
    draw();
  };
  place.replaceChildren(
    h(
      "div",
      { tabIndex: 0 },
      texts.map((text) => h("p", {}, text)),
    ),
    h("button", { type: "button", onclick: close }, "Close"),
  );
  place.hidden = !texts.length;
}

/**
 * Shows the warnings of a response until its request is repeated or given up, or the address changes.
 * @param {Response} response
 * @param {string} hash the address when it was requested
 * @param {AbortSignal} [signal] of its request
 */
export function showWarnings(response, hash, signal) {
  if (pageOf(hash) !== pageOf(location.hash)) return;
  // Only now, so that a warning that still holds does not blink.
  for (const [url, earlier] of warnings) {
    if (earlier.signal ? earlier.signal.aborted : earlier.hash !== location.hash) warnings.delete(url);
  }
  const texts = noticesIn(response)
    .filter(({ severity }) => severity === "WARNING")
    .map((notice) => sentence(notice));
  if (texts.length) warnings.set(response.url, { texts, signal, hash: location.hash });
  else warnings.delete(response.url);
  draw();
}

/** @type {(part: string, failure: unknown, hash: string) => void} */
function showFailure(part, failure, hash) {
  if (pageOf(hash) !== pageOf(location.hash) || (failure instanceof Error && failure.name === "AbortError")) return;
  warnings.set(part, { texts: [`${part} could not be loaded. ${sentence(failure)}`], hash: location.hash });
  draw();
}

/**
 * Awaits a part that the page can do without. The reader is told if it fails, but not if it is only withheld from them.
 * @template T, F
 * @param {string} part begins a sentence, such as "The list of networks"
 * @param {Promise<T>} loading
 * @param {F} fallback
 * @returns {Promise<T | F>}
 */
export async function optional(part, loading, fallback) {
  const { hash } = location;
  try {
    const loaded = await loading;
    if (warnings.delete(part)) draw();
    return loaded;
  } catch (failure) {
    if (!(failure instanceof Refused && [401, 403].includes(failure.status))) showFailure(part, failure, hash);
    return fallback;
  }
}

addEventListener("unhandledrejection", ({ reason }) => showFailure("A part of this page", reason, location.hash));

addEventListener("hashchange", ({ oldURL }) => {
  if (oldURL && pageOf(new URL(oldURL).hash) === pageOf(location.hash)) return;
  for (const [url, { hash }] of warnings) if (pageOf(hash) !== pageOf(location.hash)) warnings.delete(url);
  closed.clear();
  draw();
});
