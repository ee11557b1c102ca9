// How bench/archive.sh times each option in the node's OpenAPI document: sample values with their effect on the SQL, or why it is not timed.
import { DAY_MS } from "./data.mjs";
import { KINDS } from "./kinds.mjs";
import { above, box, circle, compact, range, years } from "./subject.mjs";

/** @typedef {import("./subject.mjs").Subject} Subject */
/** @typedef {string | [string, Partial<Subject>]} Sample a value, alone if the SQL stays the same */

/**
 * @typedef {object} Option without samples or a reason, one that some kind of question sets by itself
 * @property {(s: Subject) => Sample[]} [samples]
 * @property {boolean} [minor] whether it shares a question with other options
 * @property {string} [excludes] an option with which the node refuses this minor one
 * @property {string[]} [kinds] that can take it; by default all whose route has it
 * @property {keyof typeof import("./data.mjs").NEEDS} [needs]
 * @property {string} [untimed] the reason
 */

/** @type {(samples: Sample[] | ((s: Subject) => Sample[]), ...kinds: string[]) => Option} */
const timed = (samples, ...kinds) => ({ samples: Array.isArray(samples) ? () => samples : samples, kinds: kinds.length > 0 ? kinds : undefined });

/** @type {typeof timed} */
const minor = (samples, ...kinds) => ({ ...timed(samples, ...kinds), minor: true });

/** @type {(uncompared: string, ...values: string[]) => Sample[]} */
const unlike = (uncompared, ...values) => values.map((value) => [value, { uncompared }]);

/** @type {(option: Option, names: string) => Record<string, Option>} */
const each = (option, names) => Object.fromEntries(names.split(" ").map((name) => [name, option]));
const byKinds = (/** @type {string} */ names) => each({}, names);

const FORMAT = "the SQL writes CSV";
const UNITS = "the SQL keeps the stored units";
const SAMPLES = ["/stats means", "extremes", "summaries", "percentiles", "spread"];
const DAILY = ["daily highs and lows", "degree days"];
const INDICES = ["two indices", "temperature indices", "index totals", "spells"];
const ALL_TIME = { from: undefined, to: undefined };

const FEDERATED = { untimed: "concerns other clusters; see bench/federation.sh" };
const RECENT = { untimed: "counts back from now, and the data is older" };
const NO_ATTRIBUTE = { untimed: "the data sets have no such attribute" };
const LOCAL = minor(["local"]);
const TRUE = minor(["true"]);
const AS_OF = timed((s) => [s.data.commit]);

/** @type {Sample[]} */
const ZONES = [["America/Sao_Paulo", { zone: "America/Sao_Paulo" }], ["-07:00", { startHour: 7 }]];

/** @type {Sample[]} */
const DAY_STARTS = [["07:00", { startHour: 7 }], ["09:00", { startHour: 9 }]];

/** @type {(...names: string[]) => Sample[]} */
const periods = (...names) => names.map((every) => [every, { every }]);

/** @type {(s: Subject) => Partial<Subject>} */
const network = ({ data }) => ({ stations: [], area: data.labels.length > 0 ? `network = '${data.network}'` : undefined });

/** @type {(s: Subject) => Sample[]} */
const derived = ({ data }) => [["true", { a: data.variables[2], b: data.variables[0], uncompared: "the SQL derives no values" }]];

/** @type {Option} */
const BBOX = { ...timed(({ data }) => [[box(data).edges.join(), { stations: [], area: box(data).area }]]), needs: "positions" };
const NETWORK = timed((s) => [[s.data.network, network(s)]]);

/** For kinds that take few stations. */
const NETWORK_OF_STATION = minor(({ data }) => [[data.network, { stations: [data.lasting[0]] }]]);

/** @type {(outer: (sql: string) => string) => Option} */
const withNormals = (outer) => ({
  ...timed(({ data }) => [["true", { ...ALL_TIME, every: "month", outer, parameters: { "base-period": years(data) } }]], "temperature indices", "index totals"),
  needs: "years",
});

/** Options that mean the same in every interface that has no entry for them. @type {Record<string, Option>} */
const COMMON = {
  ...byKinds("station from to"),
  ...each(FEDERATED, "partial max-copy-age"),
  scope: LOCAL,
  formulaguard: minor(["off"]),
  raw: TRUE,
  "as-of": AS_OF,
  network: NETWORK,
  bbox: BBOX,
  group: NO_ATTRIBUTE,
  units: minor(["english"]),
  format: minor(["json", "parquet", "ndjson"]),
  cadence: minor(["1h"]),
  "max-missing": minor(["5,20"]),
};

