/** A stored variable at several stations: reports over a short range, aggregates over a long one. */

import { chart, periodPoints } from "../plot/chart.js";
import { colourAt, figureTable, memoized } from "./lines.js";
import { periodColumns, reportColumn } from "../plot/columns.js";
import { nameOf } from "../common/names.js";
import { formatTarget, measurand, periodSpans, rowSpans } from "../plot/marks.js";
import { plotted } from "../plot/meteogram.js";
import { resolution } from "../common/range.js";
import { columnLabel, numberCount, reports, sameSensor } from "../common/series.js";
import {
  COVERAGE_MIN,
  OF_SUMMARY,
  bySeries,
  coverageOf,
  dailyExtremes,
  isSeriesOf,
  quantityOf,
  statistics,
  sum,
} from "../common/statistics.js";
import { qualityNotes } from "../plot/table.js";
import { DAY } from "../common/time.js";
import { note, percent, quantity } from "../common/widgets.js";
import { number, unit, variable } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../station/view.js").Context} Context */
/** @typedef {import("../common/series.js").Quantity} Quantity */
/** @typedef {import("../common/series.js").Series} Series */
/** @typedef {import("../common/statistics.js").Period} Period */
/** @typedef {import("../plot/chart.js").Trace} Trace */
/**
 * @typedef {object} Values
 * @property {Station} station
 * @property {string} unit
 * @property {import("../common/series.js").Extent} stored
 * @property {Pick<Trace, "points">} trace
 * @property {import("../plot/marks.js").Span[]} spans
 * @property {Period[]} [periods]
 * @property {() => import("../plot/sheet.js").Column[]} columns
 */
/** @typedef {Quantity & Values} Line One interval, level and sensor of a station. */
/** @typedef {Line & {colour: string, dashed: boolean}} Drawn */

/** @param {string} id */
const isAmount = (id) =>
  /^(integral_wrt_time_of_|duration_of_sunshine$|thickness_of_(snowfall_amount|rainfall_amount|ice_accretion)$)/.test(
    id,
  );

/** @param {string} id */
const isDirection = (id) => id.endsWith("_from_direction");

/** @type {(line: Quantity) => string} */
const sensorOf = (line) => formatTarget({ ...line, variable: "" });

/** @type {(line: Quantity) => string} Its interval, level and sensor. */
const detailOf = (line) => columnLabel({ ...line, variable: "" });

/** @type {(station: Station, id: string) => boolean} */
const measures = (station, id) => station.variables.includes(id) || isDerived(station, id);

/** @type {(station: Station, id: string) => boolean} */
const isDerived = ({ derived = [] }, id) => derived.includes(id);

/** @type {(station: Station, id: string) => Record<string, string>} */
const deriving = (station, id) => ({ derive: isDerived(station, id) ? "true" : "" });

/** @type {(station: Station, id: string, context: Context, reportsOf: (station: Station) => Promise<Series>) => Promise<Line[]>} */
export async function linesOf(station, id, context, reportsOf) {
  if (!measures(station, id)) return [];
  const every = resolution(context.range);
  if (!every) {
    const series = await reportsOf(station);
    return series.columns
      .filter((column) => column.variable === id && numberCount(column))
      .map((column) => ({
        ...column,
        station,
        trace: plotted(series, column, context.range),
        spans: rowSpans(series, column, ""),
        columns: () => [reportColumn(station, series, column, context)],
      }));
  }
  const names = [id, ...dailyExtremes(id, station.variables)].join();
  const rows = await statistics(station, context, {
    ...deriving(station, id),
    var: names,
    every,
    stat: [...statisticsOf(id), "count"].join(),
  });
  return [...bySeries(rows)]
    .filter(([name]) => isSeriesOf(name, id))
    .map(([name, periods]) => {
      const sensor = quantityOf(name, id);
      const spans = periodSpans(periods, measurand(station, sensor, periods[0].unit), context);
      const { statistics: figures, coverage } = periodColumns(station, periods, context);
      return {
        ...sensor,
        station,
        periods,
        unit: periods[0].unit,
        stored: {
          count: sum(periods.map(({ stat }) => stat.count ?? 0)),
          first: periods[0].start,
          last: periods[periods.length - 1].end,
        },
        trace: { points: periodPoints(periods, ({ stat }) => stat[drawnStatistic(id)[0]], context.range) },
        spans,
        columns: () => [...figures(columnLabel(sensor), statisticsOf(id)), coverage(columnLabel(sensor), spans)],
      };
    });
}

