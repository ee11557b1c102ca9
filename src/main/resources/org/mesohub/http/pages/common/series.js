/** A client of /pages/series: the reports of one station. */

import { ask, askPartial } from "./ask.js";
import { now } from "./clock.js";
import { DAY, HOUR, isDate, iso } from "./time.js";
import { interval, levelText, variable } from "./words.js";

/** @typedef {{variable: string, interval: number, level: string, sensor: number}} Quantity */
/** @typedef {{count: number, first: number, last: number}} Extent All values of a column, also those that are omitted. */
/** @typedef {Quantity & Extent & {date?: string}} Stored `date` is that of the first value, if it is from a daily table. */
/**
 * @typedef {object} Cells `bad`, `suspect`, `adjusted` and `estimated` list rows.
 * @property {string} unit
 * @property {(number | string | null)[]} values
 * @property {Extent} stored
 * @property {number[]} [bad] these are null in `values`
 * @property {(number | string | null)[]} badValues those of the rows `bad`
 * @property {number[]} [suspect]
 * @property {number[]} [adjusted]
 * @property {number[]} [estimated]
 */
/** @typedef {Quantity & Cells} Column */
/** @typedef {Quantity & {time: number, was: number | string | null, now: number | string | null, since: number, source: string}} Correction */
/**
 * @typedef {object} Series
 * @property {number[]} time
 * @property {Column[]} columns
 * @property {Correction[]} corrections
 * @property {Record<string, number>} impossible omitted values by variable
 * @property {{cluster: string, state: string}[]} peers
 * @property {number} spacing the longest gap that thinning caused; 0 if all reports are there
 */

export const PRECIPITATION = "lwe_thickness_of_precipitation_amount";

/** These say where a station is, and measure nothing. */
export const SITE_VARIABLES = ["latitude", "longitude", "surface_altitude"];

const REQUEST_SECONDS_MAX = 365 * DAY;

/** @typedef {import("./search.js").Station} Station */
/** @typedef {import("./range.js").Range} Range */
/** @typedef {import("../station/view.js").Context} Context */

/** @type {(station: Station, range: Range, units: string) => Record<string, string>} */
export const seriesParams = ({ key }, { from, to }, units) => ({
  station: key,
  from: iso(from),
  to: iso(to + 1),
  units,
});

/** @type {(column: Quantity) => number} An amount counts in the second before its time, as in a total. */
const lagOf = ({ variable: id, interval: seconds }) => Number(id === PRECIPITATION && seconds > 0 && seconds <= HOUR);

/** @type {(time: number, column: Quantity, range: Range) => boolean} */
export const isInRange = (time, column, { from, to }) => from <= time - lagOf(column) && time - lagOf(column) <= to;

/** @type {(first: Series, second: Series) => Series} The values and marks of two ranges that follow each other. */
function joined(first, second) {
  const offset = first.time.length;
  /** @type {(a: Column, b: Column) => boolean} */
  const isSame = (a, b) => a.variable === b.variable && a.unit === b.unit && sameSensor(a, b);
  const all = [...first.columns, ...second.columns.filter((b) => !first.columns.some((a) => isSame(a, b)))];
  const columns = all.map((column) => {
    const [a, b] = [first, second].map((part) => part.columns.find((one) => isSame(one, column)));
    const marks = /** @type {const} */ (["bad", "suspect", "adjusted", "estimated"]).map((mark) => [
      mark,
      [...(a?.[mark] ?? []), ...(b?.[mark]?.map((row) => row + offset) ?? [])],
    ]);
    return {
      ...column,
      ...Object.fromEntries(marks),
      values: [...(a?.values ?? first.time.map(() => null)), ...(b?.values ?? second.time.map(() => null))],
      badValues: [...(a?.badValues ?? []), ...(b?.badValues ?? [])],
    };
  });
  return { ...first, time: [...first.time, ...second.time], columns };
}

/**
 * The reports of a range, and those of the next second for the amounts that close it. With `derived`, it has only that variable.
 * @type {(station: Station, context: Context, derived?: string) => Promise<Series>}
 */
export function reports(station, { range, units, signal, peers, isForFile }, derived) {
  /** @type {(from: number, to: number) => Promise<Series>} A file has all reports, so it takes in halves what the node thins. */
  async function read(from, to) {
    const series = await askPartial("pages/series", { ...seriesParams(station, { from, to }, units), derived }, signal);
    peers.push(...series.peers);
    if (!series.spacing || !isForFile) return series;
    if (from >= to) throw new Error("One second has too many reports for this file. Use the Data page.");
    const middle = Math.floor((from + to) / 2);
    return joined(await read(from, middle), await read(middle + 1, to));
  }
  return read(range.from, range.to + 1);
}

/**
 * Adds `firstDay`, `lastDay` and `firstSeconds` where the range of the address depends on them.
 * @type {(station: Station, state: Record<string, string>, signal: AbortSignal) => Promise<Station>}
 */
