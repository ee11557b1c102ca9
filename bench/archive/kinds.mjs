// The kinds of question of bench/archive.sh, each as a URL of Mesohub and as SQL. Results have their keys first, then their values.

/**
 * @typedef {object} Dialect the expressions that differ between the peers
 * @property {(unit: string, time?: string) => string} bucket the start of the hour, day, month or year
 * @property {(zone: string) => string} localDate
 * @property {(column: string, fraction: number) => string} quantile
 * @property {(pattern: string) => string} matches whether the whole station id does
 */

/**
 * @typedef {object} Subject what a question is about
 * @property {import("./data.mjs").Data} data
 * @property {string[]} stations empty for all
 * @property {boolean} [byPattern] whether ERDDAP's SQL twin uses the regular expression too
 * @property {number} [from] milliseconds since 1970; absent for all time
 * @property {number} [to]
 * @property {import("./data.mjs").Variable} a
 * @property {import("./data.mjs").Variable} b
 * @property {string} every day, month or year
 */

/**
 * @typedef {object} Request
 * @property {string} url Mesohub's path and query
 * @property {(dialect: Dialect) => string} sql
 * @property {number} keys number of leading columns that identify a row
 * @property {((stored: number) => number)[]} [values] conversion of each further column to Mesohub's unit; absent if only the time is compared
 * @property {string[]} [columns] the keys and values among Mesohub's columns, if its response has a heading
 */

const same = (/** @type {number} */ value) => value;
const iso = (/** @type {number} */ millis) => new Date(millis).toISOString().replace(".000", "");
const timestamp = (/** @type {number} */ millis) => `'${iso(millis).replace("T", " ").replace("Z", "")}'`;
const compact = (/** @type {number} */ millis) => iso(millis).replace(/\D/g, "").slice(0, 12);
const present = (/** @type {import("./data.mjs").Variable} */ variable) => `${variable.column} IS NOT NULL`;
const above = (/** @type {import("./data.mjs").Variable} */ variable) => `${variable.column} > ${variable.high[1]}`;

/**
 * @param {Subject} subject
 * @param {string} columns
 * @param {...string} rest constraints and functions
 */
function erddap({ stations, from, to }, columns, ...rest) {
  const parts = [columns];
  if (stations.length > 0) parts.push(`station=${stations.length > 1 ? "~" : ""}"${stations.join("|")}"`);
  if (from !== undefined && to !== undefined) parts.push(`time>=${iso(from)}`, `time<${iso(to)}`);
  return `/erddap/tabledap/observations.csv${columns ? "0" : ""}?${encodeURI([...parts, ...rest].join("&"))}`;
}

/**
 * Without the range checks, which the peers lack.
 * @param {Subject} subject
 * @param {string} options
 */
function stats({ stations, from, to }, options) {
  const range = from !== undefined && to !== undefined ? `&from=${iso(from)}&to=${iso(to)}` : "";
  return `/stats.csv?${encodeURI(options)}&units=metric&qc=keep${stations.length > 0 ? `&station=${stations.join()}` : ""}${range}`;
}

/**
 * @param {Subject} subject
 * @param {string} service
 * @param {string} options
 */
function mesonet({ data, stations, from = data.from, to = data.to }, service, options) {
  const range = service === "latest" ? "" : `&start=${compact(from)}&end=${compact(to - 60_000)}`;
  return `/v2/stations/${service}?${options}${stations.length > 0 ? `&stid=${stations.join()}` : `&network=${data.network}`}${range}`;
}

/**
 * The FROM and WHERE clauses.
 * @param {Subject} subject
 * @param {Dialect} dialect
 * @param {...string} conditions
 */
function rows({ stations, byPattern, from, to }, dialect, ...conditions) {
  if (stations.length > 0) conditions.push(byPattern ? dialect.matches(stations.join("|")) : `station IN ('${stations.join("', '")}')`);
  if (from !== undefined && to !== undefined) conditions.push(`time >= ${timestamp(from)}`, `time < ${timestamp(to)}`);
  return `FROM obs${conditions.length > 0 ? ` WHERE ${conditions.join(" AND ")}` : ""}`;
}

