/** Small elements that several views share. */

import { sentence } from "./notices.js";
import { technicalDetail } from "./refused.js";
import { h, reading, unit } from "./words.js";

/** @type {(...sentences: (string | false | 0)[]) => HTMLElement} */
export const note = (...sentences) => h("p", { className: "fine note" }, sentences.filter(Boolean).join(" "));

/** @type {(text: string) => HTMLElement} */
export const emptyState = (text) => h("p", { className: "empty" }, text);

/** @type {(text?: string) => HTMLElement | ""} A message in the words of a program, folded away. */
export const forOperator = (text) =>
  text ? h("details", { className: "technical" }, h("summary", {}, "Details for the operator"), text) : "";

/** @type {(failure: unknown) => HTMLElement} */
export const errorMessage = (failure) =>
  h("div", { className: "bad failure", role: "alert" }, sentence(failure), forOperator(technicalDetail(failure)));

/**
 * A value with its unit, to a tenth except in inches; "Trace" for a trace.
 * @type {(value: number | null | undefined, code: string) => string}
 */
export function quantity(value, code) {
  if (value == null) return "–";
  const text = reading(value, code);
  return text === "T" ? "Trace" : `${text}${code === "deg" ? "" : " "}${unit(code)}`;
}

/** @type {(share: number) => number} Only a complete share is 100. */
export const wholePercent = (share) => Math.min(Math.round(100 * share), share < 0.99999 ? 99 : 100);

/**
 * Never rounds a part to all or nothing.
 * @type {(share: number) => string}
 */
export const percent = (share) => (share > 0 && share < 0.005 ? "<1%" : `${wholePercent(share)}%`);

/**
 * Key figures, each as label, value, detail and class.
 * @type {(items: string[][]) => HTMLElement}
 */
export const figures = (items) =>
  h(
    "dl",
    { className: "figures" },
    items.map(([label, value, detail, className]) =>
      h("div", { className }, h("dt", {}, label), h("dd", {}, h("b", {}, value), detail && h("small", {}, detail))),
    ),
  );

/**
 * Buttons of which one is pressed.
 * @param {string} label
 * @param {string[][]} options value and text
 * @param {string} current
 * @param {(value: string) => void} onChoose
 * @returns {HTMLElement}
 */
export function toggleGroup(label, options, current, onChoose) {
  /** @type {HTMLButtonElement[]} */
  const buttons = options.map(([value, text]) =>
    h(
      "button",
      { type: "button", value, ariaPressed: String(value === current), onclick: () => onChoose(value) },
      text,
    ),
  );
  return h("div", { className: "switch", role: "group", "aria-label": label }, buttons);
}

/** @type {(group: HTMLElement, value: string) => void} */
export function press(group, value) {
  for (const button of group.querySelectorAll("button")) button.ariaPressed = String(button.value === value);
}

/** @type {(options: Record<string, string>) => HTMLElement[]} */
export const optionList = (options) => Object.entries(options).map(([value, text]) => h("option", { value }, text));

/** @type {(text: string, onRemove: () => void) => HTMLElement} */
export const chip = (text, onRemove) =>
  h("button", { type: "button", className: "chip", ariaLabel: `Remove ${text}`, onclick: onRemove }, `${text} ×`);

/**
 * A colour key.
 * @param {string[][]} entries CSS variable and text
 * @returns {HTMLElement}
 */
export const colourKey = (entries) =>
  h(
    "ul",
    { className: "key" },
    entries.map(([colour, text]) =>
      h("li", {}, h("svg", { viewBox: "0 0 1 1" }, h("rect", { width: 1, height: 1, fill: `var(${colour})` })), text),
    ),
  );

/** @type {(label: string, control: HTMLElement) => HTMLElement} */
export const field = (label, control) => h("label", {}, h("span", {}, label), control);

/** @type {(control: Element) => string} The title of the list item or table row that a control is in; empty outside one. */
const rowTitle = (control) => control.closest("li, tr")?.querySelector("strong, th, h2, a")?.textContent ?? "";

/**
 * Replaces the children of an element, and keeps the keyboard focus and the open `details` at their positions. If the focused row is
 * gone, the element itself takes the focus: the next key must not act on another row.
 * @type {(parent: HTMLElement, children: (Node | string)[]) => void}
 */
export function replaceContent(parent, children) {
  const active = document.activeElement;
  const title = active && active !== parent && parent.contains(active) ? rowTitle(active) : null;
  const alike = () =>
    /** @type {HTMLElement[]} */ ([...parent.querySelectorAll("a, button, input, select, summary, [tabindex]")]).filter(
      (control) => rowTitle(control) === title,
    );
  const before = title === null ? [] : alike();
  const open = [...parent.querySelectorAll("details")].map((details) => details.open);
  parent.replaceChildren(...children);
  parent.querySelectorAll("details").forEach((details, i) => {
    details.open = open[i] ?? false;
  });
  if (title === null) return;
  const after = alike();
  const same = !title || after.length === before.length ? after[before.findIndex((one) => one === active)] : undefined;
  if (!same) parent.tabIndex = -1;
  (same ?? parent).focus({ preventScroll: true });
}
