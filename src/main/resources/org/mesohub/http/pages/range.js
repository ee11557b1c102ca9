/** The time range of the station panel, and its resolution. */

import { now } from "./clock.js";
import { DAY, HOUR, addDays, isDate, localDate, parseLocal, parseTime, startOfDay } from "./time.js";

/** @typedef {{from: number, to: number}} Range Seconds since 1970; both ends are included. */
/** @typedef {import("./time.js").Zone} Zone */

/** @param {Range} range */
export const daysIn = ({ from, to }) => (to - from) / DAY;

/**
 * The period by which a range is aggregated; null if its reports are shown.
 * @param {Range} range
 */
export function resolution(range) {
  const days = daysIn(range);
  if (days < 32) return null;
  if (days < 740) return "day";
  return days < 4400 ? "week" : "month";
}

/**
 * Extends a range to whole local days, and backwards to a least number of them.
 * @type {(range: Range, zone: Zone, daysMin?: number) => Range}
 */
export function wholeDays({ from, to }, zone, daysMin = 1) {
  const end = addDays(localDate(to, zone), 1);
  const [start] = [localDate(from, zone), addDays(end, -daysMin)].sort();
  return { from: startOfDay(start, zone), to: startOfDay(end, zone) - 1 };
}

/** @type {(stations: import("./search.js").Station[]) => Range} */
export function periodOfRecord(stations) {
  const times = stations.flatMap(({ first, last }) => (first === null || last === null ? [] : [first, last]));
  if (!times.length) times.push(Math.floor(now() / 1000));
  const to = Math.max(...times);
  return { from: Math.min(...times, to - HOUR), to };
}

/**
 * The dates or times of the address, or its hours before the map's time or else before the station's last report.
 * @type {(state: Record<string, string>, stations: import("./search.js").Station[], zone: Zone) => Range}
 */
export function requestedRange({ from, to, hours, time }, stations, zone) {
  const [first, last] = isDate(from) && isDate(to) ? [from, to].sort() : [from, to];
  const range = {
    from: isDate(first) ? startOfDay(first, zone) : parseLocal(first, zone),
    to: isDate(last) ? startOfDay(addDays(last, 1), zone) - 1 : parseLocal(last, zone),
  };
  if (range.from < range.to) return range;
  if (hours === "all") return periodOfRecord(stations);
  const end = parseTime(time) || latestReport(stations[0]);
  return { from: end - (Number(hours) > 0 ? Number(hours) : 24) * HOUR, to: end };
}

/**
 * The time of the last report. One that is dated in the future must not hide the present.
 * @param {import("./search.js").Station} station
 */
export const latestReport = ({ last }) => Math.min(last ?? Infinity, Math.ceil(now() / 1000 / HOUR) * HOUR);
