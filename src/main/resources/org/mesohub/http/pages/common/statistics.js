/** A client of /stats. */

import { Refused, fetched } from "./ask.js";
import { now } from "./clock.js";
import { DAY, HOUR, iso, parseTime } from "./time.js";
import { displayUnits } from "./units.js";

/** A period with less coverage is marked as incomplete. */
export const COVERAGE_MIN = 0.8;

/** The same for a total. */
export const TOTAL_COVERAGE_MIN = 0.95;

/** The `max-missing` of a total whose missing days are shown, so that they need not make it unknown. */
export const ANY_MISSING = "31,366";

/** Explains a table or chart of periods. */
export const OF_SUMMARY =
  "Highs and lows are those of the daily summary, which includes reported extremes. Means are those of the samples.";

/**
 * @typedef {object} Period A result row.
 * @property {string} period
 * @property {string} variable with its interval, level and sensor
 * @property {string} unit
 * @property {string | null} basis
 * @property {number} coverage
 * @property {number} start
 * @property {number} end
 * @property {Record<string, number>} stat only those that have a value
 */
/** @typedef {import("../station/view.js").Context} Context */
/** @typedef {import("./search.js").Station} Station */

/**
 * The rows of a JSON table as objects.
 * @param {{table: {columnNames: string[], rows: unknown[][]}}} json
 * @returns {Record<string, any>[]}
 */
export const records = ({ table }) =>
  table.rows.map((row) => Object.fromEntries(table.columnNames.map((name, i) => [name, row[i]])));

/** @type {(station: Station, context: Context) => Record<string, string>} */
export const selection = (station, { range, zone, units }) => ({
  station: station.key,
  from: iso(range.from),
  to: iso(range.to + 1),
  zone: zone.id,
  units: displayUnits(units),
});

/** @type {(station: Station, context: Context, params: Record<string, string>) => Promise<Period[]>} */
export async function statistics(station, context, params) {
  const json = await request("stats.json", { ...selection(station, context), ...params }, context);
  return withDailyExtremes(
    records(json).map(({ period, variable, unit, basis, coverage, start, end, ...rest }) => ({
      period,
      variable,
      unit: unit ?? "",
      basis,
      coverage,
      start: parseTime(start),
      end: parseTime(end),
      stat: Object.fromEntries(Object.entries(rest).filter(([, value]) => typeof value === "number")),
    })),
  );
}

/**
 * The elements of the daily summary that may differ from the extremes of a variable's samples.
 * @param {string} id
 * @param {string[]} reported the station's variables; a logger's extremes have their own names, such as `RH_Max`
 */
export function dailyExtremes(id, reported) {
  if (["wind_speed_of_gust", "peak_wind_speed"].includes(id)) return [`${id}.max`];
  const hasExtremes =
    ["surface_temperature", "relative_humidity", "wind_speed"].includes(id) &&
    reported.some((name) => /min|max/i.test(name));
  return hasExtremes || id === "air_temperature" ? [`${id}.min`, `${id}.max`] : [];
}

/**
 * Merges rows such as `air_temperature.max` into the series of their sensor, where they replace the extreme of the samples.
 * @type {(periods: Period[]) => Period[]}
 */
function withDailyExtremes(periods) {
  const byName = new Map(periods.map(({ period, variable, stat }) => [`${period} ${variable}`, stat]));
  return periods
    .filter(({ variable }) => !/\.(min|max)/.test(variable))
    .map((row) => {
      if (longInterval(row.variable)) return row;
      const [, id, sensor] = /^(.+?)(?:_\d+(?:d|h|min|s))?((?:_m?\d+(?:p\d+)?m)?(?:_\d+)?)$/.exec(row.variable) ?? [];
      const extremes = ["min", "max"].map((name) => [name, byName.get(`${row.period} ${id}.${name}${sensor}`)?.[name]]);
      return {
        ...row,
        stat: { ...row.stat, ...Object.fromEntries(extremes.filter(([, value]) => value !== undefined)) },
      };
    });
}

