// What a question of bench/archive.sh is about, and the SQL clauses that follow from it.

/**
 * @typedef {object} Dialect the expressions that differ between the peers
 * @property {(unit: string, time: string) => string} bucket the start of the hour, day, week, month, quarter or year
 * @property {(zone: string) => string} localDate
 * @property {(column: string, fraction: number) => string} quantile
 * @property {(pattern: string) => string} matches whether the whole station id does
 */

/**
 * @typedef {object} Subject
 * @property {import("./data.mjs").Data} data
 * @property {string[]} stations empty for all
 * @property {import("./data.mjs").Variable} a
 * @property {import("./data.mjs").Variable} b
 * @property {string} every the period, as in /stats
 * @property {number} [from] milliseconds since 1970; absent for all time
 * @property {number} [to]
 * @property {Record<string, string | undefined>} [parameters] replace or remove those that the kind of question sets
 * @property {string} [uncompared] why the SQL's result is not Mesohub's
 * @property {boolean} [byPattern] whether the SQL selects the stations by a regular expression, as ERDDAP does
 * @property {string} [area] SQL that selects stations
 * @property {string} [condition] SQL that selects rows
 * @property {boolean} [checked] whether values out of range are left out; the default depends on the kind
 * @property {string} [zone] of the days, by name
 * @property {number} [startHour] of the days, in UTC
 * @property {string} [by] network or all
 * @property {number} [base] of degree days, in °C
 * @property {number} [cap]
 * @property {number} [sectors] of wind roses
 * @property {number[]} [speeds] limits of their classes
 * @property {(sql: string) => string} [outer] a query of the kind's result
 */

export const iso = (/** @type {number} */ millis) => new Date(millis).toISOString().replace(".000", "");
export const compact = (/** @type {number} */ millis) => iso(millis).replace(/\D/g, "").slice(0, 12);
export const year = (/** @type {number} */ millis) => iso(millis).slice(0, 4);
export const years = (/** @type {import("./data.mjs").Data} */ data) => `${year(data.from)}-${year(data.to - 1)}`;
export const range = (/** @type {Subject} */ { data, from = data.from, to = data.to }) => ({ from, to });
export const above = (/** @type {Subject} */ { a }) => `${a.column} > ${a.high[1]}`;
export const present = (/** @type {Subject} */ { a, checked }) => `${a.column} ${checked ? `BETWEEN ${a.valid.join(" AND ")}` : "IS NOT NULL"}`;

const timestamp = (/** @type {number} */ millis) => `'${iso(millis).replace("T", " ").replace("Z", "")}'`;

/**
 * The FROM and WHERE clauses.
 * @param {Subject} subject
 * @param {Dialect} dialect
 * @param {...string} conditions
 */
export function rows({ stations, byPattern, from, to, area, condition }, dialect, ...conditions) {
  if (stations.length > 0) conditions.push(byPattern ? dialect.matches(stations.join("|")) : `station IN ('${stations.join("', '")}')`);
  if (from !== undefined && to !== undefined) conditions.push(`time >= ${timestamp(from)}`, `time < ${timestamp(to)}`);
  const where = [...conditions, area, condition].filter(Boolean).join(" AND ");
  return `FROM obs${where && ` WHERE ${where}`}`;
}

/**
 * The time on the clock that the periods follow.
 * @param {Subject} s
 * @param {Dialect} d
 */
export const localTime = (s, d) => (s.zone ? d.localDate(s.zone) : s.startHour ? `time - INTERVAL ${s.startHour} HOUR` : "time");

/**
 * The period of a time.
 * @param {Subject} s
 * @param {Dialect} d
 * @param {string} [time]
 */
export function period(s, d, time = localTime(s, d)) {
  if (s.every === "all") return "'all'";
  if (s.every === "hour-of-day") return `hour(${time})`;
  if (s.every === "season") return `${d.bucket("quarter", `${time} + INTERVAL 1 MONTH`)} - INTERVAL 1 MONTH`;
  return d.bucket(s.every, time);
}

/**
 * A query that groups by station and period.
 * @param {string} start the period's expression
 * @param {string} aggregates
 * @param {string} from
 */
export const grouped = (start, aggregates, from) => `SELECT station, ${start} AS period, ${aggregates} ${from} GROUP BY station, period ORDER BY station, period`;

/**
 * A FROM clause with a row for each station and day.
 * @param {Subject} s
 * @param {Dialect} d
 * @param {string} aggregates
 * @param {...string} conditions
 */
export const days = (s, d, aggregates, ...conditions) =>
  `FROM (SELECT station, ${d.bucket("day", localTime(s, d))} AS date, ${aggregates} ${rows(s, d, ...conditions)} GROUP BY station, date) AS days`;

/**
 * A box around a station: west, south, east and north, and as SQL. Its edges lie between the stored coordinates.
 * @param {import("./data.mjs").Data} data
 */
export function box({ centre: [longitude, latitude] = [0, 0] }) {
  const edges = [longitude - 2.005, latitude - 2.005, longitude + 2.005, latitude + 2.005].map((degrees) => degrees.toFixed(3));
  return { edges, area: `SLON BETWEEN ${edges[0]} AND ${edges[2]} AND SLAT BETWEEN ${edges[1]} AND ${edges[3]}` };
}

/**
 * The stations within about 100 miles of that station.
 * @param {import("./data.mjs").Data} data
 */
export const circle = ({ centre: [longitude, latitude] = [0, 0] }) => ({
  stations: [],
  area: `pow(SLAT::DOUBLE - (${latitude}), 2) + pow((SLON::DOUBLE - (${longitude})) * ${Math.cos((latitude * Math.PI) / 180)}, 2) < 2.095`,
  uncompared: "the SQL's distances are planar",
});
