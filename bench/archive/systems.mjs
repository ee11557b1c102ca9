// The systems that bench/archive.sh compares. The peers run in this process, on decimals sorted by station and time.
import { readFileSync } from "node:fs";
import { get } from "node:http";
import { createRequire } from "node:module";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

/**
 * @typedef {object} System
 * @property {string} version
 * @property {import("./subject.mjs").Dialect} [dialect] of a peer
 * @property {() => number} [bytes] size of the table, where the folder also holds files that await removal
 * @property {(files: string, schema: import("./data.mjs").Schema) => Promise<void>} [load] stores the CSV files that match a pattern
 * @property {(query: import("./queries.mjs").Query) => Promise<() => Buffer | string>} run computes all CSV; the result fetches it
 * @property {(file: string) => Promise<void>} [writeParquet] copies the table, with zstd
 * @property {() => Promise<void>} [settle] waits for the derived data that is built in the background
 * @property {() => void} close
 */

/** @type {import("./subject.mjs").Dialect} */
const DUCKDB = {
  bucket: (unit, time) => `date_trunc('${unit}', ${time})`,
  localDate: (zone) => `timezone('${zone}', timezone('UTC', time))::DATE`,
  quantile: (column, fraction) => `quantile_cont(${column}::DOUBLE, ${fraction})`,
  matches: (pattern) => `regexp_full_match(station, '${pattern}')`,
};

/** @type {import("./subject.mjs").Dialect} */
const CLICKHOUSE = {
  bucket: (unit, time) => `toDateTime(date_trunc('${unit}', ${time}), 'UTC')`,
  localDate: (zone) => `toDate(time, '${zone}')`,
  quantile: (column, fraction) => `quantileExactInclusive(${fraction})(toFloat64(${column}))`,
  matches: (pattern) => `match(station, '^(${pattern})$')`,
};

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
              const start = parts[0]?.toString("utf8", 0, 300) ?? "";
              // Where SQL has no rows, ERDDAP and workbooks answer 404, EDR 204 and the Mesonet API code 2. Its errors have status 200.
              if (response.statusCode === 204 || (response.statusCode === 404 && /no matching results|no temperature or rain/.test(start))) resolve(() => "");
              else if (response.statusCode === 200 && !/"RESPONSE_CODE":(?![12],)/.test(start)) resolve(() => Buffer.concat(parts));
              else reject(new Error(`HTTP ${response.statusCode}: ${start.replace(/\s+/g, " ")}`));
            });
          }).on("error", reject);
        }),
      async settle() {
        const metrics = async () => (await fetch(`http://${process.env.MESOHUB_NODE}/metrics`)).text();
        // The metrics are cached for a second.
        do await setTimeout(1000);
        while (/^mesohub_tiles_pending\S* [1-9]/m.test(await metrics()));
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
      dialect: DUCKDB,
      version: api.version().replace(/^v/, ""),
      async load(files, { labels, values, scale }) {
        const columns = [...labels.map((name) => `${name}: 'VARCHAR'`), ...values.map((name) => `${name}: 'DECIMAL(9,${scale})'`)];
        await connection.run(`CREATE TABLE obs AS SELECT * FROM read_csv('${files}', header = true, auto_detect = false,
          columns = {station: 'VARCHAR', time: 'TIMESTAMP', ${columns}}) ORDER BY station, time`);
        await connection.run("CHECKPOINT");
      },
      async writeParquet(file) {
        await connection.run(`COPY obs TO '${file}' (FORMAT parquet, COMPRESSION zstd)`);
      },
      async run(query) {
        await connection.run(`COPY (${query.sql?.(DUCKDB)}) TO '${answer}' (HEADER false)`);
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
      dialect: CLICKHOUSE,
      version: session.query("SELECT version()", "TSV").trim(),
      bytes: () => Number(session.query("SELECT sum(bytes_on_disk) FROM system.parts WHERE active AND table = 'obs'", "TSV")),
      async load(files, { labels, values, scale }) {
        const columns = [
          ["station LowCardinality(String)"],
          ["time DateTime('UTC')", "CODEC(DoubleDelta, ZSTD)"],
          ...labels.map((name) => [`${name} LowCardinality(String)`]),
          ...values.map((name) => [`${name} Nullable(Decimal(9, ${scale}))`, "CODEC(ZSTD)"]),
        ];
        session.query(`CREATE TABLE obs (${columns.map((parts) => parts.join(" "))}) ENGINE = MergeTree ORDER BY (station, time)`);
        session.query(`INSERT INTO obs SELECT * FROM file('${files}', CSV, $$${columns.map(([column]) => column)}$$)
          SETTINGS date_time_input_format = 'best_effort', input_format_csv_skip_first_lines = 1`);
        session.query("OPTIMIZE TABLE obs FINAL");
      },
      async run(query) {
        // The condition cache would remember which granules matched in the run before.
        const text = session.query(`${query.sql?.(CLICKHOUSE)} SETTINGS use_query_condition_cache = 0, cast_keep_nullable = 1`, "CSV");
        return () => text;
      },
      close: () => session.close(),
    };
  },
};
