/** Reads the histories and edits of stations. Without a token, there is less to show. */

import { Refused, missingClusters, post } from "./ask.js";
import { optional } from "./read-warnings.js";
import { may, signedIn } from "./session.js";

/** @typedef {import("./search.js").Station} Station */
/** @typedef {{variable: string, heightM?: string, model?: string, serial?: string}} Sensor */
/** @typedef {{fromUs?: string, toUs?: string}} Bounds */
/** @typedef {{checks?: string[], variables?: string[], alert?: string}} Dismissal */
/** @typedef {{typedNotices?: import("./notices.js").Notice[]}} Edited An EditResponse. */
/**
 * @typedef {object} Edit A StationEdit, with its period in seconds; both ends are included, and may be infinite.
 * @property {string} id
 * @property {string} network
 * @property {string} station
 * @property {number} from
 * @property {number} to
 * @property {string} [reason]
 * @property {boolean} [isPublic]
 * @property {{timeUs?: string, author?: string, cluster?: string, source?: string}} [stamp]
 * @property {string} [withdrawnBy]
 * @property {{variable: string, grade: string}} [flag]
 * @property {Amounts & {variable: string, unit?: string, drift?: Amounts & Bounds & {end: string}}} [adjust]
 * @property {{variable: string, value: string, unit?: string}} [estimate]
 * @property {Record<string, any>} [describe]
 * @property {Sensor} [sensor]
 * @property {string} [note]
 * @property {boolean} [maintenance]
 * @property {Dismissal} [dismissal]
 * @property {{zone?: string}} [approval]
 * @property {string} [shiftSeconds]
 * @property {string} [rename]
 * @property {string} [withdraw]
 */
/** @typedef {{periods?: (Bounds & {fields?: Record<string, any>, sensors?: Sensor[]})[], notes?: (Bounds & Edit)[], formerIds?: string[]}} History */

/** @typedef {{offset?: string, gain?: string, rotate?: string}} Amounts One of them is set. */

export const MICROS = 1e6;

/** The tick box that makes the note and the reason of an edit public. */
export const PUBLIC = { name: "isPublic", label: "Show outside the organisation", type: "checkbox" };

/** @type {(edited: Edited) => import("./notices.js").Notice[]} */
export const warningsOf = ({ typedNotices = [] }) => typedNotices;

/** @type {(method: string, request: object, signal?: AbortSignal) => Promise<any[]>} */
export async function messages(method, request, signal) {
  const response = await post(`mesohub.v1.${method}`, request, signal);
  const lines = (await response.text())
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line));
  // A stream that fails after its first message has the status OK.
  const { error, notice } = lines.at(-1) ?? {};
  if (error) throw new Refused(503, error, notice);
  return lines;
}

/** @type {(message: Bounds) => import("./range.js").Range} */
export const periodOf = ({ fromUs, toUs }) => ({
  from: Math.ceil(Number(fromUs ?? -Infinity) / MICROS),
  to: Math.ceil(Number(toUs ?? Infinity) / MICROS) - 1,
});

/** @type {(stations: Station[], signal: AbortSignal) => Promise<Edit[] | null>} For a chart, which is drawn without them if need be. */
export const editsToMark = (stations, signal) =>
  optional("The flags and adjustments", listEdits(stations, signal), null);

/**
 * This cluster's edits, oldest first and with the withdrawn ones; null for an anonymous reader, who may not list them.
 * @type {(stations: Station[], signal?: AbortSignal) => Promise<Edit[] | null>}
 */
export async function listEdits(stations, signal) {
  if (!(await signedIn).principal && !may("admin")) return null;
  /** @type {(filter: object) => Promise<Edit[]>} */
  const listed = async (filter) =>
    (await messages("StationService/ListEdits", { ...filter, withdrawn: true, scope: "SCOPE_LOCAL" }, signal))
      .flatMap((page) => page.edits ?? [])
      .map((edit) => ({ ...edit, ...periodOf(edit) }));
  const edits = await listed({
    stations: stations.flatMap(({ key, network, formerIds = [] }) => [
      key,
      ...formerIds.map((id) => `${network}/${id}`),
    ]),
  });
  // A withdrawal belongs to a network, not to a station.
  const undoing = new Set(edits.flatMap(({ withdrawnBy }) => withdrawnBy ?? []));
  const withdrawals = undoing.size
    ? await listed({ networks: stations.map(({ network }) => network), kinds: ["withdraw"] })
    : [];
  return [...edits, ...withdrawals.filter(({ id }) => undoing.has(id))];
}

/**
 * The records of a station. Only the list of stations has those of other clusters.
 * @type {(station: Station, signal?: AbortSignal) => Promise<History>}
 */
export async function historyOf({ key }, signal) {
  const [own] = await messages("StationService/Show", { stations: [key] }, signal);
  const [entry] =
    own?.stations ??
    (await messages("ObservationService/Stations", { stations: [key] }, signal)).flatMap((page) => page.stations ?? []);
  return entry?.history ?? {};
}

/** @typedef {{station: {network: string, id: string}, name?: string, longitude?: string, status?: string, timeZone?: string}} StationInfo */

/**
 * The stations of a StationsRequest, also retired ones, and the clusters that did not list theirs.
 * @type {(request: object, signal?: AbortSignal) => Promise<{stations: StationInfo[], missing: string[]}>}
 */
export async function listStations(request, signal) {
  const pages = await messages("ObservationService/Stations", request, signal);
  const missing = missingClusters(pages.flatMap((page) => page.peers ?? []));
  return { stations: pages.flatMap((page) => page.stations ?? []), missing };
}

/**
 * The description of a station's network; nothing if that cannot be read.
 * @type {(station: Station) => Promise<Record<string, string | undefined>>}
 */
export async function networkOf({ network }) {
  const [response] = await optional("The description of the network", messages("StationService/Networks", {}), []);
  return response?.networks?.find((/** @type {{network: string}} */ entry) => entry.network === network) ?? {};
}
