/** Time-series charts on uPlot. */

import uPlot from "../uplot.js";
import { DOT, RING, drawArrows, drawBand, drawLevel, drawShade, drawSpans, drawSymbols } from "./chart-marks.js";
import { attachKeys } from "./chart-keys.js";
import { attachDrag, highlight, selectionBand } from "./chart-select.js";
import { MARKS, MARK_NAMES } from "./marks.js";
import { clockText } from "./sheet.js";
import { wholeDays } from "../common/range.js";
import { COVERAGE_MIN, dueUntil } from "../common/statistics.js";
import { DAY, HOUR, MONTHS, localDate, localTime, offsetNearChange, periodText } from "../common/time.js";
import { percent, quantity } from "../common/widgets.js";
import { h, number, unit } from "../common/words.js";

/**
 * @typedef {object} Trace
 * @property {string} label
 * @property {string} colour a CSS variable
 * @property {[number, number | null][]} points ascending in time; null breaks the line
 * @property {"line" | "dots" | "bars" | "steps" | "low" | "high" | "direction" | "coverage"} style "low" then "high" make a band
 * @property {boolean} [dashed]
 * @property {import("./chart-marks.js").Point[]} [corrected]
 * @property {import("./chart-marks.js").Point[]} [omitted] flagged as bad
 */
/**
 * @typedef {object} Chart
 * @property {string} title
 * @property {string} unit
 * @property {Trace[]} traces
 * @property {string} [remark]
 * @property {number} [height]
 * @property {boolean} [fromZero]
 * @property {Period[][]} [series] the aggregates behind the traces; the axis marks where one is incomplete
 * @property {import("./marks.js").Measurand[]} measurands what a selection can flag or adjust; the first is preselected
 * @property {import("./marks.js").Span[]} spans flagged and adjusted values
 */
/** @typedef {import("../common/statistics.js").Period} Period */
/** @typedef {Pick<import("../station/view.js").Context, "stations" | "range" | "zone" | "select"> & {marked?: Range}} Context `marked` is shaded. */
/** @typedef {import("../common/range.js").Range} Range */

/** @type {Record<string, number>} */
const FREEZING = { Cel: 0, "[degF]": 32 };

/** The mode of uPlot.join in which a gap also spans the times that only other traces have. */
const NULL_EXPAND = 2;

const HEIGHT_MIN = 90;

const darkMode = matchMedia("(prefers-color-scheme: dark)");
const colour = (/** @type {string} */ name) => getComputedStyle(document.body).getPropertyValue(name);

/** Owns a plot while it is in the document, and follows its width and colour scheme. */
class ChartElement extends HTMLElement {
  /** @type {((width: number) => uPlot) | undefined} */
  create;
  /** @type {uPlot | undefined} */
  #plot;
  #restyle = () => this.#plot?.redraw();
  #resize = () => this.clientWidth && this.#plot?.setSize({ width: this.clientWidth, height: this.#plot.height });

  /** @param {number} pixels by which the plot is to become lower, as far as it stays readable */
  shrink(pixels) {
    this.#plot?.setSize({ width: this.clientWidth, height: Math.max(HEIGHT_MIN, this.#plot.height - pixels) });
  }

