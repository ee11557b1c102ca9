/** Rain at several stations, as the amounts that /stats makes of any kind of gauge. */

import { chart, periodPoints } from "../plot/chart.js";
import { colourAt, figureTable, memoized } from "./lines.js";
import { periodColumns } from "../plot/columns.js";
import { nameOf } from "../common/names.js";
import { periodSpans, seriesMeasurand } from "../plot/marks.js";
import { daysIn } from "../common/range.js";
import { PRECIPITATION } from "../common/series.js";
import { COVERAGE_MIN, coverageOf, mainSeries, statistics, sum } from "../common/statistics.js";
import { localTime, offsetNearChange } from "../common/time.js";
import { note, percent, quantity } from "../common/widgets.js";
import { variable } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../station/view.js").Context} Context */
/** @typedef {import("../common/statistics.js").Period} Period */

export const GAUGES = [
  PRECIPITATION,
  "precipitation_since_local_midnight",
  "precipitation_since_0000_utc",
  "precipitation_gauge_total",
];

/** The longest range of each period, in days. */
const STEPS = { hour: 10, day: 370, month: Infinity };

/** The share of a total that its periods must show; a daily gauge has no hours. */
const SHOWN_MIN = 0.9;

/** @type {(station: Station, context: Context, every: string) => Promise<Period[]>} Each with what has `accumulated` by its end. */
export async function amounts(station, context, every) {
  const rows = await statistics(station, context, { var: "precipitation", stat: "sum,trace,count", every });
  let accumulated = 0;
  return mainSeries(rows, "precipitation")
    .filter(({ stat }) => "sum" in stat)
    .map((row) => ({
      ...row,
      period: every === "hour" ? hourText(row, context.zone) : row.period,
      stat: { ...row.stat, accumulated: (accumulated += row.stat.sum) },
    }));
}

/** @type {(hour: Period, zone: Context["zone"]) => string} */
const hourText = ({ start, end }, zone) =>
  `${localTime(start, zone)}–${localTime(end, zone).slice(11)}${offsetNearChange(end, zone)}`;

/** @type {(station: Station, periods: Period[], every: string, context: Context) => import("../plot/sheet.js").Column[]} Of `amounts`. */
export function rainColumns(station, periods, every, context) {
  if (!periods.length) return [];
  const label = variable(PRECIPITATION);
  const columns = periodColumns(station, periods, context, ({ period, end }) => (every === "hour" ? end : period));
  return [
    ...columns.statistics(label, ["sum"]),
    columns.figure(`${label}, accumulated`, periods[0].unit, ({ stat }) => stat.accumulated),
    columns.coverage(label, periodSpans(periods, seriesMeasurand(station, periods[0]), context)),
  ];
}

/** @type {(periods: Period[], total: Period | undefined) => boolean} */
const accountFor = (periods, total) =>
  !total || (periods.length > 0 && sum(periods.map(({ stat }) => stat.sum)) >= SHOWN_MIN * total.stat.sum);

/** @type {(period: Period) => boolean} Whether a step of the gauge may be rain or a fault. */
const isDoubtful = ({ basis }) => Boolean(basis?.split(" ").includes("doubtful"));

/** @type {(periods: Period[], total: Period | undefined, context: Context) => import("./lines.js").Row["cells"]} */
function keyFigures(periods, total, { range }) {
  if (!total) return "No rain reports in this period. That does not mean it was dry.";
  const coverage = coverageOf([total], range);
  const [wettest] = periods.filter(({ stat }) => stat.sum > 0).sort((a, b) => b.stat.sum - a.stat.sum);
  return [
    [
      total.stat.trace ? "Trace" : quantity(total.stat.sum, total.unit),
      [coverage < 1 && "incomplete", isDoubtful(total) && "doubtful"].filter(Boolean).join(", "),
    ],
    [quantity(wettest?.stat.sum, total.unit), wettest?.period],
    [percent(coverage)],
  ];
}

/** @type {(all: Period[][], every: string, context: Context) => HTMLElement[]} */
function rainCharts(all, every, context) {
  const { stations, range } = context;
  const unit = all.flat()[0]?.unit;
  const lines = stations.map((station, i) => {
    const gauge = seriesMeasurand(station, all[i][0] ?? { variable: "precipitation", unit });
    return { periods: all[i], gauge, label: nameOf(station, stations), colour: colourAt(i) };
  });
  const drawn = lines.filter(({ periods }) => periods.length);
  if (!drawn.length) return [];
  const spans = lines.flatMap(({ periods, gauge, label }) => periodSpans(periods, { ...gauge, label }, context));
  const common = {
    unit,
    spans,
    fromZero: true,
    height: 220,
    series: drawn.map(({ periods }) => periods),
    measurands: drawn.map(({ gauge }) => gauge),
  };
  /** @type {import("../plot/chart.js").Trace[]} */
  const each = drawn.map(({ periods, label, colour }) => ({
    label,
    colour,
    style: drawn.length > 1 ? "line" : "bars",
    points: periodPoints(periods, ({ stat }) => stat.sum, range),
  }));
  /** @type {import("../plot/chart.js").Trace[]} */
  const running = drawn.map(({ periods, label, colour }) => ({
    label,
    colour,
    style: "line",
    points: periodPoints(periods, ({ stat }) => stat.accumulated, range),
  }));
  return [
    chart({ ...common, title: `${variable(PRECIPITATION)} per ${every}`, traces: each }, context),
    chart({ ...common, title: "Accumulated", traces: running }, context),
  ];
}

/** @type {(context: Context) => import("./lines.js").View} */
export function rainView(context) {
  // A range that ends with a report would otherwise have one second of a further hour.
  const whole = { ...context, range: { ...context.range, to: context.range.to - Number(context.range.to % 60 === 0) } };
  const totalOf = memoized(async (station) => (await amounts(station, whole, "all")).at(0));

  async function render() {
    const { stations, range } = context;
    const totals = await Promise.all(stations.map(totalOf));
    const steps = Object.entries(STEPS)
      .filter(([, daysMax]) => daysIn(range) <= daysMax)
      .map(([name]) => name);
    const load = (/** @type {string} */ step) => Promise.all(stations.map((station) => amounts(station, whole, step)));
    let [every] = steps;
    let all = await load(every);
    const isShown = () => all.every((periods, i) => accountFor(periods, totals[i]));
    if (!isShown() && every === "hour") all = await load((every = "day"));
    const rows = stations.map((station, i) => ({
      station,
      colour: colourAt(i),
      cells: keyFigures(all[i], totals[i], whole),
    }));
    const doubtful = [
      ...new Set(
        all
          .flat()
          .filter(isDoubtful)
          .map(({ period }) => period),
      ),
    ];
    const remarks = note(
      doubtful.length > 0 && `A step of the gauge may be rain or a fault: ${doubtful.join(", ")}.`,
      `Orange on the axis: a station has under ${percent(COVERAGE_MIN)} coverage, so its rain is unknown rather than zero.`,
      !isShown() && `Rain that was measured over more than a ${every} is in the totals, but not in the charts.`,
    );
    return {
      sheet: { rows: every, columns: stations.flatMap((station, i) => rainColumns(station, all[i], every, context)) },
      elements: [
        ...rainCharts(all, every, context),
        figureTable(["Total", `Wettest ${every}`, "Coverage"], rows, context),
        remarks,
      ],
    };
  }

  return { inputs: GAUGES, hasValues: async (station) => Boolean(await totalOf(station)), render };
}