/** @type {(id: string) => string[]} Those that describe a period. */
function statisticsOf(id) {
  if (isAmount(id)) return ["sum"];
  return isDirection(id) ? ["mean"] : ["min", "mean", "max"];
}

/** @type {(id: string) => string[]} The statistic that stands for a period, and its label. */
function drawnStatistic(id) {
  if (isAmount(id)) return ["sum", "total"];
  if (/_of_gust$|^peak_wind_speed$|_maximum$/.test(id)) return ["max", "highest"];
  return id.endsWith("_minimum") ? ["min", "lowest"] : ["mean", "mean"];
}

/** @type {(lines: Line[]) => Line[]} */
const mainFirst = (lines) =>
  lines.toSorted((a, b) => b.stored.count - a.stored.count || a.sensor - b.sensor || a.interval - b.interval);

/**
 * The main line of a sensor, and those of its other intervals that have values where that has none, as after a change of logger.
 * @type {(lines: Line[], sensor: string) => Line[]}
 */
function ofSensor(lines, sensor) {
  const [main, ...others] = mainFirst(lines.filter((line) => sensorOf(line) === sensor));
  if (!main) return [];
  const times = (/** @type {Line} */ line) =>
    line.trace.points.flatMap(([time, value]) => (value === null ? [] : [time]));
  return [
    main,
    ...others.filter((other) => {
      const step = Math.max(main.interval, other.interval, DAY / 24);
      const covered = new Set(times(main).map((time) => Math.floor(time / step)));
      return times(other).some((time) => ![-1, 0, 1].some((shift) => covered.has(Math.floor(time / step) + shift)));
    }),
  ];
}

/**
 * The lines to draw. Without a chosen sensor, stations show that of the first one if they have it.
 * @type {(all: Line[][], sensor?: string) => Drawn[]}
 */
export function chosenLines(all, sensor) {
  const [usual] = all.flatMap(mainFirst).map(sensorOf);
  let spare = all.length;
  return all.flatMap((lines, position) => {
    const own = mainFirst(lines).map(sensorOf);
    const chosen =
      sensor === "all" ? mainFirst(lines) : ofSensor(lines, sensor || (own.includes(usual) ? usual : own[0]));
    return chosen.map((line, i) => ({
      ...line,
      colour: colourAt(i ? spare++ : position),
      dashed: all.length > 1 && i > 0,
    }));
  });
}

/**
 * One chart for each unit, since the node converts only the variables of the dictionary.
 * @type {(id: string, all: Drawn[], context: Context, height?: number) => HTMLElement[]}
 */
export function lineCharts(id, all, context, height) {
  const every = resolution(context.range);
  const labelOf = (/** @type {Line} */ line) =>
    [nameOf(line.station, context.stations), detailOf(line)].filter(Boolean).join(", ");
  return [...new Set(all.map((line) => line.unit))].map((code) => {
    const lines = all.filter((line) => line.unit === code);
    /** @type {Trace[]} */
    const traces = lines.map((line) => ({
      ...line.trace,
      label: labelOf(line),
      colour: line.colour,
      dashed: line.dashed,
      style: isDirection(id) ? "dots" : "line",
    }));
    return chart(
      {
        title: variable(id),
        unit: code,
        height,
        traces,
        fromZero: isAmount(id),
        remark: every ? `${drawnStatistic(id)[1]} of each ${every}` : "",
        series: every ? lines.map(({ periods = [] }) => periods) : undefined,
        measurands: lines.map((line) => measurand(line.station, line, code)),
        spans: lines.flatMap((line) => line.spans.map((span) => ({ ...span, label: labelOf(line) }))),
      },
      context,
    );
  });
}

