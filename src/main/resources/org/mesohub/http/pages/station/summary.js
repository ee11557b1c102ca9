/** The head of a station: its metadata and its state. */

import { isVisitor } from "../common/session.js";
import { ageText, otherDayStart } from "./weather.js";
import { now } from "../common/clock.js";
import { withFindingsIn } from "../common/overview-request.js";
import { optional } from "../common/read-warnings.js";
import { sitedAt } from "../common/search.js";
import { doubtText, stateBadge } from "../common/states.js";
import { UTC, localDate, localTime, parseTime, stationZone } from "../common/time.js";
import { isEnglish } from "../common/units.js";
import { note } from "../common/widgets.js";
import { count, h, span } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../common/time.js").Zone} Zone */
/** @typedef {Record<string, any> & {state: string, units: Record<string, string>}} Health A row of /overview.json, with its units. */

export const METRES_PER_FOOT = 0.3048;

/** The parameters of an address that decide what is shown of a station. */
export const PARAMETERS = ["station", "compare", "tab", "hours", "from", "to", "time", "zone", "coverage"];

/** @type {(page: "map" | "station", state: Record<string, string>) => string} */
export function stationAddress(page, state) {
  const given = PARAMETERS.filter((name) => state[name] && !(name === "hours" && state.hours === "24"));
  return `#/${page}?${new URLSearchParams(given.map((name) => [name, state[name]]))}`
    .replaceAll("%2F", "/")
    .replaceAll("%3A", ":");
}

/**
 * The station's row of the overview; null if it has none, as a retired station, or if the overview fails.
 * @type {(station: Station, units: string, get: import("./find.js").Get) => Promise<Health | null>}
 */
export async function healthOf({ key }, units, get) {
  const loading = get("overview.json", { station: key, units, wait: "0", scope: "all" });
  const overview = await optional(
    "The state of the station",
    loading.then((one) => withFindingsIn(one, units)),
    null,
  );
  const row = overview?.stations[0];
  return row ? { ...row, peer: row.cluster === overview.cluster ? "" : row.cluster, units: overview.units } : null;
}

/** @type {(station: Station, health: Health | null, zone: Zone) => HTMLElement} */
export function statusLine(station, health, zone) {
  const last = health?.time ? parseTime(health.time) : station.last;
  return h(
    "p",
    { className: "status" },
    health && h("strong", { className: "health", "data-state": health.state }, stateBadge(health.state)),
    health?.state === "suspect" && isVisitor() && ` ${doubtText(health)}`,
    health?.maintenance_until &&
      ` In maintenance until ${localTime(parseTime(health.maintenance_until), zone)} ${zone.label}.`,
    last === null
      ? " No report is known."
      : ` Last report ${ageText(last)}, at ${localTime(last, zone)} ${zone.label}.`,
    health?.interval
      ? ` It usually reports every ${span(health.interval).replace(/^1 h$/, "hour").replace(/^1 d$/, "day")}.`
      : null,
    health?.state === "ok" && !health.findings && " Its values have not been checked yet.",
    health?.peer
      ? ` Its data come from cluster ${health.peer}${health.state === "unavailable" ? ", which does not respond or no longer shares them" : ""}.`
      : null,
  );
}

/** @type {(health: Health | null) => HTMLElement | ""} */
export function findings(health) {
  /** @type {string[]} */
  const texts = isVisitor() ? [] : (health?.findings ?? []);
  return texts.length
    ? h(
        "ul",
        { className: "findings", ariaLabel: "Open findings" },
        texts.map((text) => h("li", {}, text)),
      )
    : "";
}

/** @type {(station: Station, context: import("./view.js").Context) => HTMLElement} */
export function metadata(station, { range, units, zone }) {
  const { latitude, longitude, elevation, first, last } = sitedAt(station, range.to - 1);
  // The first row brings a position, but is no move.
  const moves = station.sitings?.slice(1).filter(({ from }) => from > (first ?? -Infinity)) ?? [];
  // A move at midnight UTC was entered as a date.
  const changes = moves.map(({ from }) => localDate(from, from % 86_400 === 0 ? UTC : zone));
  const local = stationZone(station);
  const degrees = (/** @type {number} */ value, /** @type {string} */ sides) =>
    `${Math.abs(value).toFixed(3)}° ${sides[Number(value < 0)]}`;
  const facts = [
    latitude === null || longitude === null ? "No position" : `${degrees(latitude, "NS")}, ${degrees(longitude, "EW")}`,
    elevation !== null &&
      `Elevation ${isEnglish(units) ? `${count(elevation / METRES_PER_FOOT)} ft` : `${count(elevation)} m`}`,
    changes.length > 0 && `Site changed ${changes.join(", ")}; shown as at the end of the range`,
    first === null || last === null
      ? "No record known"
      : `Record ${localDate(first, zone)} to ${localDate(last, zone)}`,
    local === UTC ? "Time zone unknown" : `Now ${localTime(now() / 1000, local).slice(11)}, ${local.label}`,
  ];
  return h(
    "ul",
    { className: "metadata" },
    facts.map((fact) => fact && h("li", {}, fact)),
  );
}

/**
 * Explains the times of a station without a recorded zone.
 * @type {(station: Station, health: Health | null, context: import("./view.js").Context) => HTMLElement | ""}
 */
export function zoneNote(station, health, { state, zone }) {
  if (station.zone) return "";
  const reasons = [
    !state.zone && station.solar && "times are estimated from the longitude",
    health &&
      (health.today_min ?? health.today_rain) !== null &&
      otherDayStart(health, zone) &&
      `today's figures are those of the day in ${health.zone}`,
  ].filter(Boolean);
  return reasons.length ? note(`No time zone is recorded, so ${reasons.join(", and ")}.`) : "";
}
