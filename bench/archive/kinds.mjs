// The kinds of question of bench/archive.sh by route, each as parameters of a URL and as SQL. Results have their keys first, then their values.
import { DAY_MS, same, stored } from "./data.mjs";
import { columns, coverageRows, mesonetRows } from "./responses.mjs";
import { above, box, circle, compact, days, grouped, iso, period, present, range, rows, year, years } from "./subject.mjs";

/** @typedef {import("./subject.mjs").Subject} Subject */
/** @typedef {import("./subject.mjs").Dialect} Dialect */

/**
 * @typedef {object} Request
 * @property {Record<string, string | undefined>} parameters of the path and the query
 * @property {(dialect: Dialect) => string} [sql] absent if no simple query does similar work
 * @property {import("./responses.mjs").Comparison | string} comparison or why there is none
 */

/**
 * @typedef {object} Kind
 * @property {string} route its path in the OpenAPI document
 * @property {(s: Subject) => Request} ask
 * @property {boolean} [summarizes] whether a row of the result stands for a period
 * @property {boolean} [dense] whether the result or the work per row is large, so that random questions cover few rows
 * @property {boolean} [wholeDays] whether a dense question covers at least a day
 * @property {number} [most] stations
 * @property {boolean} [checked] whether Mesohub's range checks are on by default
 * @property {keyof typeof import("./data.mjs").NEEDS} [needs]
 */

const DAILY_RULES = "the SQL lacks the rules for reported extremes and incomplete days";
const NO_SQL = "no SQL";

const list = (/** @type {Subject} */ s) => s.stations.join() || undefined;
const selection = (/** @type {Subject} */ s) => ({ station: list(s), ...(s.from && s.to ? { from: iso(s.from), to: iso(s.to) } : {}) });
const temperature = (/** @type {Subject} */ s) => s.data.variables[0];
const rainColumn = (/** @type {Subject} */ s) => s.data.rain ?? "P24I";

/** The elements of the daily summary. The peers' optimizers drop those that a query does not use. */
const elements = (/** @type {Subject} */ s) =>
  `max(${temperature(s).column})::DOUBLE AS tx, min(${temperature(s).column})::DOUBLE AS tn, ${s.data.rain ? "sum" : "max"}(${rainColumn(s)}) AS rr`;

/** @type {(s: Subject, ...conditions: string[]) => (d: Dialect) => string} */
const series = (s, ...conditions) => (d) => `SELECT station, time, ${s.a.column}, ${s.b.column} ${rows(s, d, ...conditions)} ORDER BY station, time`;

/** @type {(s: Subject, aggregates: string, ...conditions: string[]) => (d: Dialect) => string} */
const byPeriod = (s, aggregates, ...conditions) => (d) => grouped(period(s, d), aggregates, rows(s, d, ...conditions));

/**
 * An amount belongs to the hour before its time. The generated rolling totals have no simple SQL, so the peers add them as they are.
 * @param {Subject} s
 * @param {import("./responses.mjs").Reader} read
 */
function rain(s, read) {
  const hours = s.from && s.to ? { ...s, from: s.from + 1000, to: s.to + 1000 } : s;
  const time = `time - INTERVAL ${1 + 3600 * (s.startHour ?? 0)} SECOND`;
  return {
    sql: (/** @type {Dialect} */ d) => grouped(period(s, d, time), `sum(${rainColumn(s)})`, rows(hours, d, `${rainColumn(s)} IS NOT NULL`)),
    comparison: s.data.rain ? { keys: 2, values: [same], read } : "the SQL does not reconcile rolling totals",
  };
}

/**
 * @param {Subject} subject
 * @param {string} variables
 * @param {...string} rest constraints and functions
 */
function erddap({ stations, from, to, checked }, variables, ...rest) {
  const parts = [variables];
  if (stations.length > 0) parts.push(`station=${stations.length > 1 ? "~" : ""}"${stations.join("|")}"`);
  if (from !== undefined && to !== undefined) parts.push(`time>=${iso(from)}`, `time<${iso(to)}`);
  return { dataset: "observations", type: variables ? "csv0" : "csv", query: [...parts, ...rest, ...(checked ? [] : [".qc=keep"])].join("&") };
}