/**
 * A query that groups by station and period.
 * @param {Subject} s
 * @param {(dialect: Dialect) => string} aggregates
 * @param {...string} conditions
 */
function byPeriod(s, aggregates, ...conditions) {
  return (/** @type {Dialect} */ d) =>
    `SELECT station, ${d.bucket(s.every)} AS period, ${aggregates(d)} ${rows(s, d, ...conditions)} GROUP BY station, period ORDER BY station, period`;
}

/**
 * Statistics by station and period.
 * @param {Subject} s
 * @param {Record<string, (dialect: Dialect) => string>} twins the SQL of each statistic
 * @returns {Request}
 */
function statistics(s, twins) {
  const names = Object.keys(twins);
  return {
    url: stats(s, `var=${s.a.name}&stat=${names.join()}&every=${s.every}`),
    sql: byPeriod(s, (d) => names.map((name) => twins[name](d)).join(", "), present(s.a)),
    keys: 2,
    values: names.map((name) => (name === "count" ? same : s.a.metric)),
    columns: ["station", "start", ...names],
  };
}

/** @type {Record<string, (s: Subject) => Request>} */
export const KINDS = {
  rows: (s) => ({
    url: erddap(s, `station,time,${s.a.name},${s.b.name}`),
    sql: (d) => `SELECT station, time, ${s.a.column}, ${s.b.column} ${rows(s, d)} ORDER BY station, time`,
    keys: 2,
    values: [s.a.metric, s.b.metric],
  }),
  "all variables": (s) => ({
    url: erddap(s, ""),
    sql: (d) => `SELECT station, time, ${s.a.column}, ${s.data.values.filter((name) => name !== s.a.column)} ${rows(s, d)} ORDER BY station, time`,
    keys: 2,
    values: [s.a.metric],
    columns: ["station", "time", s.a.name],
  }),
  "rows above a threshold": (s) => ({
    url: erddap(s, `station,time,${s.a.name}`, `${s.a.name}>${s.a.high[0]}`),
    sql: (d) => `SELECT station, time, ${s.a.column} ${rows(s, d, above(s.a))}`,
    keys: 2,
    values: [s.a.metric],
  }),
  "ten highest": (s) => ({
    url: erddap(s, `${s.a.name},station,time`, `${s.a.name}!=NaN`, `orderByDescending("${s.a.name}")`, 'orderByLimit("10")'),
    sql: (d) => `SELECT ${s.a.column}, station, time ${rows(s, d, present(s.a))} ORDER BY ${s.a.column} DESC LIMIT 10`,
    keys: 0,
    values: [s.a.metric],
  }),
  "maximum of each station": (s) => ({
    url: erddap(s, `station,${s.a.name}`, `orderByMax("station,${s.a.name}")`),
    sql: (d) => `SELECT station, max(${s.a.column}) ${rows(s, d, present(s.a))} GROUP BY station ORDER BY station`,
    keys: 1,
    values: [s.a.metric],
  }),
  means: (s) => ({
    url: erddap(s, `station,time,${s.a.name}`, `orderByMean("station,time/1${s.every}")`),
    sql: byPeriod(s, () => `avg(${s.a.column})`),
    keys: 2,
    values: [s.a.metric],
  }),
  "mean over stations": (s) => ({
    url: erddap(s, `time,${s.a.name}`, `orderByMean("time/1${s.every}")`),
    sql: (d) => `SELECT ${d.bucket(s.every)} AS period, avg(${s.a.column}) ${rows(s, d)} GROUP BY period ORDER BY period`,
    keys: 1,
    values: [s.a.metric],
  }),
  "counts above a threshold": (s) => ({
    url: erddap(s, `station,time,${s.a.name}`, `${s.a.name}>${s.a.high[0]}`, `orderByCount("station,time/1${s.every}")`),
    sql: byPeriod(s, () => "count(*)", above(s.a)),
    keys: 2,
    values: [same],
  }),
  summaries: (s) =>
    statistics(s, Object.fromEntries(["min", "max", "mean", "count"].map((name) => [name, () => `${name.replace("mean", "avg")}(${s.a.column})`]))),
  percentiles: (s) => statistics(s, Object.fromEntries([10, 50, 90].map((rank) => [`p${rank}`, (/** @type {Dialect} */ d) => d.quantile(s.a.column, rank / 100)]))),
  "daily extremes in local time": (s) => ({
    url: stats(s, `var=${s.a.name}&stat=min,max&zone=America/Denver`),
    sql: (d) => `SELECT station, ${d.localDate("America/Denver")} AS period, min(${s.a.column}), max(${s.a.column})
      ${rows(s, d, present(s.a))} GROUP BY station, period ORDER BY station, period`,
    keys: 2,
    values: [s.a.metric, s.a.metric],
    columns: ["station", "period", "min", "max"],
  }),
  "monthly normals": (s) => ({
    url: stats(s, `var=${s.a.name}&stat=mean&every=month&normals=true&min-coverage=0`),
    sql: (d) => `SELECT station, month(period) AS m, avg(mean), min(low), max(high) FROM (SELECT station, ${d.bucket("month")} AS period,
      avg(${s.a.column}) AS mean, min(${s.a.column}) AS low, max(${s.a.column}) AS high ${rows(s, d, present(s.a))} GROUP BY station, period)
      GROUP BY station, m ORDER BY station, m`,
    keys: 2,
    values: [s.a.metric, s.a.metric, s.a.metric],
    columns: ["station", "period", "mean", "record_min", "record_max"],
  }),
  "days above a threshold": (s) => ({
    url: stats(s, `var=${s.a.name}&stat=days&every=${s.every}&where=${s.a.name}>${s.a.high[0]}`),
    sql: byPeriod(s, (d) => `count(DISTINCT ${d.bucket("day")})`, above(s.a)),
    keys: 2,
    values: [same],
    columns: ["station", "start", "days"],
  }),
  // Mesohub shares a report among sectors, which SQL does not.
  "wind roses": (s) => ({
    url: stats(s, "var=wind&stat=rose&every=all"),
    sql: (d) => `SELECT station, CAST(floor(CAST(${s.data.direction} AS DOUBLE) / 22.5 + 0.5) AS INTEGER) % 16 AS sector, count(*)
      ${rows(s, d, `${s.data.variables[1].column} > 0`, `${s.data.direction} IS NOT NULL`)} GROUP BY station, sector ORDER BY station, sector`,
    keys: 0,
  }),
  // An amount belongs to the hour before its time. The generated rolling totals have no simple SQL, so the peers add them as they are.
  rain: (s) => ({
    url: stats(s, `var=precipitation&every=${s.every}`),
    sql: (d) => {
      const rain = s.data.rain ?? "P24I";
      const hour = s.from === undefined || s.to === undefined ? s : { ...s, from: s.from + 1000, to: s.to + 1000 };
      return `SELECT station, ${d.bucket(s.every, "time - INTERVAL 1 SECOND")} AS period, sum(${rain})
        ${rows(hour, d, `${rain} IS NOT NULL`)} GROUP BY station, period ORDER BY station, period`;
    },
    keys: 2,
    values: s.data.rain ? [same] : undefined,
    columns: ["station", "start", "sum"],
  }),
  "/v2 time series": (s) => ({
    url: mesonet(s, "timeseries", `vars=${s.a.synoptic},${s.b.synoptic}`),
    sql: (d) => `SELECT station, time, ${s.a.column}, ${s.b.column} ${rows(s, d)} ORDER BY station, time`,
    keys: 0,
  }),
  "/v2 statistics": (s) => ({
    url: mesonet(s, "statistics", `vars=${s.a.synoptic}&type=min,max,avg`),
    sql: (d) => `SELECT station, min(${s.a.column}), max(${s.a.column}), avg(${s.a.column}) ${rows(s, d)} GROUP BY station ORDER BY station`,
    keys: 0,
  }),
  "/v2 latest": (s) => ({
    url: mesonet(s, "latest", `vars=${s.a.synoptic}`),
    sql: (d) => `SELECT station, max(time), argMax(${s.a.column}, time) ${rows({ ...s, from: undefined }, d, present(s.a))} GROUP BY station`,
    keys: 0,
  }),
};
