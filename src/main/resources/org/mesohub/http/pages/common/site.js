/** The site's settings, which the node writes into each page, and the reader's choice of units. */

import { SYSTEMS } from "./dictionary.js";

const CHOICE_KEY = "mesohub-units";

/** @type {{name?: string, units?: string, zone?: string}} Empty where nothing is set, and outside a browser. */
export const site = JSON.parse(globalThis.document?.querySelector("meta[name=site]")?.getAttribute("content") ?? "{}");

export const siteName = site.name || "Mesohub";

/** @type {(page: string) => string} */
export const titleOf = (page) => `${page} · ${siteName}`;

/**
 * @param {string | null} [name]
 * @returns {name is string}
 */
export const isUnits = (name) => Object.hasOwn(SYSTEMS, name ?? "");

export const siteUnits = isUnits(site.units) ? site.units : "metric";

/** Those of a link that this tab has followed, else those that the reader has chosen, else the site's. */
export const readerUnits = () =>
  [globalThis.sessionStorage, globalThis.localStorage].map((store) => store?.getItem(CHOICE_KEY)).find(isUnits) ??
  siteUnits;

/** @param {string} units */
export function chooseUnits(units) {
  sessionStorage.removeItem(CHOICE_KEY);
  localStorage.setItem(CHOICE_KEY, units);
}

/** @type {(units: string) => void} Applies to this tab alone. */
export const followUnits = (units) => sessionStorage.setItem(CHOICE_KEY, units);

/** The option `zone` of a request, by which each station has the zone that `stationZone` gives it. */
export const STATION_ZONES = "station";