/** @type {(ask: Kind["ask"], traits?: Partial<Kind>) => Kind} */
const tabledap = (ask, traits) => ({ route: "/erddap/tabledap/{dataset}.{type}", ask, ...traits });
const DENSE = { dense: true };
const SUMMARY = { summarizes: true };

/** @type {Record<string, Kind>} */
const ERDDAP = {
  rows: tabledap((s) => ({
    parameters: erddap(s, `station,time,${s.a.name},${s.b.name}`),
    sql: series(s),
    comparison: { keys: 2, values: [s.a.metric, s.b.metric] },
  }), { ...DENSE, wholeDays: true }),
  "all variables": tabledap((s) => ({
    parameters: erddap(s, ""),
    sql: (d) => `SELECT station, time, ${s.a.column}, ${s.data.values.filter((name) => name !== s.a.column)} ${rows(s, d)} ORDER BY station, time`,
    comparison: { keys: 2, values: [s.a.metric], read: columns("station", "time", s.a.name) },
  }), { ...DENSE, wholeDays: true }),
  "sorted rows": tabledap((s) => ({
    parameters: erddap(s, `station,time,${s.a.name}`, `orderBy("${s.a.name}")`),
    sql: (d) => `SELECT station, time, ${s.a.column} ${rows(s, d)} ORDER BY ${s.a.column}`,
    comparison: { keys: 2, values: [s.a.metric] },
  }), DENSE),
  "rows above a threshold": tabledap((s) => ({
    parameters: erddap(s, `station,time,${s.a.name}`, `${s.a.name}>${s.a.high[0]}`),
    sql: (d) => `SELECT station, time, ${s.a.column} ${rows(s, d, above(s))}`,
    comparison: { keys: 2, values: [s.a.metric] },
  })),
  "distinct values": tabledap((s) => ({
    parameters: erddap(s, s.a.name, "distinct()"),
    sql: (d) => `SELECT DISTINCT ${s.a.column} ${rows(s, d)} ORDER BY ${s.a.column}`,
    comparison: { keys: 0, values: [s.a.metric] },
  })),
  ...Object.fromEntries([10, 20].map((count) => [`${count} highest`, tabledap((s) => ({
    parameters: erddap(s, `${s.a.name},station,time`, `${s.a.name}!=NaN`, `orderByDescending("${s.a.name}")`, `orderByLimit("${count}")`),
    sql: (d) => `SELECT ${s.a.column}, station, time ${rows(s, d, present(s))} ORDER BY ${s.a.column} DESC LIMIT ${count}`,
    comparison: { keys: 0, values: [s.a.metric] },
  }))])),
  "maximum of each station": tabledap((s) => ({
    parameters: erddap(s, `station,${s.a.name}`, `orderByMax("station,${s.a.name}")`),
    sql: (d) => `SELECT station, max(${s.a.column}) ${rows(s, d, present(s))} GROUP BY station ORDER BY station`,
    comparison: { keys: 1, values: [s.a.metric] },
  }), SUMMARY),
  means: tabledap((s) => ({
    parameters: erddap(s, `station,time,${s.a.name}`, `orderByMean("station,time/1${s.every}")`),
    sql: byPeriod(s, `avg(${s.a.column})`, ...(s.checked ? [present(s)] : [])),
    comparison: { keys: 2, values: [s.a.metric] },
  }), SUMMARY),
  "mean over stations": tabledap((s) => ({
    parameters: erddap(s, `time,${s.a.name}`, `orderByMean("time/1${s.every}")`),
    sql: (d) => `SELECT ${period(s, d)} AS period, avg(${s.a.column}) ${rows(s, d)} GROUP BY period ORDER BY period`,
    comparison: { keys: 1, values: [s.a.metric] },
  }), SUMMARY),
  "counts above a threshold": tabledap((s) => ({
    parameters: erddap(s, `station,time,${s.a.name}`, `${s.a.name}>${s.a.high[0]}`, `orderByCount("station,time/1${s.every}")`),
    sql: byPeriod(s, "count(*)", above(s)),
    comparison: { keys: 2, values: [same] },
  }), SUMMARY),
};

