/** A climate report as a page to read or print. Unlike /report.html, it can use the sign-in. */

import { fetched } from "../common/ask.js";
import { titleOf } from "../common/site.js";
import { emptyState, errorMessage } from "../common/widgets.js";
import { h } from "../common/words.js";

const sheet = new CSSStyleSheet();

/** @type {AbortController | undefined} */
let pending;

/** @type {(element: HTMLElement, html: string) => void} */
function fill(element, html) {
  // The Content-Security-Policy forbids the report's style elements, so their rules are adopted.
  const [, ofDocument, ofReport, markup] = /<style>(.*?)<\/style>\s*<style>(.*?)<\/style>(.*)/s.exec(html) ?? [];
  if (markup === undefined) throw new SyntaxError("The response to report.html is not a report.");
  const report = new DOMParser().parseFromString(markup, "text/html");
  sheet.replaceSync(`${ofDocument} #${element.id} { ${ofReport} }`);
  document.adoptedStyleSheets = [sheet];
  document.title = titleOf(report.title);
  element.replaceChildren(h("div", { className: "report" }, ...report.querySelectorAll("header, main > *")));
}

/** @type {(element: HTMLElement, shown: Record<string, string>) => Promise<void>} */
export async function show(element, { station, month, year, zone, units, "base-period": years }) {
  hide();
  pending = new AbortController();
  const { signal } = pending;
  element.replaceChildren(emptyState("Compiling the report…"));
  try {
    const response = await fetched("report.html", { station, month, year, zone, units, "base-period": years }, signal);
    fill(element, await response.text());
  } catch (failure) {
    if (!signal.aborted) element.replaceChildren(errorMessage(failure));
  }
}

export function hide() {
  pending?.abort();
  document.adoptedStyleSheets = [];
}
