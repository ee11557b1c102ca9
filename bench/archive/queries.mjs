// The questions of bench/archive.sh: a fixed list, and as many random ones as QUESTIONS says, from SEED.
import { DAY_MS } from "./data.mjs";
import { KINDS } from "./kinds.mjs";

/** @typedef {import("./kinds.mjs").Request & {name: string, single: boolean, generated: boolean}} Query */
/** @typedef {import("./kinds.mjs").Subject} Subject */

/** Kinds whose results have a row for each stored one, and which are therefore asked of few rows. */
const ROW_KINDS = ["rows", "all variables", "/v2 time series"];

/** Kinds that ignore the randomly chosen variable, so their names omit it. */
const FIXED_VARIABLE_KINDS = ["all variables", "wind roses", "rain"];

/** Most days of all stations, or days times stations, that such a question covers. */
const ROW_DAYS_MAX = 12_000;

/**
 * @param {string} name
 * @param {string} kind
 * @param {Subject} subject
 * @param {boolean} generated
 * @returns {Query}
 */
const query = (name, kind, subject, generated) => ({ name, single: subject.stations.length === 1, generated, ...KINDS[kind](subject) });

/** @param {import("./data.mjs").Data} data */
function listed(data) {
  const [temperature, wind] = data.variables;
  const days = (data.to - data.from) / DAY_MS;
  const every = days > 366 ? "month" : "day";
  const last = (/** @type {number} */ count) => (count < days ? { from: data.to - count * DAY_MS, to: data.to } : {});
  const one = (/** @type {number} */ index) => ({ stations: [data.lasting[index % data.lasting.length]] });
  const noon = data.from + Math.floor(days / 2) * DAY_MS + DAY_MS / 2;
  /** @type {[string, string, Partial<Subject>][]} */
  const list = [
    ["one station, two variables", "rows", one(0)],
    ["one station, all variables", "all variables", one(1)],
    ["a year of one station, all variables", "all variables", { ...one(2), ...last(365) }],
    ["ten stations by a regular expression, three years", "rows", { stations: data.lasting.slice(-10), byPattern: true, ...last(1095) }],
    ["daily means of one station", "means", { ...one(3), every: "day" }],
    ["monthly percentiles of one station", "percentiles", { ...one(4), every: "month" }],
    ["daily extremes of one station in local time", "daily extremes in local time", one(5)],
    ["`/v2` time series of one station, a year", "/v2 time series", { ...one(6), ...last(365) }],
    ["`/v2` latest value of one station", "/v2 latest", one(7)],
    [`means of all stations by ${every}`, "means", {}],
    ["monthly normals of all stations", "monthly normals", {}],
    ["days above a threshold, by station and year", "days above a threshold", { every: "year" }],
    ["wind roses of all stations", "wind roses", {}],
    ["daily mean over all stations", "mean over stations", { every: "day" }],
    ["the ten highest wind speeds", "ten highest", { a: wind }],
    ["highest temperature of each station", "maximum of each station", {}],
    ["rows above a threshold", "rows above a threshold", {}],
    ["one hour of all stations", "rows", { from: noon, to: noon + DAY_MS / 24 }],
    [`rain of all stations by ${every}`, "rain", {}],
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

/**
 * The kinds take turns; stations, range, variables and period are random.
 * @param {import("./data.mjs").Data} data
 * @param {number} count
 * @param {number} seed
 */
function generated(data, count, seed) {
  const below = random(seed);
  const pick = /** @type {<T>(list: T[]) => T} */ ((list) => list[below(list.length)]);
  const kinds = Object.keys(KINDS);
  const total = (data.to - data.from) / DAY_MS;
  return Array.from({ length: count }, (_, index) => {
    const kind = kinds[index % kinds.length];
    const stations = [...new Set(Array.from({ length: pick([0, 0, 1, 1, 5, 20]) }, () => pick(data.lasting)))];
    const rowDays = ROW_KINDS.includes(kind) ? Math.ceil(ROW_DAYS_MAX / (stations.length || data.all.length)) : total;
    const days = Math.min(pick([7, 31, 92, 365, 1095, total, total]), total, rowDays);
    const from = data.from + below(total - days + 1) * DAY_MS;
    const range = days === total ? {} : { from, to: from + days * DAY_MS };
    const a = pick(data.variables);
    const b = pick(data.variables.filter((other) => other !== a));
    const every = pick(stations.length === 0 && days > 366 ? ["month", "year"] : ["day", "month", "year"]);
    const variable = FIXED_VARIABLE_KINDS.includes(kind) ? "" : `${a.name}, `;
    const name = `${kind}: ${variable}${stations.length || "all"} station${stations.length === 1 ? "" : "s"}, ${days} days`;
    return query(name, kind, { data, stations, ...range, a, b, every }, true);
  });
}

/** @param {import("./data.mjs").Data} data */
export const queries = (data) => [...listed(data), ...generated(data, Number(process.env.QUESTIONS), Number(process.env.SEED))];
