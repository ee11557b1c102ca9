/** The meteogram: reports over a short range, means with min–max bands over a long one. */

import { chart, coverageTrace, periodPoints } from "./chart.js";
import { measurand, periodSpans, rowSpans, seriesMeasurand, withOthers } from "./marks.js";
import { resolution } from "../common/range.js";
import {
  PRECIPITATION,
  columnLabel,
  companion,
  gapSeconds,
  isInRange,
  mainColumn,
  numberCount,
  numericRows,
  reports,
  sameSensor,
} from "../common/series.js";
import { may } from "../common/session.js";
import {
  COVERAGE_MIN,
  OF_SUMMARY,
  bySeries,
  coverageOf,
  dailyExtremes,
  isPrecipitation,
  isSeriesOf,
  mainSeries,
  statistics,
  sum,
} from "../common/statistics.js";
import { qualityNotes, seriesLabel } from "./table.js";
import { emptyState, note, percent, quantity } from "../common/widgets.js";
import { variable } from "../common/words.js";

/** @typedef {import("./chart.js").Trace} Trace */
/** @typedef {import("../common/series.js").Series} Series */
/** @typedef {import("../common/series.js").Column} Column */
/** @typedef {import("../common/statistics.js").Period} Period */
/** @typedef {import("../station/view.js").Context} Context */
/** @typedef {{title: string, ids: string[], colours: string[], height?: number, fromZero?: boolean, bars?: boolean}} Panel */

/** Not in the dictionary, so it is requested only for a station that lists it. */
const BATTERY = "battery_voltage";

/** @type {Panel[]} Each shows as many of its variables as it has colours. */
const PANELS = [
  { height: 170, colours: ["--warm", "--cool"], ids: ["air_temperature", "dew_point_temperature"] },
  {
    title: "Reported extremes",
    colours: ["--warm", "--cool"],
    ids: ["air_temperature_maximum", "air_temperature_minimum"],
  },
  {
    title: "Wind",
    height: 160,
    fromZero: true,
    colours: ["--wind", "--gust"],
    ids: ["wind_speed", "wind_speed_of_gust"],
  },
  {
    title: "Pressure",
    colours: ["--ink"],
    ids: ["air_pressure_at_mean_sea_level", "altimeter_setting", "surface_air_pressure"],
  },
  {
    fromZero: true,
    bars: true,
    colours: ["--cool"],
    ids: [
      "precipitation",
      PRECIPITATION,
      "precipitation_since_local_midnight",
      "precipitation_since_0000_utc",
      "precipitation_gauge_total",
    ],
  },
  { colours: ["--cool"], ids: ["relative_humidity"] },
  {
    fromZero: true,
    colours: ["--sun"],
    ids: [
      "surface_downwelling_shortwave_flux_in_air",
      "surface_direct_downwelling_shortwave_flux_in_air",
      "surface_diffuse_downwelling_shortwave_flux_in_air",
    ],
  },
  { fromZero: true, colours: ["--cool"], ids: ["surface_snow_thickness"] },
  { colours: ["--gust"], ids: ["soil_temperature"] },
  { title: "Battery", colours: ["--wind"], ids: [BATTERY] },
].map((panel) => ({ ...panel, title: panel.title ?? variable(panel.ids[0]) }));

/** @type {(context: import("../station/view.js").Context) => string} */
export const dragHint = ({ stations }) =>
  `Drag across a chart to zoom${stations.some(({ network }) => may("curate", network)) ? ", or to flag or adjust its values" : ""}.`;

/** @param {string} id */
export const hasPanel = (id) => PANELS.some(({ ids }) => ids.includes(id));

const NOTHING = "Nothing to plot in this range. Try All, or look at Table and Availability.";

/**
 * The /stats parameters of a station's aggregated meteogram.
 * @type {(station: {variables: string[]}, every: string) => Record<string, string>}
 */
export function aggregation({ variables }, every) {
  const ids = PANELS.flatMap((panel) => (panel.bars ? [] : panel.ids)).filter(
    (id) => id === "air_temperature" || (!variables.length && id !== BATTERY) || variables.includes(id),
  );
  const totals = variables.some(isPrecipitation);
  return {
    every,
    var: [...ids, ...ids.flatMap((id) => dailyExtremes(id, variables)), ...(totals ? ["precipitation"] : [])].join(),
    stat: `min,mean,max,count${totals ? ",sum,trace" : ""}`,
  };
}

/** @type {(context: Context) => Promise<HTMLElement[]>} */
export function meteogram(context) {
  const every = resolution(context.range);
  return every ? aggregated(context, every) : reported(context);
}

