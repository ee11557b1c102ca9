// Compares the responses of the systems of bench/archive.sh and prints the tables. Exits with 1 if they differ or a query failed.
// node bench/archive/report.mjs DATA WORK PEER...
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { dataSet } from "./data.mjs";
import { queries, untimed } from "./queries.mjs";
import { difference, table } from "./responses.mjs";
import { geometricMean } from "./timing.mjs";

const [data, work, ...peerIds] = process.argv.slice(2);
const NAMES = { mesohub: "Mesohub", duckdb: "DuckDB", clickhouse: "ClickHouse" };

const WORST = 10;

/** @param {...string} path */
const read = (...path) => (existsSync(join(work, ...path)) ? readFileSync(join(work, ...path), "utf8") : "");

const systems = Object.entries(NAMES).map(([id, name]) => {
  /** @type {import("./measure.mjs").Result} */
  const result = JSON.parse(["mesohub", ...peerIds].includes(id) ? read("results", `${id}.json`) : '{"unavailable": "not run"}');
  return "unavailable" in result
    ? { id, title: `${name} (${result.unavailable})`, load: NaN, timings: [] }
    : { id, title: `${name} ${result.version}`.trim(), bytes: result.bytes, load: result.load, timings: result.timings, reused: result.reused && result.date };
});

const number = (/** @type {number} */ value) =>
  Number.isFinite(value) ? value.toLocaleString("en-US", { maximumFractionDigits: value < 30 ? 1 : 0 }) : "";

/**
 * Says how the responses of the systems that have one compare.
 * @param {string[]} ids
 * @param {number} index
 * @param {import("./queries.mjs").Query} query
 */