/**
 * The SQL has the days of UTC, which are also those of a station without a position.
 * @type {(s: Subject, variable: string, stat?: string) => Request["parameters"]}
 */
const stats = (s, variable, stat) => ({
  format: "csv",
  var: variable,
  stat,
  every: s.every,
  zone: s.data.centre && "UTC",
  units: "metric",
  qc: s.checked ? undefined : "keep",
  ...selection(s),
});

/** @type {(s: Subject, ...names: string[]) => import("./responses.mjs").Reader} */
const statsColumns = (s, ...names) => columns("station", s.every === "season" ? "start" : "period", ...names);

/** @type {(s: Subject, comparison: Request["comparison"]) => Request["comparison"]} */
const ofExtremes = (s, comparison) => (s.a.extremes ? "the SQL omits reported extremes" : comparison);

/** @type {(ask: Kind["ask"]) => Kind} */
const statsKind = (ask) => ({ route: "/stats.{format}", ask, ...SUMMARY });

/** @type {(name: string, column: string, d: Dialect) => string} */
function aggregate(name, column, d) {
  if (/^p\d/.test(name)) return d.quantile(column, Number(name.slice(1)) / 100);
  if (name === "median") return d.quantile(column, 0.5);
  if (name === "std") return `stddev_samp(${column}::DOUBLE)`;
  if (name === "min_time" || name === "max_time") return `${name === "min_time" ? "argMin" : "argMax"}(time, ${column})`;
  if (name === "first_time" || name === "last_time") return `${name === "first_time" ? "min" : "max"}(time)`;
  return `${name.replace("mean", "avg")}(${column})`;
}

/**
 * Statistics of samples. Times come last, and are not compared.
 * @param {...string} names
 */
const statistics = (...names) => statsKind((s) => {
  const parameters = stats(s, s.a.name, names.join());
  const aggregates = (/** @type {Dialect} */ d) => names.map((name, i) => `${aggregate(name, s.a.column, d)} AS v${i}`).join(", ");
  const spread = (/** @type {number} */ value) => s.a.metric(value) - s.a.metric(0);
  const values = names.filter((name) => !name.endsWith("_time")).map((name) => ({ count: same, std: spread })[name] ?? s.a.metric);
  const read = s.by ? columns("network", "period", ...names) : statsColumns(s, ...names);
  const comparison = names.includes("max") ? ofExtremes(s, { keys: 2, values, read }) : { keys: 2, values, read };
  if (!s.by) return { parameters, sql: (d) => byPeriod(s, aggregates(d), present(s))(d), comparison };
  // Each station has equal weight.
  const group = s.by === "all" ? "''" : (s.data.labels[0] ?? `'${s.data.network}'`);
  const pooled = names.map((name, i) => `${{ min: "min", max: "max", count: "sum" }[name] ?? "avg"}(v${i})`);
  return {
    parameters: { ...parameters, by: s.by },
    sql: (d) => `SELECT pool, period, ${pooled} FROM (SELECT ${group} AS pool, station, ${period(s, d)} AS period, ${aggregates(d)}
      ${rows(s, d, present(s))} GROUP BY pool, station, period) GROUP BY pool, period ORDER BY pool, period`,
    comparison,
  };
});

