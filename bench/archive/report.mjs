// Compares the answers of the systems of bench/archive.sh and prints the table. Exits with 1 if answers differ or a query failed.
// node bench/archive/report.mjs DATA WORK
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { queries } from "./queries.mjs";

const [data, work] = process.argv.slice(2);
const NAMES = { mesohub: "Mesohub", duckdb: "DuckDB", clickhouse: "ClickHouse" };

/** Mesohub rounds a converted value to four decimals. */
const TOLERANCE = 0.00006;

const systems = Object.entries(NAMES).map(([id, name]) => {
  const file = join(work, "results", `${id}.json`);
  /** @type {import("./measure.mjs").Result} */
  const result = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : { unavailable: "not run" };
  return "unavailable" in result
    ? { id, title: `${name} (${result.unavailable})`, load: NaN, timings: [] }
    : { id, title: `${name} ${result.version}`.trim(), bytes: result.bytes, load: result.load, timings: result.timings };
});

const number = (/** @type {number} */ value) =>
  Number.isFinite(value) ? value.toLocaleString("en-US", { maximumFractionDigits: value < 10 ? 1 : 0 }) : "";

/**
 * An answer as sorted rows, with values in Mesohub's units.
 * @param {string} id
 * @param {number} index
 * @param {import("./queries.mjs").Query} query
 */
function answer(id, index, query) {
  const text = readFileSync(join(work, "results", `${id}-${index}.csv`), "utf8").replaceAll('"', "");
  const heading = text.slice(0, text.indexOf("\n")).split(",");
  const picks = id === "mesohub" ? query.columns?.map((name) => heading.indexOf(name)) : undefined;
  return text
    .replace(/T(\d\d:\d\d:\d\d)Z/g, " $1")
    .split("\n")
    .filter(Boolean)
    .slice(picks ? 1 : 0)
    .map((line) => {
      const all = line.split(",");
      const cells = picks?.map((pick) => all[pick]) ?? all;
      const values = cells.slice(query.keys).map((cell) => Number.parseFloat(cell));
      return { key: cells.slice(0, query.keys).join(), values: id === "mesohub" ? values : values.map((value, i) => query.values[i](value)) };
    })
    .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)));
}

/**
 * Says how the answers of the systems that have one compare.
 * @param {string[]} ids
 * @param {number} index
 * @param {import("./queries.mjs").Query} query
 */
function agreement(ids, index, query) {
  if (ids.length < 2) return "not compared";
  const expected = answer(ids[0], index, query);
  for (const id of ids.slice(1)) {
    const rows = answer(id, index, query);
    const differing = expected.find(
      ({ key, values }, row) =>
        key !== rows[row]?.key ||
        values.length !== rows[row].values.length ||
        !values.every((value, i) => Object.is(value, rows[row].values[i]) || Math.abs(value - rows[row].values[i]) <= TOLERANCE),
    );
    if (differing || rows.length !== expected.length) {
      process.exitCode = 1;
      return `**${id} differs** at ${differing?.key ?? "the end"}`;
    }
  }
  return `${number(expected.length)} rows agree`;
}

/** @returns {number} */
function bytes(/** @type {string} */ folder) {
  return readdirSync(folder, { withFileTypes: true })
    .map((entry) => (entry.isDirectory() ? bytes(join(folder, entry.name)) : entry.isFile() ? statSync(join(folder, entry.name)).size : 0))
    .reduce((sum, size) => sum + size, 0);
}

const seconds = (/** @type {string} */ file) => (existsSync(file) ? Number(readFileSync(file, "utf8")) / 1000 : NaN);
const verdict = (/** @type {number} */ value, /** @type {number} */ target) => (Number.isFinite(value) ? (value <= target ? "yes" : "**no**") : "");
const ratio = (/** @type {number} */ value) => (Number.isFinite(value) ? value.toPrecision(value < 1 ? 2 : 3) : "");
const cell = (/** @type {{cold: number, early: number, warm: number}} */ { cold, early, warm }) =>
  `${number(warm)} (${number(cold)}${early === warm ? "" : `; ${number(early)}`})`;
const print = (/** @type {string[]} */ ...cells) => console.log(`| ${cells.join(" | ")} |`);

print(`${data}: warm median (first query; median while the JIT compiles), ms`, ...systems.map(({ title }) => title), "× the faster peer", "target", "met", "answers");
console.log(`|${"---|".repeat(8)}`);
for (const [index, query] of (await queries(data, work)).entries()) {
  const timings = systems.map((system) => system.timings[index]);
  if (timings.some((timing) => timing && "error" in timing)) process.exitCode = 1;
  const cells = timings.map((timing) => (!timing ? "" : "error" in timing ? timing.error : cell(timing)));
  const warm = timings.map((timing) => (timing && "warm" in timing ? timing.warm : NaN));
  if (query.sql) {
    const peers = warm.slice(1).filter(Number.isFinite);
    const times = peers.length > 0 ? warm[0] / Math.min(...peers) : NaN;
    const answered = systems.filter((_, i) => Number.isFinite(warm[i])).map(({ id }) => id);
    print(query.name, ...cells, ratio(times), `≤ ${query.target}`, verdict(times, query.target), agreement(answered, index, query));
  } else if (query.baseline !== undefined) {
    const baseline = systems[0].timings[query.baseline];
    const times = baseline && "warm" in baseline ? warm[0] / baseline.warm : NaN;
    print(query.name, ...cells, `${ratio(times)} × the means`, `≤ ${query.target}`, verdict(times, query.target), "");
  } else {
    print(query.name, ...cells, "", `≤ ${query.target} ms`, verdict(warm[0], query.target), "");
  }
}
const sizes = systems.map((system) => (system.timings.length > 0 ? (system.bytes ?? bytes(join(work, system.id))) / 2 ** 20 : NaN));
print("data folder, MiB", ...sizes.map(number), "", "≤ ClickHouse", verdict(sizes[0] / sizes[2], 1), "");
const own = (/** @type {string} */ name) => join(work, "mesohub", name);
const printOwn = (/** @type {string} */ name, /** @type {number} */ value, target = NaN) =>
  Number.isFinite(value) && print(name, number(value), "", "", "", ...(target ? [`≤ ${target}`, verdict(value, target)] : ["", ""]), "");
printOwn("of it tiles, MiB", existsSync(own("data/tiles")) ? bytes(own("data/tiles")) / 2 ** 20 : 0);
const first = systems[0].timings[0];
printOwn("first query until its tiles are built, s", first && "settled" in first ? first.settled / 1000 : NaN);
printOwn("start-up, s", seconds(own("start.ms")));
printOwn("idle heap after the queries, MiB", Number.parseInt(readFileSync(own("heap.kib"), "utf8")) / 1024);
const loads = systems.map(({ id }) => seconds(join(work, id, "load.ms")));
print("load from CSV, s", ...loads.map(number), "", "≤ ClickHouse", verdict(loads[0] / loads[2], 1), "");
const loadTarget = data === "decade" && process.env.SCALE === "1" ? 20 : NaN;
printOwn("load from daily files, s", seconds(own("files.ms")), loadTarget);
printOwn("load from one file per station, s", seconds(own("stations.ms")), loadTarget);
console.log(`\nLoad average after each system's queries: ${systems.map(({ load }) => number(load) || "none").join("; ")}.`);
