// The systems that bench/archive.sh compares. The peers run in this process, on decimals sorted by station and time.
import { readFileSync } from "node:fs";
import { get } from "node:http";
import { createRequire } from "node:module";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

/**
 * @typedef {object} System
 * @property {string} version
 * @property {number} [bytes] size of the table, where the folder also holds files that await removal
 * @property {(files: string) => Promise<void>} [load] stores the CSV files that match a pattern
 * @property {(query: import("./queries.mjs").Query) => Promise<() => Buffer | string>} run computes all CSV; the result fetches it
 * @property {() => Promise<void>} [settle] waits for the background work that a query has started
 * @property {() => void} close
 */

const VALUES = ["SLAT", "SLON", "SELV", "TMPF", "SKNT", "DRCT", "GUST", "PMSL", "ALTI", "DWPF", "RELH", "WTHR", "P24I"];

/** A package that is missing, or does not load on this machine. */
export class Unavailable extends Error {}

/**
 * @param {string} packages
 * @param {string} name
 */
function installed(packages, name) {
  try {
    return createRequire(join(packages, name, "index.js"))(name);
  } catch (error) {
    throw new Unavailable(`${name} is not available`, { cause: error });
  }
}

/** @type {Record<string, (folder: string, packages: string) => Promise<System>>} */
export const SYSTEMS = {
  async mesohub() {
    return {
      version: "",
      run: (query) =>
        new Promise((resolve, reject) => {
          get(`http://${process.env.MESOHUB_NODE}${query.url}`, { headers: { "cache-control": "no-cache" } }, (response) => {
            /** @type {Buffer[]} */
            const parts = [];
            response.on("data", (part) => parts.push(part)).on("error", reject);
            response.on("end", () => {
              // ERDDAP answers 404 where SQL has no rows.
              if (response.statusCode === 200) resolve(() => Buffer.concat(parts));
              else if (response.statusCode === 404) resolve(() => "");
              else reject(new Error(`HTTP ${response.statusCode}`));
            });
          }).on("error", reject);
        }),
      async settle() {
        const metrics = async () => (await fetch(`http://${process.env.MESOHUB_NODE}/metrics`)).text();
        while (/^mesohub_tiles_pending\S* [1-9]/m.test(await metrics())) await setTimeout(100);
      },
      close() {},
    };
  },

  async duckdb(folder, packages) {
    const api = installed(packages, "@duckdb/node-api");
    // By default, sorting ten times the rows takes most of the machine's memory.
    const database = await api.DuckDBInstance.create(join(folder, "obs.duckdb"), { autoinstall_known_extensions: "false", memory_limit: "6GB" });
    const connection = await database.connect();
    const answer = join(folder, "..", "results", "duckdb.csv");
    return {
      version: api.version().replace(/^v/, ""),
      async load(files) {
        const columns = VALUES.map((name) => `${name}: 'DECIMAL(9,2)'`).join(", ");
        await connection.run(`CREATE TABLE obs AS SELECT * FROM read_csv('${files}', header = true, auto_detect = false,
          columns = {station: 'VARCHAR', time: 'TIMESTAMP', network: 'VARCHAR', ${columns}}) ORDER BY station, time`);
        await connection.run("CHECKPOINT");
      },
      async run(query) {
        const sql = query.sql?.((unit) => (unit.includes("/") ? `timezone('${unit}', timezone('UTC', time))::DATE` : `date_trunc('${unit}', time)`));
        await connection.run(`COPY (${sql}) TO '${answer}' (HEADER false)`);
        return () => readFileSync(answer);
      },
      close() {
        connection.closeSync();
        database.closeSync();
      },
    };
  },

  async clickhouse(folder, packages) {
    const session = new (installed(packages, "chdb").Session)(join(folder, "data"));
    session.query("CREATE DATABASE IF NOT EXISTS bench");
    session.query("USE bench");
    return {
      version: session.query("SELECT version()", "TSV").trim(),
      bytes: Number(session.query("SELECT sum(bytes_on_disk) FROM system.parts WHERE active AND table = 'obs'", "TSV")),
      async load(files) {
        const columns = `station LowCardinality(String), time DateTime('UTC') CODEC(DoubleDelta, ZSTD), network LowCardinality(String),
          ${VALUES.map((name) => `${name} Nullable(Decimal(9, 2)) CODEC(ZSTD)`).join(", ")}`;
        session.query(`CREATE TABLE obs (${columns}) ENGINE = MergeTree ORDER BY (station, time)`);
        session.query(`INSERT INTO obs SELECT * FROM file('${files}', CSVWithNames) SETTINGS date_time_input_format = 'best_effort'`);
        session.query("OPTIMIZE TABLE obs FINAL");
      },
      async run(query) {
        // The condition cache would remember which granules matched in the run before.
        const sql = query.sql?.((unit) => (unit.includes("/") ? `toDate(time, '${unit}')` : `toDateTime(date_trunc('${unit}', time), 'UTC')`));
        const text = session.query(`${sql} SETTINGS use_query_condition_cache = 0`, "CSV");
        return () => text;
      },
      close: () => session.close(),
    };
  },
};