/** @type {Record<string, Kind>} */
const STATISTICS = {
  "/stats means": statistics("mean"),
  extremes: statistics("min", "max"),
  summaries: statistics("min", "max", "mean", "count"),
  percentiles: statistics("p10", "p50", "p90"),
  spread: statistics("median", "std"),
  "times of extremes": statistics("min", "max", "min_time", "max_time", "first_time", "last_time"),
  "monthly normals": statsKind((s) => ({
    parameters: { ...stats(s, s.a.name, "mean"), every: "month", normals: "true", "min-coverage": "0" },
    sql: (d) => `SELECT station, month(period) AS m, avg(mean), min(low), max(high) FROM (SELECT station, ${d.bucket("month", "time")} AS period,
      avg(${s.a.column}) AS mean, min(${s.a.column}) AS low, max(${s.a.column}) AS high ${rows(s, d, present(s))} GROUP BY station, period)
      GROUP BY station, m ORDER BY station, m`,
    comparison: s.a.extremes
      ? { keys: 2, values: [s.a.metric], read: statsColumns(s, "mean") }
      : { keys: 2, values: [s.a.metric, s.a.metric, s.a.metric], read: statsColumns(s, "mean", "record_min", "record_max") },
  })),
  "days above a threshold": statsKind((s) => ({
    parameters: { ...stats(s, s.a.name, "days"), where: `${s.a.name}>${s.a.high[0]}` },
    sql: (d) => byPeriod(s, `count(DISTINCT ${d.bucket("day", "time")})`, above(s))(d),
    comparison: { keys: 2, values: [same], read: statsColumns(s, "days") },
  })),
  "time-weighted statistics": statsKind((s) => ({
    parameters: stats(s, "air_temperature", "time_weighted_mean,chill_hours"),
    sql: (d) => grouped(period(s, d), `sum(v * span) / sum(span), sum(span) FILTER (WHERE v BETWEEN ${stored(temperature(s), 0)} AND ${stored(temperature(s), 7.2)})`,
      `FROM (SELECT station, time, ${temperature(s).column}::DOUBLE AS v, date_diff('second', time, lead(time) OVER (PARTITION BY station ORDER BY time)) AS span
      ${rows(s, d, present({ ...s, a: temperature(s) }))})`),
    comparison: "the SQL lacks the rules for outages",
  })),
  "daily highs and lows": statsKind((s) => ({
    parameters: stats(s, "daily_temperature", "mean_min,mean_max"),
    sql: (d) => grouped(period(s, d, "date"), "avg(tn), avg(tx)", days(s, d, elements(s))),
    comparison: DAILY_RULES,
  })),
  "degree days": statsKind((s) => {
    const base = stored(temperature(s), s.base ?? 18);
    const limited = (/** @type {string} */ value) => (s.cap ? `least(greatest(${value}, ${base}), ${stored(temperature(s), s.cap)})` : value);
    const sums = [`${base} - (tx + tn) / 2`, `(tx + tn) / 2 - ${base}`, `(${limited("tx")} + ${limited("tn")}) / 2 - ${base}`];
    return {
      parameters: stats(s, "air_temperature", "hdd,cdd,gdd"),
      sql: (d) => grouped(period(s, d, "date"), sums.map((sum) => `sum(greatest(${sum}, 0))`).join(), days(s, d, elements(s))),
      comparison: DAILY_RULES,
    };
  }),
  "wind vectors": statsKind((s) => {
    const speed = s.data.variables[1].column;
    const [east, north] = ["sin", "cos"].map((name) => `avg(${speed}::DOUBLE * ${name}(radians(${s.data.direction}::DOUBLE)))`);
    return {
      parameters: stats(s, "wind", "vector_speed,vector_direction,calms"),
      sql: byPeriod(s, `sqrt(pow(${east}, 2) + pow(${north}, 2)), degrees(atan2(${east}, ${north})), count(${speed}) FILTER (WHERE ${speed} = 0)`),
      comparison: "the SQL omits calms without a direction",
    };
  }),
  "wind roses": statsKind((s) => {
    const { sectors = 16, speeds = [], data: { direction, variables: [, wind] } } = s;
    const classes = speeds.map((limit) => `(${wind.column} >= ${stored(wind, limit)})::INTEGER`).join(" + ");
    return {
      parameters: { ...stats(s, "wind", "rose"), every: "all" },
      sql: (d) => `SELECT station, floor(${direction}::DOUBLE / ${360 / sectors} + 0.5)::INTEGER % ${sectors} AS sector, ${classes && `${classes},`} count(*)
        ${rows(s, d, `${wind.column} > 0`, `${direction} IS NOT NULL`)} GROUP BY ALL ORDER BY station, sector`,
      comparison: "the SQL does not share a direction among sectors",
    };
  }),
  rain: statsKind((s) => ({ parameters: stats(s, "precipitation"), ...rain(s, statsColumns(s, "sum")) })),
};

