// The questions of bench/archive.sh: a fixed list, and random ones from SEED. A round of those has every kind and every option.
import { DAY_MS, NEEDS } from "./data.mjs";
import { KINDS } from "./kinds.mjs";
import { catalogue, interfaceOf } from "./options.mjs";
import { range } from "./subject.mjs";

/** @typedef {import("./subject.mjs").Subject} Subject */
/** @typedef {import("./data.mjs").Data} Data */
/** @typedef {import("./options.mjs").Entry} Entry */
/** @typedef {ReturnType<typeof query>} Query */
/** @typedef {<T>(list: T[]) => T} Pick */

/** About the most rows in the result of a random question. */
const RESULT_ROWS_MAX = 300_000;

/** A question with this many options takes no further one. */
const OPTIONS_MAX = 3;

const HOUR_MS = DAY_MS / 24;

/**
 * @param {string} name
 * @param {string} kind
 * @param {Subject} subject
 * @param {boolean} generated
 */
function query(name, kind, subject, generated) {
  const { route, ask, checked, summarizes = false } = KINDS[kind];
  const { sql, comparison, parameters: own } = ask({ checked, ...subject });
  const parameters = { ...own, ...subject.parameters };
  const options = Object.keys(parameters).filter((key) => parameters[key] !== undefined);
  const search = options.filter((key) => !route.includes(`{${key}}`)).map((key) => (key === "query" ? parameters[key] : `${key}=${parameters[key]}`));
  const { outer = (/** @type {string} */ inner) => inner } = subject;
  return {
    name,
    generated,
    route,
    options,
    url: encodeURI(`${route.replace(/{(\w+)}/g, (_, key) => String(parameters[key]))}?${search.join("&")}`),
    sql: sql && ((/** @type {import("./subject.mjs").Dialect} */ dialect) => outer(sql(dialect))),
    comparison: typeof comparison === "string" ? comparison : (subject.uncompared ?? comparison),
    single: subject.stations.length === 1,
    dailyOfAll: summarizes && subject.stations.length === 0 && !subject.area && !subject.every.startsWith("hour"),
  };
}

/** @param {Data} data */
function listed(data) {
  const [temperature, wind, , , gust] = data.variables;
  const days = (data.to - data.from) / DAY_MS;
  const every = days > 366 ? "month" : "day";
  const last = (/** @type {number} */ count) => (count < days ? { from: data.to - count * DAY_MS, to: data.to } : {});
  const one = (/** @type {number} */ index) => ({ stations: [data.lasting[index % data.lasting.length]] });
  const zone = "America/Denver";
  const noon = data.from + Math.floor(days / 2) * DAY_MS + DAY_MS / 2;
  /** @type {[string, string, Partial<Subject>][]} */
  const list = [
    ["one station, two variables", "rows", one(0)],
    ["one station, all variables", "all variables", one(1)],
    ["a year of one station, all variables", "all variables", { ...one(2), ...last(365) }],
    ["ten stations by a regular expression, three years", "rows", { stations: data.lasting.slice(-10), byPattern: true, ...last(1095) }],
    ["daily means of one station", "means", { ...one(3), every: "day" }],
    ["monthly percentiles of one station", "percentiles", { ...one(4), every: "month" }],
    ["daily extremes of one station in local time", "extremes", { ...one(5), every: "day", zone, parameters: { zone } }],
    ["`/v2` time series of one station, a year", "/v2 time series", { ...one(6), ...last(365) }],
    ["`/v2` latest value of one station", "/v2 latest", one(7)],
    [`means of all stations by ${every}`, "means", {}],
    ["monthly normals of all stations", "monthly normals", {}],
    ["days above a threshold, by station and year", "days above a threshold", { every: "year" }],
    ["wind roses of all stations", "wind roses", {}],
    ["daily mean over all stations", "mean over stations", { every: "day" }],
    ["the ten highest wind speeds", "10 highest", { a: wind }],
    ["highest temperature of each station", "maximum of each station", {}],
    ["rows above a threshold", "rows above a threshold", {}],
    ["one hour of all stations", "rows", { from: noon, to: noon + DAY_MS / 24 }],
    [`rain of all stations by ${every}`, "rain", {}],
    ["monthly means of one station with `as-of`", "/stats means", { ...one(8), every: "month", checked: true, parameters: { "as-of": data.commit } }],
    ["`/v2` rain totals of all stations, a year", "/v2 rain totals", last(365)],
    ["`every=hour-of-day` of all stations", "/stats means", { every: "hour-of-day", checked: true }],
    ["a year's report", "a year's report", one(9)],
    ["two indices of all stations", "two indices", { every: days > 366 ? "year" : "month" }],
    ["the 20 strongest gusts", "20 highest", { a: gust }],
    ["daily means by network", "/stats means", { every: "day", by: "network", checked: true }],
  ];
  return list.map(([name, kind, subject]) => query(name, kind, { data, stations: [], a: temperature, b: wind, every, ...subject }, false));
}

/**
 * A generator of integers below a bound (Lehmer's).
 * @param {number} seed
 */
export function random(seed) {
  let state = (Math.abs(seed) % 2_147_483_646) + 1;
  const next = (/** @type {number} */ bound) => {
    state = (state * 48_271) % 2_147_483_647;
    return Math.floor((state / 2_147_483_647) * bound);
  };
  next(1);
  return next;
}

