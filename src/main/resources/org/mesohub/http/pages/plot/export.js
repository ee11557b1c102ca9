/** What can be taken away from a view: its table, its files and its link. All have its stations, period, zone and units. */

import { missingClusters, post } from "../common/ask.js";
import { ownerOf } from "./columns.js";
import { csv } from "../common/csv.js";
import { copyable } from "../common/form.js";
import { nameOf } from "../common/names.js";
import { wholeDays } from "../common/range.js";
import { fileTable } from "./sheet.js";
import { siteName } from "../common/site.js";
import { downloadButton } from "../common/snippets.js";
import { sheetTable } from "./table.js";
import { iso, localDate, periodText } from "../common/time.js";
import { h } from "../common/words.js";

/** @typedef {import("../station/view.js").Context} Context */
/**
 * @typedef {object} Source
 * @property {string} subject for the name of a file
 * @property {(context: Context) => Promise<import("../station/view.js").Rendered>} render with a sheet
 * @property {(state: Record<string, string>) => string} address of its page
 * @property {import("./sheet.js").Sheet} [sheet] to offer as a table
 */

/** @type {(context: Context) => {from: string, to: string}} The range as an address has it: dates for whole days, else instants. */
export function fixedRange({ range, zone }) {
  const days = wholeDays(range, zone);
  return days.from === range.from && days.to === range.to
    ? { from: localDate(range.from, zone), to: localDate(range.to, zone) }
    : { from: iso(range.from), to: iso(range.to) };
}

/** @type {(sheet: import("./sheet.js").Sheet, context: Context) => import("./sheet.js").Sheet} One without values has an empty column. */
function withAllStations({ rows, columns }, context) {
  const lacking = context.stations
    .map((station) => ownerOf(station, context))
    .filter((name) => !columns.some(({ station }) => station === name));
  return {
    rows,
    columns: [...columns, ...lacking.map((station) => ({ station, label: "No values", unit: "", cells: new Map() }))],
  };
}

/** @type {(source: Source, context: Context) => Promise<ReturnType<typeof fileTable>>} Fails rather than lack a cluster's rows. */
async function contentOf({ render }, context) {
  /** @type {Context} A refresh of the page aborts the signal of the view. */
  const own = { ...context, isForFile: true, peers: [], signal: new AbortController().signal };
  const { sheet } = await render(own);
  const missing = missingClusters(own.peers);
  if (missing.length)
    throw new Error(`The file would lack the data of ${missing.join(", ")}, which does not respond. Try again later.`);
  const table = sheet && fileTable(withAllStations(sheet, context), context.zone);
  if (!table?.rows.length) throw new Error("There are no data in this period. Choose another.");
  return table;
}

/** @type {(source: Source, context: Context) => string} Without its extension. */
function fileName({ subject }, { stations, range, zone }) {
  const who = stations.length > 3 ? [`${stations.length} stations`] : stations.map(({ id }) => id);
  const days = new Set([range.from, range.to].map((time) => localDate(time, zone)));
  return [...who, subject, [...days].join(" to ")].join(" ").replace(/[^\p{L}\p{N}]+/gu, "-");
}

/** @type {(sheet: import("./sheet.js").Sheet, context: Context) => HTMLElement} */
function foldedTable(sheet, { zone }) {
  const ontoggle = () => folded.childElementCount > 1 || folded.append(sheetTable(sheet, zone));
  const folded = h("details", { ontoggle }, h("summary", {}, "Show as a table"));
  return folded;
}

/** @type {(source: Source, context: Context, ...more: HTMLElement[]) => HTMLElement} */
export function exportSection(source, context, ...more) {
  const { state, stations, range, zone, units } = context;
  const link = new URL(
    `${source.address({ ...state, ...fixedRange(context), hours: "", time: "" })}&units=${units}`,
    location.href,
  ).href;
  const about = {
    Stations: stations.map((station) => `${nameOf(station, stations)} (${station.key})`).join(", "),
    Period: `${periodText(range, zone)}, ${zone.label}`,
    Source: siteName,
    Link: link,
    Values: "Those that failed a quality check or are flagged bad are left out. T is a trace.",
  };
  const asCsv = async () => {
    const { headings, rows } = await contentOf(source, context);
    return new Blob([csv([headings, ...rows])], { type: "text/csv" });
  };
  const asExcel = async () => (await post("pages/workbook", { ...(await contentOf(source, context)), about })).blob();
  const name = fileName(source, context);
  return h(
    "section",
    { className: "elsewhere" },
    h("h2", {}, "Export this data"),
    h(
      "div",
      { className: "files" },
      downloadButton("CSV file", asCsv, `${name}.csv`),
      downloadButton("Excel file", asExcel, `${name}.xlsx`),
    ),
    copyable("Link to this view", link),
    source.sheet && foldedTable(source.sheet, context),
    more,
  );
}