/**
 * @param {string} index
 * @param {(s: Subject) => string} aggregates of days; outer queries use v0 and v1
 * @param {(from: string) => string} [windows] adds columns to the days
 * @returns {Kind}
 */
const indices = (index, aggregates, windows = (from) => from) => ({
  route: "/indices.{format}",
  ...SUMMARY,
  ask: (s) => ({
    parameters: { format: "csv", index, every: s.every, ...selection(s) },
    sql: (d) => grouped(period(s, d, "date"), aggregates(s), windows(days(s, d, elements(s)))),
    comparison: DAILY_RULES,
  }),
});

/** @type {Record<string, Kind>} */
const INDICES = {
  "two indices": indices("FD,Rx1day", (s) => `count(tn) FILTER (WHERE tn < ${stored(temperature(s), 0)}) AS v0, max(rr)`),
  "temperature indices": indices("TXx,TNn,DTR", () => "max(tx) AS v0, min(tn) AS v1, avg(tx - tn)"),
  "index totals": indices("RR,GDD10C", (s) => `sum(rr) AS v0, sum(greatest((tx + tn) / 2 - ${stored(temperature(s), 10)}, 0)) AS v1`),
  spells: indices("CDD,Rx5day", () => "max(date_diff('day', wet, date)) AS v0, max(five)", (from) => `FROM (SELECT station, date,
    max(CASE WHEN rr >= 1 THEN date END) OVER (PARTITION BY station ORDER BY date ROWS UNBOUNDED PRECEDING) AS wet,
    sum(rr) OVER (PARTITION BY station ORDER BY date ROWS 4 PRECEDING) AS five ${from})`),
};

/**
 * A report of the month in which the range ends, or of its year.
 * @param {string} type
 * @param {"month" | "year"} span
 * @returns {Kind}
 */
const report = (type, span) => ({
  route: `/report.${type}`,
  most: 1,
  ask(s) {
    // A failing station's last rows may have none of the variables of a report.
    const working = s.data.lastTimes[s.stations[0]] - (s.data.to - s.data.from) / 20;
    const name = iso(Math.min(range(s).to - 1, working)).slice(0, span === "year" ? 4 : 7);
    const from = Date.parse(name);
    const to = new Date(from).setUTCMonth(new Date(from).getUTCMonth() + (span === "year" ? 12 : 1));
    // Normals need the whole record.
    const read = s.parameters?.["base-period"] === years(s.data) ? { ...s, from: undefined } : { ...s, from, to };
    const [, wind, , , gust] = s.data.variables;
    return {
      parameters: { station: list(s), [span]: name },
      sql: (d) => grouped(d.bucket(span === "year" ? "month" : "day", "date"), "avg(tx), avg(tn), max(tx), min(tn), sum(rr), max(rr), avg(wind), max(peak)",
        days(read, d, `${elements(s)}, avg(${wind.column}) AS wind, max(${gust.column}) AS peak`)),
      comparison: DAILY_RULES,
    };
  },
});

/** @type {Record<string, Kind>} */
const PRODUCTS = {
  "a year's report": report("html", "year"),
  "a month's report": report("html", "month"),
  "a report as JSON": report("json", "month"),
  "a report for Excel": report("xlsx", "month"),
  workbook: {
    route: "/workbook.xlsx",
    most: 20,
    ask(s) {
      const { to } = range(s);
      const from = Math.max(range(s).from, to - 365 * DAY_MS);
      return {
        parameters: { station: list(s), from: iso(from).slice(0, 10), to: iso(to).slice(0, 10) },
        sql: byPeriod({ ...s, from, to, every: "day" }, elements(s)),
        comparison: DAILY_RULES,
      };
    },
  },
  overview: {
    route: "/overview.{format}",
    ask: (s) => ({
      parameters: { format: "csv", station: list(s), wait: "0" },
      sql: (d) => `SELECT station, max(time), ${s.data.variables.map(({ column }) => `argMax(${column}, time)`)}
        ${rows({ ...s, from: s.data.to - DAY_MS, to: s.data.to }, d)} GROUP BY station ORDER BY station`,
      comparison: "the SQL has only the last day's latest values, and Mesohub does not wait for its checks",
    }),
  },
  checks: { route: "/check.{format}", ...DENSE, most: 20, ask: (s) => ({ parameters: { format: "csv", ...selection({ ...s, ...range(s) }) }, comparison: NO_SQL }) },
  plot: { route: "/plot.png", most: 1, ask: (s) => ({ parameters: selection({ ...s, from: range(s).to - 7 * DAY_MS, to: range(s).to }), comparison: NO_SQL }) },
};