/** @type {(data: Data, what: {needs?: keyof typeof NEEDS}) => boolean} */
const suits = (data, { needs }) => !needs || NEEDS[needs](data);

/**
 * Distributes the options over the kinds, so that each of both occurs.
 * @param {Data} data
 * @param {Pick} pick
 */
function plan(data, pick) {
  const kinds = Object.keys(KINDS).filter((kind) => suits(data, KINDS[kind]));
  const drafts = kinds.map((kind) => ({ kind, options: /** @type {Entry[]} */ ([]) }));
  const options = catalogue(data.openApi).options.filter((option) => option.samples && suits(data, option));
  for (const option of options.toSorted((a, b) => Number(a.minor ?? false) - Number(b.minor ?? false))) {
    const suitable = drafts.filter(({ kind }) => option.kinds.includes(kind));
    const free = suitable
      .filter((draft) => draft.options.length < (option.minor ? OPTIONS_MAX : 1))
      .filter((draft) => draft.options.every(({ name }) => name !== option.excludes));
    if (free.length > 0) pick(free).options.push(option);
    else if (suitable.length > 0) drafts.push({ kind: pick(suitable).kind, options: [option] });
  }
  return drafts;
}

/**
 * Shortens the range of a question whose result would be too large, to whole days or hours. Daily summaries may always cover a year.
 * @param {import("./kinds.mjs").Kind} kind
 * @param {Subject} subject
 */
function bounded({ dense, wholeDays, summarizes }, subject) {
  const { data, stations, every } = subject;
  const storedRowMillis = ((data.to - data.from) * data.all.length) / data.rows;
  const rowMillis = dense ? storedRowMillis : summarizes && { hour: HOUR_MS, day: DAY_MS }[every];
  if (!rowMillis) return subject;
  const millisMin = !dense && every === "day" ? 366 * DAY_MS : 0;
  const millis = Math.max(millisMin, (RESULT_ROWS_MAX * rowMillis) / (stations.length || data.all.length));
  const step = wholeDays || summarizes || millis > DAY_MS ? DAY_MS : HOUR_MS;
  const { from, to } = range(subject);
  return to - from <= millis ? subject : { ...subject, from, to: from + Math.ceil(millis / step) * step };
}

/**
 * Stations, range, variables, period and the options' values are random.
 * @param {Data} data
 * @param {(bound: number) => number} below
 */
function round(data, below) {
  const pick = /** @type {Pick} */ ((list) => list[below(list.length)]);
  const total = (data.to - data.from) / DAY_MS;
  return plan(data, pick).map(({ kind, options }) => {
    const { most } = KINDS[kind];
    const count = pick([0, 0, 1, 1, 5, 20].filter((size) => !most || (size > 0 && size <= most)));
    const stations = [...new Set(Array.from({ length: count }, () => pick(data.lasting)))];
    const days = Math.min(pick([7, 31, 92, 365, 1095, total, total]), total);
    const from = pick(data.days.filter((day) => day + days * DAY_MS <= data.to));
    const a = pick(data.variables);
    const b = pick(data.variables.filter((other) => other !== a));
    /** @type {Subject} */
    let subject = { data, stations, ...(days === total ? {} : { from, to: from + days * DAY_MS }), a, b, every: pick(["day", "month", "year"]) };
    for (const { name, samples } of options) {
      const sample = pick(samples?.(subject) ?? []);
      const [value, changes] = typeof sample === "string" ? [sample, {}] : sample;
      subject = { ...subject, ...changes, parameters: { ...subject.parameters, ...changes.parameters, [name]: value } };
    }
    subject = bounded(KINDS[kind], subject);
    const scope = subject.stations.length === 1 ? "1 station" : `${subject.stations.length || (subject.area ? "some" : "all")} stations`;
    const settings = options.map(({ name }) => `, \`${name}=${subject.parameters?.[name]}\``);
    return query(`${kind}: ${scope}${settings.join("")}`, kind, subject, true);
  });
}

/**
 * One round of random questions follows the listed ones, or as many as QUESTIONS says.
 * @param {Data} data
 */
export function queries(data) {
  const below = random(Number(process.env.SEED));
  const generated = round(data, below);
  const count = Number(process.env.QUESTIONS || generated.length);
  while (generated.length < count) generated.push(...round(data, below));
  return [...listed(data), ...generated.slice(0, count)];
}

/**
 * The routes and options that no question has, with the reasons. Throws if a whole round lacks one without a reason.
 * @param {Data} data
 * @param {Query[]} list
 * @returns {[string, string][]}
 */
export function untimed(data, list) {
  const { options, untimedRoutes } = catalogue(data.openApi);
  /** @type {(name: string, what: {needs?: keyof typeof NEEDS}) => [string, string]} */
  const explain = (name, what) => {
    const lacking = !suits(data, what);
    if (!lacking && !process.env.QUESTIONS) throw new Error(`no question has ${name}: give it samples in bench/archive/options.mjs`);
    return [name, lacking ? `needs a data set with ${what.needs}` : "QUESTIONS is less than a round"];
  };
  const missed = Object.values(KINDS).filter((kind) => !list.some(({ route }) => route === kind.route)).map((kind) => explain(kind.route, kind));
  for (const option of options) {
    if (list.some((one) => interfaceOf(one.route) === option.interface && one.options.includes(option.name))) continue;
    const name = `${option.name} of /${option.interface}`;
    missed.push(option.untimed ? [name, option.untimed] : explain(name, option));
  }
  return [...untimedRoutes, ...missed];
}
