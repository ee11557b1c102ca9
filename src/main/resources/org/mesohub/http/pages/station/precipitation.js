/** Precipitation totals and their accumulation. */

import { amounts, rainColumns } from "../charts/rain.js";
import { chart, coverageTrace, periodPoints } from "../plot/chart.js";
import { periodSpans, seriesMeasurand } from "../plot/marks.js";
import { columnText } from "../common/notices.js";
import { daysIn } from "../common/range.js";
import { COVERAGE_MIN, TOTAL_COVERAGE_MIN, coverageOf } from "../common/statistics.js";
import { emptyState, figures, note, percent, quantity } from "../common/widgets.js";
import { count } from "../common/words.js";

const DAILY_DAYS_MAX = 370;

/** @type {import("./view.js").StationView} */
export async function precipitation(station, context) {
  const { range } = context;
  const every = daysIn(range) > DAILY_DAYS_MAX ? "month" : "day";
  const series = await amounts(station, context, every);
  if (!series.length)
    return { elements: [emptyState("No precipitation reports in this range. That does not mean it was dry.")] };

  const [{ unit }] = series;
  const coverage = coverageOf(series, range);
  const wet = series.filter(({ stat }) => stat.sum > 0).sort((a, b) => b.stat.sum - a.stat.sum);
  const traceOnly = series.filter(({ stat }) => stat.trace).length;
  const bases = new Set(series.flatMap(({ basis }) => basis?.split(" ") ?? []));
  const total = series[series.length - 1].stat.accumulated;
  const accumulated = periodPoints(series, ({ stat }) => stat.accumulated, range);
  const gauge = seriesMeasurand(station, series[0]);
  const common = {
    unit,
    fromZero: true,
    series: [series],
    measurands: [gauge],
    spans: periodSpans(series, gauge, context),
  };
  const elements = [
    figures([
      ["Total", !total && traceOnly ? "Trace" : quantity(total, unit), coverage < 1 ? "incomplete" : ""],
      [
        `Wettest ${every}`,
        quantity(wet[0]?.stat.sum, unit),
        wet[0] && wet[0].period + (wet[0].coverage < TOTAL_COVERAGE_MIN ? ", incomplete" : ""),
      ],
      [
        `Wet ${every}s`,
        `${count(wet.length)} of ${count(series.length)}`,
        traceOnly ? `${count(traceOnly)} more with a trace` : "",
      ],
      ["Coverage", percent(coverage)],
    ]),
    chart(
      {
        ...common,
        title: `Total per ${every}`,
        height: 160,
        traces: [
          {
            label: "Total",
            style: "bars",
            colour: "--cool",
            points: periodPoints(series, ({ stat }) => stat.sum, range),
          },
          coverageTrace(series, range),
        ],
      },
      context,
    ),
    chart(
      {
        ...common,
        title: "Accumulated",
        traces: [{ label: "Since the start", style: "line", colour: "--wind", points: accumulated }],
      },
      context,
    ),
    note(
      `Orange on the axis: under ${percent(COVERAGE_MIN)} coverage, so unknown rather than dry. Overlapping reports count once. Based on ${[
        ...bases,
      ]
        .map((name) =>
          columnText(name)
            .replace(/(\d)([a-z])/, "$1 $2")
            .replaceAll("_", " "),
        )
        .join(", ")}.`,
    ),
  ];
  return { elements, sheet: { rows: every, columns: rainColumns(station, series, every, context) } };
}
