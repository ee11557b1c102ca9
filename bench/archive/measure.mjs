// Loads one system of bench/archive.sh, or times its queries and keeps their answers in WORK/results.
// node bench/archive/measure.mjs load|query SYSTEM DATA WORK PACKAGES
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { queries } from "./queries.mjs";
import { SYSTEMS, Unavailable } from "./systems.mjs";

/** @typedef {{cold: number, settled: number, early: number, warm: number} | {error: string}} Timing in milliseconds */
/** @typedef {{version: string, bytes?: number, load: number, timings: (Timing | null)[]} | {unavailable: string}} Result */

const [action, name, data, work, packages] = process.argv.slice(2);
const folder = join(work, name);
const results = join(work, "results");

/** Short queries are repeated for at least this long, during warm-up and again when they count. */
const PHASE_MS = 1500;

/** The JVM's JIT compiler takes most of a core for up to this long on a new query, so Mesohub is timed a second time afterwards. */
const JIT_MS = 9000;

/**
 * The durations of at least some runs, ascending.
 * @param {() => Promise<unknown>} run
 * @param {number} count
 */
async function repeat(run, count) {
  const durations = [];
  for (const end = performance.now() + PHASE_MS; durations.length < count || performance.now() < end; ) {
    const start = performance.now();
    await run();
    durations.push(performance.now() - start);
  }
  return durations.sort((a, b) => a - b);
}

/**
 * @param {import("./systems.mjs").System} system
 * @param {import("./queries.mjs").Query} query
 * @param {string} answerFile
 * @returns {Promise<Timing>}
 */
async function time(system, query, answerFile) {
  try {
    const start = performance.now();
    const answer = await system.run(query);
    const cold = performance.now() - start;
    const first = Buffer.from(answer());
    writeFileSync(answerFile, first);
    await system.settle?.();
    const settled = performance.now() - start;
    if (system.settle && !first.equals(Buffer.from((await system.run(query))()))) throw new Error("chunks and tiles give different answers");
    await repeat(() => system.run(query), Number(process.env.WARMUP));
    const median = async () => {
      const durations = await repeat(() => system.run(query), Number(process.env.RUNS));
      return durations[durations.length >> 1];
    };
    const early = await median();
    const compiled = start + settled + JIT_MS;
    if (name !== "mesohub" || performance.now() >= compiled) return { cold, settled, early, warm: early };
    while (performance.now() < compiled) await system.run(query);
    return { cold, settled, early, warm: await median() };
  } catch (error) {
    return { error: String(error instanceof Error ? error.message : error).split("\n")[0] };
  }
}

/** @param {Result} result */
function save(result) {
  writeFileSync(join(results, `${name}.json`), JSON.stringify(result));
}

if (action === "load") rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
mkdirSync(results, { recursive: true });
try {
  const system = await SYSTEMS[name](folder, packages);
  if (action === "load") {
    const start = performance.now();
    await system.load?.(join(work, "csv", "*"));
    writeFileSync(join(folder, "load.ms"), String(Math.round(performance.now() - start)));
  } else {
    const timings = [];
    for (const [index, query] of (await queries(data, work)).entries()) {
      timings.push(query.sql || name === "mesohub" ? await time(system, query, join(results, `${name}-${index}.csv`)) : null);
    }
    save({ version: system.version, bytes: system.bytes, load: loadavg()[0], timings });
  }
  system.close();
} catch (error) {
  if (!(error instanceof Unavailable)) throw error;
  save({ unavailable: error.message });
}
