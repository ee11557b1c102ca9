/** The receipt of a stored file: its stations, what they lack, and Undo. */

import { whileLate } from "../common/late.js";
import { sentence } from "../common/notices.js";
import { may } from "../common/session.js";
import { mayUndo, undoDialog } from "../common/undo.js";
import { storeZones } from "./names.js";
import { LINKS_MAX, counts, warningList } from "./report.js";
import { known, some } from "./stations.js";
import { errorMessage } from "../common/widgets.js";
import { count, counted, h } from "../common/words.js";

/** @typedef {import("./request.js").Report} Report */

/** Remembering is the default, so what it does not cover deserves no warning. */
const NOT_REMEMBERED = ["nothing_to_remember", "line_not_remembered"];

/** @type {(previewed: Report, zone: string) => Promise<HTMLElement[]>} */
async function omissions({ stations, preview }, zone) {
  const found = await known(preview.stations);
  const [unplaced, unzoned] = [found.filter((one) => !one.latitude), found.filter((one) => !one.timeZone)].map((all) =>
    some(all.map(({ ids }) => ids[0])),
  );
  const elsewhere = some(
    found
      .filter(({ timeZone }) => zone && timeZone && timeZone !== zone)
      .map(({ ids, timeZone }) => `${ids[0]} (${timeZone})`),
  );
  return [
    elsewhere && `The file was read in ${zone}, but these stations keep their time zone: ${elsewhere}.`,
    unplaced && `No position, so not on the map: ${unplaced}.`,
    unzoned && `No time zone, so days may begin at the wrong hour: ${unzoned}.`,
    (unplaced || unzoned) &&
      `${may("curate") ? "Open a station and press Edit, or upload" : "Upload"} a list of stations with these details.`,
    stations > preview.stations.length &&
      `Positions and time zones were checked only for the first ${preview.stations.length} stations.`,
  ]
    .filter(Boolean)
    .map((text) => h("p", {}, text));
}

/**
 * @param {string} name of the file
 * @param {Report} report
 * @param {Report} previewed the preview of the same request
 * @param {import("./names.js").Zoning} zoning
 * @param {HTMLElement} nextTime
 */
export function receipt(name, report, previewed, zoning, nextTime) {
  const stations = previewed.preview.stations.slice(0, LINKS_MAX);
  const links = stations.map((station) => h("a", { href: `#/station?${new URLSearchParams({ station })}` }, station));
  const more =
    report.stations > stations.length &&
    h("a", { href: "#/stations" }, `and ${count(report.stations - stations.length)} more`);
  const heading = h(
    "h2",
    { tabIndex: -1 },
    report.commit || report.takenBy ? `Stored ${name}` : `Nothing new in ${name}`,
  );
  const status = h(
    "div",
    { role: "status" },
    report.takenBy &&
      `This cluster is full, so the cluster ${report.takenBy} stored the rows. They can only be undone there.`,
  );
  const button = h("button", { type: "button", className: "undo", onclick: undo }, "Undo…");
  const lacking = h("div", { className: "warnings" });
  const named = report.notes.find(({ code }) => code === "stations_named");
  const naming = h("p", { role: "status" }, named && sentence(named));
  const namePuts = storeZones(name, zoning).then(
    (list) => {
      if (!list?.report.commit) return [];
      naming.append(` Gave ${counted(list.zoned, "station")} the time zone ${zoning.zone}.`);
      return [{ putId: list.report.putId }];
    },
    (failure) => {
      lacking.append(
        h("p", {}, "The stations' time zone may not be stored. Set it under Edit on their pages."),
        errorMessage(failure),
      );
      return [];
    },
  );
  whileLate(
    naming,
    namePuts
      .then(() => omissions(previewed, zoning.zone))
      .then(
        (lines) => lacking.append(...lines),
        () => lacking.append("The stations' positions and time zones could not be checked."),
      ),
  );
  const stored = h(
    "div",
    {},
    counts(report),
    h("p", { className: "links" }, links, more),
    naming,
    lacking,
    warningList(
      report.warnings.filter(
        ({ code, statement }) =>
          !NOT_REMEMBERED.includes(code) && !previewed.warnings.some((shown) => shown.statement === statement),
      ),
    ),
    nextTime,
  );
  async function undo() {
    button.disabled = true;
    try {
      status.textContent = await undoDialog(`Uploaded ${name}`, { putId: report.putId }, await namePuts);
      if (status.textContent) {
        heading.textContent = name;
        stored.remove();
        button.remove();
      }
    } catch (failure) {
      status.replaceChildren(errorMessage(failure));
    }
    button.disabled = false;
    (button.isConnected ? button : heading).focus();
  }
  return h(
    "section",
    { className: "card receipt" },
    h("header", {}, heading, report.commit > 0 && mayUndo() && button),
    status,
    stored,
  );
}
