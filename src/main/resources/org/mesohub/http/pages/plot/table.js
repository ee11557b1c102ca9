/** A station's values as tables, newest first. */

import { LABELS } from "../common/dictionary.js";
import { MARK_NAMES, periodSpans, seriesMeasurand } from "./marks.js";
import { columnLabel } from "../common/series.js";
import { OF_SUMMARY, bySeries, isSeriesOf, sum } from "../common/statistics.js";
import { localTime } from "../common/time.js";
import { emptyState, note, percent } from "../common/widgets.js";
import { count, h, number, reading, unit, variable } from "../common/words.js";

/** @typedef {import("../common/series.js").Series} Series */
/** @typedef {import("../common/time.js").Zone} Zone */

const PAGE_ROWS = 100;

/** @type {(value: number | string | null | undefined, code?: string) => string} */
const cell = (value, code = "") =>
  typeof value === "string" ? value : reading(value, code) === "T" ? "T" : number(value);

/**
 * "Temperature, 1h" for `air_temperature_1h`.
 * @param {string} name
 */
export function seriesLabel(name) {
  const id = [...LABELS.keys()].find((one) => isSeriesOf(name, one));
  return id
    ? variable(id) +
        name
          .slice(id.length)
          .replace(/_(\d+)$/, "_sensor $1")
          .replaceAll("_", ", ")
    : variable(name);
}

/**
 * @template T
 * @param {string[][]} headings name and detail
 * @param {T[]} rows oldest first
 * @param {(row: T) => (string | (string | HTMLElement)[])[]} cells
 * @returns {HTMLElement}
 */
function pagedTable(headings, rows, cells) {
  if (!rows.length) return emptyState("No data in this range.");
  const remaining = rows.toReversed();
  const body = h("tbody");
  const more = h("button", { type: "button", onclick: addPage });
  function addPage() {
    body.append(
      ...remaining
        .splice(0, PAGE_ROWS)
        .map(cells)
        .map(([first, ...rest]) =>
          h(
            "tr",
            {},
            h("th", { scope: "row" }, first),
            rest.map((text) => h("td", {}, text)),
          ),
        ),
    );
    more.textContent = `Show more (${count(remaining.length)} of ${count(rows.length)} rows left)`;
    more.hidden = !remaining.length;
  }
  addPage();
  const head = h(
    "thead",
    {},
    h(
      "tr",
      {},
      headings.map(([name, detail]) => h("th", { scope: "col" }, name, h("small", {}, detail))),
    ),
  );
  return h("div", {}, h("div", { className: "values", tabIndex: 0 }, h("table", {}, head, body)), more);
}

/**
 * Notes how far the tables in an element are extended and scrolled, and returns a function that restores that in their replacements.
 * @param {HTMLElement} parent
 */
export function rememberTables(parent) {
  const tables = () => [...parent.querySelectorAll(".values")];
  const rowsOf = (/** @type {Element} */ table) => table.querySelectorAll("tr").length;
  const before = tables().map((table) => ({ rows: rowsOf(table), left: table.scrollLeft, top: table.scrollTop }));
  return () =>
    tables()
      .slice(0, before.length)
      .forEach((table, i) => {
        const more = /** @type {HTMLButtonElement} */ (table.nextElementSibling);
        while (rowsOf(table) < before[i].rows && !more.hidden) more.click();
        table.scrollTo(before[i].left, before[i].top);
      });
}

/** @type {(words: string[]) => HTMLElement[]} */
const markWords = (words) => words.map((word) => h("em", { className: "mark" }, ` ${word}`));

/**
 * The cells of a column by row. A value that is flagged as bad is struck out.
 * @type {(column: import("../common/series.js").Column) => (row: number) => (string | HTMLElement)[]}
 */
function reportCells(column) {
  const bad = new Map(column.bad?.map((row, i) => [row, column.badValues[i]]));
  return (row) => [
    bad.has(row) ? h("s", {}, cell(bad.get(row), column.unit)) : cell(column.values[row], column.unit),
    ...markWords(MARK_NAMES.filter((mark) => column[mark]?.includes(row))),
  ];
}

