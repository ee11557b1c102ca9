/** The Table tab: what the meteogram draws, and the sensors that it leaves out. */

import { otherLines } from "./others.js";
import { periodColumns, reportColumn } from "../plot/columns.js";
import { periodSpans, seriesMeasurand } from "../plot/marks.js";
import { aggregation } from "../plot/meteogram.js";
import { resolution } from "../common/range.js";
import { reports } from "../common/series.js";
import { OF_SUMMARY, bySeries, isSeriesOf, statistics } from "../common/statistics.js";
import { qualityNotes, seriesLabel, sheetTable } from "../plot/table.js";
import { note } from "../common/widgets.js";
import { variableRank } from "../common/words.js";

/** @typedef {import("./view.js").Context} Context */
/** @typedef {import("./view.js").Rendered} Rendered */

/** Lists the marks of a row for programs; a sheet has them with each cell. */
const FAILED_CHECKS = "failed_checks";

/** @type {(column: {variable: string}) => number} The direction of the wind stands beside its speed. */
const rank = ({ variable }) => variableRank(variable === "wind_from_direction" ? "wind_speed" : variable);

/** @type {(context: Context) => Promise<Rendered>} */
async function reportTable(context) {
  const { stations, zone } = context;
  const all = await Promise.all(stations.map((station) => reports(station, context)));
  const columns = all.flatMap((series, i) =>
    series.columns
      .filter(({ variable }) => variable !== FAILED_CHECKS)
      .sort((a, b) => rank(a) - rank(b) || a.variable.localeCompare(b.variable) || a.sensor - b.sensor)
      .map((column) => reportColumn(stations[i], series, column, context)),
  );
  const sheet = { rows: "time", columns: columns.filter(({ cells }) => cells.size) };
  const notes = all.flatMap((series, i) => qualityNotes(series, zone, all.length > 1 ? `${stations[i].id}: ` : ""));
  return { sheet, elements: [sheetTable(sheet, zone), ...notes] };
}

/** @type {(context: Context, every: string) => Promise<Rendered>} */
async function periodTable(context, every) {
  const { stations, zone } = context;
  const [{ drawn }, ...all] = await Promise.all([
    otherLines(context),
    ...stations.map((station) => statistics(station, context, aggregation(station, every))),
  ]);
  const columns = stations.flatMap((station, i) => [
    ...[...bySeries(all[i])].flatMap(([name, periods]) => {
      const { statistics: figures, coverage } = periodColumns(station, periods, context);
      return [
        ...figures(seriesLabel(name), isSeriesOf(name, "precipitation") ? ["sum"] : ["min", "mean", "max"]),
        coverage(seriesLabel(name), periodSpans(periods, seriesMeasurand(station, periods[0]), context)),
      ];
    }),
    ...drawn.flatMap(({ lines }) => lines.filter((line) => line.station === station).flatMap((line) => line.columns())),
  ]);
  const sheet = { rows: every, columns };
  const remark = note(
    `A ${every} without data has no row. Ranges of up to 31 days list every report and variable.`,
    OF_SUMMARY,
  );
  return { sheet, elements: [sheetTable(sheet, zone), remark] };
}

/** @type {(context: Context) => Promise<Rendered>} */
export function table(context) {
  const every = resolution(context.range);
  return every ? periodTable(context, every) : reportTable(context);
}
