// One step of bench/archive.sh for one system. Times and responses go to WORK/results.
// node bench/archive/measure.mjs settle|facts|load|query|live|indices|record SYSTEM DATA WORK PACKAGES
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { dataSet, facts, NEEDS, schema } from "./data.mjs";
import { feed } from "./feed.mjs";
import { queries, untimed } from "./queries.mjs";
import { years } from "./subject.mjs";
import { SYSTEMS, Unavailable } from "./systems.mjs";
import { cycle, duration, median } from "./timing.mjs";

/** @typedef {{first: number, warm: number} | {error: string} | null} Timing in milliseconds; null for a peer if there is no SQL */
/** @typedef {{version: string, bytes?: number, load: number, timings: Timing[], date: string, reused?: boolean} | {unavailable: string}} Result */
/** @typedef {import("./systems.mjs").System} System */
/** @typedef {import("./queries.mjs").Query} Query */

const [action, name, data, work, packages] = process.argv.slice(2);
const folder = join(work, name);
const results = join(work, "results");
const node = `http://${process.env.MESOHUB_NODE}`;

/** Short queries are repeated for at least this long: in the warm-up, and when they count. */
const WARMUP_MS = 150;
const TIMED_MS = 100;

/** Long queries are not repeated further after this long, in each of the two. One whose first run took longer has no warm-up. */
const REPEATED_MS_MAX = 500;

const QUIET_SECONDS = 20;
const LIVE_SECONDS = 60;

/**
 * The median duration of at least some runs and milliseconds, or of fewer runs if they are long.
 * @param {() => Promise<unknown>} run
 * @param {number} count
 * @param {number} millis
 */
async function repeat(run, count, millis) {
  const durations = [];
  for (let spent = 0; spent < millis || (durations.length < count && spent < REPEATED_MS_MAX); ) {
    const last = await duration(run);
    durations.push(last);
    spent += last;
  }
  return median(durations);
}

/**
 * Asks every question once, and waits for the preparation that they start; then warms up each, and then times each.
 * @param {System} system
 * @param {Query[]} list
 */
async function time(system, list) {
  /** @type {Timing[]} */
  const timings = [];
  for (const [index, query] of list.entries()) {
    if (system.dialect && !query.sql) {
      timings.push(null);
      continue;
    }
    try {
      const start = performance.now();
      const response = await system.run(query);
      timings.push({ first: performance.now() - start, warm: NaN });
      writeFileSync(join(results, `${name}-${index}.csv`), response());
    } catch (error) {
      timings.push({ error: String(error instanceof Error ? error.message : error).split("\n")[0] });
    }
  }
  if (system.settle) save(join(results, "settle.ms"), await duration(system.settle));
  const answered = timings.flatMap((timing, index) => (timing && "first" in timing ? [{ timing, run: () => system.run(list[index]) }] : []));
  for (const { timing, run } of answered) {
    if (timing.first < REPEATED_MS_MAX) await repeat(run, Number(process.env.WARMUP), WARMUP_MS);
  }
  for (const { timing, run } of answered) timing.warm = await repeat(run, Number(process.env.RUNS), TIMED_MS);
  return timings;
}

/**
 * @param {string} file
 * @param {unknown} value
 */
const save = (file, value) => writeFileSync(file, JSON.stringify(value));

/**
 * The warm time of a question that only Mesohub has.
 * @param {System} system
 * @param {string} url
 */
async function warm(system, url) {
  const query = { ...queries(dataSet(data, work))[0], url };
  const run = () => system.run(query);
  await repeat(run, Number(process.env.WARMUP), 40 * WARMUP_MS);
  return repeat(run, Number(process.env.RUNS), TIMED_MS);
}

/** @type {Record<string, (system: System) => Promise<void>>} */
const ACTIONS = {
  settle: async (system) => system.settle?.(),
  async facts() {
    save(join(work, "facts.json"), await facts(node));
    // Fails before anything is timed if an option has no question.
    const set = dataSet(data, work);
    untimed(set, queries(set));
  },
  async load(system) {
    const millis = await duration(async () => system.load?.(join(work, "csv", "*"), schema(data)));
    writeFileSync(join(folder, "load.ms"), String(Math.round(millis)));
    if (system.writeParquet) {
      const file = join(work, "rows.parquet");
      await system.writeParquet(file);
      writeFileSync(join(work, "parquet.bytes"), String(statSync(file).size));
      rmSync(file);
    }
  },
  async query(system) {
    const list = queries(dataSet(data, work));
    const file = join(results, `${name}.json`);
    const { dialect, version } = system;
    const method = [version, process.env.WARMUP, process.env.RUNS, dialect && list.map((query) => query.sql?.(dialect))];
    const digest = createHash("sha256").update(JSON.stringify(method)).digest("hex");
    const earlier = dialect && process.env.REUSE === "1" && existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
    if (earlier.digest === digest) return save(file, { ...earlier, reused: true });
    rmSync(file, { force: true });
    const timings = await time(system, list);
    save(file, { version, bytes: system.bytes?.(), load: loadavg()[0], timings, date: new Date().toISOString(), digest });
  },
  async live(system) {
    const set = dataSet(data, work);
    const runs = queries(set).filter((query) => !query.generated).map((query) => () => system.run(query));
    const quiet = await cycle(runs, QUIET_SECONDS);
    const [live] = await Promise.all([cycle(runs, LIVE_SECONDS), feed(node, set, LIVE_SECONDS)]);
    save(join(results, "live.json"), live.map((millis, index) => millis / quiet[index]));
  },
  async indices(system) {
    const set = dataSet(data, work);
    // Percentiles need two years.
    if (!NEEDS.years(set)) return;
    const all = await warm(system, `/indices.csv?index=all&base-period=${years(set)}`);
    save(join(results, "indices.json"), [all, await warm(system, "/stats.csv?var=air_temperature&stat=mean&every=month")]);
  },
  record: async (system) => save(join(results, "record.ms"), await warm(system, "/indices.csv?index=all")),
};

if (action === "load") [folder, join(results, `${name}.json`)].forEach((path) => rmSync(path, { recursive: true, force: true }));
mkdirSync(folder, { recursive: true });
mkdirSync(results, { recursive: true });
try {
  const system = await SYSTEMS[name](folder, packages);
  await ACTIONS[action](system);
  system.close();
} catch (error) {
  if (!(error instanceof Unavailable)) throw error;
  save(join(results, `${name}.json`), { unavailable: error.message });
}
