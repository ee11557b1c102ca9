// Compares the responses of the systems of bench/archive.sh and prints the tables. Exits with 1 if they differ or a query failed.
// node bench/archive/report.mjs DATA WORK
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { dataSet } from "./data.mjs";
import { queries } from "./queries.mjs";

const [data, work] = process.argv.slice(2);
const NAMES = { mesohub: "Mesohub", duckdb: "DuckDB", clickhouse: "ClickHouse" };

/** Mesohub rounds a converted value to four decimals. */
const TOLERANCE = 0.00006;

const WORST = 10;

/** @param {...string} path */
const read = (...path) => (existsSync(join(work, ...path)) ? readFileSync(join(work, ...path), "utf8") : "");

const systems = Object.entries(NAMES).map(([id, name]) => {
  /** @type {import("./measure.mjs").Result} */
  const result = JSON.parse(read("results", `${id}.json`) || '{"unavailable": "not run"}');
  return "unavailable" in result
    ? { id, title: `${name} (${result.unavailable})`, load: NaN, timings: [] }
    : { id, title: `${name} ${result.version}`.trim(), bytes: result.bytes, load: result.load, timings: result.timings };
});

const number = (/** @type {number} */ value) =>
  Number.isFinite(value) ? value.toLocaleString("en-US", { maximumFractionDigits: value < 30 ? 1 : 0 }) : "";

/**
 * A response as sorted rows, with values in Mesohub's units. Rows without any value are left out.
 * @param {string} id
 * @param {number} index
 * @param {import("./queries.mjs").Query} query
 */
function response(id, index, { keys, values: conversions = [], columns }) {
  const lines = read("results", `${id}-${index}.csv`).replaceAll('"', "").replace(/T(\d\d:\d\d:\d\d)Z/g, " $1").split("\n").filter(Boolean);
  const heading = lines[0]?.split(",") ?? [];
  const picks = id === "mesohub" ? columns?.map((name) => heading.indexOf(name)) : undefined;
  return lines
    .map((line) => {
      const all = line.split(",");
      const cells = picks?.map((pick) => all[pick]) ?? all;
      const values = conversions.map((convert, i) => (id === "mesohub" ? Number : convert)(Number.parseFloat(cells[keys + i])));
      // A month is 3 or 03.
      return { key: cells.slice(0, keys).join().replace(/,0(\d)$/, ",$1"), values };
    })
    .filter(({ values }) => values.some(Number.isFinite))
    .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)));
}

/**
 * Says how the responses of the systems that have one compare.
 * @param {string[]} ids
 * @param {number} index
 * @param {import("./queries.mjs").Query} query
 */
function agreement(ids, index, query) {
  if (ids.length < 2 || !query.values) return "not compared";
  const expected = response(ids[0], index, query);
  for (const id of ids.slice(1)) {
    const rows = response(id, index, query);
    const differing = expected.find(
      ({ key, values }, row) =>
        key !== rows[row]?.key || !values.every((value, i) => Object.is(value, rows[row].values[i]) || Math.abs(value - rows[row].values[i]) <= TOLERANCE),
    );
    if (differing || rows.length !== expected.length) {
      process.exitCode = 1;
      return `**${id} differs** at ${differing?.key ?? "the end"}`;
    }
  }
  return `${number(expected.length)} rows agree`;
}

/** @returns {number} */
function bytes(/** @type {string} */ path) {
  const stat = statSync(path, { throwIfNoEntry: false });
  return stat?.isDirectory() ? readdirSync(path).reduce((sum, name) => sum + bytes(join(path, name)), 0) : (stat?.size ?? NaN);
}

const figure = (/** @type {string[]} */ ...path) => Number.parseFloat(read(...path));
const ratio = (/** @type {number} */ value) => (Number.isFinite(value) ? value.toFixed(value < 10 ? 2 : 0) : "");
const geometricMean = (/** @type {number[]} */ values) => Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);
const print = (/** @type {string[]} */ ...cells) => console.log(`| ${cells.join(" | ")} |`);

/** @param {...string} cells */
function printHeading(...cells) {
  console.log();
  print(...cells);
  console.log(`|${"---|".repeat(cells.length)}`);
}

