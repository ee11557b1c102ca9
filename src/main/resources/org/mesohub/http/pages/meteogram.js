/** The meteogram: reports over a short range, means with min–max bands over a long one. */

import { chart, coverageTrace, periodPoints } from "./chart.js";
import { resolution } from "./range.js";
import { PRECIPITATION, columnLabel, companion, mainColumn, numericRows, reports, sameSensor } from "./series.js";
import { COVERAGE_MIN, bySeries, coverageOf, isPrecipitation, mainSeries, statistics } from "./statistics.js";
import { qualityNotes, seriesLabel } from "./table.js";
import { emptyState, note, percent } from "./widgets.js";

/** @typedef {import("./chart.js").Trace} Trace */
/** @typedef {import("./series.js").Series} Series */
/** @typedef {import("./series.js").Column} Column */
/** @typedef {import("./statistics.js").Period} Period */
/** @typedef {import("./station.js").Context} Context */
/** @typedef {{title: string, ids: string[], colours: string[], height?: number, fromZero?: boolean, bars?: boolean}} Panel */

/** @type {Panel[]} Each shows as many of its variables as it has colours. */
const PANELS = [
  { title: "Temperature", height: 170, colours: ["--warm", "--cool"], ids: ["air_temperature", "dew_point_temperature"] },
  { title: "Reported extremes", colours: ["--warm", "--cool"], ids: ["air_temperature_maximum", "air_temperature_minimum"] },
  { title: "Wind", height: 160, fromZero: true, colours: ["--wind", "--gust"], ids: ["wind_speed", "wind_speed_of_gust"] },
  { title: "Pressure", colours: ["--ink"], ids: ["air_pressure_at_mean_sea_level", "altimeter_setting", "surface_air_pressure"] },
  { title: "Precipitation", fromZero: true, bars: true, colours: ["--cool"], ids: ["precipitation", PRECIPITATION, "precipitation_since_local_midnight", "precipitation_since_0000_utc"] },
  { title: "Relative humidity", colours: ["--cool"], ids: ["relative_humidity"] },
  { title: "Solar radiation", fromZero: true, colours: ["--sun"], ids: ["surface_downwelling_shortwave_flux_in_air", "surface_direct_downwelling_shortwave_flux_in_air", "surface_diffuse_downwelling_shortwave_flux_in_air"] },
];
const NOTHING = "Nothing to plot in this range. Try All, or look at Table and Availability.";

/**
 * The /stats parameters of a station's aggregated meteogram.
 * @type {(station: import("./search.js").Station, every: string) => Record<string, string>}
 */