/** @type {(line: Line, totals: Period[], context: Context) => string[][]} */
function keyFigures(line, totals, { range }) {
  const id = line.variable;
  const wanted = isAmount(id) ? { ...line, interval: 0 } : line;
  const whole = totals.find((row) => isSeriesOf(row.variable, id) && sameSensor(quantityOf(row.variable, id), wanted));
  const coverage = [percent(coverageOf(line.periods ?? (whole ? [whole] : []), range))];
  /** @type {(value: number | undefined, code?: string) => string[]} Fractions, such as of soil moisture, need more than a decimal. */
  const cell = (value, code = line.unit) => [
    value && Math.abs(value) < 1 ? `${number(value)} ${unit(code)}` : quantity(value, code),
  ];
  const overall = cell(whole?.stat[isAmount(id) ? "sum" : "mean"], whole?.unit);
  if (isAmount(id) || isDirection(id)) return [overall, coverage];
  const rows = line.periods ?? (whole ? [whole] : []);
  const sorted = (/** @type {string} */ name) => rows.flatMap(({ stat }) => stat[name] ?? []).sort((a, b) => a - b);
  return [cell(sorted("min")[0], rows[0]?.unit), overall, cell(sorted("max").at(-1), rows[0]?.unit), coverage];
}

/** @type {(series: Series, id: string) => Series} */
const restricted = (series, id) => ({
  ...series,
  columns: series.columns.filter((column) => column.variable === id),
  corrections: series.corrections.filter((correction) => correction.variable === id),
  impossible: Object.fromEntries(Object.entries(series.impossible).filter(([name]) => name === id)),
});

/** @type {(id: string, context: Context) => import("./lines.js").View} */
export function measuredView(id, context) {
  const reportsOf = memoized((station) => reports(station, context, isDerived(station, id) ? id : ""));
  const load = memoized((station) => linesOf(station, id, context, reportsOf));
  const totalsOf = memoized((station) =>
    statistics(station, context, {
      ...deriving(station, id),
      var: id,
      every: "all",
      stat: statisticsOf(id).join(),
    }),
  );
  const { sensor } = context.state;

  async function explanations() {
    const { stations, zone, range } = context;
    if (resolution(range))
      return [
        note(`Orange on the axis: a station has under ${percent(COVERAGE_MIN)} coverage.`, !isAmount(id) && OF_SUMMARY),
      ];
    const quality = await Promise.all(
      stations
        .filter((station) => measures(station, id))
        .map(async (station) =>
          qualityNotes(restricted(await reportsOf(station), id), zone, `${nameOf(station, stations)}: `),
        ),
    );
    return [
      ...quality.flat(),
      note(
        stations.some(({ variables }) => variables.includes(`${id}_maximum`) || variables.includes(`${id}_minimum`)) &&
          "Lowest and Highest include the extremes that a station reports between its readings, which are not drawn.",
      ),
    ];
  }

  async function render() {
    const all = await Promise.all(context.stations.map(load));
    const lines = chosenLines(all, sensor);
    const rows = await Promise.all(
      context.stations.map(async (station, i) => {
        const own = lines.filter((line) => line.station.key === station.key);
        if (!own.length)
          return [
            {
              station,
              colour: colourAt(i),
              cells: measures(station, id) ? "No values in this period" : "Does not measure this",
            },
          ];
        const totals = await totalsOf(station);
        return own.map((line) => ({
          station,
          colour: line.colour,
          detail: detailOf(line),
          cells: keyFigures(line, totals, context),
        }));
      }),
    );
    const charts = lineCharts(id, lines, context, 300);
    const headings = isAmount(id) ? ["Total"] : isDirection(id) ? ["Mean"] : ["Lowest", "Mean", "Highest"];
    const sensors = Object.fromEntries(
      all.flat().map((line) => [sensorOf(line), `${line.level && `${line.level} m, `}sensor ${line.sensor + 1}`]),
    );
    const remarks = note(
      charts.length > 1 && "This column is stored in different units, and each unit has its own chart.",
      all.flat().length > lines.length && "The list Sensor has further sensors, levels or intervals.",
      context.stations.some((station) => isDerived(station, id)) &&
        "Where a station does not report this, it is computed from its other values, at the times for which it is defined.",
      isAmount(id) && "Time without values adds nothing to a total.",
    );
    return {
      sensors:
        sensor || all.some((own) => own.length > 1) ? { "": "Main sensor", ...sensors, all: "All sensors" } : undefined,
      sheet: { rows: resolution(context.range) ?? "time", columns: lines.flatMap((line) => line.columns()) },
      elements: [
        ...charts,
        figureTable([...headings, "Coverage"], rows.flat(), context),
        remarks,
        ...(await explanations()),
      ],
    };
  }

  const hasValues = async (/** @type {Station} */ station) =>
    chosenLines([await load(station)], sensor).some(({ trace }) => trace.points.some(([, value]) => value !== null));
  return { inputs: [id], hasValues, render };
}
