/** Time zones and calendar dates. Instants are seconds since 1970; dates are `2018-03-16`. */

import { site } from "./site.js";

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
export const localTime = (instant, zone) =>
  iso(instant + zone.offset(instant))
    .slice(0, 16)
    .replace("T", " ");

/** @type {(instant: number, zone: Zone) => string} */
export const localDate = (instant, zone) => localTime(instant, zone).slice(0, 10);

/** @type {(date: string, days: number) => string} */
export const addDays = (date, days) => iso(parseTime(date) + days * DAY).slice(0, 10);

/** @type {(text?: string) => boolean} */
export const isDate = (text = "") => /^[12]\d{3}-\d\d-\d\d$/.test(text) && Number.isFinite(parseTime(text));

/**
 * The instant of a local time such as `2018-03-16T22:30`, or of one with an offset; NaN for any other text. A repeated time is the
 * first of the two, and a skipped one lies after the clock change.
 * @type {(text: string, zone: Zone) => number}
 */
export function parseLocal(text, zone) {
  const [, time, offset] = /^([12]\d{3}-\d\d-\d\dT\d\d:\d\d(?::\d\d)?)(Z|[-+ ]\d\d:\d\d)?$/.exec(text) ?? [];
  const wall = parseTime(time + (offset?.replace(" ", "+") ?? "Z")); // a plus sign in a URL arrives as a space
  if (offset || Number.isNaN(wall)) return wall;
  // Around a clock change, the offset of the day before or that of the day after applies.
  const [early, late] = [wall - zone.offset(wall - DAY), wall - zone.offset(wall + DAY)].sort((a, b) => a - b);
  return early + zone.offset(early) === wall ? early : late;
}

/** @type {(date: string, zone: Zone) => number} */
export const startOfDay = (date, zone) => parseLocal(`${date}T00:00`, zone);

/**
 * The value of a datetime-local input.
 * @type {(instant: number, zone: Zone, seconds: boolean) => string}
 */
export const fieldTime = (instant, zone, seconds) => iso(instant + zone.offset(instant)).slice(0, seconds ? 19 : 16);

/** @type {(instant: number, zone: Zone) => string} What follows a local time that the clock may show twice; else empty. */
export const offsetNearChange = (instant, zone) =>
  zone.offset(instant - HOUR) === zone.offset(instant + HOUR) ? "" : ` (${offsetLabel(zone.offset(instant))})`;

/**
 * A period whose ends are included and may be infinite. A time near a clock change has its offset.
 * @type {(range: import("./range.js").Range, zone: Zone) => string}
 */
export function periodText({ from, to }, zone) {
  const text = (/** @type {number} */ time) => localTime(time, zone) + offsetNearChange(time, zone);
  if (!Number.isFinite(from)) return Number.isFinite(to) ? `Until ${text(to)}` : "All times";
  return Number.isFinite(to) ? [...new Set([from, to].map(text))].join(" to ") : `From ${text(from)} on`;
}

/** @param {number} seconds */
const offsetLabel = (seconds) => `UTC${seconds < 0 ? "−" : "+"}${iso(Math.abs(seconds)).slice(11, 16)}`;

/**
 * The zone that an address names, else that of the station.
 * @param {string | undefined} id a name, or an offset such as `-07:00`
 * @param {{dayZone?: string, solar?: boolean}} station
 * @returns {Zone}
 */
export function chosenZone(id, station) {
  if (!id) return stationZone(station);
  const zone = id === "UTC" ? UTC : namedZone(id.replace(/^ /, "+"));
  if (!zone)
    throw new Error(
      `zone: '${id}' is not a time zone; use a name such as America/Denver, an offset such as -07:00, or UTC.`,
    );
  return zone;
}

/** The zone of times that belong to no station. */
export const siteZone = () => (site.zone && site.zone !== "UTC" && namedZone(site.zone)) || UTC;

/** @type {(instant: number) => string} */
export const siteTime = (instant) => `${localTime(instant, siteZone())} ${siteZone().label}`;

/**
 * The zone of a station's days, as the node has chosen it.
 * @param {{dayZone?: string, solar?: boolean}} station
 * @returns {Zone}
 */
export function stationZone({ dayZone = "UTC", solar }) {
  if (solar) return solarZone(Number.parseInt(dayZone, 10) || 0);
  return (dayZone !== "UTC" && namedZone(dayZone)) || UTC;
}

/** @type {(hours: number) => Zone} */
function solarZone(hours) {
  const id = `${hours < 0 ? "-" : "+"}${String(Math.abs(hours)).padStart(2, "0")}:00`;
  return { id, label: `UTC${hours < 0 ? "−" : "+"}${Math.abs(hours)} (solar)`, offset: () => hours * HOUR };
}

/** @type {(name: string) => Zone | null} Also takes the node's spellings of offsets, such as `UTC-3` and `Z`. */
export function namedZone(name) {
  const [, side, whole, part = "00"] = /^(?:UTC?|GMT)?([-+])(\d\d?)(?::?(\d\d))?$/.exec(name) ?? [];
  const id = side ? `${side}${whole.padStart(2, "0")}:${part}` : name.replace(/^(Z|UT)$/, "UTC");
  try {
    const format = new Intl.DateTimeFormat("en", { timeZone: id, timeZoneName: "longOffset" });
    return {
      id,
      label: id.replace(/^[-+]/, (sign) => (sign === "-" ? "UTC−" : "UTC+")),
      offset(instant) {
        const [, sign, hours = 0, minutes = 0, seconds = 0] =
          /GMT([+−-])(\d+):(\d+)(?::(\d+))?/.exec(format.format(instant * 1000)) ?? [];
        return (sign === "+" ? 1 : -1) * (Number(hours) * HOUR + Number(minutes) * 60 + Number(seconds));
      },
    };
  } catch {
    return null; // unknown to this browser
  }
}

/** More would not fit beside a normal. */
const NAMED_GAPS_MAX = 4;

/**
 * The years of the normal in a row of one index, such as `2021–2024 without Jun 2023`.
 * @type {(basis?: string) => string}
 */
export function normalYears(basis = "") {
  const years = /(?:^| )base_(\d+)-(\d+)/.exec(basis)?.slice(1).join("–") ?? "";
  const leftOut = /_normal_without_(\S+)/.exec(basis)?.[1].split("+") ?? [];
  const names = leftOut.map((label) =>
    label.includes("-") ? `${MONTHS[Number(label.slice(5)) - 1]} ${label.slice(0, 4)}` : label,
  );
  if (names.length > NAMED_GAPS_MAX) return `${years} without ${names.length} periods with gaps`;
  return names.length ? `${years} without ${names.join(", ")}` : years;
}
