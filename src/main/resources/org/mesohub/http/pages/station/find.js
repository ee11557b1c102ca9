/** Finds the station that an address names, and says so when there is none. */

import { fetched } from "../common/ask.js";
import { setClock } from "../common/clock.js";
import { h } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {(path: string, params: Record<string, string>) => Promise<any>} Get */

const OFFERED_MAX = 8;

/** @param {string} text */
const idIn = (text) => text.slice(text.indexOf("/") + 1);

/**
 * The stations that have or had a key or a bare id. Exact and current names prevail.
 * @type {(text: string, get: Get) => Promise<Station[]>}
 */
export async function stationsNamed(text, get) {
  /** @type {{stations: Station[]}} */
  const { stations } = await get("pages/stations", { q: text });
  const current = (/** @type {Station} */ { key, id }) => [key, id];
  const former = (/** @type {Station} */ { network, formerIds = [] }) =>
    formerIds.flatMap((id) => [`${network}/${id}`, id]);
  return (
    [
      stations.filter(({ key }) => key === text),
      stations.filter(({ id }) => id === text),
      stations.filter(({ key }) => key.replace(/@[^@/]*\//, "/") === text),
      stations.filter((station) => former(station).includes(text)),
      stations.filter((station) =>
        [...current(station), ...former(station)].some((name) => name.toUpperCase() === text.toUpperCase()),
      ),
    ].find((found) => found.length) ?? []
  );
}

/**
 * A station that the node does not list, as those of legacy peers.
 * @type {(key: string) => Station}
 */
const unlisted = (key) => ({
  key,
  network: key.split("/")[0],
  id: idIn(key),
  name: "",
  networkName: "",
  dataset: "",
  latitude: null,
  longitude: null,
  elevation: null,
  zone: "",
  first: null,
  last: null,
  variables: [],
});

/**
 * Stations with the id in another network, or whose id or name has its beginning.
 * @type {(text: string, get: Get) => Promise<Station[]>}
 */
async function nearMatches(text, get) {
  const id = idIn(text);
  for (const length of new Set(
    [id.length, id.length - 1, Math.ceil(id.length / 2), 2].filter((one) => one >= Math.min(2, id.length)),
  )) {
    const { stations } = await get("pages/stations", { q: id.slice(0, length) });
    if (stations.length) return stations.slice(0, OFFERED_MAX);
  }
  return [];
}

/** Thrown when an address names no station, or several. */
export class NotFound extends Error {
  /**
   * @param {string} message
   * @param {Station[]} offered
   */
  constructor(message, offered) {
    super(message);
    this.offered = offered;
  }
}

/** Thrown for a known station of a cluster that does not respond. */
export class Unavailable extends NotFound {}

/**
 * The station that a text names. One that is not listed exists if it has reports.
 * @type {(text: string, signal: AbortSignal, hasReports: (station: Station) => Promise<boolean>) => Promise<Station>}
 */
export async function findStation(text, signal, hasReports) {
  let incomplete = false;
  /** @type {Get} */
  const get = async (path, params) => {
    const response = setClock(await fetched(path, { ...params, partial: "allow" }, signal));
    incomplete ||= response.headers.has("mesohub-incomplete");
    return response.json();
  };
  if (!text) throw new NotFound("This address names no station.", []);
  const found = await stationsNamed(text, get);
  if (found.length > 1) throw new NotFound(`Several networks have a station ${text}.`, found);
  if (found.length) return found[0];
  if (/^[^/]+\/./.test(text) && (await hasReports(unlisted(text)))) return unlisted(text);
  const [remembered] = incomplete
    ? (await get("overview.json", { station: text, scope: "all", state: "unavailable", wait: "0" })).stations
    : [];
  if (remembered)
    throw new Unavailable(
      `Station ${text} is unavailable, because cluster ${remembered.cluster} does not respond.`,
      [],
    );
  throw new NotFound(
    `Station ${text} is unknown${incomplete ? " here, and another cluster did not respond" : ""}.`,
    await nearMatches(text, get),
  );
}

/** @type {(failure: NotFound, href: (key: string) => string) => HTMLElement} */
export const notFound = ({ message, offered }, href) =>
  h(
    "div",
    { className: "not-found" },
    h("p", { role: "alert" }, message, offered.length > 0 && " Did you mean one of these?"),
    offered.length > 0 &&
      h(
        "ul",
        {},
        offered.map(({ key, name }) => h("li", {}, h("a", { href: href(key) }, key), ` ${name}`)),
      ),
    h("p", {}, h("a", { href: "#/stations" }, "All stations")),
  );
