/** Says which unreviewed findings concern the values of a download. */

import { ask } from "../common/ask.js";
import { selectionParams } from "../common/download-url.js";
import { whileLate } from "../common/late.js";
import { noticeText } from "../common/notices.js";
import { instants, isInstant, zoneOf } from "./period.js";
import { STATION_ZONES } from "../common/site.js";
import { isPrecipitation, records } from "../common/statistics.js";
import { DAY, HOUR, iso } from "../common/time.js";
import { note } from "../common/widgets.js";
import { count, h } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {Record<string, string>} Event A row of /check.json. */

const LISTED_MAX = 5;

/** @type {(id: string) => string} Equal for the variables of one instrument that a download combines. */
const instrument = (id) => (isPrecipitation(id) ? "precipitation" : id.replace(/_(min|max)imum$/, ""));

/** @type {(stations: Station[], options: Record<string, string>) => Record<string, string>} */
function checkParams(stations, { from, to, zone, units, qc }) {
  const ranges = stations.map((one) => instants({ from, to }, zoneOf(one, zone)));
  // A network may span any zones.
  const margin = (/** @type {string} */ end) =>
    !stations[0].id && zone === STATION_ZONES && !isInstant(end) ? 14 * HOUR : 0;
  return {
    ...selectionParams(stations),
    from: from && iso(Math.min(...ranges.map((range) => range.from)) - margin(from)),
    to: to && iso(Math.max(...ranges.map((range) => range.to)) + margin(to)),
    units,
    qc,
    partial: "deny",
  };
}

/** @type {(events: Event[]) => HTMLElement[]} */
function warning(events) {
  if (!events.length) return [];
  return [
    h(
      "div",
      { className: "warning" },
      h(
        "strong",
        {},
        `This selection has ${count(events.length)} unreviewed ${events.length === 1 ? "finding" : "findings"}.`,
      ),
      " The file includes these values until they are flagged bad.",
      events.slice(0, LISTED_MAX).map(({ network, station, from, to, text }) => {
        const view = new URLSearchParams({
          station: `${network}/${station}`,
          from: iso(Date.parse(from) / 1000 - DAY),
          to: iso(Date.parse(to) / 1000 + DAY),
        });
        return h("p", {}, h("a", { href: `#/station?${view}` }, station), `: ${text}`);
      }),
      events.length > LISTED_MAX && h("p", {}, "Choose fewer stations or a shorter period to see the others."),
    ),
  ];
}

/**
 * Makes the notices of one form. Choosing other variables or another format does not repeat the checks.
 * @returns {(stations: Station[], variables: string[], options: Record<string, string>) => HTMLElement}
 */
export function findingsNotice() {
  /** @type {{key: string, pending: AbortController, events: Promise<Event[]>} | undefined} */
  let last;
  return (stations, variables, options) => {
    const params = checkParams(stations, options);
    const key = JSON.stringify(params);
    if (last?.key !== key) {
      last?.pending.abort();
      const pending = new AbortController();
      last = { key, pending, events: ask("check.json", params, pending.signal).then(records) };
    }
    const wanted = new Set(variables.map(instrument));
    const status = h("div", { id: "download-findings", role: "status" }, note("Checking for faulty values…"));
    whileLate(
      status,
      last.events.then(
        (events) =>
          status.replaceChildren(
            ...warning(events.filter((one) => one.variables.split(/[ ,]/).some((id) => wanted.has(instrument(id))))),
          ),
        (failure) =>
          status.replaceChildren(
            note("The values could not be checked, so the file may include faulty ones.", noticeText(failure)),
          ),
      ),
    );
    return status;
  };
}