export function aggregation({ variables }, every) {
  const ids = PANELS.flatMap((panel) => (panel.bars ? [] : panel.ids)).filter((id) => id === "air_temperature" || !variables.length || variables.includes(id));
  const totals = variables.some(isPrecipitation);
  return { every, var: [...ids, ...(totals ? ["precipitation"] : [])].join(), stat: `min,mean,max,count${totals ? ",sum" : ""}` };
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
 * @param {Context} context
 * @param {(station: number, id: string) => T | undefined} find
 */
function select({ ids, colours }, { stations }, find) {
  const found = ids.map((id, i) => stations.flatMap(({ id: name }, station) => {
    const data = find(station, id);
    return data ? [{ id, data, station, prefix: stations.length > 1 ? `${name} ` : "", colour: station ? "--other" : colours[i] ?? colours[0] }] : [];
  }));
  return found.sort((a, b) => b.length - a.length).slice(0, stations.length > 1 ? 1 : colours.length).flat();
}

/** @type {(context: Context) => Promise<HTMLElement[]>} */
async function reported(context) {
  const all = await Promise.all(context.stations.map((station) => reports(station, context)));
  const charts = PANELS.flatMap((panel) => {
    const lines = select(panel, context, (station, id) => mainColumn(all[station], id));
    if (!lines.length) return [];
    /** @type {Trace[]} */
    const traces = lines.map(({ data, station, prefix, colour }) => ({
      label: prefix + columnLabel(data), colour, style: panel.bars && !station ? "bars" : "line", points: reportPoints(all[station], data), ...marks(all[station], data),
    }));
    const [{ id, data, station, prefix }] = lines;
    const direction = id.startsWith("wind_speed") && companion(all[station], data, "wind_from_direction");
    if (direction) traces.push({ label: `${prefix}From`, colour: "--muted", style: "direction", points: reportPoints(all[station], direction) });
    return [chart({ ...panel, unit: data.unit, traces }, context)];
  });
  return [
    ...(charts.length ? [...absent(context, all.map(({ time }) => time)), ...charts] : [emptyState(NOTHING)]),
    ...all.flatMap((series, i) => qualityNotes(series, context.zone, all.length > 1 ? `${context.stations[i].id}: ` : "")),
  ];
}

/** @type {(context: Context, rows: unknown[][]) => HTMLElement[]} */
const absent = ({ stations }, rows) => stations.filter((_, i) => !rows[i].length).map(({ key }) => note(`${key} has no data in this range.`));

/**
 * The line breaks at gaps of three times the usual interval, and of more than an hour.
 * @type {(series: Series, column: Column) => Trace["points"]}
 */
function reportPoints({ time, spacing }, column) {
  const rows = numericRows(column);
  const steps = rows.slice(1).map((row, i) => time[row] - time[rows[i]]);
  const gap = Math.max(3700, spacing, 3 * (steps.toSorted((a, b) => a - b)[steps.length >> 1] ?? 0));
  /** @type {Trace["points"]} */
  const points = [];
  rows.forEach((row, i) => {
    points.push([time[row], Number(column.values[row])]);
    if (steps[i] > gap) points.push([time[row] + steps[i] / 2, null]);
  });
  return points;
}

/** @type {(series: Series, column: Column) => Pick<Trace, "corrected" | "flagged">} */
const marks = ({ time, corrections }, column) => ({
  corrected: corrections.filter((one) => one.variable === column.variable && sameSensor(one, column) && typeof one.was === "number").map((one) => [one.time, Number(one.was)]),
  flagged: column.refused.filter((row) => column.values[row] !== null).map((row) => [time[row], Number(column.values[row])]),
});

/** @type {(context: Context, every: string) => Promise<HTMLElement[]>} */
async function aggregated(context, every) {
  const { stations, range } = context;
  const all = await Promise.all(stations.map((station) => statistics(station, context, aggregation(station, every))));
  let plotted = 0;
  const charts = PANELS.flatMap((panel) => {
    const lines = select(panel, context, (station, id) => [mainSeries(all[station], id)].find((series) => series.length));
    if (!lines.length) return [];
    plotted += lines.length;
    const traces = lines.flatMap(({ id, data, station, prefix, colour }) => {
      /** @type {(label: string, style: Trace["style"], name: string) => Trace} */
      const trace = (label, style, name) => ({ label, style, colour, points: periodPoints(data, ({ stat }) => stat[name], range) });
      const label = prefix + seriesLabel(data[0].variable);
      if (panel.bars) return [trace(`${prefix}Total`, station ? "line" : "bars", "sum")];
      if (id === "wind_speed_of_gust") return [trace(`${label}, max`, "line", "max")];
      return [trace(label, "line", "mean"), trace("min", "low", "min"), trace("max", "high", "max")];
    });
    const main = lines.filter(({ id }) => id === lines[0].id);
    const remark = `coverage ${main.map(({ prefix, data }) => percent(coverageOf(data, range)) + (prefix && ` at ${prefix.trim()}`)).join(", ")}`;
    const coverages = main.map(({ prefix, data }) => ({ ...coverageTrace(data, range), label: `${prefix}Coverage` }));
    return [chart({ ...panel, remark, unit: main[0].data[0].unit, traces: [...traces, ...coverages], series: main.map(({ data }) => data) }, context)];
  });
  if (!charts.length) return [emptyState(NOTHING)];
  return [
    note(`Mean and min–max band of each ${every}. Orange on the axis: under ${percent(COVERAGE_MIN)} coverage.`),
    ...absent(context, all),
    ...charts,
    note("Drag across a chart to zoom. Values that failed a quality check are omitted.", all.flatMap((periods) => [...bySeries(periods)]).length > plotted && "Table has further series."),
  ];
}
