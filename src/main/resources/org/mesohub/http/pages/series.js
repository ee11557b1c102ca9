/** A client of /pages/series: the reports of one station. */

import { askPartial } from "./ask.js";
import { DAY, HOUR, iso } from "./time.js";
import { interval, variable } from "./words.js";

/** @typedef {{variable: string, interval: number, level: string, sensor: number}} Quantity */
/** @typedef {Quantity & {unit: string, values: (number | string | null)[], refused: number[]}} Column */
/** @typedef {Quantity & {time: number, was: number | string | null, now: number | string | null, since: number, source: string}} Correction */
/**
 * @typedef {object} Series
 * @property {number[]} time
 * @property {Column[]} columns
 * @property {Correction[]} corrections
 * @property {Record<string, number>} impossible omitted values by variable
 * @property {number} spacing the longest gap that thinning caused; 0 if all reports are there
 */

export const PRECIPITATION = "lwe_thickness_of_precipitation_amount";

/** @type {(station: import("./search.js").Station, context: import("./station.js").Context) => Promise<Series>} */
export async function reports(station, { range, units, signal, peers }) {
  const series = await askPartial("pages/series", { station: station.key, to: iso(range.to), hours: String((range.to - range.from) / HOUR), units }, signal);
  peers.push(...series.peers);
  return series;
}

/** @type {(a: Quantity, b: Quantity) => boolean} */
export const sameSensor = (a, b) => a.interval === b.interval && a.level === b.level && a.sensor === b.sensor;

/**
 * The column of a variable that was measured with another one, else its main column.
 * @type {(series: Series, column: Column, id: string) => Column | undefined}
 */
export const companion = (series, column, id) => series.columns.find((other) => other.variable === id && sameSensor(other, column)) ?? mainColumn(series, id);

/**
 * The column of a variable with the most values; a daily mean only if there is no other.
 * @type {(series: Series, id: string) => Column | undefined}
 */
export function mainColumn({ columns }, id) {
  const size = (/** @type {Column} */ column) => numericRows(column).length;
  const daily = (/** @type {Column} */ column) => Number(column.interval >= DAY && id !== PRECIPITATION);
  return columns.filter((column) => column.variable === id && size(column)).sort((a, b) => daily(a) - daily(b) || size(b) - size(a) || a.interval - b.interval)[0];
}

/** @type {(column: Column) => number[]} */
export const numericRows = ({ values }) => [...values.keys()].filter((row) => typeof values[row] === "number");

/** @type {(column: Quantity) => string} */
export const columnLabel = (column) => [variable(column.variable), interval(column.interval), column.level && `${column.level} m`, column.sensor && `sensor ${column.sensor + 1}`].filter(Boolean).join(", ");
