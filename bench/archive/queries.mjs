// The queries of bench/archive.sh. All systems return the columns in the same order: the keys, then the values.
import { createReadStream, readdirSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { createGunzip } from "node:zlib";

/**
 * @typedef {object} Query
 * @property {string} name
 * @property {string} url Mesohub's path and query
 * @property {(bucket: (unit: string) => string) => string} [sql] the other systems' query, given their expression for a truncated time;
 *   a unit with a slash is a zone, and gives the local date
 * @property {number} keys number of leading columns that identify a row
 * @property {((stored: number) => number)[]} values conversion of each further column from the stored unit to Mesohub's
 * @property {number} target highest ratio to the faster peer; without `sql`, milliseconds or the ratio to `baseline`
 * @property {number} [baseline] index of another of Mesohub's queries
 * @property {string[]} [columns] the keys and values among Mesohub's columns, if its answer has a heading
 */

const celsius = (/** @type {number} */ fahrenheit) => (fahrenheit - 32) / 1.8;
const metresPerSecond = (/** @type {number} */ knots) => (knots * 1852) / 3600;
const table = (/** @type {string} */ query) => `/erddap/tabledap/observations.csv0?${encodeURI(query)}`;

/**
 * The station of the first row.
 * @param {string} work
 */
async function firstStation(work) {
  const name = readdirSync(join(work, "csv")).sort()[0];
  const file = createReadStream(join(work, "csv", name));
  for await (const line of createInterface({ input: name.endsWith(".gz") ? file.pipe(createGunzip()) : file })) {
    if (!line.startsWith("station,")) {
      file.destroy();
      return line.split(",")[0];
    }
  }
  throw new Error(`${name} has no rows`);
}

/**
 * @param {string} data decade or month
 * @param {string} work
 * @returns {Promise<Query[]>}
 */
export async function queries(data, work) {
  const station = await firstStation(work);
  const period = data === "decade" ? "month" : "day";
  const day = data === "decade" ? "2015-06-15" : "2010-01-15";
  // 30 days at five-minute intervals have as many rows as 360 hourly ones.
  const end = data === "decade" && process.env.SCALE === "1" ? "2010-12-27" : "2010-01-31";
  return [
    {
      name: "one station, two variables, all time",
      url: table(`time,air_temperature,wind_speed&station="${station}"`),
      sql: () => `SELECT time, TMPF, SKNT FROM obs WHERE station = '${station}' ORDER BY time`,
      keys: 1,
      values: [celsius, metresPerSecond],
      target: 1.5,
    },
    {
      name: "daily means of one station",
      url: table(`time,air_temperature&station="${station}"&orderByMean("time/1day")`),
      sql: (bucket) => `SELECT ${bucket("day")} AS t, avg(TMPF) FROM obs WHERE station = '${station}' GROUP BY t ORDER BY t`,
      keys: 1,
      values: [celsius],
      target: 1.5,
    },
    {
      name: `means of all stations by ${period}`,
      url: table(`station,time,air_temperature&orderByMean("station,time/1${period}")`),
      sql: (bucket) => `SELECT station, ${bucket(period)} AS t, avg(TMPF) FROM obs GROUP BY station, t ORDER BY station, t`,
      keys: 2,
      values: [celsius],
      target: 1,
    },
    {
      name: "highest temperature of each station",
      url: table(`station,air_temperature&orderByMax("station,air_temperature")`),
      sql: () => "SELECT station, max(TMPF) FROM obs WHERE TMPF IS NOT NULL GROUP BY station ORDER BY station",
      keys: 1,
      values: [celsius],
      target: 1,
    },
    {
      name: "TMPF > 95",
      url: table("station,time,air_temperature&air_temperature>35"),
      sql: () => "SELECT station, time, TMPF FROM obs WHERE TMPF > 95",
      keys: 2,
      values: [celsius],
      target: 2,
    },
    {
      name: "one hour of all stations",
      url: table(`station,time,air_temperature,wind_speed&time>=${day}T12:00:00Z&time<${day}T13:00:00Z`),
      sql: () => `SELECT station, time, TMPF, SKNT FROM obs WHERE time >= '${day} 12:00:00' AND time < '${day} 13:00:00'`,
      keys: 2,
      values: [celsius, metresPerSecond],
      target: 0.5,
    },
    {
      name: "one station, the same rows at both scales",
      url: table(`time,air_temperature,wind_speed&station="${station}"&time<${end}T00:00:00Z`),
      sql: () => `SELECT time, TMPF, SKNT FROM obs WHERE station = '${station}' AND time < '${end} 00:00:00' ORDER BY time`,
      keys: 1,
      values: [celsius, metresPerSecond],
      target: 1.5,
    },
    { name: "`/v2/stations/latest`, one station", url: `/v2/stations/latest?stid=${station}`, keys: 0, values: [], target: 5 },
    {
      name: "daily extremes of one station in local time",
      url: `/stats.csv?station=${station}&var=TMPF&stat=min,max&zone=America/Denver&units=metric`,
      sql: (bucket) => `SELECT ${bucket("America/Denver")} AS t, min(TMPF), max(TMPF) FROM obs
        WHERE station = '${station}' AND TMPF BETWEEN -139 AND 140 GROUP BY t ORDER BY t`,
      columns: ["period", "min", "max"],
      keys: 1,
      values: [celsius, celsius],
      target: 1.5,
    },
    { name: `precipitation of all stations by ${period}`, url: `/stats.csv?var=precipitation&every=${period}`, keys: 0, values: [], target: 2, baseline: 2 },
  ];
}
