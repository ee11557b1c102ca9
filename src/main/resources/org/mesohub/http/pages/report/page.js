/** A climate report as a page to print. Unlike /report.html, it can use the sign-in. */

import { fetched } from "../common/ask.js";
import { emptyState, errorMessage } from "../common/widgets.js";

let isOpen = false;

/** @type {(element: HTMLElement, html: string) => void} */
function fillTab(element, html) {
  // The Content-Security-Policy forbids the report's style element, so its rules are adopted.
  const [, rules, markup] = /<style>(.*?)<\/style>(.*)/s.exec(html) ?? [];
  const report = new DOMParser().parseFromString(markup, "text/html");
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`${rules} body > :not(#${element.id}) { display: none; }`);
  for (const own of document.styleSheets) own.disabled = true;
  document.adoptedStyleSheets = [sheet];
  document.querySelector("meta[name=viewport]")?.setAttribute("content", "width=760");
  document.title = report.title;
  element.replaceChildren(...report.querySelectorAll("header, main > *"));
}

/** @type {(element: HTMLElement, shown: Record<string, string>) => Promise<void>} */
export async function show(element, { station, month, year, zone, units, "base-period": years }) {
  if (isOpen) return hide();
  isOpen = true;
  element.replaceChildren(emptyState("Compiling the report…"));
  try {
    fillTab(
      element,
      await (await fetched("report.html", { station, month, year, zone, units, "base-period": years })).text(),
    );
  } catch (failure) {
    element.replaceChildren(errorMessage(failure));
  }
}

/** Restores the styles of the other pages. */
export const hide = () => location.reload();
