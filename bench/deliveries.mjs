// Times deliveries of a network of 1,000 stations, and what idle ones cost; prints a table.
//   node bench/deliveries.mjs        Environment: JAR, another jar of the product. Needs Linux, for the node's processor time.
//
// The node has a day of rows, five minutes apart. Each station then reports once more at a random moment of the schedule, and the delay
// is the time from the start of that put until the receiver has all its rows. The backlog is a day, sent from the start of a delivery, and
// is compared with one `get` of the same rows by the command line.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

const STATIONS = 1000;
const STEPS = 288;
const EVERY_S = 5;
const PUTS = 20;
const IDLE = 50;
const IDLE_S = 60;
const TICKS_PER_S = 100;

const jar = process.env.JAR ?? join(import.meta.dirname, "../target/mesohub.jar");
const work = mkdtempSync(join(tmpdir(), "deliveries"));
const address = `127.0.0.1:${execFileSync("java", [join(import.meta.dirname, "FreePort.java")], { encoding: "utf8" }).trim()}`;
const dayStart = Math.floor(Date.now() / 864e5 - 1) * 864e5;

let received = 0;
const receiver = createServer(async (request, response) => {
  const rows = (await text(request)).split("\n").length - 2;
  received += rows;
  response.writeHead(204).end();
}).listen(0, "127.0.0.1");
await once(receiver, "listening");
const url = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (receiver.address()).port}/`;

/** @type {(path: string, type: string, body: string) => Promise<void>} */
async function post(path, type, body) {
  const response = await fetch(`http://${address}/${path}`, { method: "POST", headers: { "content-type": type }, body });
  if (!response.ok) throw new Error(await response.text());
}

/** @type {(times: number[]) => Promise<void>} */
function put(times) {
  const values = () => [30, 100, 10].map((most) => (most * Math.random()).toFixed(1));
  const rows = times.flatMap((time) =>
    Array.from({ length: STATIONS }, (_, id) => `S${id},${new Date(time).toISOString()},${values()}\n`),
  );
  const heading = "station,time,air_temperature[Cel],relative_humidity[%],wind_speed[m/s]\n";
  return post("observations?network=farm", "text/csv", heading + rows.join(""));
}

/** @type {(name: string, selection?: object) => Promise<void>} */
const deliver = (name, selection) =>
  post(
    "mesohub.v1.SettingsService/SetDelivery",
    "application/json",
    JSON.stringify({ name, every: `${EVERY_S}s`, selection: { networks: ["farm"], ...selection }, destination: { url } }),
  );

/** @type {(rows: number, step: () => Promise<void>) => Promise<number>} The seconds from a step until so many more rows have arrived. */
async function timed(rows, step) {
  const [start, target] = [performance.now(), received + rows];
  await step();
  while (received < target) await sleep(5);
  if (received > target) throw new Error(`${received - target} rows were sent twice`);
  return (performance.now() - start) / 1000;
}

writeFileSync(join(work, "node.yaml"), `listen: ${address}\ndata: ${join(work, "data")}\n`);
const node = spawn("java", ["-Xmx1g", "-jar", jar, "serve", "--config", join(work, "node.yaml")], { stdio: "ignore" });

/** @type {() => Promise<number>} The percentage of a core that the node uses while nothing happens. */
async function idle() {
  const ticks = () => {
    const fields = readFileSync(`/proc/${node.pid}/stat`, "utf8").split(" ");
    return Number(fields[13]) + Number(fields[14]);
  };
  await sleep(1000 * IDLE_S);
  const before = ticks();
  await sleep(1000 * IDLE_S);
  return (100 * (ticks() - before)) / TICKS_PER_S / IDLE_S;
}

try {
  const isReady = () => fetch(`http://${address}/health/ready`).then(({ ok }) => ok, () => false);
  while (!(await isReady())) {
    if (node.exitCode !== null) throw new Error("the node did not start");
    await sleep(100);
  }
  await put(Array.from({ length: STEPS }, (_, step) => dayStart + step * 3e5));
  const without = await idle();

  const backlog = await timed(STEPS * STATIONS, () => deliver("feed", { range: { fromUs: 1000 * dayStart } }));
  const start = performance.now();
  execFileSync("java", ["-jar", jar, "get", "-n", "farm", "-q", "-o", join(work, "get.csv"), "--node", address]);
  const get = (performance.now() - start) / 1000;

  const delays = [];
  for (let round = 1; round <= PUTS; round++) {
    await sleep(1000 * EVERY_S * Math.random());
    delays.push(await timed(STATIONS, () => put([dayStart + (STEPS - 1) * 3e5 + round * 1e4])));
  }
  delays.sort((a, b) => a - b);

  for (let count = 1; count < IDLE; count++) await deliver(`idle${count}`);
  console.log(`| measure | figure |
|---|---|
| delay with --every ${EVERY_S}s: median, worst of ${PUTS} | ${delays[PUTS / 2].toFixed(1)} s, ${delays[PUTS - 1].toFixed(1)} s |
| backlog of ${STEPS * STATIONS} rows, and its ratio to get | ${backlog.toFixed(1)} s, ${(backlog / get).toFixed(2)} |
| idle node without deliveries, and with ${IDLE}, % of a core | ${without.toFixed(1)}, ${(await idle()).toFixed(1)} |`);
} finally {
  node.kill();
  await once(node, "exit");
  receiver.close();
  rmSync(work, { recursive: true });
}
