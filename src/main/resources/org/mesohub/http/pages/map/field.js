/** The data of the map: a variable at every station, joined with the overview's states and figures of today. */

import { UTC, localDate, namedZone, parseTime } from "../common/time.js";
import { askOverview } from "../common/overview-request.js";
import { TODAY, isTotal, reported } from "../begin.js";
import { now } from "../common/clock.js";
import { number, reading, unit } from "../common/words.js";

/**
 * @typedef {object} Field Columns with one entry for each station.
 * @property {string} variable
 * @property {string} unit UCUM code
 * @property {Column[]} columns where the values come from
 * @property {(number | null)[]} [column] positions in `columns`, if there are several
 * @property {string} time
 * @property {number} within greatest age of a value, in minutes
 * @property {[string, string][]} networks id and name
 * @property {number[]} network positions in `networks`
 * @property {string[]} station
 * @property {string[]} [name]
 * @property {number[]} latitude
 * @property {number[]} longitude
 * @property {(number | null)[]} value
 * @property {(number | null)[]} minutes age of the value at `time`
 * @property {(number | null)[]} [from] wind direction
 * @property {number[]} [derived] 1 where the value was derived
 * @property {number[]} [gaps] of totals: the seconds that one lacks, or 0 if it is complete
 * @property {(Report | undefined)[]} [reports] rows of the overview; a station without one may be ok
 * @property {string[]} [offMap] the states, other than ok, of the stations that it lacks, as for want of a position
 * @property {(i: number, time: string) => boolean} [isBeforeToday] of today's figures: whether a time precedes a station's day
 * @property {{cluster: string, state: string}[]} [peers] the outcomes at other clusters
 * @property {string} [newest] time of the newest data, if they are old
 * @property {boolean} [silent] whether every station that has a value is silent
 */

/** @typedef {{variable: string, level: string, interval: number}} Column The level is in metres, or empty if usual; the interval in seconds, or 0. */
/** @typedef {{network: string, station: string, state: string, age: number | null} & Record<string, any>} Report */
/** @typedef {{check: string, variables: string[], to: string, ongoing: boolean}} Finding An event of a report. */
/** @typedef {Record<string, string>} State */

const TEMPERATURE = "air_temperature";
const RAIN = /precipitation|(^|_)rain/;

/** No value is wrong in these. */
export const EQUIPMENT_CHECKS = ["stopped", "battery"];

/** The latest map states the age of older data. */
const CURRENT_MS = 90 * 60_000;

/** By then even stations that report daily are silent. */
const ARCHIVE_MS = 4 * 86_400_000;
const DAY_MINUTES = "1440";

/** Defined only in some weather, so an earlier value must not stand in. */
const CONDITIONAL = ["heat_index_of_air_temperature", "wind_chill_of_air_temperature"];
const WHOLE_UNITS = ["%", "W/m2", "[kn_i]", "km/h", "[mi_i]/h", "deg", "[ft_i]"];
const TENTH_UNITS = ["Cel", "[degF]", "m/s", "hPa", "mm", "cm", "km", "[mi_i]"];

/** @type {(field: Field, i: number) => string} */
export const stationKey = (field, i) => `${field.networks[field.network[i]][0]}/${field.station[i]}`;

/** @type {(field: Field, i: number) => Column} Of a station that has a value. */
export const columnOf = (field, i) => field.columns[field.column?.[i] ?? 0];

/** @type {(field: Field, i: number, event: Finding) => boolean} A frozen logger concerns every variable, and any finding may concern a derived one. */
function concernsVariable(field, i, { check, variables }) {
  if (EQUIPMENT_CHECKS.includes(check)) return false;
  if (field.derived?.[i] || (check === "persistence" && variables.length > 1 && variables.includes(TEMPERATURE)))
    return true;
  if (RAIN.test(field.variable)) return variables.some((id) => RAIN.test(id));
  const shown = TODAY.includes(field.variable) ? [TEMPERATURE] : [field.variable, columnOf(field, i).variable];
  return variables.some((id) => shown.some((one) => id.includes(one))); // also its extremes, such as the gusts of a wind speed
}

/** @type {(field: Field, i: number, event: Finding) => boolean} Whether it ended before the period of a station's value. */
function isPast(field, i, { to, ongoing }) {
  if (ongoing) return false;
  if (field.isBeforeToday) return field.isBeforeToday(i, to);
  const minutes = isTotal(field.variable)
    ? field.within
    : Number(field.minutes[i]) + 1 + columnOf(field, i).interval / 60; // the age is rounded
  return Date.parse(to) < Date.parse(field.time) - minutes * 60_000;
}

/** @type {(field: Field, i: number) => boolean} A finding without an event has no known variable or period, so it counts. */
function isSuspect(field, i) {
  const report = field.reports?.[i];
  /** @type {Finding[]} */
  const events = report?.events ?? [];
  return (
    report?.findings?.length > events.length ||
    events.some((event) => concernsVariable(field, i, event) && !isPast(field, i, event))
  );
}