/**
 * What a panel draws. Two stations are compared in one variable, if possible one that both have.
 * @template T
 * @param {Panel} panel
 * @param {Pick<Context, "stations">} context
 * @param {(station: number, id: string) => T | undefined} find
 */
function select({ ids, colours }, { stations }, find) {
  const found = ids.map((id, i) =>
    stations.flatMap(({ id: name }, station) => {
      const data = find(station, id);
      return data
        ? [
            {
              id,
              data,
              station,
              prefix: stations.length > 1 ? `${name} ` : "",
              colour: station ? "--other" : (colours[i] ?? colours[0]),
            },
          ]
        : [];
    }),
  );
  return found
    .sort((a, b) => b.length - a.length)
    .slice(0, stations.length > 1 ? 1 : colours.length)
    .flat();
}

/**
 * The charts of the reports of each station.
 * @param {Series[]} all
 * @param {import("./chart.js").Context} context
 * @param {string} [total] the remark of the precipitation chart
 */
export function reportCharts(all, context, total) {
  return PANELS.flatMap((panel) => {
    const lines = select(panel, context, (station, id) => mainColumn(all[station], id));
    if (!lines.length) return [];
    const drawn = lines.map((line) => ({
      ...line,
      label: columnLabel(line.data),
      style: /** @type {Trace["style"]} */ (
        !panel.bars || line.station ? "line" : line.id === PRECIPITATION ? "bars" : "steps"
      ),
    }));
    const [first] = drawn;
    const direction =
      first.id.startsWith("wind_speed") && companion(all[first.station], first.data, "wind_from_direction");
    if (direction) drawn.push({ ...first, data: direction, label: "From", colour: "--muted", style: "direction" });
    return [
      chart(
        {
          ...panel,
          unit: first.data.unit,
          remark: panel.bars ? total : "",
          traces: drawn.map(({ data, station, prefix, label, colour, style }) => ({
            label: prefix + label,
            colour,
            style,
            ...plotted(all[station], data, context.range),
          })),
          measurands: withOthers(
            drawn.map(({ data, station }) => measurand(context.stations[station], data, data.unit)),
            all.flatMap(({ columns }, station) =>
              columns
                .filter((one) => panel.ids.includes(one.variable) && numberCount(one))
                .map((one) => measurand(context.stations[station], one, one.unit)),
            ),
          ),
          spans: drawn.flatMap(({ data, station, prefix }) => rowSpans(all[station], data, prefix + columnLabel(data))),
        },
        context,
      ),
    ];
  });
}

/**
 * The precipitation of the range by the rules of /stats, since reports may overlap or accumulate.
 * @type {(context: Context) => Promise<string>}
 */
async function totalRemark(context) {
  const {
    stations: [station],
    range,
  } = context;
  if (!station.variables.some(isPrecipitation)) return "";
  const [total] = mainSeries(
    await statistics(station, context, { var: "precipitation", stat: "sum,count", every: "all" }),
    "precipitation",
  );
  if (total?.stat.sum === undefined) return "no total";
  const coverage = coverageOf([total], range);
  return `total ${quantity(total.stat.sum, total.unit)}${context.stations.length > 1 ? ` at ${station.id}` : ""}${coverage < 0.995 ? `, coverage ${percent(coverage)}` : ""}`;
}

/** @type {(context: Context) => Promise<HTMLElement[]>} */
async function reported(context) {
  const [total, ...all] = await Promise.all([
    totalRemark(context),
    ...context.stations.map((station) => reports(station, context)),
  ]);
  const charts = reportCharts(all, context, total);
  return [
    ...(charts.length
      ? [
          ...absent(
            context,
            all.map(({ time }) => time),
          ),
          ...charts,
          note(dragHint(context)),
        ]
      : [emptyState(NOTHING)]),
    ...all.flatMap((series, i) =>
      qualityNotes(series, context.zone, all.length > 1 ? `${context.stations[i].id}: ` : ""),
    ),
  ];
}

/** @type {(context: Context, rows: unknown[][]) => HTMLElement[]} */
const absent = ({ stations }, rows) =>
  stations.filter((_, i) => !rows[i].length).map(({ key }) => note(`${key} has no data in this range.`));

/**
 * The line breaks at gaps, and at values that are flagged as bad.
 * @type {(series: Series, column: Column) => Trace["points"]}
 */