const outcomes = queries(dataSet(data, work)).map((query, index) => {
  const timings = systems.map((system) => system.timings[index]);
  const times = timings.map((timing) => (timing && "warm" in timing ? timing : { first: NaN, warm: NaN }));
  const peers = times.slice(1).map(({ warm }) => warm).filter(Number.isFinite);
  const answered = systems.filter((_, i) => Number.isFinite(times[i].warm)).map(({ id }) => id);
  const failed = timings.some((timing) => timing && "error" in timing);
  if (failed) process.exitCode = 1;
  const first = times[0].first / times[1].first;
  const warm = peers.length > 0 ? times[0].warm / Math.min(...peers) : NaN;
  const agreed = agreement(answered, index, query);
  const cells = timings.map((timing) => (!timing ? "" : "error" in timing ? timing.error : `${number(timing.first)} / ${number(timing.warm)}`));
  const row = [query.name, ...cells, ratio(first), ratio(warm), agreed];
  return { query, firstMillis: times[0].first, first, warm, row, wrong: failed || agreed.includes("differs") };
});
const listed = outcomes.filter(({ query }) => !query.generated);
const generated = outcomes.filter(({ query }) => query.generated);

/**
 * @param {string} title
 * @param {{row: string[]}[]} shown
 */
function printTimes(title, shown) {
  printHeading(`${title}: first / warm, ms`, ...systems.map((system) => system.title), "first ÷ DuckDB", "warm ÷ the faster peer", "responses");
  shown.forEach(({ row }) => print(...row));
}

/**
 * @param {string} measure
 * @param {number} value
 * @param {number} [target]
 */
function printFigure(measure, value, target = NaN) {
  if (!Number.isFinite(value)) return;
  const verdict = Number.isFinite(target) ? [`≤ ${number(target)}`, value <= target ? "yes" : "**no**"] : ["", ""];
  print(measure, value < 10 ? ratio(value) : number(value), ...verdict);
}

printTimes(data, listed);
const worst = generated.toSorted((a, b) => Number(b.wrong) - Number(a.wrong) || Math.max(b.first, b.warm) - Math.max(a.first, a.warm));
printTimes(`the worst of ${generated.length} random questions, seed ${process.env.SEED}`, worst.slice(0, WORST));

printHeading("measure", "value", "target", "met");
for (const [name, some] of Object.entries({ listed, random: generated })) {
  printFigure(`${name} questions: first ÷ DuckDB, geometric mean`, geometricMean(some.map(({ first }) => first)), 2);
  printFigure(`${name} questions: warm ÷ the faster peer, geometric mean`, geometricMean(some.map(({ warm }) => warm)), 0.7);
}
printFigure("highest warm ratio", Math.max(...outcomes.map(({ warm }) => warm)), 2);
printFigure("slowest first question of one station, ms", Math.max(...outcomes.filter(({ query }) => query.single).map((one) => one.firstMillis)), 300);
/** @type {number[]} */
const live = JSON.parse(read("results", "live.json") || "[]");
printFigure("beside a feed ÷ quiet, geometric mean", geometricMean(live), 1.5);
printFigure(`the highest of those: ${listed[live.indexOf(Math.max(...live))]?.query.name}`, Math.max(...live), 1.5);
/** @type {number[]} */
const [ofAll, monthlyMeans] = JSON.parse(read("results", "indices.json") || "[]");
printFigure("the 27 indices of one station over 30 hourly years, warm, ms", figure("results", "record.ms"), 200);
printFigure("those of all stations, ms; the target is three times their monthly means by `/stats`", ofAll, 3 * monthlyMeans);
printFigure("`mesohub latest -s X`, whole process, s", figure("results", "latest.ms") / 1000, 0.5);
printFigure("start-up, s", figure("results", "start.ms") / 1000);

const loadTarget = (2 * figure("duckdb", "load.ms")) / 1000;
printFigure("load from CSV, s", figure("mesohub", "load.ms") / 1000, loadTarget);
printFigure("then until tiles and station directory are prepared, s", figure("mesohub", "prepared.ms") / 1000);
printFigure("load from the files, s", figure("files.ms") / 1000, data === "inmet" ? loadTarget : data === "decade" ? 20 : NaN);
systems.slice(1).forEach(({ id, title }) => printFigure(`load into ${title}, s`, figure(id, "load.ms") / 1000));

const status = JSON.parse(read("mesohub", "status.json"));
const perRow = (/** @type {number} */ size) => size / Number(status.rows);
printFigure("rows", Number(status.rows));
printFigure("chunks, bytes a row; the target is zstd Parquet", perRow(Number(status.chunkBytes)), perRow(figure("parquet.bytes")));
printFigure("data folder, bytes a row; the target is DuckDB's file", perRow(bytes(join(work, "mesohub", "data"))), perRow(bytes(join(work, "duckdb"))));
printFigure("of it tiles", perRow(bytes(join(work, "mesohub", "data", "tiles"))));
printFigure("ClickHouse's table, bytes a row", perRow(systems[2].bytes ?? NaN));
console.log(`\nLoad average after each system's queries: ${systems.map(({ load }) => number(load) || "none").join("; ")}.`);