export async function withDays(station, { from, to, hours, units }, signal) {
  /** @param {number | null} time */
  async function columnsAt(time) {
    if (time === null || (from && to)) return [];
    /** @type {Series} */
    const { columns } = await askPartial(
      "pages/series",
      seriesParams(station, { from: time, to: time }, units),
      signal,
    );
    return columns;
  }
  /** @param {Series["columns"]} columns */
  function dayOf(columns) {
    const date = String(columns.find((column) => column.variable === "table_date")?.values[0]);
    if (isDate(date)) return date;
    return columns.some((column) => column.interval === DAY && numberCount(column)) ? "" : undefined;
  }
  const [first, last] = await Promise.all([hours === "all" ? station.first : null, station.last].map(columnsAt));
  const wet = first.filter((column) => column.variable === PRECIPITATION && Number(column.values[0]) > 0);
  const firstSeconds = Math.max(0, ...wet.map((column) => column.interval || HOUR));
  return { ...station, firstDay: dayOf(first), lastDay: dayOf(last), firstSeconds };
}

/** @type {(context: Context) => Promise<string[]>} The stored numeric variables of any of the stations. */
export async function numericVariables({ stations, signal }) {
  const lists = await Promise.all(stations.map(({ key }) => askPartial("pages/variables", { station: key }, signal)));
  return [...new Set(lists.flatMap(({ variables }) => variables))];
}

/**
 * Counts the numbers of each column in a range of any length. Fails rather than lack a cluster.
 * @type {(station: Station, range: Range, context: Context) => Promise<Stored[]>}
 */
export async function storedValues(station, range, { units, signal }) {
  /** @type {Map<string, Stored>} */
  const found = new Map();
  const end = Math.min(range.to, Math.max(station.last ?? 0, Math.ceil(now() / 1000) + DAY));
  for (let from = Math.max(range.from, (station.first ?? -Infinity) - DAY); from <= end; from += REQUEST_SECONDS_MAX) {
    const part = { from, to: Math.min(end, from + REQUEST_SECONDS_MAX - 1) };
    /** @type {Series} */
    const { time, columns } = await ask(
      "pages/series",
      { ...seriesParams(station, part, units), partial: "deny" },
      signal,
    );
    const dates = /** @type {(string | undefined)[]} */ (
      columns.find((column) => column.variable === "table_date")?.values ?? []
    );
    for (const { variable: id, interval: seconds, level, sensor, stored } of columns.filter(numberCount)) {
      const key = [id, seconds, level, sensor].join();
      const before = found.get(key) ?? {
        variable: id,
        interval: seconds,
        level,
        sensor,
        count: 0,
        first: stored.first,
        date: dates[time.indexOf(stored.first)],
      };
      found.set(key, { ...before, count: before.count + stored.count, last: stored.last });
    }
  }
  return [...found.values()];
}

/** @type {(column: Column) => number} */
export const numberCount = ({ values, badValues }) =>
  [...values, ...badValues].filter((value) => typeof value === "number").length;

/** @type {(a: Quantity, b: Quantity) => boolean} */
export const sameSensor = (a, b) => a.interval === b.interval && a.level === b.level && a.sensor === b.sensor;

/**
 * The column of a variable that was measured with another one, else its main column.
 * @type {(series: Series, column: Column, id: string) => Column | undefined}
 */
export const companion = (series, column, id) =>
  series.columns.find((other) => other.variable === id && sameSensor(other, column)) ?? mainColumn(series, id);

/**
 * The column of a variable with the most values; a daily mean only if there is no other.
 * @type {(series: Series, id: string) => Column | undefined}
 */
export function mainColumn({ columns }, id) {
  const daily = (/** @type {Column} */ column) => Number(column.interval >= DAY && id !== PRECIPITATION);
  return columns
    .filter((column) => column.variable === id && numberCount(column))
    .sort((a, b) => daily(a) - daily(b) || numberCount(b) - numberCount(a) || a.interval - b.interval)[0];
}

/** @type {(column: Column) => number[]} */
export const numericRows = ({ values }) => [...values.keys()].filter((row) => typeof values[row] === "number");

/**
 * The longest time between two values that is no gap: three times the usual interval, and more than an hour.
 * @type {(series: Series, column: Column) => number}
 */
export function gapSeconds({ time, spacing }, column) {
  const rows = numericRows(column);
  const steps = rows
    .slice(1)
    .map((row, i) => time[row] - time[rows[i]])
    .sort((a, b) => a - b);
  return Math.max(3700, spacing, 3 * (steps[steps.length >> 1] ?? 0));
}

/** @type {(column: Quantity) => string} */
export const columnLabel = (column) =>
  [
    variable(column.variable),
    interval(column.interval),
    column.level && levelText(column.level).replace(/^at /, ""),
    column.sensor && `sensor ${column.sensor + 1}`,
  ]
    .filter(Boolean)
    .join(", ");
