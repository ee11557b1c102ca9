/** The rows of a station's Table tab, oldest first, for a file. It fails rather than lack a cluster's rows. */

import { ask } from "../common/ask.js";
import { resolution } from "../common/range.js";
import { columnLabel, seriesParams } from "../common/series.js";
import { bySeries, statistics } from "../common/statistics.js";
import { localTime } from "../common/time.js";
import { wholePercent } from "../common/widgets.js";
import { number, reading, unit } from "../common/words.js";
import { MARK_NAMES } from "../plot/marks.js";
import { aggregation } from "../plot/meteogram.js";
import { periodStatistics, seriesLabel } from "../plot/table.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../common/series.js").Series} Series */
/** @typedef {import("./view.js").Context} Context */
/** @typedef {Map<string, string | number | null>} Row By heading. */

const MARKS = "Marks";

/** @type {(label: string, code: string) => string} */
const heading = (label, code) => (code ? `${label} (${unit(code)})` : label);

/** @type {(value: number | string | null | undefined, code: string) => string | number | null} */
function cell(value, code) {
  if (typeof value !== "number") return value ?? null;
  return reading(value, code) === "T" ? "T" : Number(number(value).replace("−", "-").replaceAll(",", ""));
}

/** @type {(station: Station, range: Context["range"], context: Context) => Promise<Series[]>} In halves, where the node would thin them. */
async function allReports(station, range, context) {
  /** @type {Series} */
  const series = await ask(
    "pages/series",
    { ...seriesParams(station, range, context.units), partial: "deny" },
    context.signal,
  );
  if (!series.spacing) return [series];
  if (range.from >= range.to) throw new Error("One second has too many reports for this file; use the Data page.");
  const middle = Math.floor((range.from + range.to) / 2);
  return [
    ...(await allReports(station, { ...range, to: middle }, context)),
    ...(await allReports(station, { ...range, from: middle + 1 }, context)),
  ];
}

/** @type {(series: Series, zone: Context["zone"]) => Row[]} A value that is flagged bad is left out, and named among the marks. */
function reportRows({ time, columns }, zone) {
  const rows = time.map(
    (instant) =>
      /** @type {Row} */ (
        new Map([
          [
            `Time (${zone.label})`,
            localTime(instant, zone) + (instant % 60 ? `:${String(((instant % 60) + 60) % 60).padStart(2, "0")}` : ""),
          ],
        ])
      ),
  );
  for (const column of columns) {
    const label = columnLabel(column);
    rows.forEach((row, i) => row.set(heading(label, column.unit), cell(column.values[i], column.unit)));
    for (const mark of MARK_NAMES) {
      const marked = column[mark] ?? [];
      for (const i of marked) rows[i].set(MARKS, [rows[i].get(MARKS), `${label}: ${mark}`].filter(Boolean).join("; "));
    }
  }
  return rows;
}

/** @type {(station: Station, every: string, context: Context) => Promise<Row[]>} */
async function periodRows(station, every, context) {
  /** @type {Context["peers"]} */
  const peers = [];
  const periods = await statistics(station, { ...context, peers }, aggregation(station, every));
  if (peers.length) throw new Error(`The cluster ${peers[0].cluster} did not return all rows; try again later.`);
  const labels = [...new Set(periods.map(({ period }) => period))].sort();
  const rows = new Map(
    labels.map((label) => [label, /** @type {Row} */ (new Map([[`Period (${every}, ${context.zone.label})`, label]]))]),
  );
  for (const [name, series] of bySeries(periods)) {
    for (const { period, stat, coverage, unit: code } of series) {
      for (const one of periodStatistics(name))
        rows.get(period)?.set(heading(`${seriesLabel(name)}, ${one}`, code), cell(stat[one], code));
      rows.get(period)?.set(`${seriesLabel(name)}, coverage (%)`, wholePercent(coverage));
    }
  }
  return [...rows.values()];
}

/** @type {(station: Station, context: Context) => Promise<(string | number | null | undefined)[][]>} With the headings. */
export async function tableRows(station, context) {
  const every = resolution(context.range);
  const rows = every
    ? await periodRows(station, every, context)
    : (await allReports(station, context.range, context)).flatMap((series) => reportRows(series, context.zone));
  if (!rows.length) throw new Error("There are no data in this range.");
  const names = new Set(rows.flatMap((row) => [...row.keys()]));
  const headings = names.delete(MARKS) ? [...names, MARKS] : [...names];
  return [headings, ...rows.map((row) => headings.map((name) => row.get(name)))];
}