/** @type {(service: string, ask: Kind["ask"], traits?: Partial<Kind>) => Kind} */
const mesonet = (service, ask, traits) => ({
  route: `/v2/stations/${service}`,
  checked: true,
  ...traits,
  ask(s) {
    const request = ask(s);
    return { ...request, parameters: { ...request.parameters, ...(list(s) ? { stid: list(s) } : { network: s.data.networks.join() }) } };
  },
});

const minutes = (/** @type {Subject} */ s) => ({ start: compact(range(s).from), end: compact(range(s).to - 60_000) });

/** @type {(s: Subject) => import("./responses.mjs").Comparison} */
const mesonetSeries = (s) => ({
  keys: 2,
  values: [(value) => (s.checked && (value < s.a.valid[0] || value > s.a.valid[1]) ? NaN : s.a.metric(value))],
  read: mesonetRows(s.a.synoptic, (values, times) => times.map((time, i) => [time, values[i]])),
});

/** @type {(s: Subject) => Omit<Request, "parameters">} */
const latest = (s) => ({
  sql: (d) => `SELECT station, max(time), argMax(${s.a.column}, time) ${rows(s, d, present(s))} GROUP BY station`,
  comparison: {
    keys: 2,
    values: [s.a.metric],
    read: mesonetRows(s.a.synoptic, (last) => [[last.date_time, last.value]]),
  },
});

/** @type {(s: Subject, pmode: string) => Request} */
const mesonetRain = (s, pmode) => ({
  parameters: { pmode, interval: s.every === "all" ? undefined : s.every, ...minutes(s), end: compact(range(s).to) },
  ...rain({ ...s, ...range(s) }, mesonetRows("precipitation", (totals) =>
    totals.map((/** @type {any} */ one) => [s.every === "all" ? "all" : one.first_report?.slice(0, 10), one.total]))),
});

/** @type {Record<string, Kind>} */
const MESONET = {
  "/v2 time series": mesonet("timeseries", (s) => ({
    parameters: { vars: `${s.a.synoptic},${s.b.synoptic}`, ...minutes(s) },
    sql: series(s),
    comparison: mesonetSeries(s),
  }), DENSE),
  "/v2 statistics": mesonet("statistics", (s) => ({
    parameters: { vars: s.a.synoptic, type: "min,max,avg", ...minutes(s) },
    sql: (d) => `SELECT station, min(${s.a.column}), max(${s.a.column}), avg(${s.a.column}) ${rows(s, d, present(s))} GROUP BY station ORDER BY station`,
    comparison: ofExtremes(s, {
      keys: 1,
      values: [s.a.metric, s.a.metric, s.a.metric],
      read: mesonetRows(s.a.synoptic, (one) => [[one.minimum, one.maximum, one.average]]),
    }),
  }), SUMMARY),
  "/v2 daily statistics": mesonet("statistics", (s) => ({
    parameters: { vars: s.a.synoptic, period: "day", statistic: "max", start: minutes(s).start.slice(0, 8), end: minutes(s).end.slice(0, 8) },
    sql: byPeriod({ ...s, every: "day" }, `max(${s.a.column})`, present(s)),
    comparison: ofExtremes(s, {
      keys: 2,
      values: [s.a.metric],
      read: mesonetRows(s.a.synoptic, (periods) => periods.map((/** @type {any} */ day) => [day.time_period.value, day.max])),
    }),
  }), { ...SUMMARY, ...DENSE }),
  "/v2 latest": mesonet("latest", (s) => ({ parameters: { vars: s.a.synoptic }, ...latest({ ...s, from: undefined }) })),
  "/v2 nearest time": mesonet("nearesttime", (s) => ({
    parameters: { vars: s.a.synoptic, attime: minutes(s).end, within: "89" },
    ...latest({ ...s, from: range(s).to - 90 * 60_000, to: range(s).to }),
  })),
  "/v2 rain totals": mesonet("precip", (s) => mesonetRain({ ...s, every: "all" }, "totals"), SUMMARY),
  "/v2 daily rain": mesonet("precip", (s) => mesonetRain({ ...s, every: "day" }, "intervals"), { ...SUMMARY, ...DENSE }),
  "/v2 climatology": mesonet("climatology", (s) => {
    const date = iso(range(s).from).slice(4, 10).replace("02-29", "02-28");
    const first = Number(year(s.data.from));
    const each = Array.from({ length: Number(year(s.data.to - 1)) - first + 1 }, (_, i) => `time BETWEEN '${first + i}${date} 00:00:00' AND '${first + i}${date} 02:59:00'`);
    return {
      parameters: { vars: `${s.a.synoptic},${s.b.synoptic}`, startclim: `${date.replaceAll("-", "")}0000`, endclim: `${date.replaceAll("-", "")}0259` },
      sql: series({ ...s, from: undefined }, `(${each.join(" OR ")})`),
      comparison: mesonetSeries(s),
    };
  }),
  "/v2 latency": mesonet("latency", (s) => ({ parameters: minutes(s), comparison: NO_SQL }), DENSE),
  "/v2 segments": mesonet("qcsegments", (s) => ({ parameters: minutes(s), comparison: NO_SQL }), { ...DENSE, most: 20 }),
  "/v2 stations": mesonet("metadata", () => ({ parameters: {}, comparison: NO_SQL })),
};

