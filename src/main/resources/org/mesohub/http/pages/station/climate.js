/** Daily temperature extremes against the station's own normals and records. */

import { chart, coverageTrace, periodPoints } from "../plot/chart.js";
import { periodColumns } from "../plot/columns.js";
import { periodSpans, seriesMeasurand } from "../plot/marks.js";
import {
  COVERAGE_MIN,
  bySeries,
  coverageOf,
  mainSeries,
  records,
  request,
  statistics,
  sum,
  withoutNormal,
} from "../common/statistics.js";
import { emptyState, figures, note, percent, quantity } from "../common/widgets.js";

/** @typedef {import("../common/statistics.js").Period} Period */
/** @typedef {import("../plot/chart.js").Trace} Trace */

const ID = "daily_temperature";

/**
 * By date, such as `06-02`: the normal low and high as `min` and `max`, and the records of all years.
 * @type {(station: import("../common/search.js").Station, variable: string, context: import("./view.js").Context) => Promise<Map<string, Period["stat"]>>}
 */
async function normalsOf(station, variable, context) {
  if (!station.basePeriod) return new Map();
  const { zone, units } = context;
  const params = {
    station: station.key,
    index: "TN,TX",
    every: "day",
    normals: "true",
    "base-period": station.basePeriod,
    zone: zone.id,
    units,
  };
  const [normals, all] = await Promise.all([
    request("indices.json", params, context),
    statistics(station, context, { var: ID, stat: "min,max", normals: "true", from: "", to: "" }),
  ]);
  const byDate = new Map(records(normals).map((row) => [row.period, row]));
  return new Map(
    all
      .filter((one) => one.variable === variable)
      .map(({ period, stat: { record_min, record_max } }) => [
        period,
        { record_min, record_max, min: byDate.get(period)?.TN ?? undefined, max: byDate.get(period)?.TX ?? undefined },
      ]),
  );
}

/** @type {import("./view.js").StationView} */
export async function climate(station, context) {
  const periods = await statistics(station, context, { var: ID, stat: "min,max,count" });
  const days = bySeries(periods).get(ID) ?? mainSeries(periods, ID);
  if (!days.some(({ stat }) => "min" in stat || "max" in stat)) {
    const text = "No daily highs or lows in this range. Table has monthly values, daily means and single readings.";
    return { elements: [emptyState(text)] };
  }
  const [{ variable, unit }] = days;
  const normals = await normalsOf(station, variable, context);
  const normalOf = (/** @type {Period} */ day) => normals.get(day.period.slice(5));
  const years = station.basePeriod?.replace("-", "–");
  const hasNormals = days.some((day) => normalOf(day)?.max !== undefined);

  /** @type {[isKnown: unknown, string, Trace["style"], colour: string, (day: Period) => number | undefined][]} */
  const all = [
    [true, "High", "line", "--warm", ({ stat }) => stat.max],
    [true, "Low", "line", "--cool", ({ stat }) => stat.min],
    [hasNormals, "Normal low", "low", "--wind", (day) => normalOf(day)?.min],
    [hasNormals, "Normal high", "high", "--wind", (day) => normalOf(day)?.max],
    [years, "Record low", "low", "--silent", (day) => normalOf(day)?.record_min],
    [years, "Record high", "high", "--silent", (day) => normalOf(day)?.record_max],
  ];
  const lines = all.filter(([isKnown]) => isKnown);
  const traces = [
    ...lines.map(([, label, style, colour, value]) => ({
      label,
      style,
      colour,
      points: periodPoints(days, value, context.range),
    })),
    coverageTrace(days, context.range),
  ];
  const source = days[0].basis?.split(" ")[0].replace(/_(min|max)imum/, "") ?? "air_temperature";
  const thermometer = seriesMeasurand(station, { variable: source, unit });
  const spans = periodSpans(days, thermometer, context);
  const { figure, coverage } = periodColumns(station, days, context);
  const columns = [
    ...lines.map(([, label, , , value]) => figure(label, unit, value)),
    coverage(thermometer.label, spans),
  ];
  const elements = [
    figures([
      extreme("Highest", days, "max"),
      extreme("Lowest", days, "min"),
      departure(days, normalOf),
      ["Coverage", percent(coverageOf(days, context.range))],
    ]),
    chart(
      {
        title: `${thermometer.label}: daily extremes`,
        unit,
        height: 240,
        traces,
        series: [days],
        measurands: [thermometer],
        spans,
      },
      context,
    ),
    note(
      hasNormals
        ? `Normals (green) are unsmoothed means of ${years} at this station, without incomplete days. They are not official.`
        : `No normals: ${withoutNormal(station)}.`,
      Boolean(years) && "Records (grey) are of all years.",
      days.some(({ basis }) => /_(min|max)imum/.test(basis ?? ""))
        ? "Highs and lows include the extremes that the station reports."
        : "Highs and lows are those of the samples, and can miss a peak between two.",
      `Orange on the axis: under ${percent(COVERAGE_MIN)} coverage.`,
    ),
  ];
  return { elements, sheet: { rows: "day", columns } };
}

/** @type {(label: string, days: Period[], name: "min" | "max") => string[]} */
function extreme(label, days, name) {
  const [day] = days
    .filter(({ stat }) => name in stat)
    .sort((a, b) => (a.stat[name] - b.stat[name]) * (name === "min" ? 1 : -1));
  return day
    ? [
        label,
        quantity(day.stat[name], day.unit),
        day.period + (day.basis?.includes("incomplete") ? ", incomplete" : ""),
      ]
    : [label, "–"];
}

/**
 * The mean departure of (high + low) / 2 from its normal, over the days that have a mean.
 * @type {(days: Period[], normalOf: (day: Period) => Period["stat"] | undefined) => string[]}
 */
function departure(days, normalOf) {
  const middle = (/** @type {Period["stat"] | undefined} */ stat) => (stat ? (stat.min + stat.max) / 2 : NaN);
  const values = days
    .filter(({ basis }) => !basis?.includes("incomplete") || basis.includes("sparse_samples"))
    .map((day) => middle(day.stat) - middle(normalOf(day)))
    .filter(Number.isFinite);
  if (!values.length) return ["Departure", "–"];
  const mean = sum(values) / values.length;
  return ["Departure", (mean > 0 ? "+" : "") + quantity(mean, days[0].unit), `over ${values.length} days`];
}
