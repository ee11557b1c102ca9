/** Reads the histories and edits of stations. Without a token, there is less to show. */

import { Refused, authorization, refusal, token, unreachable, url } from "./ask.js";
import { authorized } from "./write.js";

/** @typedef {import("./search.js").Station} Station */
/** @typedef {{variable: string, heightM?: string, model?: string, serial?: string}} Sensor */
/** @typedef {{fromUs?: string, toUs?: string}} Bounds */
/**
 * @typedef {object} Edit A StationEdit, with its period in seconds; both ends are included, and may be infinite.
 * @property {string} id
 * @property {string} network
 * @property {string} station
 * @property {number} from
 * @property {number} to
 * @property {string} [reason]
 * @property {{timeUs?: string, author?: string, cluster?: string, source?: string}} [stamp]
 * @property {string} [withdrawnBy]
 * @property {{variable: string, grade: string}} [flag]
 * @property {{variable: string, offset?: string, gain?: string, rotate?: string, unit?: string}} [adjust]
 * @property {Record<string, any>} [describe]
 * @property {Sensor} [sensor]
 * @property {string} [note]
 * @property {string} [rename]
 * @property {string} [withdraw]
 */
/** @typedef {{periods?: (Bounds & {fields?: Record<string, any>, sensors?: Sensor[]})[], notes?: (Bounds & Edit)[], formerIds?: string[]}} History */

export const MICROS = 1e6;

/** Whether listing edits needs a token. The node audits each refusal, so it is tried once. */
let needsToken = false;

/** @type {(method: string, request: object, signal?: AbortSignal, credentials?: Record<string, string>) => Promise<any[]>} */
async function messages(method, request, signal, credentials = authorization(token())) {
  const headers = { ...credentials, "content-type": "application/json" };
  const response = await fetch(url(`mesohub.v1.${method}`), { method: "POST", headers, body: JSON.stringify(request), signal })
    .catch(() => { throw unreachable(); });
  if (!response.ok) throw await refusal(response);
  return (await response.text()).split("\n").filter(Boolean).map((line) => JSON.parse(line));
}

/** @type {(message: Bounds) => import("./range.js").Range} */
export const periodOf = ({ fromUs, toUs }) => ({ from: Math.ceil(Number(fromUs ?? -Infinity) / MICROS), to: Math.ceil(Number(toUs ?? Infinity) / MICROS) - 1 });

/** @type {(failure: unknown) => boolean} */
const isDenial = (failure) => failure instanceof Refused && [401, 403].includes(failure.status);

/**
 * This cluster's edits, oldest first and with the withdrawn ones; null if the reader may not list them. Never asks for a token, but
 * an anonymous reader who has entered one to edit uses that.
 * @type {(stations: Station[], signal: AbortSignal) => Promise<Edit[] | null>}
 */
export const listEdits = (stations, signal) => (window.top === window ? authorized("curate", (curator) => list(stations, signal, curator)) : list(stations, signal, {}));

/** @type {(stations: Station[], signal: AbortSignal, curator: Record<string, string>) => Promise<Edit[] | null>} */
async function list(stations, signal, curator) {
  const credentials = token() ? authorization(token()) : curator;
  if (needsToken && !credentials.authorization) return null;
  /** @type {(filter: object) => Promise<Edit[]>} */
  const listed = async (filter) => (await messages("StationService/ListEdits", { ...filter, withdrawn: true }, signal, credentials))
    .flatMap((page) => page.edits ?? []).map((edit) => ({ ...edit, ...periodOf(edit) }));
  try {
    const edits = await listed({ stations: stations.map(({ key }) => key) });
    // A withdrawal belongs to a network, not to a station.
    const undoing = new Set(edits.flatMap(({ withdrawnBy }) => withdrawnBy ?? []));
    const withdrawals = undoing.size ? await listed({ networks: stations.map(({ network }) => network), kinds: ["withdraw"] }) : [];
    return [...edits, ...withdrawals.filter(({ id }) => undoing.has(id))];
  } catch (failure) {
    if (!isDenial(failure)) throw failure;
    needsToken = true;
    return null;
  }
}

/**
 * Asks for a token that can list the edits of a station. Throws Refused.
 * @param {Station} station
 */
export const signIn = ({ key }) => authorized("curate", (credentials) => messages("StationService/ListEdits", { stations: [key], kinds: ["flag"] }, undefined, credentials)
  .catch((failure) => { throw isDenial(failure) ? new Refused(401, failure.message) : failure; }));

/**
 * The records of a station. Only the list of stations has those of other clusters.
 * @type {(station: Station, signal: AbortSignal) => Promise<History>}
 */
export async function historyOf({ key }, signal) {
  const [own] = await messages("StationService/Show", { stations: [key] }, signal);
  const [entry] = own?.stations ?? (await messages("ObservationService/Stations", { stations: [key] }, signal)).flatMap((page) => page.stations ?? []);
  return entry?.history ?? {};
}

/**
 * The description of a station's network; nothing if that cannot be read.
 * @type {(station: Station) => Promise<Record<string, string | undefined>>}
 */
export async function networkOf({ network }) {
  const [response] = await messages("StationService/Networks", {}).catch(() => []);
  return response?.networks?.find((/** @type {{network: string}} */ entry) => entry.network === network) ?? {};
}
