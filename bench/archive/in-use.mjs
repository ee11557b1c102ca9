// Times the store of bench/archive.sh that is in use: fresh, then with calibrations, flags and a feed, and then with a crowd of visitors.
// node bench/archive/in-use.mjs    The node at MESOHUB_NODE has the network of "generate --mesonet", and is changed.
import { Agent, request } from "node:http";
import { setTimeout } from "node:timers/promises";
import { DAY_MS } from "./data.mjs";
import { random } from "./queries.mjs";
import { iso } from "./subject.mjs";
import { SYSTEMS } from "./systems.mjs";
import { cycle, duration, geometricMean, quantile } from "./timing.mjs";
import { questions, visit } from "./visits.mjs";

const WARMUP_SECONDS = 40;
const TIMED_SECONDS = 20;
const VISITORS = 16;
const FLAGGED_DAYS = 7;
const HEADING = "network,station,time,air_temperature[Cel],relative_humidity[%],wind_speed[m/s],lwe_thickness_of_precipitation_amount[mm]/300s";

const agent = new Agent({ keepAlive: true });

/**
 * The body of a successful response.
 * @param {string} path
 * @param {Record<string, string>} headers
 * @param {string} [body] makes it a POST
 * @returns {Promise<Buffer>}
 */
const send = (path, headers, body) =>
  new Promise((resolve, reject) => {
    request(`http://${process.env.MESOHUB_NODE}${encodeURI(path)}`, { agent, headers, method: body ? "POST" : "GET" }, (response) => {
      /** @type {Buffer[]} */
      const parts = [];
      response.on("data", (part) => parts.push(part)).on("error", reject);
      response.on("end", () => {
        const all = Buffer.concat(parts);
        if (response.statusCode === 200) resolve(all);
        else reject(new Error(`${path}: HTTP ${response.statusCode}: ${all.toString("utf8", 0, 300)}`));
      });
    }).on("error", reject).end(body);
  });

/** @type {{STATION: {STID: string, PERIOD_OF_RECORD: {end: string}}[]}} */
const { STATION } = JSON.parse(String(await send("/v2/stations/metadata", {})));
const stations = STATION.map(({ STID }) => STID);

/** The time of each station's last row, up to which its page reads. */
const lastTimes = new Map(STATION.map(({ STID, PERIOD_OF_RECORD }) => [STID, Date.parse(PERIOD_OF_RECORD.end)]));

/** Gives every second station an offset of its whole record, and a week of flagged rain. */
async function edit() {
  const below = random(1);
  for (const station of stations.filter((_, index) => index % 2 === 0)) {
    const from = (Math.floor(Date.now() / DAY_MS) - 30 - below(600)) * DAY_MS;
    const common = { network: "demo", station, reason: "benchmark" };
    const period = { fromUs: `${from}000`, toUs: `${from + FLAGGED_DAYS * DAY_MS}000` };
    const edits = [
      { ...common, adjust: { variable: "air_temperature", offset: "-0.4", unit: "Cel" } },
      { ...common, ...period, flag: { variable: "lwe_thickness_of_precipitation_amount", grade: "BAD" } },
    ];
    await send("/mesohub.v1.StationService/Edit", { "content-type": "application/json" }, JSON.stringify({ edits }));
  }
}

/**
 * Puts a row every second, for each station in turn, until it is aborted.
 * @param {AbortSignal} signal
 * @param {number[]} durations takes those of the puts
 */
async function feed(signal, durations) {
  const start = performance.now();
  for (let second = 0; !signal.aborted; second++) {
    await setTimeout(start + 1000 * second - performance.now());
    const station = stations[second % stations.length];
    const time = Math.floor(Date.now() / 1000) * 1000;
    const row = `demo,${station},${iso(time)},${5 + (second % 7) / 10},${70 + (second % 9)},${2 + (second % 5)},0.2`;
    durations.push(await duration(() => send("/observations", { "content-type": "text/csv" }, `${HEADING}\n${row}\n`)));
    lastTimes.set(station, time);
  }
}

/**
 * The durations of all requests of visitors who open one page after another without a pause.
 * @param {number} seconds
 */
async function crowd(seconds) {
  /** @type {number[]} */
  const durations = [];
  const end = performance.now() + 1000 * seconds;
  const visitor = async (/** @type {number} */ seed) => {
    for (const below = random(seed); performance.now() < end; ) {
      const station = stations[below(stations.length)];
      for (const url of visit(station, Number(lastTimes.get(station)))) {
        durations.push(await duration(() => send(url, { "accept-encoding": "gzip" })));
      }
    }
  };
  const millis = await duration(() => Promise.all(Array.from({ length: VISITORS }, (_, seed) => visitor(seed))));
  return { durations, rate: (1000 * durations.length) / millis };
}

const list = questions(stations);
const runs = list.map(([, url]) => () => send(url, { "cache-control": "no-cache" }));
const system = await SYSTEMS.mesohub("", "");

/** The median time of each question, once the node has prepared what they ask for. */
async function timeQuestions() {
  await cycle(runs, WARMUP_SECONDS / 2);
  await system.settle?.();
  await cycle(runs, WARMUP_SECONDS / 2);
  return cycle(runs, TIMED_SECONDS);
}

const fresh = await timeQuestions();
await edit();
const stop = new AbortController();
/** @type {number[]} */
const puts = [];
const feeding = feed(stop.signal, puts);
const used = await timeQuestions();
await crowd(WARMUP_SECONDS);
const putsBefore = puts.length;
const { durations, rate } = await crowd(TIMED_SECONDS);
stop.abort();
await feeding;
agent.destroy();

const ratios = used.map((millis, index) => millis / fresh[index]);
console.log("\n| a store in use: warm, ms | fresh | in use | ratio |\n|---|---|---|---|");
list.forEach(([name], index) => console.log(`| ${name} | ${fresh[index].toFixed(1)} | ${used[index].toFixed(1)} | ${ratios[index].toFixed(2)} |`));
console.log(`
| measure | value | target |
|---|---|---|
| in use ÷ fresh, geometric mean | ${geometricMean(ratios).toFixed(2)} | ≤ 1.2 |
| the highest of those | ${Math.max(...ratios).toFixed(2)} | ≤ 2.5 |
| ${VISITORS} visitors beside the feed, requests/s | ${rate.toFixed(0)} | ≥ 500 |
| their p99, ms | ${quantile(durations, 0.99).toFixed(0)} | ≤ 200 |
| the slowest put beside them, ms | ${Math.max(...puts.slice(putsBefore)).toFixed(0)} | ≤ 250 |`);
