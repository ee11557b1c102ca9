/** A station's values as tables, newest first. */

import { columnLabel } from "./series.js";
import { bySeries, isSeriesOf, sum } from "./statistics.js";
import { localTime } from "./time.js";
import { emptyState, note, percent } from "./widgets.js";
import { VARIABLES, count, h, number, unit, variable } from "./words.js";

/** @typedef {import("./series.js").Series} Series */
/** @typedef {import("./time.js").Zone} Zone */

const PAGE_ROWS = 100;

/** @type {(value: number | string | null | undefined) => string} */
const cell = (value) => (typeof value === "string" ? value : number(value));

/**
 * "Temperature, 1h" for `air_temperature_1h`.
 * @param {string} name
 */
export function seriesLabel(name) {
  const id = Object.keys(VARIABLES).find((one) => isSeriesOf(name, one));
  return id ? variable(id) + name.slice(id.length).replaceAll("_", ", ") : variable(name);
}

/**
 * @template T
 * @param {string[][]} headings name and detail
 * @param {T[]} rows oldest first
 * @param {(row: T) => string[]} cells
 * @returns {HTMLElement}
 */
function pagedTable(headings, rows, cells) {
  if (!rows.length) return emptyState("No data in this range.");
  const remaining = rows.toReversed();
  const body = h("tbody");
  const more = h("button", { type: "button", onclick: addPage });
  function addPage() {
    body.append(...remaining.splice(0, PAGE_ROWS).map(cells).map(([first, ...rest]) => h("tr", {}, h("th", { scope: "row" }, first), rest.map((text) => h("td", {}, text)))));
    more.textContent = `Show more (${count(remaining.length)} of ${count(rows.length)} rows left)`;
    more.hidden = !remaining.length;
  }
  addPage();
  const head = h("thead", {}, h("tr", {}, headings.map(([name, detail]) => h("th", { scope: "col" }, name, h("small", {}, detail)))));
  return h("div", {}, h("div", { className: "values", tabIndex: 0 }, h("table", {}, head, body)), more);
}

/** @type {(series: Series, zone: Zone) => HTMLElement[]} */
export function reportTable(series, zone) {
  const { time, columns } = series;
  return [
    pagedTable(
      [["Time", zone.label], ...columns.map((column) => [columnLabel(column), unit(column.unit)])],
      [...time.keys()],
      (row) => [localTime(time[row], zone), ...columns.map(({ values, refused }) => cell(values[row]) + (refused.includes(row) ? " ×" : ""))],
    ),
    ...qualityNotes(series, zone, ""),
  ];
}

/** @type {(periods: import("./statistics.js").Period[], every: string) => HTMLElement[]} */
export function periodTable(periods, every) {
  const columns = [...bySeries(periods)].flatMap(([name, series]) => {
    const byLabel = new Map(series.map((period) => [period.period, period]));
    return [
      ...(name === "precipitation" ? ["sum"] : ["min", "mean", "max"]).map((stat) => ({
        heading: [seriesLabel(name), `${stat}, ${unit(series[0].unit)}`],
        text: (/** @type {string} */ label) => cell(byLabel.get(label)?.stat[stat]),
      })),
      { heading: [seriesLabel(name), "coverage"], text: (/** @type {string} */ label) => percent(byLabel.get(label)?.coverage ?? 0) },
    ];
  });
  const labels = [...new Set(periods.map(({ period }) => period))].sort();
  return [
    pagedTable([["Period", every], ...columns.map(({ heading }) => heading)], labels, (label) => [label, ...columns.map(({ text }) => text(label))]),
    note(`A ${every} without data has no row. Ranges of up to 31 days list every report and variable.`),
  ];
}

/**
 * What was flagged, omitted or corrected.
 * @type {(series: Series, zone: Zone, prefix: string) => HTMLElement[]}
 */
export function qualityNotes({ columns, impossible, corrections, spacing }, zone, prefix) {
  const flagged = sum(columns.map(({ refused }) => refused.length));
  const omitted = sum(Object.values(impossible));
  const names = Object.keys(impossible).map((id) => variable(id).toLowerCase()).join(", ");
  const remarks = note(
    spacing && `${prefix}The reports are thinned, keeping their extremes; a shorter range has all.`,
    flagged && `${prefix}Crosses are values that their source flagged as suspect: ${count(flagged)} in this period.`,
    omitted && `${prefix}${count(omitted)} ${omitted === 1 ? "value that failed a quality check is" : "values that failed a quality check are"} omitted: ${names}.`,
  );
  if (!corrections.length) return [remarks];
  return [remarks, h("details", {},
    h("summary", {}, `${prefix}${count(corrections.length)} corrected ${corrections.length === 1 ? "value" : "values"}`),
    pagedTable([["Time"], ["Variable"], ["Was"], ["Is"], ["Since"], ["Source"]], corrections,
      (one) => [localTime(one.time, zone), columnLabel(one), cell(one.was), cell(one.now), localTime(one.since, zone), one.source]))];
}
