/** Small elements that several views share. */

import { h, number, unit } from "./words.js";

/** @type {(...sentences: (string | false | 0)[]) => HTMLElement} */
export const note = (...sentences) => h("p", { className: "fine note" }, sentences.filter(Boolean).join(" "));

/** @type {(text: string) => HTMLElement} */
export const emptyState = (text) => h("p", { className: "empty" }, text);

/** @type {(failure: unknown) => HTMLElement} */
export const errorMessage = (failure) => h("p", { className: "bad", role: "alert" }, failure instanceof Error ? failure.message : String(failure));

/**
 * A value with its unit, to a tenth except in inches.
 * @type {(value: number | null | undefined, code: string) => string}
 */
export function quantity(value, code) {
  if (value == null) return "–";
  return `${number(code.startsWith("[in_i") ? value : Math.round(value * 10) / 10)}${code === "deg" ? "" : " "}${unit(code)}`;
}

/**
 * Never rounds a part to all or nothing.
 * @type {(share: number) => string}
 */
export const percent = (share) => (share > 0 && share < 0.005 ? "<1%" : `${Math.min(Math.round(100 * share), share < 0.99999 ? 99 : 100)}%`);

/**
 * Key figures, each as label, value and detail.
 * @type {(items: string[][]) => HTMLElement}
 */
export const figures = (items) => h("dl", { className: "figures" }, items.map(([label, value, detail]) =>
  h("div", {}, h("dt", {}, label), h("dd", {}, h("b", {}, value), detail && h("small", {}, detail)))));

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
  const buttons = options.map(([value, text]) => h("button", { type: "button", value, ariaPressed: String(value === current), onclick: () => onChoose(value) }, text));
  return h("div", { className: "switch", role: "group", "aria-label": label }, buttons);
}

/** @type {(group: HTMLElement, value: string) => void} */
export function press(group, value) {
  for (const button of group.querySelectorAll("button")) button.ariaPressed = String(button.value === value);
}

/** @type {(options: Record<string, string>) => HTMLElement[]} */
export const optionList = (options) => Object.entries(options).map(([value, text]) => h("option", { value }, text));

/** @type {(text: string, onRemove: () => void) => HTMLElement} */
export const chip = (text, onRemove) => h("button", { type: "button", className: "chip", ariaLabel: `Remove ${text}`, onclick: onRemove }, `${text} ×`);

/**
 * A colour key.
 * @param {string[][]} entries CSS variable and text
 * @returns {HTMLElement}
 */
export const colourKey = (entries) => h("ul", { className: "key" }, entries.map(([colour, text]) =>
  h("li", {}, h("svg", { viewBox: "0 0 1 1" }, h("rect", { width: 1, height: 1, fill: `var(${colour})` })), text)));
