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
  if (hours === "all") {
    return periodOfRecord(
      stations.map((one) => ({
        ...one,
        first:
          one.first === null
            ? null
            : endingWith(one.first, one.firstDay, one.firstDay === undefined ? (one.firstSeconds ?? 0) : DAY, zone)
                .from,
        last: one.last === null ? null : endingWith(one.last, one.lastDay, DAY, zone).to,
      })),
    );
  }
  const [station] = stations;
  const end = parseTime(time) || latestReport(station);
  return endingWith(
    end,
    end === station.last ? station.lastDay : undefined,
    (Number(hours) > 0 ? Number(hours) : 24) * HOUR,
    zone,
  );
}

/**
 * The range that ends with a report. Charts draw the row of a daily table at its time, and statistics count it on its date: it holds both.
 * @type {(time: number, day: string | undefined, seconds: number, zone: Zone) => Range}
 */
function endingWith(time, day, seconds, zone) {
  if (!day) return { from: time - seconds + Number(day === ""), to: time };
  const [start, end] = [startOfDay(day, zone), startOfDay(addDays(day, 1), zone) - 1];
  // Beyond half a day, statistics would count the day before.
  const overhang = time < start ? Math.max(time - start, 1 - DAY / 2) : Math.max(0, time - end);
  return { from: startOfDay(addDays(day, 1 - Math.ceil(seconds / DAY)), zone) + overhang, to: Math.max(end, time) };
}

/**
 * The time of the last report. One that is dated in the future must not hide the present.
 * @param {import("./search.js").Station} station
 */
export const latestReport = ({ last }) => Math.min(last ?? Infinity, Math.ceil(now() / 1000 / HOUR) * HOUR);
