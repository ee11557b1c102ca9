/** The values of a view as rows and columns. Its table and its files are made of this. */

import { UTC, fieldTime } from "../common/time.js";
import { reading, unit } from "../common/words.js";

/** @typedef {number | string} Key Of a row: an instant, or the name of a period or of a direction. */
/**
 * @typedef {object} Cell
 * @property {number | string | null} [value] absent if it is flagged bad
 * @property {number | string | null} [bad] what was flagged bad
 * @property {string[]} [marks] such as `suspect`
 */
/**
 * @typedef {object} Column One figure of one sensor.
 * @property {string} station its name among those of the view; empty if the view has only one
 * @property {string} label
 * @property {string} unit UCUM code
 * @property {Map<Key, Cell>} cells
 */
/** @typedef {{rows: string, columns: Column[]}} Sheet `rows` is a key of `ROWS`. */
/** @typedef {import("../common/time.js").Zone} Zone */

/** @type {Record<string, {heading: string, isInstant?: boolean, isDate?: boolean, hasZone?: boolean, keepsOrder?: boolean}>} */
export const ROWS = {
  time: { heading: "Time", isInstant: true, hasZone: true },
  hour: { heading: "Hour ending", isInstant: true, hasZone: true },
  day: { heading: "Day", isDate: true, hasZone: true },
  ownDay: { heading: "Day of each station", isDate: true },
  week: { heading: "Week", hasZone: true },
  month: { heading: "Month", hasZone: true },
  direction: { heading: "Wind from", keepsOrder: true },
};

const MARKS = "Marks";

/** @type {(sheet: Sheet) => Key[]} Oldest first. */
export function keysOf({ rows, columns }) {
  const keys = [...new Set(columns.flatMap(({ cells }) => [...cells.keys()]))];
  return ROWS[rows].keepsOrder ? keys : keys.sort((a, b) => (a < b ? -1 : 1));
}

/** @type {(column: Column) => string} */
export const titleOf = ({ station, label }) => (station ? `${station}: ${label}` : label);

/** @type {(instant: number, zone: Zone) => string} With seconds only where it has any. */
export const clockText = (instant, zone) => fieldTime(instant, zone, instant % 60 !== 0).replace("T", " ");

/** @type {(value: Cell["value"], code: string) => number | string | null} Four decimals, or four significant digits if that is more. */
function fileValue(value, code) {
  if (typeof value !== "number") return value ?? null;
  if (reading(value, code) === "T") return "T";
  return Number(Math.abs(value) < 0.1 && Math.abs(value) > 1e-12 ? value.toPrecision(4) : value.toFixed(4));
}

/**
 * A sheet for a file, oldest first. A local time stands beside that in UTC, because the clock repeats an hour each autumn. A value that
 * is flagged bad is left out, and named among the marks.
 * @type {(sheet: Sheet, zone: Zone) => {headings: string[], times: number[], rows: (number | string | null)[][]}}
 */
export function fileTable(sheet, zone) {
  const { columns } = sheet;
  const { heading, isInstant, isDate, hasZone } = ROWS[sheet.rows];
  const zones = isInstant && zone.id !== UTC.id ? [zone, UTC] : [zone];
  const hasMarks = columns.some(({ cells }) => [...cells.values()].some(({ marks }) => marks?.length));
  /** @param {Key} key */
  const marksAt = (key) =>
    columns.flatMap((column) => column.cells.get(key)?.marks?.map((mark) => `${titleOf(column)}: ${mark}`) ?? []);
  return {
    headings: [
      ...zones.map(({ label }) => (hasZone ? `${heading} (${label})` : heading)),
      ...columns.map((column) => titleOf(column) + (unit(column.unit) ? ` (${unit(column.unit)})` : "")),
      ...(hasMarks ? [MARKS] : []),
    ],
    times: isInstant || isDate ? [...zones.keys()] : [],
    rows: keysOf(sheet).map((key) => [
      ...zones.map((one) => (isInstant ? clockText(Number(key), one) : key)),
      ...columns.map((column) => fileValue(column.cells.get(key)?.value, column.unit)),
      ...(hasMarks ? [marksAt(key).join("; ") || null] : []),
    ]),
  };
}