/** @type {(s: Subject) => Request["parameters"]} */
const edrParameters = (s) => ({
  collectionId: "insitu-observations",
  datetime: `${iso(range(s).from)}/${iso(range(s).to - 1000)}`,
  "parameter-name": `${s.a.name},${s.b.name}`,
});

/**
 * @param {string} query
 * @param {(s: Subject) => [Request["parameters"], Partial<Subject>]} place how the URL and the SQL select stations
 * @param {Partial<Kind>} traits
 * @returns {Kind}
 */
const edr = (query, place, traits) => ({
  route: `/edr/collections/{collectionId}/${query}`,
  ...DENSE,
  ...traits,
  ask(subject) {
    const [parameters, changes] = place(subject);
    const s = { ...subject, ...changes };
    return {
      parameters: { ...edrParameters(s), ...parameters },
      sql: series(s),
      comparison: s.uncompared ?? { keys: 2, values: [s.a.metric], read: coverageRows(s.a.name) },
    };
  },
});

const point = (/** @type {Subject} */ s) => `POINT(${s.data.centre?.join(" ")})`;
const firstDay = (/** @type {Subject} */ s) => ({ from: range(s).from, to: range(s).from + DAY_MS });

/** @type {Record<string, Kind>} */
const EDR = {
  "EDR location": edr("locations/{locationId}", (s) => [{ locationId: list(s) }, {}], { most: 1 }),
  "EDR position": edr("position", (s) => [{ coords: point(s) }, { stations: [s.data.lasting[0]] }], { needs: "positions", most: 1 }),
  "EDR radius": edr("radius", (s) => [{ coords: point(s), within: "100", "within-units": "mi" }, { ...circle(s.data), ...firstDay(s) }], { needs: "positions" }),
  "EDR area": edr("area", (s) => {
    const { edges: [west, south, east, north], area } = box(s.data);
    return [{ coords: `POLYGON((${west} ${south},${east} ${south},${east} ${north},${west} ${north},${west} ${south}))` }, { stations: [], area, ...firstDay(s) }];
  }, { needs: "positions" }),
  "EDR stations": { route: "/edr/collections/{collectionId}/locations", ask: (s) => ({ parameters: edrParameters(s), comparison: NO_SQL }) },
};

export const KINDS = { ...ERDDAP, ...STATISTICS, ...INDICES, ...PRODUCTS, ...MESONET, ...EDR };
