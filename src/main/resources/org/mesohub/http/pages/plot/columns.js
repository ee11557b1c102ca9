/** Reports and statistics as the columns of a sheet. */

import { MARK_NAMES } from "./marks.js";
import { nameOf } from "../common/names.js";
import { columnLabel, isInRange } from "../common/series.js";
import { wholePercent } from "../common/widgets.js";
import { TRACE } from "../common/words.js";

/** @typedef {import("./sheet.js").Column} Column */
/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../common/series.js").Series} Series */
/** @typedef {import("../common/statistics.js").Period} Period */
/** @typedef {Pick<import("../station/view.js").Context, "stations" | "range">} Context */

/** @type {Record<string, string>} */
const STATISTICS = { min: "lowest", mean: "mean", max: "highest", sum: "total" };

/** @type {(station: Station, context: Context) => string} */
export const ownerOf = (station, { stations }) => (stations.length > 1 ? nameOf(station, stations) : "");

/** @type {(station: Station, series: Series, column: Series["columns"][0], context: Context) => Column} */
export function reportColumn(station, { time }, column, context) {
  const bad = new Map(column.bad?.map((row, i) => [row, column.badValues[i]]));
  const marked = MARK_NAMES.map((mark) => new Set(column[mark]));
  const cells = new Map();
  column.values.forEach((value, row) => {
    if ((value === null && !bad.has(row)) || !isInRange(time[row], column, context.range)) return;
    cells.set(time[row], { value, bad: bad.get(row), marks: MARK_NAMES.filter((_, i) => marked[i].has(row)) });
  });
  return { station: ownerOf(station, context), label: columnLabel(column), unit: column.unit, cells };
}

/**
 * Makes the columns of one series of periods.
 * @param {Station} station
 * @param {Period[]} periods
 * @param {Context} context
 * @param {(period: Period) => import("./sheet.js").Key} [keyOf]
 */
export function periodColumns(station, periods, context, keyOf = ({ period }) => period) {
  /** @type {(label: string, unit: string, cell: (period: Period) => import("./sheet.js").Cell) => Column} */
  const column = (label, unit, cell) => ({
    station: ownerOf(station, context),
    label,
    unit,
    cells: new Map(periods.map((period) => [keyOf(period), cell(period)])),
  });
  return {
    /** @type {(label: string, unit: string, value: (period: Period) => number | undefined) => Column} */
    figure: (label, unit, value) => column(label, unit, (period) => ({ value: value(period) })),

    /** @type {(label: string, names: string[]) => Column[]} Such as `min` and `max`. */
    statistics: (label, names) =>
      names.map((name) =>
        column(`${label}, ${STATISTICS[name]}`, periods[0].unit, ({ stat }) => ({
          value: name === "sum" && stat.trace ? TRACE : stat[name],
        })),
      ),

    /** @type {(label: string, spans?: import("./marks.js").Span[]) => Column} It has the marks of each period. */
    coverage: (label, spans = []) =>
      column(`${label}, coverage`, "%", ({ coverage, start, end }) => ({
        value: wholePercent(coverage),
        marks: MARK_NAMES.filter((mark) =>
          spans.some((span) => span.mark === mark && span.from < end && span.to >= start),
        ).map((mark) => `${mark} values`),
      })),
  };
}
