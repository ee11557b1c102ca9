/** Values as tables, newest first. */

import { LABELS } from "../common/dictionary.js";
import { ROWS, clockText, keysOf, titleOf } from "./sheet.js";
import { columnLabel } from "../common/series.js";
import { isSeriesOf, quantityOf, sum } from "../common/statistics.js";
import { localTime, offsetNearChange } from "../common/time.js";
import { emptyState, note } from "../common/widgets.js";
import { count, h, number, reading, unit, variable } from "../common/words.js";

/** @typedef {import("../common/series.js").Series} Series */
/** @typedef {import("../common/time.js").Zone} Zone */

const PAGE_ROWS = 100;

/** @type {(value: number | string | null | undefined, code?: string) => string} */
const cell = (value, code = "") =>
  typeof value === "string" ? value : reading(value, code) === "T" ? "T" : number(value);

/**
 * "Temperature, 1 h" for `air_temperature_1h`.
 * @param {string} name
 */
export function seriesLabel(name) {
  const id = [...LABELS.keys(), "precipitation"].find((one) => isSeriesOf(name, one));
  return id ? columnLabel(quantityOf(name, id)) : variable(name);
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
  return h(
    "div",
    {},
    h(
      "div",
      { className: "values", tabIndex: 0, role: "group", ariaLabel: "Table of values" },
      h("table", {}, head, body),
    ),
    more,
  );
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

/** @type {(sheet: import("./sheet.js").Sheet, zone: Zone) => HTMLElement} A value that is flagged as bad is struck out. */
export function sheetTable(sheet, zone) {
  const { heading, isInstant, hasZone, keepsOrder } = ROWS[sheet.rows];
  const keys = keysOf(sheet);
  return pagedTable(
    [[heading, hasZone ? zone.label : ""], ...sheet.columns.map((column) => [titleOf(column), unit(column.unit)])],
    keepsOrder ? keys.toReversed() : keys,
    (key) => [
      isInstant ? clockText(Number(key), zone) + offsetNearChange(Number(key), zone) : String(key),
      ...sheet.columns.map(({ cells, unit: code }) => {
        const { value, bad, marks = [] } = cells.get(key) ?? {};
        return [
          bad === undefined ? cell(value, code) : h("s", {}, cell(bad, code)),
          ...marks.map((mark) => h("em", { className: "mark" }, ` ${mark}`)),
        ];
      }),
    ],
  );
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
