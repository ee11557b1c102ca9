// What users do during the soak. Each change is read back.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { appendFileSync, writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "./demo.mjs";

/** @typedef {import("./demo.mjs").Cluster} Cluster */

const HEADER = "network,station,time,air_temperature[Cel],relative_humidity[%]\n";
const TABLE = "/erddap/tabledap/observations";
const DAY_MS = 86_400_000;

const now = () => Math.floor(Date.now() / 1000) * 1000;
/** @param {number} ms */
const iso = (ms) => new Date(ms).toISOString().replace(".000", "");
/** @param {string} network @param {string} station @param {number} ms @param {number} celsius */
const row = (network, station, ms, celsius) => `${network},${station},${iso(ms)},${celsius},70\n`;

export class Workload {
  /** The sample's stations by network. @type {Record<string, string[]>} */
  #stations = {};
  #messages = 0;
  #round = 0;

  /** @param {Cluster[]} clusters the hub, then its partners @param {string} out folder for files */
  constructor(clusters, out) {
    this.clusters = clusters;
    this.hub = clusters[0];
    this.partners = clusters.slice(1);
    this.out = out;
  }

  /** Sets up tokens, a copy of a partner's network, alerts and a followed file. */
  async start() {
    for (const cluster of this.clusters) {
      const list = await cluster.text(`${TABLE}.csv0?station&distinct()&.scope=local`);
      this.#stations[cluster.network] = list.trim().split("\n");
    }
    const admin = { principal: "ops", rights: ["read", "put", "delete", "curate", "admin"] };
    this.hub.token = (await this.hub.call("SettingsService/CreateToken", admin)).token;
    const { name, network } = this.partners[1];
    await this.partners[1].call("SettingsService/Share", { cluster: "hub", shares: [{ network, copy: true }] });

    const receiver = createServer((message, response) => {
      this.#messages++;
      message.resume().on("end", () => response.end());
    }).listen(0, "127.0.0.1");
    await once(receiver, "listening");
    const webhook = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (receiver.address()).port}/`;
    await this.hub.call("AlertService/Set", { name: "heat", when: "air_temperature > 45 Cel", resolveAfter: "0s", networks: ["uni"], webhook });
    await this.hub.call("AlertService/Set", { name: "faults", when: "suspect", noMessages: true });

    writeFileSync(`${this.out}/logger.csv`, HEADER);
    const watch = this.hub.command(["watch", "--follow", `${this.out}/logger.csv`], 0);
    watch.then(() => assert.fail("watch --follow ended"));
    process.on("exit", () => watch.child.kill());
    await this.#followedFile();
    await this.hub.call("SettingsService/Copy", { cluster: name, networks: [network] });
  }

  /** One round of the operations over HTTP. */
  async frequent() {
    this.#round++;
    await this.#feedWithEvents();
    await Promise.all([this.#corrections(), this.#reads(), this.#abandon()]);
  }

  /** The operations that start a JVM or wait for a timer. */
  async occasional() {
    for (const partner of this.partners) {
      const ms = await this.#feed(partner);
      const station = this.#station(partner.network);
      await until(`the new row of ${partner.name}`, async () =>
        (await this.hub.text(`${TABLE}.csv0?time&station="${station}"&orderByMax("time")`)).includes(iso(ms)),
      );
    }
    await this.#token();
    await this.#followedFile();
    await this.hub.call("AlertService/Replay", { name: "frost", when: "air_temperature < 2 Cel", networks: ["uni"] });
    await this.hub.command(["export", `${this.out}/export`, "--network", "uni"]);
    await this.#object();
  }

  /** Fails unless the alert was delivered. */
  async finish() {
    await until("a message of the alert heat", () => this.#messages > 0);
  }

  /** Another station in each round. @param {string} network */
  #station(network) {
    return this.#stations[network][this.#round % this.#stations[network].length];
  }

  /** @param {Cluster} cluster @param {string} line */
  async #put(cluster, line, token = cluster.token) {
    const outcome = JSON.parse(await cluster.text("/observations", { body: HEADER + line, token }));
    assert.equal(Number(outcome.stored) + Number(outcome.corrected), 1, JSON.stringify(outcome));
    return outcome.commit;
  }

  /** Puts a report of each station, and returns its time. The first station is hot in half of the rounds. @param {Cluster} cluster */
  async #feed(cluster) {
    const ms = now();
    for (const [index, station] of this.#stations[cluster.network].entries()) {
      await this.#put(cluster, row(cluster.network, station, ms, index === 0 && this.#round % 8 < 4 ? 48 : 5 + (this.#round % 7)));
    }
    return ms;
  }

  async #feedWithEvents() {
    const { commit } = await this.hub.call("ObservationService/Status", {});
    const events = await this.hub.open(`/events?station,time,air_temperature&.since=${commit}`);
    await this.hub.text("/write?db=uni&precision=ms", { body: `weather,station=INFLUX temperature_C=7 ${now()}`, type: "text/plain", status: 204 });
    const time = iso(await this.#feed(this.hub));
    let received = "";
    for await (const piece of events.body ?? []) {
      received += Buffer.from(piece);
      if (received.includes(time)) return;
    }
    assert.fail(`/events ended without the rows of ${time}`);
  }

  /** Takes a late row through a correction, a revert, an adjustment, a flag, a rename and a deletion. */
  async #corrections() {
    const { hub } = this;
    const station = this.#station("uni");
    const ms = Math.floor(now() / 60_000) * 60_000 + 1_000 - (3 + (this.#round % 20)) * DAY_MS;
    const range = { fromUs: `${ms}000`, toUs: `${ms + 1_000}000` };
    const path = (id = station) => `${TABLE}.csv0?air_temperature,relative_humidity&station="${id}"&time=${iso(ms)}&.qc=remove`;
    const value = async (url = path()) => parseFloat(await hub.text(url));
    /** @param {object} change */
    const edit = (change) => hub.call("StationService/Edit", { edits: [{ network: "uni", station, reason: "soak", ...change }] });
    /** @param {string} commit */
    const revert = (commit) => hub.call("ObservationService/Revert", { commit });

    await this.#put(hub, row("uni", station, ms, 11));
    const correction = await this.#put(hub, row("uni", station, ms, 12));
    assert.equal(await value(), 12, "after a correction");
    await revert(correction);
    assert.equal(await value(), 11, "after a revert");
    await hub.text(`/stats.csv?network=uni&var=temp&scope=local&as-of=${correction}`);
    await edit({ ...range, adjust: { variable: "air_temperature", offset: "2", unit: "Cel" } });
    assert.equal(await value(), 13, "after an adjustment");
    const flag = await edit({ ...range, flag: { variable: "air_temperature", grade: "BAD" } });
    assert.equal(await value(), NaN, "after a flag");
    await revert(flag.commit);
    const rename = await edit({ rename: `${station}_NEW` });
    assert.equal(await value(path(`${station}_NEW`)), 13, "after a rename");
    await revert(rename.commit);
    await hub.call("ObservationService/Delete", { selection: { ...range, networks: ["uni"], stations: [station] } });
    await hub.text(path(), { status: 404 });
  }

  /** Asks the hub about each network in turn, and a partner about the hub's. */
  async #reads() {
    const { network } = this.clusters[this.#round % this.clusters.length];
    const station = this.#station(network);
    for (const path of [
      `${TABLE}.csv?&station="${station}"`,
      `${TABLE}.${["parquet", "nc", "xlsx", "arrow"][this.#round % 4]}?station,time,air_temperature&time>=now-3days`,
      "/stats.csv?var=temp,precipitation&from=now-30d",
      `/stats.json?station=${station}&var=wind&stat=rose&every=all`,
      `/indices.csv?network=${network}&index=FD,Rx5day&every=month`,
      `/report.html?station=${station}&month=${iso(now() - 3 * DAY_MS).slice(0, 7)}`,
      `/workbook.xlsx?network=${network}&from=now-7d`,
      "/overview.json",
      `/check.csv?station=${station}&from=now-5d`,
      `/plot.png?station=${station}&hours=120`,
      "/edr/collections",
    ]) {
      assert.notEqual(await this.hub.text(path), "", path);
    }
    for (const service of ["latest?", "timeseries?recent=7200&", "precip?pmode=totals&recent=7200&"]) {
      const { SUMMARY } = JSON.parse(await this.hub.text(`/v2/stations/${service}stid=${station}`));
      assert.equal(SUMMARY.RESPONSE_CODE, 1, `${service} of ${station}: ${SUMMARY.RESPONSE_MESSAGE}`);
    }
    assert.match(await this.partners[this.#round % 2].text("/stats.csv?network=uni&var=temp&from=now-7d"), /uni@hub,/);
  }

  /** Disconnects in the middle of a download, of computations and of an upload. */
  async #abandon() {
    await (await this.hub.open(`${TABLE}.json`)).body?.cancel();
    const address = this.hub.addresses[this.#round % this.hub.addresses.length];
    const headers = { authorization: `Bearer ${this.hub.token}`, "cache-control": "no-cache" };
    for (const path of [`${TABLE}.parquet`, "/stats.csv?var=temp&every=hour", "/check.csv?from=now-20d", "/observations"]) {
      const isUpload = path === "/observations";
      const call = request(`http://${address}${path}`, { method: isUpload ? "POST" : "GET", headers, agent: false });
      call.on("error", () => {}); // destroy() causes one
      if (isUpload) call.write(HEADER + row("uni", "CUT", now(), 1));
      else call.end();
      await sleep(5 << this.#round % 6);
      call.destroy();
    }
    await this.hub.text(`${TABLE}.csv0?time&station="CUT"`, { status: 404 });
  }

  async #token() {
    const { token } = await this.hub.call("SettingsService/CreateToken", { principal: "feed", rights: ["read", "put"], networks: ["uni"] });
    await this.#put(this.hub, row("uni", "GUEST", now(), 6), token);
    assert.doesNotMatch(await this.hub.text("/stats.csv?var=temp&from=now-3d", { token }), /valley|agro/);
    await this.hub.call("SettingsService/RevokeToken", { name: "feed" });
  }

  async #followedFile() {
    const ms = now();
    appendFileSync(`${this.out}/logger.csv`, row("uni", "LOGGER", ms, 8));
    await until("the new line of the followed file", async () => (await this.hub.text("/v2/stations/latest?stid=LOGGER")).includes(iso(ms)));
  }

  /** Stores an object at the hub, reads it back and deletes it. */
  async #object() {
    const content = randomBytes(300_000);
    const id = `scan-${this.#round}`;
    writeFileSync(`${this.out}/scan`, content);
    await this.hub.command(["put", "--object", `${this.out}/scan`, "--id", id]);
    const lines = await this.hub.text("/mesohub.v1.ObjectService/Get", { body: JSON.stringify({ id }), type: "application/json" });
    const pieces = lines.trim().split("\n").map((line) => Buffer.from(JSON.parse(line).data ?? "", "base64"));
    assert(content.equals(Buffer.concat(pieces)), `object ${id} came back changed`);
    await this.hub.call("ObjectService/Delete", { id });
  }
}
