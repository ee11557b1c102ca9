/** The period of a download. Each end is included, and is a date, an instant from a link, or empty. */

import { STATION_ZONES } from "../common/site.js";
import { UTC, addDays, iso, localDate, namedZone, parseLocal, startOfDay, stationZone } from "../common/time.js";

/** @typedef {import("../common/time.js").Zone} Zone */
/** @typedef {{from: string, to: string}} Period */

/** @type {(end: string) => boolean} */
export const isInstant = (end) => Number.isFinite(parseLocal(end, UTC));

/** @type {(end: string, zone: Zone) => string} */
export const dateOf = (end, zone) => (isInstant(end) ? localDate(parseLocal(end, zone), zone) : end);

/** @type {(station: {dayZone?: string, solar?: boolean}, choice: string) => Zone} */
export function zoneOf(station, choice) {
  if (choice === STATION_ZONES) return stationZone(station);
  return choice === UTC.id ? UTC : (namedZone(choice) ?? UTC);
}

/** @type {(stations: {dayZone?: string, solar?: boolean}[], choice: string) => Zone} UTC unless the stations share their zone. */
export function commonZone(stations, choice) {
  const [first = zoneOf({}, choice), ...others] = stations.map((station) => zoneOf(station, choice));
  return others.every(({ id }) => id === first.id) ? first : UTC;
}

/** @type {(period: Period, zone: Zone) => Period} As the node takes it: the end is excluded, and dates stay dates. */
export const bounds = ({ from, to }, zone) => ({
  from: isInstant(from) ? iso(parseLocal(from, zone)) : from,
  to: isInstant(to) ? iso(parseLocal(to, zone) + 1) : to && addDays(to, 1),
});

/** @type {(period: Period, zone: Zone) => {from: number, to: number}} The end is excluded, and an open one is infinite. */
export function instants(period, zone) {
  const { from, to } = bounds(period, zone);
  const instant = (/** @type {string} */ end) => (isInstant(end) ? parseLocal(end, zone) : startOfDay(end, zone));
  return { from: from ? instant(from) : -Infinity, to: to ? instant(to) : Infinity };
}
