/** How the state of a station looks, on every page and on the map. */

import { h, variable } from "./words.js";

/**
 * @typedef {object} State
 * @property {string} label
 * @property {string} colour name of a CSS variable
 * @property {string} symbol an SVG path around the origin; on the map it encloses a dot of radius 3
 * @property {string} meaning
 */

/** @type {Record<string, State>} In the order of urgency. */
export const STATES = {
  silent: { label: "Silent", colour: "bad", symbol: "M-4-4l8 8M4-4l-8 8", meaning: "has stopped reporting" },
  suspect: {
    label: "Suspect",
    colour: "other",
    symbol: "M0-7l6 10.5h-12z",
    meaning: "has a faulty sensor or unreviewed findings",
  },
  late: { label: "Late", colour: "caution", symbol: "M0-5.5L5.5 0 0 5.5-5.5 0z", meaning: "has missed reports" },
  maintenance: {
    label: "Maintenance",
    colour: "muted",
    symbol: "M-3.5-5v10M3.5-5v10",
    meaning: "is in maintenance, and raises no alerts",
  },
  ok: { label: "OK", colour: "good", symbol: "M-5 0l3.5 4L5-5", meaning: "reports usable values on time" },
  unavailable: {
    label: "Unavailable",
    colour: "ink",
    symbol: "M-4-4h8v8h-8z",
    meaning: "is at a cluster that does not respond or no longer shares it",
  },
};

/** @type {(row: Record<string, any>) => string} Why a row of the overview is suspect, for a reader who is not shown its findings. */
export function doubtText({ events = [] }) {
  const ids = events.flatMap((/** @type {{variables: string[]}} */ { variables }) => variables);
  const labels = [...new Set(ids.map((/** @type {string} */ id) => variable(id).toLowerCase()))];
  return labels.length ? `Recent values may be wrong: ${labels.join(", ")}.` : "A sensor may be faulty.";
}

/** @type {(state: string) => HTMLElement} */
export function stateBadge(state) {
  const { label, colour, symbol } = STATES[state];
  const icon = h("svg", { viewBox: "-7 -8 14 15", "aria-hidden": "true" }, h("path", { d: symbol }));
  const badge = h("span", { className: `state ${state}` }, icon, label);
  badge.style.color = `var(--${colour})`;
  return badge;
}
