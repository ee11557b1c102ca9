// Compares processes that have just started with those of another jar. Needs Linux.
//   node bench/cold.mjs OLD_JAR [failover|queries]
// failover: three members, started by the launcher, get one-row puts from eight writers through a follower. The leader is then killed,
//   so that its successor has never led.
// queries: a restarted node with the sample answers eight questions in turn, without the result cache.
// The subjects alternate, and none has a class archive. Environment: JAR, ROUNDS (3 failovers, and one less of queries), PORT (27400).
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const [oldJar, only] = process.argv.slice(2);
if (!oldJar) throw new Error("usage: node bench/cold.mjs OLD_JAR [failover|queries]");
const root = new URL("..", import.meta.url).pathname;
const jars = { old: path.resolve(oldJar), new: path.resolve(process.env.JAR ?? `${root}target/mesohub.jar`) };
const rounds = Number(process.env.ROUNDS ?? 3);
const base = Number(process.env.PORT ?? 27400);
const work = fs.mkdtempSync(`${os.tmpdir()}/mesohub-cold`);
const running = new Set();
process.on("exit", () => {
  running.forEach((child) => child.kill("SIGKILL"));
  fs.rmSync(work, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

const now = () => performance.now();
/** @type {(...cells: unknown[]) => void} */
const row = (...cells) => console.log(`| ${cells.join(" | ")} |`);
/** @type {(...cells: string[]) => void} */
const heading = (...cells) => console.log(`\n| ${cells.join(" | ")} |\n${"|---".repeat(cells.length)}|`);
const load = () => os.loadavg()[0].toFixed(1);

/** @typedef {{child: import("node:child_process").ChildProcess, port: number, log: string}} Node */

/** @type {(jar: string, isBare: boolean, port: number, yaml: string) => Node} */
function serve(jar, isBare, port, yaml) {
  const config = `${work}/${port}.yaml`;
  fs.writeFileSync(config, `data: ${work}/data/${port}\nlisten: 127.0.0.1:${port}\n${yaml}`);
  const [program, ...args] = isBare ? ["java", "-Xmx768m", `-Djava.io.tmpdir=${work}`, "-jar", jar] : [`${root}deploy/mesohub`];
  const env = { ...process.env, MESOHUB_JAR: jar, MESOHUB_JAVA: `-Xmx768m -Djava.io.tmpdir=${work}`, XDG_CACHE_HOME: "/dev/null" };
  const log = `${work}/${port}.log`;
  const child = spawn(program, [...args, "serve", "--config", config], { env, stdio: ["ignore", "ignore", fs.openSync(log, "w")] });
  running.add(child);
  child.on("exit", () => running.delete(child));
  return { child, port, log };
}

/** @type {(node: Node, signal?: NodeJS.Signals) => Promise<void>} */
async function stop({ child }, signal = "SIGKILL") {
  if (child.kill(signal)) await once(child, "exit");
}

/** @type {(node: Node, target: string, options?: RequestInit) => Promise<string>} */
async function ask({ port }, target, options) {
  const response = await fetch(`http://127.0.0.1:${port}${target}`, options);
  const text = await response.text();
  if (!response.ok) throw new Error(`${target}: ${response.status} ${text}`);
  return text;
}

/** @param {Node} node */
async function ready(node) {
  const end = now() + 120_000;
  while ((await ask(node, "/health/ready").catch(() => null)) === null) {
    if (!running.has(node.child) || now() > end) throw new Error(`a node did not start:\n${fs.readFileSync(node.log)}`);
    await sleep(50);
  }
}

/** @type {(nodes: Node[]) => Promise<void>} Waits until the nodes together use less than half a core, which their warm-ups exceed. */
async function idle(nodes) {
  const ticks = () =>
    nodes
      .flatMap(({ child }) => fs.readFileSync(`/proc/${child.pid}/stat`, "utf8").split(" ").slice(13, 15))
      .reduce((sum, field) => sum + Number(field), 0);
  for (let second = 0; second < 30; second++) {
    const before = ticks();
    await sleep(1000);
    if (ticks() - before < 50) return;
  }
}

/** @param {keyof typeof jars} name */
async function failover(name) {
  fs.rmSync(`${work}/data`, { recursive: true, force: true });
  const numbers = [1, 2, 3];
  const members = numbers.map(
    (n) =>
      `{id: n${n}, number: ${n}, host: 127.0.0.1, discoveryPort: ${base + 10 + n}, busPort: ${base + 20 + n},` +
      ` internalPort: ${base + 30 + n}, public: "127.0.0.1:${base + n}"}`,
  );
  const shared = `cluster: {id: cold, members: [${members}]}\ntls: {plaintext: true}\n`;
  const nodes = numbers.map((n) => serve(jars[name], false, base + n, `node: {id: n${n}, number: ${n}}\n${shared}`));
  await Promise.all(nodes.map(ready));
  await idle(nodes);
  const metrics = await Promise.all(nodes.map((node) => ask(node, "/metrics")));
  const leader = nodes[metrics.findIndex((text) => /^mesohub_raft_is_leader\S* 1/m.test(text))];
  const [follower] = nodes.filter((node) => node !== leader);
  /** @type {{begin: number, end: number}[]} */
  const puts = [];
  let isWriting = true;
  const writers = Array.from({ length: 8 }, async (_, writer) => {
    for (let minute = 0; isWriting; minute++) {
      const time = new Date(Date.UTC(2024, 0, 1, 0, minute)).toISOString();
      const body = `station,time,air_temperature (degC)\nS${writer},${time},12.5\n`;
      const begin = now();
      await ask(follower, "/observations?network=cold", { method: "POST", body }).then(
        () => puts.push({ begin, end: now() }),
        () => sleep(5),
      );
    }
  });
  /** @param {number} after */
  const awaitPut = async (after) => {
    while (!puts.some((put) => put.end > after)) {
      if (now() - after > 60_000) throw new Error("no put has succeeded for a minute");
      await sleep(10);
    }
  };
  await awaitPut(now());
  await sleep(2000);
  const killed = now();
  await stop(leader);
  // The old leader may have answered a put that the follower was still passing on.
  const settled = now() + 50;
  await awaitPut(settled);
  await sleep(Math.max(0, killed + 3000 - now()));
  isWriting = false;
  await Promise.all(writers);
  const later = puts.filter((put) => put.end > settled);
  const slowest = Math.max(...later.map((put) => put.end - put.begin));
  row(name, Math.round(later[0].end - killed), Math.round(slowest), later.filter((put) => put.end < killed + 3000).length, load());
  await Promise.all(nodes.map((node) => stop(node)));
}

const QUESTIONS = [
  "/stats.csv?var=air_temperature&stat=mean,min,max,std&every=month",
  "/stats.csv?var=precipitation&every=month",
  "/stats.csv?var=wind&stat=rose&every=all",
  "/stats.csv?var=air_temperature&stat=p10,median,p90&every=month",
  '/erddap/tabledap/observations.csv?station,time,air_temperature&orderByMean("station,time/1day")',
  "/erddap/tabledap/observations.csv?station,time,air_temperature&air_temperature>30",
  "/erddap/tabledap/observations.csv?&time>=2025-05-25",
  "/v2/stations/latest?network=demo",
].map((target) => (target.startsWith("/stats") ? `${target}&from=2024-06-01&to=2025-06-01` : target));

/** @param {Node} node */
async function pass(node) {
  const begin = now();
  for (const target of QUESTIONS) await ask(node, target, { headers: { "cache-control": "no-cache" } });
  return now() - begin;
}

async function storeSample() {
  fs.rmSync(`${work}/data`, { recursive: true, force: true });
  /** @param {string[]} args */
  const mesohub = (...args) => execFileSync("java", ["-XX:TieredStopAtLevel=1", "-jar", jars.old, ...args], { stdio: "pipe" });
  const node = serve(jars.old, true, base, "tuning: {warmUp: false}");
  mesohub("generate", "--mesonet", "--to", "2025-06-01", "-o", `${work}/files`);
  await ready(node);
  mesohub("put", "--node", `127.0.0.1:${base}`, ...fs.readdirSync(`${work}/files`).map((file) => `${work}/files/${file}`));
  mesohub("compact", "--node", `127.0.0.1:${base}`);
  await pass(node);
  await idle([node]);
  await stop(node, "SIGTERM");
  fs.renameSync(`${work}/data`, `${work}/sample`);
}

/** @type {(name: keyof typeof jars, isBare: boolean) => Promise<void>} */
async function queries(name, isBare) {
  fs.rmSync(`${work}/data`, { recursive: true, force: true });
  fs.cpSync(`${work}/sample`, `${work}/data`, { recursive: true });
  const begin = now();
  const node = serve(jars[name], isBare, base, "");
  await ready(node);
  const start = now() - begin;
  const rss = Number(/VmRSS:\s+(\d+)/.exec(fs.readFileSync(`/proc/${node.child.pid}/status`, "utf8"))?.[1]) / 1024;
  const first = await pass(node);
  let next = 0;
  for (let i = 0; i < 10; i++) next += await pass(node);
  row(`${name}, ${isBare ? "java -jar" : "launcher"}`, ...[start, rss, first, next / 10].map(Math.round), load());
  await stop(node);
}

if (only !== "queries") {
  heading("jar", "kill to first put, ms", "slowest put, ms", "puts in 3 s", "load");
  for (let round = 0; round < rounds; round++) {
 await failover("old");
 await failover("new");
}
}
if (only !== "failover") {
  await storeSample();
  heading("jar", "start, ms", "RSS then, MiB", "first pass, ms", "mean of the next ten, ms", "load");
  for (let round = 0; round < Math.max(1, rounds - 1); round++) {
    await queries("old", true);
    await queries("new", true);
    await queries("new", false);
  }
}
console.log(`\n${Math.round(now() / 1000)} s in all`);
