/** Sends a file to POST /observations, and writes the command that does the same. */

import { Refused, unreachable, url } from "../common/ask.js";
import { uploadToken } from "../common/token.js";
import { authorized } from "../common/write.js";

/** @typedef {import("../common/notices.js").Notice} Notice */
/**
 * The messages of observations.proto, as JSON.
 * @typedef {{variable: string, unit: string, level: string, sensor: number, intervalS: number, kind: string}} Column
 * @typedef {{heading: string, reference: string, examples: string[], role: string, part: number, target?: Column, own: Column, doubt: string, notice?: Notice}} Source
 * @typedef {{settings: string[], columns: Source[], draft: string}} Table
 * @typedef {{option: string, reason: string, notice?: Notice, column: string, proposal: string, choices: {value: string, label: string, notice?: Notice}[]}} Question
 * @typedef {{option: string, heading: string, earlier: string, instead: string, basis: string, choices: Question["choices"]}} Remembered
 * @typedef {{id: string, kind: string, units: string[]}} Variable
 * @typedef {object} Preview
 * @property {string} refusal
 * @property {Notice} [notice] of the refusal
 * @property {Question[]} questions
 * @property {Question[]} [contradictions]
 * @property {Table[]} tables
 * @property {string[]} sheets
 * @property {Column[]} columns
 * @property {{station: string, time: string, cells: string[]}[]} rows
 * @property {{station: string, name: string, latitude: string, longitude: string, elevation: string}[]} listed
 * @property {{station: string, name: string}[]} [named]
 * @property {string[]} stations
 * @property {string[]} [continued]
 * @property {Remembered[]} [remembered]
 * @property {Variable[]} variables
 * @typedef {object} Report
 * @property {number} stored
 * @property {number} corrected
 * @property {number} unchanged
 * @property {number} rejected
 * @property {number} rejectedCells
 * @property {number} stations
 * @property {number} withoutPosition
 * @property {number} commit
 * @property {string} putId
 * @property {string} format
 * @property {string} firstDay
 * @property {string} lastDay
 * @property {string} takenBy
 * @property {string[]} otherReadings
 * @property {Notice[]} notes `send` puts their notices in place of the texts
 * @property {Notice[]} warnings likewise
 * @property {Question[]} questions all that are open
 * @property {{line: number, reason: string, text: string}[]} firstRejects
 * @property {string} [error] why nothing can be stored
 * @property {Preview} preview only of a preview
 */

/** @typedef {Record<string, string>} Options by the name of their parameter, which is that of their flag too */

/** The node reads 16 KiB of URL and headers. */
const URL_LENGTH_MAX = 15_000;

/**
 * Uploads a file. Throws Refused unless the node responds with a report.
 * @param {File} file
 * @param {Options} options
 * @param {{signal: AbortSignal, onProgress: (share: number) => void, key?: string}} how without an idempotency key it is a preview
 * @returns {Promise<Report>}
 */
export async function send(file, options, { signal, onProgress, key }) {
  const target = url("observations", { ...options, source: options.source || file.name, preview: key ? "" : "true" });
  if (target.href.length > URL_LENGTH_MAX)
    throw new Refused(414, "The mapping is too long for this page. Save it, and use the command below.");
  const report = await authorized(
    (headers) =>
      new Promise((resolve, reject) => {
        signal.throwIfAborted();
        const request = new XMLHttpRequest(); // fetch reports no progress
        request.open("POST", target);
        request.responseType = "json";
        const all = { ...headers, "content-type": "application/octet-stream", ...(key && { "idempotency-key": key }) };
        for (const [name, value] of Object.entries(all)) request.setRequestHeader(name, value);
        request.upload.onprogress = ({ loaded, total }) => onProgress(loaded / total);
        request.onload = () => {
          const { status, statusText, response } = request;
          if ([200, 422].includes(status) && response) resolve(response);
          else reject(new Refused(status, response?.error ?? `${status} ${statusText}`, response?.notice));
        };
        request.onabort = () => reject(signal.reason);
        request.onerror = () =>
          file
            .slice(0, 1)
            .arrayBuffer()
            .then(unreachable, () => new Refused(400, "The file has changed, or is a folder. Choose it again."))
            .then(reject);
        signal.addEventListener("abort", () => request.abort());
        onProgress(0);
        request.send(file);
      }),
    uploadToken(),
  );
  /** @type {(isNote: boolean) => Notice[]} */
  const typed = (isNote) =>
    report.typedNotices.filter((/** @type {Notice} */ { severity }) => (severity === "NOTE") === isNote);
  return { ...report, notes: typed(true), warnings: typed(false) };
}

/** crypto.randomUUID needs HTTPS. */
export const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** @type {(word: string) => string} */
const shellWord = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** @type {(name: string) => string} */
export const mappingName = (name) => `${name.replace(/\.[^.]*$/, "")}.map`;

/**
 * @param {string} name of the file
 * @param {Options} options
 */
export function command(name, options) {
  const flags = Object.entries(options).map(
    ([option, value]) => `--${option}=${shellWord(option === "mapping" ? mappingName(name) : value)}`,
  );
  const isTls = location.protocol === "https:";
  const node = `${location.hostname}:${location.port || (isTls ? 443 : 80)}`;
  return [
    "mesohub put",
    `--node=${shellWord(node)}`,
    ...(isTls ? ["--ca=system"] : []),
    ...flags,
    shellWord(name.startsWith("-") ? `./${name}` : name),
  ].join(" ");
}
