// The data sets of bench/archive.sh: their columns, and the stations and days that were loaded.
import { readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @typedef {object} Variable
 * @property {string} name Mesohub's
 * @property {string} column the peers'
 * @property {string} synoptic the Mesonet API's
 * @property {(stored: number) => number} metric converts a stored value to Mesohub's unit
 * @property {[number, number]} high a value that few exceed, in Mesohub's unit and in the stored one
 * @property {[number, number]} valid the limits of Mesohub's range check, in the stored unit
 * @property {boolean} [extremes] whether the rows also report its minimum and maximum
 */

/**
 * @typedef {object} Facts
 * @property {string[]} networks
 * @property {string} network that of the first lasting station
 * @property {[number, number]} [centre] its longitude and latitude
 * @property {number} rows
 * @property {number[]} days those with rows
 * @property {string} commit the last of the load
 * @property {object} openApi the node's document
 * @property {string[]} all the stations
 * @property {string[]} lasting those with all variables and rain that report from the first to the last tenth of the time
 * @property {Record<string, number>} lastTimes of each station's rows
 * @property {number} from the first day, in milliseconds since 1970
 * @property {number} to the end of the last day
 */

/**
 * @typedef {object} Schema
 * @property {string[]} labels the text columns after station and time
 * @property {string[]} values the numeric columns
 * @property {number} scale their decimal places
 * @property {Variable[]} variables temperature, wind speed, dew point, humidity and gust
 * @property {string} direction the column of the wind's
 * @property {string} [rain] the column of hourly amounts; totals of other kinds of reports have no simple SQL
 * @property {string} heading of the temperature in a CSV file
 */

/** @typedef {Schema & Facts} Data */

export const same = (/** @type {number} */ value) => value;
const celsius = (/** @type {number} */ fahrenheit) => (fahrenheit - 32) / 1.8;
const metresPerSecond = (/** @type {number} */ knots) => (knots * 1852) / 3600;

/** @type {Schema} */
const GENERATED = {
  labels: ["network"],
  values: ["SLAT", "SLON", "SELV", "TMPF", "SKNT", "DRCT", "GUST", "PMSL", "ALTI", "DWPF", "RELH", "WTHR", "P24I"],
  scale: 2,
  variables: [
    { name: "air_temperature", column: "TMPF", synoptic: "air_temp", metric: celsius, high: [35, 95], valid: [-139, 140] },
    { name: "wind_speed", column: "SKNT", synoptic: "wind_speed", metric: metresPerSecond, high: [9.26, 18], valid: [0, 223.54] },
    { name: "dew_point_temperature", column: "DWPF", synoptic: "dew_point_temperature", metric: celsius, high: [25, 77], valid: [-166, 104] },
    { name: "relative_humidity", column: "RELH", synoptic: "relative_humidity", metric: same, high: [99, 99], valid: [0, 110] },
    { name: "wind_speed_of_gust", column: "GUST", synoptic: "wind_gust", metric: metresPerSecond, high: [13.89, 27], valid: [0, 233.26] },
  ],
  direction: "DRCT",
  heading: "TMPF",
};

/** @type {Schema} */
const INMET = {
  labels: [],
  values: "rain p p_max p_min radiation t td t_max t_min td_max td_min rh_max rh_min rh direction gust speed".split(" "),
  scale: 1,
  variables: [
    { name: "air_temperature", column: "t", synoptic: "air_temp", metric: same, high: [36, 36], valid: [-95, 60], extremes: true },
    { name: "wind_speed", column: "speed", synoptic: "wind_speed", metric: same, high: [9, 9], valid: [0, 115] },
    { name: "dew_point_temperature", column: "td", synoptic: "dew_point_temperature", metric: same, high: [26, 26], valid: [-110, 40], extremes: true },
    { name: "relative_humidity", column: "rh", synoptic: "relative_humidity", metric: same, high: [99, 99], valid: [0, 110], extremes: true },
    { name: "wind_speed_of_gust", column: "gust", synoptic: "wind_gust", metric: same, high: [16, 16], valid: [0, 120] },
  ],
  direction: "direction",
  rain: "rain",
  heading: "air_temperature[Cel]",
};

/** @param {string} name inmet, decade or month */
export const schema = (name) => (name === "inmet" ? INMET : GENERATED);

/**
 * @param {string} name
 * @param {string} work
 * @returns {Data}
 */
export const dataSet = (name, work) => ({ ...schema(name), ...JSON.parse(readFileSync(join(work, "facts.json"), "utf8")) });

export const DAY_MS = 86_400_000;

/**
 * Converts a value in Mesohub's unit to the stored one.
 * @param {Variable} variable
 * @param {number} value
 */
export const stored = ({ metric }, value) => Number(((value - metric(0)) / (metric(1) - metric(0))).toFixed(2));

/** What some questions need of a data set. */
export const NEEDS = {
  positions: (/** @type {Data} */ data) => data.centre !== undefined,
  years: (/** @type {Data} */ data) => data.to - data.from >= 730 * DAY_MS,
};

/**
 * Asks the loaded node.
 * @param {string} node its base URL
 * @returns {Promise<Facts>}
 */
export async function facts(node) {
  /** @type {{STATION: {STID: string, MNET_SHORTNAME: string, LONGITUDE: string, LATITUDE: string, SENSOR_VARIABLES: object, PERIOD_OF_RECORD: {start: string, end: string}}[]}} */
  const { STATION } = await (await fetch(`${node}/v2/stations/metadata?sensorvars=1`)).json();
  const stations = STATION.map(({ STID, PERIOD_OF_RECORD: { start, end } }) => ({ id: STID, from: Date.parse(start), to: Date.parse(end) }));
  const from = Math.floor(stations.reduce((first, one) => Math.min(first, one.from), Infinity) / DAY_MS) * DAY_MS;
  const to = (Math.floor(stations.reduce((last, one) => Math.max(last, one.to), 0) / DAY_MS) + 1) * DAY_MS;
  const tenth = (to - from) / 10;
  const needed = ["precip", ...INMET.variables.map(({ synoptic }) => synoptic)];
  const isComplete = (/** @type {number} */ index) => needed.every((name) => Object.keys(STATION[index].SENSOR_VARIABLES).join().includes(name));
  const lasting = stations.filter((one, index) => isComplete(index) && one.from < from + tenth && one.to > to - tenth).map(({ id }) => id).sort();
  const [first] = STATION.filter(({ STID }) => STID === lasting[0]);
  const status = await fetch(`${node}/mesohub.v1.ObservationService/Status`, { method: "POST", headers: { "content-type": "application/json" }, body: "{}" });
  const { rows, commit } = await status.json();
  const counts = await (await fetch(`${node}/erddap/tabledap/observations.csv0?time,air_temperature&orderByCount("time/1day")`)).text();
  return {
    days: counts.trim().split("\n").map((line) => Date.parse(line.split(",")[0])),
    networks: [...new Set(STATION.map((station) => station.MNET_SHORTNAME))].sort(),
    network: first.MNET_SHORTNAME,
    centre: Number.isNaN(Number.parseFloat(first.LATITUDE)) ? undefined : [Number(first.LONGITUDE), Number(first.LATITUDE)],
    rows: Number(rows),
    commit,
    openApi: await (await fetch(`${node}/openapi.json`)).json(),
    all: stations.map(({ id }) => id).sort(),
    lasting,
    lastTimes: Object.fromEntries(stations.map((one) => [one.id, one.to])),
    from,
    to,
  };
}