  connectedCallback() {
    this.#plot = this.create?.(this.clientWidth);
    addEventListener("resize", this.#resize);
    darkMode.addEventListener("change", this.#restyle);
  }

  disconnectedCallback() {
    removeEventListener("resize", this.#resize);
    darkMode.removeEventListener("change", this.#restyle);
    this.#plot?.destroy();
  }
}
customElements.define("time-chart", ChartElement);

/** @type {(spec: Chart, context: Context) => HTMLElement} */
export function chart(spec, context) {
  const element = new ChartElement();
  const { range, select } = context;
  const band = selectionBand();

  /** @param {Range} dragged */
  function onSelect(dragged) {
    const selected = spec.series
      ? periodsIn(spec.series.flat(), dragged, context)
      : reportsIn(spec.traces, dragged, range);
    select?.(section, {
      range: selected,
      aggregated: Boolean(spec.series),
      measurands: spec.measurands,
      highlight: (shown) => highlight(band, shown, range),
    });
  }

  element.create = (width) => {
    /** @type {uPlot.AlignedData[]} */
    const tables = spec.traces.map(({ points }) => [points.map(([time]) => time), points.map(([, value]) => value)]);
    const data = uPlot.join(
      tables,
      tables.map(() => [NULL_EXPAND, NULL_EXPAND]),
    );
    const plot = new uPlot(options(spec, context, width), data, element);
    attachKeys(plot, spec.title);
    if (select) attachDrag(plot.over, band, range, onSelect);
    return plot;
  };
  const section = h(
    "section",
    { className: "plot" },
    h("h2", {}, spec.title, h("small", {}, ` ${unit(spec.unit)}`, spec.remark && ` · ${spec.remark}`)),
    select &&
      h(
        "button",
        {
          type: "button",
          className: "select",
          ariaLabel: `Select a period of ${spec.title}`,
          onclick: () => onSelect(range),
        },
        "Select",
      ),
    element,
    context.marked &&
      h(
        "p",
        { className: "key marks" },
        h(
          "span",
          {},
          h("i", { className: "shaded" }),
          `Marked period: ${periodText(context.marked, context.zone)}, ${context.zone.label}`,
        ),
      ),
    markKey(spec.spans),
  );
  return section;
}

/**
 * The first and last value in a dragged range; its whole minutes if it has none. The bar that closes a day lies just after the axis.
 * @type {(traces: Trace[], dragged: Range, range: Range) => Range}
 */
function reportsIn(traces, { from, to }, range) {
  const times = traces
    .flatMap(({ points, omitted = [] }) => [...points, ...omitted])
    .filter(([time, value]) => value !== null && from <= time && (time <= to || to >= range.to))
    .map(([time]) => time)
    .sort((a, b) => a - b);
  return { from: times[0] ?? Math.ceil(from / 60) * 60, to: times.at(-1) ?? Math.floor(to / 60) * 60 };
}

/**
 * The periods that are drawn in a dragged range; its whole days if it has none.
 * @type {(periods: Period[], dragged: Range, context: Context) => Range}
 */
function periodsIn(periods, dragged, { range, zone }) {
  const inside = periods
    .filter((period) => dragged.from <= middle(period, range) && middle(period, range) <= dragged.to)
    .sort((a, b) => a.start - b.start);
  return inside.length
    ? { from: Math.max(range.from, inside[0].start), to: Math.min(range.to, inside[inside.length - 1].end - 1) }
    : wholeDays(dragged, zone);
}

/** @type {(period: Period, range: Range) => number} */
const middle = ({ start, end }, range) => (Math.max(start, range.from) + Math.min(end, range.to + 1)) / 2;

/** @type {(spans: Chart["spans"]) => HTMLElement | false} */
const markKey = (spans) =>
  spans.length > 0 &&
  h(
    "ul",
    { className: "key marks" },
    MARK_NAMES.map((mark) => {
      const labels = [...new Set(spans.filter((span) => span.mark === mark).map(({ label }) => label))];
      return (
        labels.length > 0 &&
        h("li", {}, h("i", { className: `hatch-${mark}` }), `${MARKS[mark].label}: ${labels.join("; ")}`)
      );
    }),
  );

/**
 * A value of each period at its middle, with breaks where periods are missing.
 * @param {Period[]} series
 * @param {(period: Period) => number | undefined} value
 * @param {Range} range
 */
export function periodPoints(series, value, range) {
  /** @type {Trace["points"]} */
  const points = [];
  series.forEach((period, i) => {
    if (i && series[i - 1].end < period.start) points.push([(series[i - 1].end + period.start) / 2, null]);
    points.push([middle(period, range), value(period) ?? null]);
  });
  return points;
}

/** @type {(series: Period[], range: Range) => Trace} */
export const coverageTrace = (series, range) => ({
  label: "Coverage",
  colour: "--gap",
  style: "coverage",
  points: periodPoints(series, (period) => period.coverage, range),
});

/** @type {(spec: Chart, context: Context, width: number) => uPlot.Options} */
function options(spec, context, width) {
  const { range, zone } = context;
  const { traces, series = [] } = spec;
  const periods = series.flat();
  const axis = {
    stroke: () => colour("--muted"),
    grid: { stroke: () => colour("--line"), width: 1 },
    ticks: { show: false },
    font: "11px system-ui, sans-serif",
  };
  // Without a cursor, the legend shows the last values of the first trace's station.
  const last = traces[0].points.findLast(([, value]) => value !== null)?.[0] ?? range.to;
  /** @type {(trace: Trace, time: number) => string} A station that reports at other times shows its last value of the hour before. */
  const legend = (trace, time) => {
    const reach = context.stations.length > 1 && !periods.length ? HOUR : 0;
    const [at = time, value] = trace.points.findLast(([other]) => time - reach <= other && other <= time) ?? [];
    return (
      valueLabel(trace, value, spec.unit) + (at < time && value !== null ? ` at ${localTime(at, zone).slice(11)}` : "")
    );
  };
  const timeLabel = (/** @type {number} */ time) =>
    periods.length
      ? (periods.find(({ start, end }) => start <= time && time < end)?.period ?? localDate(time, zone))
      : clockText(time, zone) + offsetNearChange(time, zone);
  return {
    width,
    height: spec.height ?? 125,
    padding: [traces.some(({ style }) => style === "direction") ? 16 : 6, 16, 0, 0],
    tzDate: (time) => uPlot.tzDate(new Date((time + zone.offset(time)) * 1000), "UTC"),
    cursor: {
      sync: { key: "station", filters: { pub: (type) => type === "mousemove" } },
      points: { size: 6 },
      y: false,
      drag: { x: false, y: false, setScale: false },
    },
    scales: { x: { range: [range.from, range.to] }, y: { range: (_, low, high) => valueRange(spec, low, high) } },
    axes: [
      {
        ...axis,
        size: 28,
        gap: 7,
        space: 50,
        values: (_, splits, _axis, _space, step) => splits.map((time) => tickLabel(time, step, zone)),
      },
      { ...axis, size: 50, space: 28, values: (_, splits) => splits.map(number) },
    ],
    series: [
      { label: periods.length ? "Period" : "Time", value: (_, time) => timeLabel(time ?? last) },
      ...traces.map(
        (trace) =>
          /** @type {uPlot.Series} */ ({
            ...traceStyle(trace),
            value: (plot, _, _i, row) => legend(trace, plot.data[0]?.[row ?? -1] ?? last),
          }),
      ),
    ],
    bands: traces.flatMap((trace, i) =>
      trace.style === "high"
        ? [{ series: /** @type {[number, number]} */ ([i + 1, i]), fill: () => `${colour(trace.colour)}38` }]
        : [],
    ),
    hooks: {
      drawAxes: [
        (plot) => {
          if (context.marked) drawShade(plot, context.marked, colour("--muted"));
          spec.spans.forEach((span) =>
            drawBand(plot, span, colour(MARKS[span.mark].colour), MARKS[span.mark].slope, span.mark === "adjusted"),
          );
          if (spec.unit in FREEZING) drawLevel(plot, FREEZING[spec.unit], colour("--muted"));
        },
      ],
      draw: [(plot) => drawMarks(plot, spec, range)],
    },
  };
}

/** @type {(trace: Trace) => uPlot.Series} */
function traceStyle({ label, colour: name, style, points, dashed }) {
  const paint = () => colour(name);
  const plain = { label, stroke: paint, points: { show: false } };
  switch (style) {
    case "direction":
    case "coverage":
      return { ...plain, stroke: "transparent", class: "unmarked", scale: style, paths: () => null };
    case "dots":
      return { ...plain, points: dots(points, paint, Infinity), paths: () => null };
    case "bars":
      return { ...plain, fill: paint, width: 0, paths: uPlot.paths.bars?.({ size: [0.75, 28, 1] }) };
    case "steps":
      return {
        ...plain,
        fill: () => `${paint()}26`,
        width: 1.5,
        points: dots(points, paint, 0),
        paths: uPlot.paths.stepped?.({ align: 1 }),
      };
    case "low":
    case "high":
      return { label, stroke: () => `${paint()}50`, width: 0.5, points: dots(points, paint, 0) };
    default:
      return {
        label,
        stroke: paint,
        width: points.length > 300 ? 1.1 : 1.7,
        dash: dashed ? [6, 5] : [],
        points: dots(points, paint, dashed ? 0 : 60),
      };
  }
}

/**
 * Dots on all values of a short trace, else on those that no line reaches.
 * @type {(points: Trace["points"], fill: () => string, shortLength: number) => uPlot.Series.Points}
 */
function dots(points, fill, shortLength) {
  const times = new Set(
    points
      .filter(
        ([, value], i) =>
          value !== null && (points.length < shortLength || (points[i - 1]?.[1] ?? points[i + 1]?.[1]) == null),
      )
      .map(([time]) => time),
  );
  return {
    show: false,
    size: 4,
    fill,
    filter: ({ data: [all] }) => (times.size ? [...all.keys()].filter((row) => times.has(all[row])) : null),
  };
}

/** @type {(trace: Trace, value: number | null | undefined, code: string) => string} */
function valueLabel({ style }, value, code) {
  if (value == null) return "–";
  if (style === "coverage") return percent(value);
  return style === "direction" ? `${Math.round(value)}°` : quantity(value, code);
}

/** @type {(spec: Chart, low: number | null, high: number) => [number, number]} */
function valueRange(spec, low, high) {
  if (low === null) {
    const omitted = spec.traces
      .flatMap((trace) => (trace.style === "direction" ? [] : (trace.omitted ?? [])))
      .map(([, value]) => value)
      .sort((a, b) => a - b);
    return omitted.length ? valueRange(spec, omitted[0], omitted[omitted.length - 1]) : [0, 1];
  }
  const isFraction = !(spec.unit in FREEZING) && !spec.fromZero && low < high && Math.max(-low, high) < 1;
  const margin = Math.max((high - low) * 0.08, isFraction ? 0 : spec.unit.startsWith("[in_i") ? 0.1 : 1);
  return [spec.fromZero ? Math.min(0, low) : low - margin, high + margin];
}

/** @type {(time: number, step: number, zone: import("../common/time.js").Zone) => string} */
function tickLabel(time, step, zone) {
  // A tick of a day or more may miss midnight by a clock change.
  const [year, month, day, clock] = localTime(step >= DAY ? time + DAY / 2 : time, zone).split(/[- ]/);
  if (step >= 28 * DAY) return month === "01" ? year : MONTHS[Number(month) - 1];
  return step >= DAY || clock === "00:00" ? `${Number(day)} ${MONTHS[Number(month) - 1]}` : clock;
}

/** @type {(plot: uPlot, spec: Chart, range: Range) => void} */
function drawMarks(plot, { traces, series = [] }, range) {
  for (const { style, points, corrected = [], omitted = [] } of traces) {
    if (style === "direction") drawArrows(plot, points, colour("--muted"));
    else drawSymbols(plot, DOT, omitted, colour("--muted"));
    drawSymbols(plot, RING, corrected, colour("--bad"));
  }
  drawSpans(
    plot,
    series.flatMap((one) => incompleteSpans(one, range)),
    colour("--gap"),
  );
}

/** @type {(series: Period[], range: Range) => [number, number][]} */
function incompleteSpans(series, range) {
  const complete = series.filter(({ coverage }) => coverage >= COVERAGE_MIN);
  return [range.from, ...complete.map(({ end }) => end)]
    .map((start, i) => /** @type {[number, number]} */ ([start, complete[i]?.start ?? dueUntil(range)]))
    .filter(([start, end]) => start < end);
}