/** @type {(field: Field, i: number) => boolean} Whether a station may be named as the highest or the lowest. */
export const isRanked = (field, i) => !isSuspect(field, i) && field.reports?.[i]?.state !== "maintenance";

/** @type {(field: Field, network: string) => Uint8Array} 1 for each station of a network, or for all. */
export function inNetwork(field, network) {
  const only = field.networks.findIndex(([id]) => id === network);
  return new Uint8Array(field.network.map((n) => Number(!network || n === only)));
}

/** @type {(field: Field, i: number) => string} A total with gaps is a lower bound. */
export const label = (field, i) => `${field.gaps?.[i] ? "≥" : ""}${shortValue(field, i)}`;

/** @type {(field: Field, i: number) => string} A station's value, as short as its unit allows. */
function shortValue({ value, unit: code }, i) {
  if (WHOLE_UNITS.includes(code)) return reading(value[i], code, 0);
  return TENTH_UNITS.includes(code) || code.startsWith("[in_i") ? reading(value[i], code) : number(value[i]);
}

/** @type {(text: string, code: string) => string} */
export const withUnit = (text, code) => (text === "T" ? "Trace" : `${text} ${unit(code)}`.trim());

/** @type {(field: Field, network: string) => boolean} */
const hasValues = (field, network) => inNetwork(field, network).some((shown, i) => shown && field.value[i] !== null);

/**
 * Loads a field without states. The latest map of a variable that is reported rarely, such as a daily maximum, looks back a day.
 * @type {(state: State, signal: AbortSignal) => Promise<Field>}
 */
export async function loadField(state, signal) {
  const today = TODAY.includes(state.variable);
  /** @type {Field} */
  let field = await reported(state, signal);
  if (isTotal(state.variable)) {
    const { withTotals } = await import("./field-totals.js");
    field = await withTotals(
      field,
      field.station.map((_, i) => stationKey(field, i)),
      state,
      signal,
    );
  } else if (
    !state.time &&
    !today &&
    field.station.length &&
    !hasValues(field, state.network) &&
    !CONDITIONAL.includes(field.variable)
  ) {
    field = await reported({ ...state, within: DAY_MINUTES }, signal);
  }
  return !state.time && now() - Date.parse(field.time) > CURRENT_MS ? { ...field, newest: field.time } : field;
}

/**
 * Adds the overview's states, which apply only to a map of the present. A silent station shows no value except its partial total.
 * @type {(field: Field, state: State, signal: AbortSignal) => Promise<Field>}
 */
export async function withOverview(field, { variable, network, time, units }, signal) {
  const today = TODAY.includes(variable);
  if (!today && (time || !field.station.length || now() - Date.parse(field.time) > ARCHIVE_MS)) return field;
  const selection = { network, units, var: TEMPERATURE, wait: "0", partial: "allow" };
  if (!today && field.newest) {
    const { total, counts } = await askOverview({ ...selection, limit: "0" }, signal);
    if (counts.silent === total) return { ...field, silent: total > 0 };
  }
  /** @type {{time: string, units: Record<string, string>, stations: Report[]}} */
  const overview = await askOverview(
    { ...selection, state: today ? "" : "silent,late,suspect,maintenance,unavailable" },
    signal,
  );
  const byKey = new Map(overview.stations.map((row) => [`${row.network}/${row.station}`, row]));
  const reports = field.station.map((_, i) => byKey.get(stationKey(field, i)));
  const drawn = new Set(reports);
  const offMap = overview.stations.filter((row) => !drawn.has(row) && row.state !== "ok").map((row) => row.state);
  const isSum = isTotal(variable) || variable === "today_rain";
  /** @type {(values: Field["value"]) => Field["value"]} */
  const current = (values) => values.map((value, i) => (!isSum && reports[i]?.state === "silent" ? null : value));
  if (today) {
    const value = current(reports.map((row) => row?.[variable] ?? null));
    const gaps = reports.map((row, i) => (row?.state === "silent" && value[i] !== null ? Number(row.age) : 0));
    /** @type {(i: number, instant: string) => string} */
    const day = (i, instant) => localDate(parseTime(instant), namedZone(reports[i]?.zone || "UTC") ?? UTC);
    return {
      ...field,
      variable,
      unit: overview.units[variable] ?? "",
      time: overview.time,
      columns: [{ variable, level: "", interval: 0 }],
      column: undefined,
      newest: undefined,
      value,
      reports,
      offMap,
      gaps: gaps.some(Boolean) ? gaps : undefined,
      isBeforeToday: (i, instant) => day(i, instant) < day(i, overview.time),
    };
  }
  const joined = { ...field, value: current(field.value), reports, offMap };
  // If every station has fallen silent, their last values say more than an empty map.
  return hasValues(joined, network) || !hasValues(field, network)
    ? joined
    : { ...field, newest: field.time, silent: true };
}
