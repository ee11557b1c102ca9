// The writes that bench/archive.sh queries beside: a row a minute for each station, and every ten seconds a late row or a flag.
import { setTimeout } from "node:timers/promises";
import { DAY_MS } from "./data.mjs";
import { random } from "./queries.mjs";

/**
 * @param {string} url
 * @param {string} type
 * @param {string} body
 */
async function post(url, type, body) {
  const response = await fetch(url, { method: "POST", headers: { "content-type": type }, body });
  const text = await response.text();
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}: ${text}`);
}

/**
 * Each second, a sixtieth of the stations report.
 * @param {string} node its base URL
 * @param {import("./data.mjs").Data} data
 * @param {number} seconds
 */
export async function feed(node, data, seconds) {
  const below = random(1);
  const put = (/** @type {string[]} */ stations, /** @type {number} */ millis) =>
    post(
      `${node}/observations?network=${data.network}`,
      "text/csv",
      [`station,time,${data.heading}`, ...stations.map((id) => `${id},${new Date(millis).toISOString()},${20 + below(10)}.5`), ""].join("\n"),
    );
  const start = performance.now();
  for (let second = 0; second < seconds; second++) {
    await setTimeout(start + 1000 * second - performance.now());
    const due = data.all.filter((_, index) => index % 60 === second % 60);
    if (due.length > 0) await put(due, Math.floor(Date.now() / 1000) * 1000);
    const station = data.lasting[below(data.lasting.length)];
    const day = data.from + below((data.to - data.from) / DAY_MS) * DAY_MS;
    if (second % 20 === 0) {
      await put([station], day + 61_000);
    } else if (second % 20 === 10) {
      const period = { fromUs: `${day}000`, toUs: `${day + DAY_MS}000` };
      const edit = { network: data.network, station, ...period, reason: "benchmark", flag: { variable: "air_temperature", grade: "BAD" } };
      await post(`${node}/mesohub.v1.StationService/Edit`, "application/json", JSON.stringify({ edits: [edit] }));
    }
  }
}