function agreement(ids, index, { comparison }) {
  if (typeof comparison === "string" || ids.length < 2) return "not compared";
  const response = (/** @type {string} */ id) => table(id, read("results", `${id}-${index}.csv`), comparison);
  const expected = response(ids[0]);
  for (const id of ids.slice(1)) {
    const row = difference(expected, response(id));
    if (row) {
      process.exitCode = 1;
      return `**${id} differs**: ${row}`;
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
const print = (/** @type {string[]} */ ...cells) => console.log(`| ${cells.join(" | ")} |`);

/** @param {...string} cells */
function printHeading(...cells) {
  console.log();
  print(...cells);
  console.log(`|${"---|".repeat(cells.length)}`);
}

const set = dataSet(data, work);
const list = queries(set);
const outcomes = list.map((query, index) => {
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
  return { query, firstMillis: times[0].first, first, warm, row, agreed, wrong: failed || agreed.includes("differs") };
});
const listed = outcomes.filter(({ query }) => !query.generated);
const generated = outcomes.filter(({ query }) => query.generated);
const compared = outcomes.filter(({ agreed }) => agreed !== "not compared" && agreed !== "0 rows agree");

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

/**
 * @param {string} title
 * @param {[string, string][]} reasons names, each with its reason
 */
function printReasons(title, reasons) {
  printHeading(title, "reason");
  for (const reason of new Set(reasons.map((pair) => pair[1]))) {
    print([...new Set(reasons.filter((pair) => pair[1] === reason).map(([name]) => name))].join("; "), reason);
  }
}

/** @type {(some: typeof outcomes, time: "first" | "warm") => number[]} */
const ratios = (some, time) => some.map((outcome) => outcome[time]).filter(Number.isFinite);

printTimes(data, listed);
const worst = generated.filter(({ query, wrong }) => query.sql || wrong).sort((a, b) => Number(b.wrong) - Number(a.wrong) || b.warm - a.warm);
printTimes(`the worst of ${generated.length} random questions, seed ${process.env.SEED}`, worst.filter(({ wrong }, rank) => wrong || rank < WORST));
const slowestFirst = generated.filter(({ first }) => Number.isFinite(first)).sort((a, b) => b.first - a.first);
printTimes("the worst first runs of those", slowestFirst.slice(0, WORST));
printTimes("random questions without SQL", generated.filter(({ query }) => !query.sql));
writeFileSync(join(work, "results", "questions.tsv"), outcomes.map(({ row, query }) => `${[...row, query.url].join("\t")}\n`).join(""));

printHeading("measure", "value", "target", "met");
for (const [name, some] of Object.entries({ listed, random: generated, compared, all: outcomes })) {
  printFigure(`${name} questions: first ÷ DuckDB, geometric mean`, geometricMean(ratios(some, "first")), 1.2);
  printFigure(`${name} questions: warm ÷ the faster peer, geometric mean`, geometricMean(ratios(some, "warm")), 0.5);
}
const warmRatios = ratios(outcomes, "warm");
printFigure(`highest warm ratio; ${warmRatios.filter((value) => value > 3).length} of ${warmRatios.length} are above 3`, Math.max(...warmRatios), 2);
const daily = ratios(outcomes.filter(({ query }) => query.dailyOfAll), "warm");
printFigure(`the ${daily.length} questions by day or longer, of all stations: warm ratio, geometric mean`, geometricMean(daily), 0.2);
printFigure("the highest of those", Math.max(...daily));
const products = ratios(outcomes.filter(({ query }) => /^\/(indices|report|v2\/stations\/(statistics|precip))/.test(query.route)), "warm");
printFigure(`the ${products.length} indices, reports, and statistics and totals of /v2: warm ratio, geometric mean`, geometricMean(products));
printFigure("the highest of those", Math.max(...products), 1.5);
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
printFigure("preparation between the first and the warm runs, s", figure("results", "settle.ms") / 1000);
printFigure("start-up, s", figure("results", "start.ms") / 1000);

const loadTarget = figure("duckdb", "load.ms") / 1000;
printFigure("load from CSV, s", figure("mesohub", "load.ms") / 1000, loadTarget);
printFigure("then until tiles and station directory are prepared, s", figure("mesohub", "prepared.ms") / 1000);
printFigure("load from the files, s", figure("files.ms") / 1000, data === "inmet" ? loadTarget : data === "decade" ? 20 : NaN);
printFigure("÷ a load from CSV in the same run", figure("files.ms") / figure("csv.ms"), 1.2);
systems.slice(1).forEach(({ id, title }) => printFigure(`load into ${title}, s`, figure(id, "load.ms") / 1000));

const status = JSON.parse(read("mesohub", "status.json"));
const perRow = (/** @type {number} */ size) => size / Number(status.rows);
printFigure("rows", Number(status.rows));
printFigure("chunks, bytes a row; the target is zstd Parquet", perRow(Number(status.chunkBytes)), perRow(figure("parquet.bytes")));
printFigure("data folder, bytes a row; the target is DuckDB's file", perRow(bytes(join(work, "mesohub", "data"))), perRow(bytes(join(work, "duckdb"))));
printFigure("of it tiles, bytes a row", perRow(bytes(join(work, "mesohub", "data", "tiles"))));
const growth = figure("results", "mesohub.bytes") / Number(status.diskBytes);
printFigure(`data folder after the questions ÷ after the load by release ${status.version}`, growth, 1.1);
printFigure("ClickHouse's table, bytes a row", perRow(systems[2].bytes ?? NaN));

printReasons("responses that are not compared", list.flatMap(({ name, sql, comparison }) => (sql && typeof comparison === "string" ? [[name, comparison]] : [])));
printReasons("not timed", untimed(set, list));
console.log(`\nThe responses to ${compared.length} of ${list.length} questions had rows and were compared. All times and URLs are in results/questions.tsv.`);
for (const { title, reused } of systems) {
  if (reused) console.log(`The times and responses of ${title} are reused from a run of the same questions at ${reused}.`);
}
console.log(`Load average after each system's queries: ${systems.map(({ load }) => number(load) || "none").join("; ")}.`);
