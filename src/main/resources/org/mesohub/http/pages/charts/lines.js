/** What the views of the Charts page share: colours and the table of key figures. */

import { stationAddress } from "../station/summary.js";
import { nameOf } from "../common/names.js";
import { h } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../station/view.js").Context} Context */
/** @typedef {import("../station/view.js").Rendered & {sensors?: Record<string, string>, base?: string, cap?: string}} Rendered With the sensors to offer, and the base in use. */
/**
 * @typedef {object} View One variable over the range of a context.
 * @property {string[]} inputs a station needs one of these stored variables
 * @property {(station: Station) => Promise<boolean>} hasValues
 * @property {() => Promise<Rendered>} render
 */
/** @typedef {{station: Station, colour: string, detail?: string, cells: string[][] | string}} Row Each cell is a value and its detail; a text replaces all. */

const COLOURS = 8;

/** @type {(position: number) => string} */
export const colourAt = (position) => `--series-${(position % COLOURS) + 1}`;

/** @type {(colour: string) => HTMLElement} */
export const swatch = (colour) =>
  h(
    "svg",
    { class: "swatch", viewBox: "0 0 2 2", "aria-hidden": "true" },
    h("circle", { cx: 1, cy: 1, r: 1, fill: `var(${colour})` }),
  );

/**
 * Loads each station once.
 * @type {<T>(load: (station: Station) => Promise<T>) => (station: Station) => Promise<T>}
 */
export function memoized(load) {
  const loaded = new Map();
  return (station) => loaded.get(station.key) ?? loaded.set(station.key, load(station)).get(station.key);
}

/** @type {(headings: string[], rows: Row[], context: Context) => HTMLElement} */
export function figureTable(headings, rows, { stations, state }) {
  /** @param {Row} row */
  const line = ({ station, colour, detail, cells }) =>
    h(
      "tr",
      {},
      h(
        "th",
        { scope: "row" },
        swatch(colour),
        h("a", { href: stationAddress("station", { ...state, station: station.key }) }, nameOf(station, stations)),
        h("small", {}, [station.key, detail].filter(Boolean).join(", ")),
      ),
      typeof cells === "string"
        ? h("td", { colspan: headings.length, className: "fine" }, cells)
        : cells.map(([value, more], i) =>
            h("td", { "data-label": headings[i] }, h("b", {}, value), more && h("small", {}, more)),
          ),
    );
  return h(
    "div",
    { className: "key-figures", tabIndex: 0, role: "group", ariaLabel: "Key figures" },
    h(
      "table",
      {},
      h(
        "thead",
        {},
        h(
          "tr",
          {},
          ["Station", ...headings].map((text) => h("th", { scope: "col" }, text)),
        ),
      ),
      h("tbody", {}, rows.map(line)),
    ),
  );
}
