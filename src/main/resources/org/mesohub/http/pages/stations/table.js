/** The table of the Stations page. An update changes only the cells that differ, which keeps the focus and the scroll position. */

import { isVisitor } from "../common/session.js";
import { doubtText, stateBadge } from "../common/states.js";
import { UTC, localTime, namedZone, parseTime } from "../common/time.js";
import { h, reading, span, unit, variable } from "../common/words.js";

/**
 * A row of /overview.json; the current values and today's figures are keyed by their column.
 * @typedef {{network: string, station: string, name: string, state: string, time: string | null, age: number | null,
 *   interval: number | null, findings: string[] | null} & Record<string, any>} Row
 */

const COMPASS = ["N", "NE", "E", "SE", "S", "SW", "W", "NW"];

/** @type {Record<string, {label: string, digits?: number}>} By the name to sort by; those with digits are values. */
export const COLUMNS = {
  station: { label: "Station" },
  state: { label: "State" },
  age: { label: "Last report" },
  air_temperature: { label: variable("air_temperature"), digits: 1 },
  relative_humidity: { label: variable("relative_humidity"), digits: 0 },
  wind_speed: { label: variable("wind_speed"), digits: 1 },
  wind_speed_of_gust: { label: variable("wind_speed_of_gust"), digits: 1 },
  today_min: { label: variable("today_min"), digits: 1 },
  today_max: { label: variable("today_max"), digits: 1 },
  today_rain: { label: variable("today_rain"), digits: 1 },
  battery: { label: "Battery", digits: 1 },
  findings: { label: "Findings" },
};

/**
 * @param {Row} row
 * @param {string} name of a column of values
 * @param {string} code its unit
 */
function valueText(row, name, code) {
  if (typeof row[name] !== "number") return "";
  const digits = code === "[in_i]" ? 2 : COLUMNS[name].digits;
  const rounded = row[name].toFixed(digits);
  const text = row[name] && !Number(rounded) ? reading(row[name], code, digits) : rounded.replace("-", "−");
  if (name === "battery") return `${text} ${row.battery_unit ?? ""}`.trim();
  const direction = name === "wind_speed" && row[name] > 0 ? row.wind_from_direction : null;
  return typeof direction === "number" ? `${COMPASS[Math.round(direction / 45) % 8]} ${text}` : text;
}

/** @type {(time: string, zone: import("../common/time.js").Zone) => string} */
const untilText = (time, zone) => `until ${localTime(parseTime(time), zone)} ${zone.label}`;

/** @type {(row: Row) => string[] | null} Null before the first check. A visitor is told only which values are in doubt. */
export function findingTexts(row) {
  if (!isVisitor()) return row.findings;
  return row.state === "suspect" ? [doubtText(row)] : [];
}

/** @type {Record<string, (row: Row) => (string | HTMLElement)[]>} */
const CELLS = {
  station: ({ network, station, name, peer }) => [
    h("a", { href: `#/station?${new URLSearchParams({ station: `${network}/${station}` })}` }, name || station),
    h("small", {}, `${network}/${station}`),
    peer ? h("small", {}, `cluster ${peer}`) : "",
  ],
  state: ({ state, maintenance_until: until, zone }) => [
    stateBadge(state),
    until ? h("small", {}, untilText(until, namedZone(zone) ?? UTC)) : "",
  ],
  age: ({ age, interval, state }) => [
    state === "unavailable"
      ? "unknown"
      : age === null
        ? "never"
        : age < 0
          ? "in the future"
          : age < 60
            ? "just now"
            : `${span(age - (age % 60))} ago`,
    h("small", {}, interval ? `every ${span(interval)}` : ""),
  ],
  findings: (row) =>
    findingTexts(row)?.map((text) => h("p", {}, text)) ??
    (row.time && row.state !== "unavailable" ? [h("small", {}, "not checked yet")] : []),
};

export class StationTable {
  /** @type {Map<string, HTMLTableRowElement>} */
  rows = new Map();
  body = h("tbody");

  /** @param {(column: string) => void} onSort */
  constructor(onSort) {
    this.headings = Object.entries(COLUMNS).map(([name, { label, digits }]) =>
      h(
        "th",
        { scope: "col", className: digits === undefined ? "" : "value" },
        h("button", { type: "button", value: name, onclick: () => onSort(name) }, label, h("small")),
      ),
    );
    this.element = h("table", { id: "stations-table" }, h("thead", {}, h("tr", {}, this.headings)), this.body);
  }

  /**
   * @param {Row[]} stations
   * @param {Record<string, string>} units by column
   * @param {string} sort
   */
  update(stations, units, sort) {
    const names = Object.keys(COLUMNS);
    const unitOf = names.map((name) => (COLUMNS[name].digits === undefined ? "" : unit(units[name] ?? "")));
    this.headings.forEach((heading, i) => {
      heading.ariaSort = sort === names[i] ? "ascending" : sort === `-${names[i]}` ? "descending" : null;
      heading.querySelector("small").textContent = unitOf[i];
    });
    const focused = /** @type {HTMLElement | null} */ (document.activeElement);
    const before = this.rows;
    this.rows = new Map(
      stations.map((station) => {
        const key = JSON.stringify([station.network, station.station]);
        /** @type {HTMLTableRowElement} */
        const row =
          before.get(key) ??
          h(
            "tr",
            {},
            names.map((name) =>
              name === "station"
                ? h("th", { scope: "row" })
                : h("td", { className: CELLS[name] ? `${name}-cell` : "value", "data-label": COLUMNS[name].label }),
            ),
          );
        before.delete(key);
        row.dataset.state = station.state;
        row.dataset.station = `${station.network}/${station.station}`;
        names.forEach((name, i) => {
          const content = h("div", {}, CELLS[name]?.(station) ?? valueText(station, name, units[name]));
          if (row.cells[i].textContent !== content.textContent) row.cells[i].replaceChildren(...content.childNodes);
          row.cells[i].dataset.unit = unitOf[i];
        });
        return [key, row];
      }),
    );
    for (const row of before.values()) row.remove();
    let next = this.body.firstChild;
    for (const row of this.rows.values()) {
      if (row === next) next = row.nextSibling;
      else this.body.insertBefore(row, next);
    }
    if (focused !== document.activeElement) focused?.focus({ preventScroll: true }); // moving a row blurs its link
  }
}
