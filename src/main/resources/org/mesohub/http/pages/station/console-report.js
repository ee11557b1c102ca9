/** Finds the reports that were sent with one key. */

import { address } from "../begin.js";
import { messages } from "../common/edits.js";
import { reserved } from "../common/late.js";
import { DAY, localTime, parseTime } from "../common/time.js";
import { displayUnits } from "../common/units.js";
import { errorMessage, figures, quantity } from "../common/widgets.js";
import { h, number, variable } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {{id: string, network: string, station: string, principal: string, afterCommit?: string, createdUs: string, createdBy: string}} ConsoleInfo */
/** @typedef {{commit: string, timeUs: string}} Commit */
/** @typedef {import("../common/time.js").Zone} Zone */

const POLL_MS = 1000;

/** A report that differs more from its arrival comes from a wrong clock or zone. */
const CLOCK_ERROR_MAX_S = 20 * 60;

/** @type {(instant: number, zone: Zone) => string} */
export const timeText = (instant, zone) => `${localTime(instant, zone)} (${zone.label})`;

/**
 * The commit of a key's last report among the recent ones.
 * @type {(info: ConsoleInfo) => Promise<Commit | undefined>}
 */
export const lastCommit = async ({ principal, afterCommit }) =>
  (await call("ObservationService/Commits", { principal, firstCommit: afterCommit, limit: 1 })).commits?.[0];

/**
 * The row that a commit has stored, if its time is within two days of the commit's.
 * @type {(info: ConsoleInfo, commit: Commit) => Promise<{columns: {variable: string, label: string, unit?: string}[], row?: Record<string, any>}>}
 */
async function storedBy({ network, station }, { commit, timeUs }) {
  const lines = await messages("ObservationService/Query", {
    selection: { stations: [`${network}/${station}`], fromUs: String(Number(timeUs) - 2 * DAY * 1e6) },
    history: true,
    scope: "SCOPE_LOCAL",
    units: displayUnits(address().shown.units),
  });
  const at = lines.findIndex((line) => String(line.commit) === commit && line.source === "console");
  return { columns: lines.slice(0, at).findLast((line) => line.header)?.header.columns ?? [], row: lines[at] };
}

/** @type {(info: ConsoleInfo, commit: Commit, zone: Zone) => Promise<HTMLElement>} */
async function report(info, commit, zone) {
  const { columns, row } = await storedBy(info, commit);
  const arrival = Number(commit.timeUs) / 1e6;
  const values = columns
    .filter(({ label }) => typeof row?.[label] === "number")
    .map(({ variable: id, label, unit }) => [variable(id), unit ? quantity(row?.[label], unit) : number(row?.[label])]);
  const warning = !row
    ? "It has added no values to the last two days. Check the console's date."
    : !values.length
      ? "It has no values. Check that the console receives its sensors."
      : Math.abs(parseTime(row.time) - arrival) > CLOCK_ERROR_MAX_S &&
        `It is dated ${timeText(parseTime(row.time), zone)}. Check the console's clock.`;
  return h(
    "div",
    {},
    h("p", {}, h("b", {}, "Connected."), ` A report arrived at ${timeText(arrival, zone)}.`),
    warning && h("p", { className: "warning" }, warning),
    values.length > 0 && figures(values),
  );
}

/**
 * Waits for a report of a key while the element is in the page, and shows its values.
 * @type {(info: ConsoleInfo, zone: Zone) => HTMLElement}
 */
export function firstReport(info, zone) {
  const waiting = h(
    "p",
    {},
    h("b", {}, "Waiting for the first report…"),
    " If none arrives within five minutes, check the settings and the firewall.",
  );
  const element = reserved(6, h("div", { role: "status" }, waiting));
  async function poll() {
    if (!element.isConnected) return;
    try {
      const commit = await lastCommit(info);
      if (commit) {
        element.replaceChildren(await report(info, commit, zone));
        element.scrollIntoView({ block: "nearest" });
        return;
      }
      if (!waiting.isConnected) element.replaceChildren(waiting);
    } catch (failure) {
      element.replaceChildren(errorMessage(failure));
    }
    setTimeout(poll, POLL_MS);
  }
  setTimeout(poll, POLL_MS);
  return element;
}
