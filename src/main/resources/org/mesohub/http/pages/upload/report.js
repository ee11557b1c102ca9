/** Shows the report of a preview. */

import { columnDetail } from "./columns.js";
import { withFieldLinks } from "./form.js";
import { figures } from "../common/widgets.js";
import { count, counted, h, variable } from "../common/words.js";

/** @typedef {import("./request.js").Report} Report */

export const LINKS_MAX = 12;

/** @type {(label: string, headings: unknown[], rows: unknown[][]) => HTMLElement} */
export const grid = (label, headings, rows) =>
  h(
    "div",
    { className: "grid", tabIndex: 0, role: "region", "aria-label": label },
    h(
      "table",
      {},
      h("caption", {}, label),
      h(
        "thead",
        {},
        h(
          "tr",
          {},
          headings.map((heading) => h("th", { scope: "col" }, heading)),
        ),
      ),
      h(
        "tbody",
        {},
        rows.map((cells) =>
          h(
            "tr",
            {},
            cells.map((cell) => h("td", {}, cell)),
          ),
        ),
      ),
    ),
  );

/** @param {Report} report */
export const counts = (report) =>
  figures([
    ["New", count(report.stored)],
    [
      "Corrected",
      count(report.corrected),
      report.corrected ? "change values that are stored, or earlier in this file" : "",
    ],
    ["Unchanged", count(report.unchanged)],
    [
      "Rejected",
      count(report.rejected),
      report.rejectedCells ? `rows, and ${counted(report.rejectedCells, "cell")}` : "",
    ],
  ]);

/** @param {Report} report */
export function extent({ format, stations, firstDay, lastDay, preview }) {
  const names = stations > 0 && stations <= LINKS_MAX ? ` (${preview.stations.join(", ")})` : "";
  const days = firstDay === lastDay ? firstDay : `${firstDay} to ${lastDay}`;
  const named = preview.named?.length
    ? ` Names were found for ${count(preview.named.length)}, and are stored where a station has none.`
    : "";
  return `${counted(stations, "station")}${names}${days && `, ${days} UTC`}. Format: ${format}.${named}`;
}

/**
 * Null for UTC, and for a zone that the browser does not know.
 * @param {string | undefined} timeZone
 */
function clockOf(timeZone) {
  try {
    return timeZone && timeZone !== "UTC"
      ? new Intl.DateTimeFormat("sv", { timeZone, dateStyle: "short", timeStyle: "medium" })
      : null;
  } catch {
    return null;
  }
}

/**
 * @param {Report} report
 * @param {string | undefined} zone in which the times are shown too
 */
export function firstRows({ preview: { columns, rows, listed, tables } }, zone) {
  if (listed.length) {
    return grid(
      "First stations",
      ["Station", "Name", "Latitude", "Longitude", "Elevation, m"],
      listed.map((one) => [one.station, one.name, one.latitude, one.longitude, one.elevation]),
    );
  }
  const clock = clockOf(zone);
  /** @type {(text: string) => string} */
  const short = (text) => (rows.every(({ time }) => time.endsWith(":00Z")) ? text.replace(/:00$/, "") : text);
  const headings = columns.map((column) => [variable(column.variable), h("small", {}, columnDetail(column))]);
  const label = tables.length > 1 ? "First rows; later tables of the file may add columns" : "First rows";
  return rows.length
    ? grid(
        label,
        ["Station", "Time, UTC", ...(clock ? [`Time, ${zone}`] : []), ...headings],
        rows.map(({ station, time, cells }) => [
          station,
          short(time.replace("T", " ").replace("Z", "")),
          ...(clock ? [short(clock.format(new Date(time)))] : []),
          ...cells,
        ]),
      )
    : null;
}

/** @type {(warnings: import("../common/notices.js").Notice[]) => HTMLElement | null} */
export const warningList = (warnings) =>
  warnings.length
    ? h(
        "ul",
        { className: "warnings" },
        warnings.map((warning) => h("li", {}, h("b", {}, "Warning: "), withFieldLinks(warning))),
      )
    : null;

/** @param {Report} report */
export function rejectList({ firstRejects, rejected, rejectedCells }) {
  if (!firstRejects.length) return null;
  const all = rejected + rejectedCells;
  return h(
    "details",
    { className: "rejects", open: true },
    h(
      "summary",
      {},
      all > firstRejects.length
        ? `The first ${firstRejects.length} of ${count(all)} rejected rows and cells`
        : "Rejected rows and cells",
    ),
    grid(
      "Rejected rows and cells",
      ["Line", "Reason", "Row"],
      firstRejects.map(({ line, reason, text }) => [count(line), reason, h("code", {}, text)]),
    ),
  );
}

/** @type {(report: Report) => HTMLElement | null} */
export const noteList = ({ notes }) =>
  notes.length
    ? h(
        "details",
        {},
        h("summary", {}, "Notes on how the file was read"),
        h(
          "ul",
          {},
          notes.map((note) => h("li", {}, withFieldLinks(note))),
        ),
      )
    : null;