function reportPoints(series, column) {
  const { time } = series;
  const gap = gapSeconds(series, column);
  const rows = [...numericRows(column), ...(column.bad ?? [])].sort((a, b) => a - b);
  /** @type {Trace["points"]} */
  const points = [];
  rows.forEach((row, i) => {
    points.push([time[row], /** @type {number | null} */ (column.values[row])]);
    const step = time[rows[i + 1]] - time[row];
    if (step > gap) points.push([time[row] + step / 2, null]);
  });
  return points;
}

/**
 * The points and symbols of a column.
 * @type {(series: Series, column: Column, range: Context["range"]) => Pick<Trace, "points" | "corrected" | "omitted">}
 */
export function plotted(series, column, range) {
  const { time, corrections } = series;
  /** @type {<P extends [number, number | null]>(points: P[]) => P[]} */
  const inRange = (points) => points.filter(([at]) => isInRange(at, column, range));
  return {
    points: inRange(reportPoints(series, column)),
    corrected: inRange(
      corrections
        .filter((one) => one.variable === column.variable && sameSensor(one, column) && typeof one.was === "number")
        .map((one) => [one.time, Number(one.was)]),
    ),
    omitted: inRange(
      column.bad?.flatMap((row, i) =>
        column.badValues[i] === null ? [] : [[time[row], Number(column.badValues[i])]],
      ) ?? [],
    ),
  };
}

/** @type {(context: Context, every: string) => Promise<HTMLElement[]>} */
async function aggregated(context, every) {
  const { stations, range } = context;
  const all = await Promise.all(stations.map((station) => statistics(station, context, aggregation(station, every))));
  let shown = 0;
  const charts = PANELS.flatMap((panel) => {
    const lines = select(panel, context, (station, id) =>
      [mainSeries(all[station], id)].find((series) => series.length),
    );
    if (!lines.length) return [];
    shown += lines.length;
    const traces = lines.flatMap(({ id, data, station, prefix, colour }) => {
      /** @type {(label: string, style: Trace["style"], name: string) => Trace} */
      const trace = (label, style, name) => ({
        label,
        style,
        colour,
        points: periodPoints(data, ({ stat }) => stat[name], range),
      });
      const label = prefix + seriesLabel(data[0].variable);
      if (panel.bars) return [trace(`${prefix}Total`, station ? "line" : "bars", "sum")];
      if (id === "wind_speed_of_gust") return [trace(`${label}, highest`, "line", "max")];
      return [trace(label, "line", "mean"), trace("lowest", "low", "min"), trace("highest", "high", "max")];
    });
    const main = lines.filter(({ id }) => id === lines[0].id);
    const total = panel.bars
      ? `total ${main.map(({ data }) => quantity(sum(data.map(({ stat }) => stat.sum ?? 0)), data[0].unit)).join(", ")}, `
      : "";
    const remark = `${total}coverage ${main.map(({ prefix, data }) => percent(coverageOf(data, range)) + (prefix && ` at ${prefix.trim()}`)).join(", ")}`;
    const coverages = main.map(({ prefix, data }) => ({ ...coverageTrace(data, range), label: `${prefix}Coverage` }));
    const measurands = lines.map(({ data, station }) => seriesMeasurand(stations[station], data[0]));
    const spans = lines.flatMap(({ data }, i) => periodSpans(data, measurands[i], context));
    const [{ station, level, sensor }] = measurands;
    if (lines[0].id === "wind_speed" && station.variables.includes("wind_from_direction"))
      measurands.push(
        measurand(station, { variable: "wind_from_direction", level: level ?? "", sensor: sensor ?? 0 }, "deg"),
      );
    const offered = all.flatMap((periods, i) =>
      [...bySeries(periods)]
        .filter(([name]) => panel.ids.some((id) => isSeriesOf(name, id)))
        .map(([, [period]]) => seriesMeasurand(stations[i], period)),
    );
    return [
      chart(
        {
          ...panel,
          remark,
          measurands: withOthers(measurands, offered),
          spans,
          unit: main[0].data[0].unit,
          traces: [...traces, ...coverages],
          series: main.map(({ data }) => data),
        },
        context,
      ),
    ];
  });
  if (!charts.length) return [emptyState(NOTHING)];
  return [
    note(`Mean and min–max band of each ${every}. Orange on the axis: under ${percent(COVERAGE_MIN)} coverage.`),
    ...absent(context, all),
    ...charts,
    note(
      dragHint(context),
      OF_SUMMARY,
      "Values that failed a quality check or are flagged bad are omitted.",
      !context.edits && "Unless you sign in, flags are marked only in ranges of up to 31 days.",
      all.flatMap((periods) => [...bySeries(periods)]).length > shown && "Table has further series.",
    ),
  ];
}