/** By interface, which is the first word of a route. @type {Record<string, Record<string, Option>>} */
const OPTIONS = {
  erddap: {
    ...byKinds("query"),
    dataset: timed((s) => [[`network_${s.data.network}`, { ...network(s), a: s.data.variables[0], b: s.data.variables[1] }]]),
    type: timed(unlike(FORMAT, "json", "parquet", "nc", "arrow", "jsonlKVP", "tsv", "nccsv"), "rows"),
    ".qc": timed([["remove", { checked: true }]], "means", "maximum of each station", "10 highest"),
    ".derive": timed(derived, "rows", "means"),
    ".units": timed(unlike(UNITS, "english"), "rows", "means", "maximum of each station"),
    ".raw": TRUE,
    ".explain": TRUE,
    ".scope": LOCAL,
    ".formulaGuard": COMMON.formulaguard,
    ".partial": FEDERATED,
  },
  stats: {
    ...byKinds("var stat normals"),
    format: timed(unlike(FORMAT, "json", "parquet", "ndjson", "arrow", "tsv")),
    every: timed(periods("hour", "week", "season", "all", "hour-of-day"), ...SAMPLES, "rain"),
    zone: timed(ZONES, ...SAMPLES, ...DAILY),
    "day-starts": timed(DAY_STARTS, ...SAMPLES, ...DAILY, "rain"),
    "from-start": timed(({ data: { from, to } }) => [["true", { from, to, every: "month" }]], ...SAMPLES, "rain"),
    by: timed(["network", "all"].map((by) => [by, { by, stations: [] }]), ...SAMPLES),
    where: timed((s) => [[`${s.b.name}>${s.b.high[0]}`, { condition: above({ ...s, a: s.b }) }]], ...SAMPLES),
    qc: timed([["remove", { checked: true }]], ...SAMPLES),
    units: timed(unlike(UNITS, "english", "metric-kmh"), ...SAMPLES, "rain"),
    derive: timed(derived, ...SAMPLES),
    "min-coverage": timed(unlike("the SQL has no coverage", "0.8"), ...SAMPLES, ...DAILY, "rain"),
    empty: timed((s) => [["true", range(s)]], "/stats means", "extremes"),
    cadence: minor(["1h"], ...SAMPLES, ...DAILY),
    base: minor([["15C", { base: 15 }]], "degree days"),
    cap: minor([["30C", { cap: 30 }]], "degree days"),
    sectors: minor([8, 36].map((sectors) => [String(sectors), { sectors }]), "wind roses"),
    speeds: minor([["2,5,10", { speeds: [2, 5, 10] }]], "wind roses"),
  },
  indices: {
    ...byKinds("index"),
    every: timed(periods("season", "week", "all"), ...INDICES),
    zone: timed(ZONES, ...INDICES),
    "day-starts": timed(DAY_STARTS, ...INDICES),
    "from-start": timed((s) => [["true", { ...range(s), every: "year" }]], ...INDICES),
    accumulate: timed([["true", { every: "month", outer: (sql) => `SELECT *, sum(v0) OVER (PARTITION BY station, year(period) ORDER BY period) FROM (${sql})` }]], "index totals"),
    normals: withNormals((sql) => `SELECT station, month(period) AS m, avg(v0), avg(v1) FROM (${sql}) GROUP BY station, m ORDER BY station, m`),
    departure: withNormals((sql) => `SELECT *, v0 - avg(v0) OVER w, v1 - avg(v1) OVER w FROM (${sql}) WINDOW w AS (PARTITION BY station, month(period))`),
    "base-period": { needs: "years" },
    "min-coverage": minor(["0.5"]),
    derive: TRUE,
    qc: minor(["keep"]),
    "wind-height": { untimed: "ET0 needs positions and radiation, and no data set has both" },
  },
  report: {
    ...byKinds("month year"),
    network: { untimed: "another way to write NETWORK/STATION" },
    zone: timed(ZONES),
    "day-starts": timed(DAY_STARTS),
    "base-period": { ...minor(({ data }) => [years(data)]), needs: "years" },
  },
  workbook: { network: NETWORK_OF_STATION, zone: { untimed: "the workbook takes its days from the indices, whose zones are timed" } },
  overview: {
    ...byKinds("wait"),
    station: timed(({ data }) => [[data.lasting.slice(0, 5).join(), { stations: data.lasting.slice(0, 5) }]]),
    state: minor(["silent,late"]),
    search: minor(({ data }) => [data.network]),
    var: minor(({ data }) => [data.variables.map(({ name }) => name).join()]),
    variables: { untimed: "another name of var" },
    name: { untimed: "another name of search" },
    sort: minor(["-time"]),
    offset: timed([["10", { stations: [], parameters: { limit: "50" }, outer: (sql) => `${sql} LIMIT 50 OFFSET 10` }]]),
    limit: {},
  },
  check: {
    network: NETWORK_OF_STATION,
    zone: minor(["America/Denver"]),
    var: minor(["air_temperature"]),
    qc: minor(["remove"]),
    by: timed(["span"]),
    unchecked: timed(["true"]),
  },
  plot: {
    network: NETWORK_OF_STATION,
    zone: minor(["America/Denver"]),
    var: minor(["temperature,wind"]),
    qc: minor(["remove"]),
    hours: timed([["72", { parameters: { from: undefined } }]]),
    width: minor(["1600"]),
  },
  v2: {
    ...byKinds("start end stid vars attime within pmode interval period statistic type startclim endclim"),
    ...each(RECENT, "recent minmax minmaxtype minmaxtimezone"),
    ...each(NO_ATTRIBUTE, "state country county"),
    radius: { ...timed(({ data }) => [[`${data.centre?.toReversed()},100`, circle(data)]]), needs: "positions" },
    limit: minor(["10"], "/v2 stations"),
    status: minor(["active"], "/v2 stations"),
    obrange: minor((s) => [`${compact(range(s).from)},${compact(range(s).to)}`]),
    precip: timed((s) => [["1", { b: { ...s.b, column: s.data.rain ?? "P24I" }, parameters: { vars: s.a.synoptic } }]]),
    accum_hours: timed((s) => [["72", { from: range(s).to - 3 * DAY_MS, to: range(s).to, parameters: { pmode: "last", start: undefined } }]], "/v2 rain totals"),
    all_reports: minor(["1"], "/v2 rain totals"),
    units: timed(unlike(UNITS, "english")),
    obtimezone: timed([["local", { parameters: { timeformat: "%Y%m%d%H%M" }, uncompared: "the SQL writes times in UTC" }]], "/v2 time series"),
    timeformat: {},
    output: timed((s) => [["csv", { stations: [s.data.lasting[0]], uncompared: "another layout" }]]),
    qc_remove_data: minor([["off", { checked: false }]]),
    qc_checks: minor(["sl_range_check"]),
    qc_flags: { ...minor(["on"]), excludes: "output" },
    hfmetars: minor(unlike("the SQL keeps all reports", "0")),
    fields: minor(["stid,name"], "/v2 stations", "/v2 rain totals"),
    sort: minor(["-stid"]),
    stats: minor(["all"]),
    ...each(minor(["1"]), "showemptyvars showemptystations complete inside"),
  },
  edr: {
    ...byKinds("collectionId locationId datetime parameter-name"),
    ...each({ needs: "positions" }, "coords within within-units"),
    ...each(timed(["0/10"], "EDR location"), "level z"),
    standard_name: minor((s) => [`${s.a.name},${s.b.name}`]),
    limit: minor(["100"], "EDR stations"),
    crs: minor(["OGC:CRS84"]),
    f: timed(unlike(FORMAT, "GeoJSON"), "EDR location"),
    qc: minor(["mark"]),
  },
};