/** @type {(series: Series, zone: Zone) => HTMLElement[]} */
export function reportTable(series, zone) {
  const { time } = series;
  const columns = series.columns.filter(({ variable: id }) => id !== "failed_checks"); // each cell has its own marks
  const cells = columns.map(reportCells);
  return [
    pagedTable(
      [["Time", zone.label], ...columns.map((column) => [columnLabel(column), unit(column.unit)])],
      [...time.keys()],
      (row) => [localTime(time[row], zone), ...cells.map((of) => of(row))],
    ),
    ...qualityNotes(series, zone, ""),
  ];
}

/** @type {(name: string) => string[]} What a table shows of each period of a series. */
export const periodStatistics = (name) => (name === "precipitation" ? ["sum"] : ["min", "mean", "max"]);

/** @type {(periods: import("../common/statistics.js").Period[], every: string, station: import("../common/search.js").Station, context: import("../station/view.js").Context) => HTMLElement[]} */
export function periodTable(periods, every, station, context) {
  const bounds = new Map(periods.map((period) => [period.period, period]));
  const columns = [...bySeries(periods)].flatMap(([name, series]) => {
    const byLabel = new Map(series.map((period) => [period.period, period]));
    const spans = periodSpans(series, seriesMeasurand(station, series[0]), context);
    const marks = (/** @type {string} */ label) => {
      const { start = 0, end = 0 } = bounds.get(label) ?? {};
      return markWords(
        MARK_NAMES.filter((mark) =>
          spans.some((span) => span.mark === mark && span.from < end && span.to >= start),
        ).map((mark) => `${mark} values`),
      );
    };
    return [
      ...periodStatistics(name).map((stat) => ({
        heading: [seriesLabel(name), `${stat}, ${unit(series[0].unit)}`],
        text: (/** @type {string} */ label) => cell(byLabel.get(label)?.stat[stat]),
      })),
      {
        heading: [seriesLabel(name), "coverage"],
        text: (/** @type {string} */ label) => [percent(byLabel.get(label)?.coverage ?? 0), ...marks(label)],
      },
    ];
  });
  const labels = [...bounds.keys()].sort();
  return [
    pagedTable([["Period", every], ...columns.map(({ heading }) => heading)], labels, (label) => [
      label,
      ...columns.map(({ text }) => text(label)),
    ]),
    note(`A ${every} without data has no row. Ranges of up to 31 days list every report and variable.`, OF_SUMMARY),
  ];
}

/**
 * What was flagged, omitted or corrected.
 * @type {(series: Series, zone: Zone, prefix: string) => HTMLElement[]}
 */
export function qualityNotes({ columns, impossible, corrections, spacing }, zone, prefix) {
  const omitted = sum(Object.values(impossible));
  const names = Object.keys(impossible)
    .map((id) => variable(id).toLowerCase())
    .join(", ");
  const remarks = note(
    spacing && `${prefix}The reports are thinned, keeping their extremes; a shorter range has all.`,
    columns.some(({ bad }) => bad) &&
      `${prefix}Values that are flagged bad are left out of all statistics; they are grey dots in charts, and struck out in the table.`,
    omitted &&
      `${prefix}${count(omitted)} ${omitted === 1 ? "value that failed a quality check is" : "values that failed a quality check are"} omitted: ${names}.`,
  );
  if (!corrections.length) return [remarks];
  return [
    remarks,
    h(
      "details",
      {},
      h(
        "summary",
        {},
        `${prefix}${count(corrections.length)} corrected ${corrections.length === 1 ? "value" : "values"}`,
      ),
      pagedTable([["Time"], ["Variable"], ["Was"], ["Is"], ["Since"], ["Source"]], corrections, (one) => [
        localTime(one.time, zone),
        columnLabel(one),
        cell(one.was),
        cell(one.now),
        localTime(one.since, zone),
        one.source,
      ]),
    ),
  ];
}