/**
 * Demands a complete result first, because browsers cannot read the trailer that marks a late failure.
 * @type {(path: string, params: Record<string, string>, context: Pick<Context, "signal" | "peers">) => Promise<any>}
 */
export async function request(path, params, { signal, peers }) {
  try {
    return await (await fetched(path, { ...params, partial: "deny" }, signal)).json();
  } catch (failure) {
    if (!(failure instanceof Refused && failure.status === 503)) throw failure;
    const response = await fetched(path, { ...params, partial: "allow" }, signal);
    const missing = response.headers.get("mesohub-incomplete");
    if (!missing) throw failure;
    peers.push(
      ...decodeURIComponent(missing)
        .split(", ")
        .map((entry) => entry.split(": "))
        .map(([cluster, state]) => ({ cluster, state })),
    );
    return response.json();
  }
}

/**
 * Whether a name such as `air_temperature_1h_9m_2` is an interval, level or sensor of a variable.
 * @type {(name: string, id: string) => boolean}
 */
export const isSeriesOf = (name, id) =>
  name.startsWith(id) && /^(_\d+(d|h|min|s))?(_m?\d+(p\d+)?m)?(_\d+)?$/.test(name.slice(id.length));

/**
 * The interval, level and sensor in the name of a series of a variable.
 * @type {(name: string, id: string) => import("./series.js").Quantity}
 */
export function quantityOf(name, id) {
  const [, length = 0, step = "s", level = "", sensor = 1] =
    /^(?:_(\d+)(d|h|min|s))?(?:_(m?\d+(?:p\d+)?)m)?(?:_(\d+))?$/.exec(name.slice(id.length)) ?? [];
  const seconds = { d: DAY, h: HOUR, min: 60 }[step] ?? 1;
  return {
    variable: id,
    interval: Number(length) * seconds,
    level: level.replace("m", "-").replace("p", "."),
    sensor: Number(sensor) - 1,
  };
}

/**
 * The suffix of a series whose values span several days, such as `_30d`. These have no daily summary.
 * @param {string} name
 */
export const longInterval = (name) => /_([2-9]|\d{2,})d(?=_|$)/.exec(name)?.[0];

/** @type {(station: Station) => string} Why a station has no normal. */
export const withoutNormal = ({ basePeriod }) =>
  basePeriod ? `too many gaps in ${basePeriod.replace("-", "–")}` : "fewer than 3 whole years";

/** @type {(values: number[]) => number} */
export const sum = (values) => values.reduce((total, value) => total + value, 0);

/** @type {(periods: Period[]) => Map<string, Period[]>} */
export function bySeries(periods) {
  const names = new Set(periods.map((period) => period.variable));
  return new Map([...names].map((name) => [name, periods.filter((period) => period.variable === name)]));
}

/**
 * The series of a variable that has the most values; needs the statistic `count`.
 * @type {(periods: Period[], id: string) => Period[]}
 */
export function mainSeries(periods, id) {
  const size = (/** @type {Period[]} */ series) => sum(series.map(({ stat }) => stat.count ?? 0));
  return (
    [...bySeries(periods.filter((period) => isSeriesOf(period.variable, id))).values()].sort(
      (a, b) => size(b) - size(a),
    )[0] ?? []
  );
}

/**
 * The end of the part of a range whose reports are due. Those of the last hour may be under way.
 * @param {import("./range.js").Range} range
 */
export const dueUntil = ({ from, to }) => Math.min(to + 1, Math.max(from + 1, Math.floor(now() / 1000) - HOUR));

/**
 * The share of a range that a series covers. The future is not missing.
 * @type {(series: Period[], range: import("./range.js").Range) => number}
 */
export function coverageOf(series, range) {
  const until = dueUntil(range);
  return Math.min(
    1,
    sum(series.map(({ coverage, start, end }) => coverage * Math.max(0, Math.min(end, until) - start))) /
      (until - range.from),
  );
}

/**
 * The variables that are amounts of precipitation, which /stats totals as `precipitation`.
 * @param {string} id
 */
export const isPrecipitation = (id) =>
  /^(lwe_thickness_of_precipitation_amount|precipitation_(since|gauge_total))/.test(id);