/** The routes of GET that have no kind of question, by reason. */
const UNTIMED_ROUTES = {
  "describes the service or its data sets": `/ /openapi.json /metrics /health /health/live /health/ready /erddap/info/index.{type}
    /erddap/info/{dataset}/index.{type} /erddap/search/index.{type} /erddap/categorize/{attribute}/index.{type}
    /erddap/categorize/{attribute}/{category}/index.{type} /v2/variables /v2/qctypes /v2/networktypes /v2/networks
    /edr /edr/conformance /edr/api /edr/api-3.1.json /edr/api.html /edr/collections /edr/collections/{collectionId}`,
  "another name of a timed route": "/stats /indices /overview /v2/stations/precipitation /v2/qcsegments",
  "a stream without an end": "/events",
};

export const interfaceOf = (/** @type {string} */ route) => route.split(/[/.]/)[1];

/**
 * The options of a route. Those of ERDDAP are in the description of its query.
 * @param {any} document
 * @param {string} route
 * @returns {string[]}
 */
function optionNames(document, route) {
  const { parameters = [], get } = document.paths[route];
  return [...parameters, ...(get.parameters ?? [])]
    .map((parameter) => (parameter.$ref ? document.components.parameters[parameter.$ref.split("/").pop()] : parameter))
    .flatMap(({ name, description }) => [name, ...(name === "query" ? description.match(/\.\w+(?==)/g) : [])]);
}

/** @typedef {Option & {interface: string, name: string, kinds: string[]}} Entry */

/**
 * The product's options, once for each interface, and its untimed routes with their reasons. Throws if the tables here lack one.
 * @param {any} document the node's OpenAPI document
 */
export function catalogue(document) {
  /** @type {Map<string, Entry>} */
  const options = new Map();
  /** @type {[string, string][]} */
  const untimedRoutes = [];
  for (const route of Object.keys(document.paths).filter((path) => document.paths[path].get)) {
    const kinds = Object.keys(KINDS).filter((kind) => KINDS[kind].route === route);
    if (kinds.length === 0) {
      const reason = Object.entries(UNTIMED_ROUTES).find(([, routes]) => routes.split(/\s+/).includes(route))?.[0];
      if (!reason) throw new Error(`route ${route} is not timed: add a kind of question to bench/archive/kinds.mjs, or a reason to options.mjs`);
      untimedRoutes.push([route, reason]);
      continue;
    }
    for (const name of optionNames(document, route)) {
      const option = OPTIONS[interfaceOf(route)]?.[name] ?? COMMON[name];
      if (!option) throw new Error(`option ${name} of ${route} is not timed: add samples or a reason to bench/archive/options.mjs`);
      const key = `${interfaceOf(route)} ${name}`;
      const suitable = new Set([...(options.get(key)?.kinds ?? []), ...kinds.filter((kind) => option.kinds?.includes(kind) ?? true)]);
      options.set(key, { ...option, interface: interfaceOf(route), name, kinds: [...suitable] });
    }
  }
  return { options: [...options.values()], untimedRoutes };
}
