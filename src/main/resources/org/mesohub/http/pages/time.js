/** Time zones and calendar dates. Instants are seconds since 1970; dates are `2018-03-16`. */

export const HOUR = 3600;
export const DAY = 24 * HOUR;
export const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/**
 * @typedef {object} Zone
 * @property {string} id as /stats takes it
 * @property {string} label
 * @property {(instant: number) => number} offset seconds east of UTC
 */

/** @type {Zone} */
export const UTC = { id: "UTC", label: "UTC", offset: () => 0 };

/** @type {(text: string) => number} */
export const parseTime = (text) => Date.parse(text) / 1000;

/** @type {(instant: number) => string} */
export const iso = (instant) => `${new Date(instant * 1000).toISOString().slice(0, 19)}Z`;

/** @type {(instant: number, zone: Zone) => string} */
export const localTime = (instant, zone) => iso(instant + zone.offset(instant)).slice(0, 16).replace("T", " ");

/** @type {(instant: number, zone: Zone) => string} */
export const localDate = (instant, zone) => localTime(instant, zone).slice(0, 10);

/** @type {(date: string, days: number) => string} */
export const addDays = (date, days) => iso(parseTime(date) + days * DAY).slice(0, 10);

/** @type {(text?: string) => boolean} */
export const isDate = (text = "") => /^[12]\d{3}-\d\d-\d\d$/.test(text) && Number.isFinite(parseTime(text));

/** @type {(date: string, zone: Zone) => number} */
export function startOfDay(date, zone) {
  const wall = parseTime(date);
  // Around a clock change, the offset of the day before or that of the day after applies.
  const [early, late] = [wall - zone.offset(wall - DAY), wall - zone.offset(wall + DAY)].sort((a, b) => a - b);
  return localDate(early, zone) === date ? early : late;
}

/**
 * The zone of a station list, else the longitude in whole hours, else UTC: `station,solar,UTC` of /stats.
 * @param {{zone: string, longitude: number | null}} station
 * @returns {Zone}
 */
export function stationZone({ zone, longitude }) {
  return (zone && namedZone(zone)) || (longitude === null ? UTC : solarZone(Math.round(longitude / 15)));
}

/** @type {(hours: number) => Zone} */
function solarZone(hours) {
  const id = `${hours < 0 ? "-" : "+"}${String(Math.abs(hours)).padStart(2, "0")}:00`;
  return { id, label: `UTC${hours < 0 ? "−" : "+"}${Math.abs(hours)} (solar)`, offset: () => hours * HOUR };
}

/** @type {(id: string) => Zone | null} */
function namedZone(id) {
  try {
    const format = new Intl.DateTimeFormat("en", { timeZone: id, timeZoneName: "longOffset" });
    return {
      id,
      label: id,
      offset(instant) {
        const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT([+−-])(\d+):(\d+)(?::(\d+))?/.exec(format.format(instant * 1000)) ?? [];
        return (sign === "+" ? 1 : -1) * (Number(hours) * HOUR + Number(minutes) * 60 + Number(seconds));
      },
    };
  } catch {
    return null; // unknown to this browser
  }
}
