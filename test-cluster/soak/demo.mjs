// The processes of "mesohub demo", and a client for each of its clusters.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";

export const run = promisify(execFile);
export const counts = { requests: 0, retries: 0 };

const LIGHT = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
const TIMEOUT_MS = 180_000;
const RETRIES_MAX = 10;

/** Waits for a condition. @param {string} goal @param {() => boolean | Promise<boolean>} isMet */
export async function until(goal, isMet) {
  const deadline = Date.now() + TIMEOUT_MS;
  while (!(await isMet())) {
    assert(Date.now() < deadline, `timed out waiting for ${goal}`);
    await sleep(500);
  }
}

/** Sends requests to the nodes of one cluster in turn. */
export class Cluster {
  token = "";
  #turn = 0;

  /** @param {string} jar @param {string} name @param {string} network @param {string[]} addresses */
  constructor(jar, name, network, addresses) {
    this.jar = jar;
    this.name = name;
    this.network = network;
    this.addresses = addresses;
  }

  /**
   * Returns the unread response. Repeats a request that was refused as temporary, since a sample's full collection can cause an election.
   * @param {string} path
   * @param {{body?: string, type?: string, token?: string, address?: string, status?: number}} options
   */
  async open(path, { body, type = "text/csv", token = this.token, address, status = 200 } = {}) {
    const url = `http://${address ?? this.addresses[this.#turn++ % this.addresses.length]}${path}`;
    const headers = { ...(token && { authorization: `Bearer ${token}` }), ...(body && { "content-type": type }) };
    counts.requests++;
    for (let attempt = 0; ; attempt++) {
      const response = await fetch(url, { method: body ? "POST" : "GET", body, headers, signal: AbortSignal.timeout(TIMEOUT_MS) });
      if (response.status === status) return response;
      const failure = `${url}: ${response.status} instead of ${status}: ${(await response.text()).slice(0, 500).trim()}`;
      assert([429, 503].includes(response.status) && attempt < RETRIES_MAX, failure);
      console.error(`retrying ${failure}`);
      counts.retries++;
      await sleep(2_000);
    }
  }

  /** @param {Parameters<Cluster["open"]>} request */
  async text(...request) {
    return (await this.open(...request)).text();
  }

  /** Calls a unary gRPC method as JSON. @param {string} method @param {object} message */
  async call(method, message) {
    return JSON.parse(await this.text(`/mesohub.v1.${method}`, { body: JSON.stringify(message), type: "application/json" }));
  }

  /** Runs a client command. @param {string[]} args */
  command(args, timeout = TIMEOUT_MS) {
    const env = { PATH: process.env.PATH, LC_ALL: "C.UTF-8", ...(this.token && { MESOHUB_TOKEN: this.token }) };
    return run("java", [...LIGHT, "-jar", this.jar, ...args, "--node", this.addresses.join(",")], { env, timeout });
  }
}

/** Starts the demo. When this process exits, the nodes' logs are copied to `out` and the demo ends. @param {string} jar @param {string} out */
export async function startDemo(jar, out) {
  const demo = spawn("java", [...LIGHT, "-jar", jar, "demo"], { stdio: ["ignore", "pipe", "inherit"] });
  let tour = "";
  const folder = () => tour.match(/logs are in '?(.*?)'?\. Ctrl-C/)?.[1] ?? "";
  demo.on("exit", (code) => assert.fail(`the demo ended with code ${code}`));
  process.on("exit", () => {
    const logs = existsSync(folder()) ? readdirSync(folder()).filter((name) => name.endsWith(".log")) : [];
    logs.forEach((name) => copyFileSync(`${folder()}/${name}`, `${out}/${name}`));
    demo.kill();
  });
  demo.stdout.on("data", (text) => (tour += text));
  while (!folder()) await once(demo.stdout, "data");

  const lines = [...tour.matchAll(/^ {2}(\w+) .* of "(\w+)".* (127[\d.:,]+)/gm)];
  const clusters = lines.map(([, name, network, addresses]) => new Cluster(jar, name, network, addresses.split(",")));
  const nodes = [];
  for (const cluster of clusters) {
    for (const [index, address] of cluster.addresses.entries()) {
      const name = cluster.addresses.length > 1 ? `node${index + 1}` : cluster.name;
      const pid = (await run("pgrep", ["-P", String(demo.pid), "-f", `config ${name}.yaml`])).stdout.trim();
      nodes.push({ name, address, pid, cluster, log: `${folder()}/${name}.log` });
    }
  }
  return { clusters, nodes, pid: demo.pid };
}
