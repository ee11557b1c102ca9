/**
 * Compares the stations of a file with those that this cluster has.
 *
 * The default network, and the new stations that get an answered time zone, are judged by the stations that the preview lists: the first
 * 50.
 */

import { messages } from "../common/edits.js";
import { noticeText } from "../common/notices.js";
import { may } from "../common/session.js";
import { count } from "../common/words.js";

/** @typedef {import("./request.js").Preview} Preview */
/** @typedef {{network: string, ids: string[], name?: string, latitude?: string, timeZone?: string}} Known with its current id first */

/** Longer cells are not looked up as ids. */
const ID_LENGTH_MAX = 32;
const NAMES_MAX = 5;

/** @type {(key: string) => string} */
export const networkOf = (key) => key.split("/", 1)[0];

/** @type {(key: string) => string} */
export const idOf = (key) => key.slice(key.indexOf("/") + 1);

/** @type {(names: string[]) => string} */
export const some = (names) =>
  `${names.slice(0, NAMES_MAX).join(", ")}${names.length > NAMES_MAX ? " and others" : ""}`;

/** @type {(stations: string[], signal?: AbortSignal) => Promise<Known[]>} By keys or ids. */
export async function known(stations, signal) {
  const pages = stations.length
    ? await messages("ObservationService/Stations", { stations, scope: "SCOPE_LOCAL" }, signal)
    : [];
  return pages
    .flatMap((page) => page.stations ?? [])
    .map((one) => ({ ...one, ...one.station, ids: [one.station.id, ...(one.history?.formerIds ?? [])] }));
}

/**
 * The ids in a file. Until it can be read, they are guessed from its first cells, since the network decides which answers are remembered.
 * @type {(preview: Preview, typed?: string) => string[]}
 */
function idsIn({ stations, tables }, typed) {
  if (stations.length) return stations.map(idOf);
  const columns = tables[0]?.columns ?? [];
  const named = columns.filter(({ role }) => role === "station");
  if (typed && !named.length) return [typed];
  return (named.length ? named : columns.filter(({ role, own }) => !role && own.kind === "TEXT"))
    .flatMap(({ examples }) => examples)
    .filter((text) => text && text.length <= ID_LENGTH_MAX);
}

/**
 * @typedef {object} Placement
 * @property {string[]} homes the networks that have some of the stations, and to which the user may upload
 * @property {boolean} isClear whether the only one has all of them
 * @property {boolean} isSettled whether the file's rows already go there, or name their networks
 * @property {string[]} created the keys of the stations that are known to be new
 * @property {string[]} warnings
 */

/** @type {(report: import("./request.js").Report, typed: string | undefined, signal: AbortSignal) => Promise<Placement>} */
export async function placement({ preview, stations: total, stored }, typed, signal) {
  const { stations, tables, listed } = preview;
  /** @type {string[]} */
  const warnings = [];
  const found = await known(
    [...new Set(idsIn(preview, typed))].map((id) => (id.includes("/") ? `/${id}` : id)),
    signal,
  ).catch((failure) => {
    warnings.push(`it is unknown whether these stations exist in another network: ${noticeText(failure)}`);
    return [];
  });
  signal.throwIfAborted();
  /** @type {(key: string) => string[]} */
  const homesOf = (key) => found.filter(({ ids }) => ids.includes(idOf(key))).map(({ network }) => network);
  const created =
    warnings.length || listed.length ? [] : stations.filter((key) => !homesOf(key).includes(networkOf(key)));
  /** @type {(network: string) => string} A list describes stations under any spelling of their network. */
  const spelling = (network) => (listed.length ? network.toLowerCase() : network);
  const twins = stations.filter(
    (key) =>
      homesOf(key).length &&
      !homesOf(key)
        .map(spelling)
        .includes(spelling(networkOf(key))),
  );
  if (twins.length) {
    const existing = twins.flatMap((key) => homesOf(key).map((network) => `${network}/${idOf(key)}`));
    warnings.push(
      `this would create “${some(twins)}” beside the existing “${some(existing)}”; if they are the same, change the network`,
    );
  }
  if (stored && total > stations.length) {
    warnings.push(
      `only the first ${stations.length} of ${count(total)} stations were looked for in other networks; check the network`,
    );
  }
  const homes = [...new Set(found.map(({ network }) => network))].filter((network) => may("put", network));
  const used = new Set(stations.map(networkOf).map(spelling));
  const namesNetworks = used.size > 1 || tables.some(({ columns }) => columns.some(({ role }) => role === "network"));
  const isClear = homes.length === 1 && stations.every((key) => homesOf(key).includes(homes[0]));
  return {
    homes,
    isClear,
    isSettled: namesNetworks || homes.every((network) => used.has(spelling(network))),
    created,
    warnings,
  };
}
