// Runs the workload, samples the nodes' resources and judges them. Started by soak.sh.
import assert from "node:assert/strict";
import { appendFileSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { counts, run, startDemo, until } from "./demo.mjs";
import { Workload } from "./workload.mjs";

const ROUND_MS = 20_000;
const ROUNDS_PER_SAMPLE = 3;
const ROUNDS_MIN = 4 * ROUNDS_PER_SAMPLE;
const RETRY_SHARE_MAX = 0.01;

/** How far the lowest sample of the last quarter may exceed that of the third. @type {Record<string, number>} */
const GROWTH_MAX = { "live heap, MiB": 8, descriptors: 10, threads: 10, "pinned snapshots": 0, "unreferenced chunks": 20 };

const [jar, out, minutes] = process.argv.slice(2);
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(130));
const { clusters, nodes, pid } = await startDemo(jar, out);

/** @type {{minute: number, owner: string, resource: string, value: number}[]} */
const samples = [];

/** @param {number} minute @param {string} owner @param {string} resource @param {number} value */
function record(minute, owner, resource, value) {
  assert(Number.isFinite(value), `${owner} did not report its ${resource}`);
  samples.push({ minute, owner, resource, value });
  appendFileSync(`${out}/samples.tsv`, `${minute}\t${owner}\t${resource}\t${value}\n`);
}

/** @param {(typeof nodes)[number]} node */
async function pinnedSnapshots({ cluster, address }) {
  return Number((await cluster.text("/metrics", { address })).match(/^mesohub_pinned_snapshots\S* (\S+)/m)?.[1]);
}

/** A pruned backup has exactly the referenced chunks. @param {import("./demo.mjs").Cluster} cluster */
async function unreferencedChunks(cluster) {
  const folder = `${out}/backup-${cluster.name}`;
  await cluster.command(["backup", folder, "--prune"]);
  const referenced = readdirSync(`${folder}/chunks`, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile()).length;
  const stored = await cluster.call("ObservationService/Scrub", {});
  return Number(stored.chunksStored) - referenced;
}

/** @param {number} minute */
async function sample(minute) {
  record(minute, "demo", "descriptors", readdirSync(`/proc/${pid}/fd`).length);
  for (const cluster of clusters) {
    record(minute, cluster.name, "unreferenced chunks", await unreferencedChunks(cluster));
  }
  for (const node of nodes) {
    record(minute, node.name, "pinned snapshots", await pinnedSnapshots(node));
    record(minute, node.name, "descriptors", readdirSync(`/proc/${node.pid}/fd`).length);
    record(minute, node.name, "threads", readdirSync(`/proc/${node.pid}/task`).length);
    const { stdout } = await run("jcmd", ["-J-XX:TieredStopAtLevel=1", node.pid, "GC.class_histogram"], { maxBuffer: 16 << 20 });
    writeFileSync(`${out}/heap-${node.name}-${minute}.txt`, stdout.split("\n", 200).join("\n"));
    record(minute, node.name, "live heap, MiB", Math.round(Number(stdout.match(/^Total +\d+ +(\d+)/m)?.[1]) / 2 ** 20));
  }
}

/**
 * Prints the lowest sample of each quarter, which work in progress does not raise, and returns whether all have levelled off.
 * @param {number} pace the share of the planned rounds that were done: a slow machine gets smaller allowances
 */
function judge(pace) {
  let passed = true;
  console.log("| resource | of | lowest in each quarter | highest | levels off |\n|---|---|---|---|---|");
  for (const [resource, growthMax] of Object.entries(GROWTH_MAX)) {
    const all = samples.filter((each) => each.resource === resource);
    for (const owner of new Set(all.map((each) => each.owner))) {
      const values = all.filter((each) => each.owner === owner).map((each) => each.value);
      const lowest = [0, 1, 2, 3].map((quarter) => Math.min(...values.filter((_, i) => Math.floor((4 * i) / values.length) === quarter)));
      const isLevel = lowest[3] - lowest[2] <= growthMax * pace;
      console.log(`| ${resource} | ${owner} | ${lowest.join(", ")} | ${Math.max(...values)} | ${isLevel ? "yes" : "NO"} |`);
      passed &&= isLevel;
    }
  }
  return passed;
}

const workload = new Workload(clusters, out);
await workload.start();
const start = Date.now();
const planned = Number(minutes) * ROUNDS_PER_SAMPLE;
let round = 0;
while (round < ROUNDS_MIN || (round < planned && Date.now() < start + planned * ROUND_MS)) {
  round++;
  await workload.frequent();
  if (round % ROUNDS_PER_SAMPLE === 1) await workload.occasional();
  if (round % ROUNDS_PER_SAMPLE === 0) {
    const minute = Math.ceil((Date.now() - start) / 60_000);
    await sample(minute);
    console.error(`minute ${minute} of ${minutes}: ${counts.requests} requests, ${counts.retries} retries`);
  }
  await sleep(Math.max(1_000, start + round * ROUND_MS - Date.now()));
}
console.log(`${round} of ${planned} rounds, ${counts.requests} requests, ${counts.retries} retries`);
const isLevel = judge(round / planned);
await workload.finish();
for (const node of nodes) {
  await until(`${node.name} to release its snapshots`, async () => (await pinnedSnapshots(node)) === 0);
  assert.equal(readFileSync(node.log, "utf8").match(/^.* ERROR .*/m)?.[0], undefined, `${out}/${node.name}.log has an error`);
}
assert(counts.retries <= counts.requests * RETRY_SHARE_MAX, `${counts.retries} retries in ${counts.requests} requests`);
console.log(`${isLevel ? "passed" : "FAILED"}; samples, heap histograms and logs are in ${out}`);
process.exit(isLevel ? 0 : 1);
