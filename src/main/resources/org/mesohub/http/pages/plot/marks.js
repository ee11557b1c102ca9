/** Which values a flag or an adjustment covers, and where charts and tables mark them. */

import { PRECIPITATION, columnLabel } from "../common/series.js";
import { isPrecipitation } from "../common/statistics.js";

/** @typedef {"bad" | "suspect" | "adjusted" | "estimated"} Mark */
/** @typedef {import("../common/range.js").Range & {mark: Mark, label: string}} Span The label names the variable. */
/** @typedef {import("../common/series.js").Quantity} Quantity */
/**
 * @typedef {object} Measurand What a chart offers to flag or adjust.
 * @property {import("../common/search.js").Station} station
 * @property {string} variable
 * @property {string | null} level null for any, like `sensor`
 * @property {number | null} sensor
 * @property {string} unit as displayed
 * @property {string} label
 * @property {boolean} [hidden] whether its chart does not draw it
 * @property {{level: string, sensor: number}} [gauge] the one that is drawn, if the measurand stands for all
 */

/** @type {Record<Mark, {label: string, colour: string, slope: number}>} The slope is that of the hatching. */
export const MARKS = {
  bad: { label: "Flagged bad, not used", colour: "--bad", slope: 1 },
  suspect: { label: "Flagged suspect", colour: "--gust", slope: 0 },
  adjusted: { label: "Adjusted", colour: "--other", slope: -1 },
  estimated: { label: "Estimated", colour: "--wind", slope: -1 },
};
export const MARK_NAMES = /** @type {Mark[]} */ (Object.keys(MARKS));

/** @param {string} id */
export const isGauge = (id) => isPrecipitation(id) || id === "lwe_precipitation_rate";

/**
 * Precipitation stands for all gauges, because a total would take the rain from one that is not flagged.
 * @type {(station: Measurand["station"], quantity: Omit<Quantity, "interval">, unit: string) => Measurand}
 */
export function measurand(station, { variable, level, sensor }, unit) {
  return isGauge(variable)
    ? {
        station,
        variable: PRECIPITATION,
        level: null,
        sensor: null,
        unit,
        label: "Precipitation",
        gauge: { level, sensor },
      }
    : { station, variable, level, sensor, unit, label: columnLabel({ variable, level, sensor, interval: 0 }) };
}

/**
 * The measurand of a series of /stats, such as `air_temperature_1h_9m_2`.
 * @type {(station: Measurand["station"], series: {variable: string, unit: string}) => Measurand}
 */
export function seriesMeasurand(station, { variable: name, unit }) {
  const [, id, level = "", sensor = "1"] =
    /^(.+?)(?:_\d+(?:d|h|min|s))?(?:_(m?\d+(?:p\d+)?)m)?(?:_(\d+))?$/.exec(name) ?? [];
  return measurand(
    station,
    {
      variable: id === "precipitation" ? PRECIPITATION : id,
      level: level.replace("m", "-").replace("p", "."),
      sensor: Number(sensor) - 1,
    },
    unit,
  );
}

/**
 * The drawn measurands, then the other ones of their chart, such as a second sensor.
 * @type {(drawn: Measurand[], all: Measurand[]) => Measurand[]}
 */
export const withOthers = (drawn, all) =>
  [...drawn, ...all.map((one) => ({ ...one, hidden: true }))].filter(
    (one, i, list) => i === list.findIndex(({ station, label }) => station === one.station && label === one.label),
  );

/** @typedef {Pick<Measurand, "variable" | "level" | "sensor">} Target The variable of a rule; see quality.Target. */

/** @type {(target: Target) => string} */
export const formatTarget = ({ variable, level, sensor }) =>
  `${variable}${level === null ? "" : `@${level}`}${sensor === null ? "" : `#${sensor}`}`;

/** @type {(text: string) => Target} */
export function parseTarget(text) {
  const [, variable = text, level = null, sensor] = /^([^@#/]+)(?:@([^#/]*))?(?:#(\d+))?/.exec(text) ?? [];
  return { variable, level, sensor: sensor ? Number(sensor) : null };
}

/** @type {(target: Target, other: Target) => boolean} */
export function covers({ variable, level, sensor }, other) {
  const includes =
    [other.variable, other.variable.replace(/_(maximum|minimum|midrange)$/, ""), "all"].includes(variable) ||
    (isGauge(variable) && isGauge(other.variable));
  const sameLevel =
    level === null || other.level === null || level === other.level || parseFloat(level) === parseFloat(other.level);
  return includes && sameLevel && (sensor === null || other.sensor === null || sensor === other.sensor);
}

/**
 * The runs of marked values of a column.
 * @type {(series: import("../common/series.js").Series, column: import("../common/series.js").Column, label: string) => Span[]}
 */
export function rowSpans({ time }, column, label) {
  const bad = new Set(column.bad);
  const rows = [...time.keys()].filter((row) => column.values[row] !== null || bad.has(row));
  return MARK_NAMES.flatMap((mark) => {
    const marked = new Set(column[mark]);
    /** @type {Span[]} */
    const spans = [];
    rows.forEach((row, i) => {
      if (!marked.has(row)) return;
      if (marked.has(rows[i - 1])) spans[spans.length - 1].to = time[row];
      else spans.push({ mark, label, from: time[row], to: time[row] });
    });
    return spans;
  });
}

/**
 * Where rules apply to a measurand in a range. Of overlapping flags, the later one applies.
 * @type {(edits: import("../common/edits.js").Edit[] | null, of: Measurand, range: import("../common/range.js").Range) => Span[]}
 */
export function ruleSpans(edits, of, range) {
  const { network, id, formerIds = [] } = of.station;
  /** @type {Span[]} */
  let spans = [];
  for (const edit of edits ?? []) {
    const rule = edit.flag ?? edit.adjust;
    const [from, to] = [Math.max(edit.from, range.from), Math.min(edit.to, range.to)];
    if (
      !rule ||
      edit.withdrawnBy ||
      from > to ||
      edit.network !== network ||
      ![id, ...formerIds].includes(edit.station) ||
      !covers(parseTarget(rule.variable), of)
    )
      continue;
    if (edit.flag) {
      spans = spans
        .flatMap((span) =>
          span.mark === "adjusted"
            ? span
            : [
                { ...span, to: Math.min(span.to, from - 1) },
                { ...span, from: Math.max(span.from, to + 1) },
              ],
        )
        .filter((span) => span.from <= span.to);
    }
    const mark = edit.flag?.grade.toLowerCase() ?? "adjusted";
    if (mark !== "good") spans.push({ mark: /** @type {Mark} */ (mark), label: of.label, from, to });
  }
  return spans;
}

/**
 * The marks of aggregates. Without the rules, which anonymous readers may not list, no flags are known.
 * @type {(periods: import("../common/statistics.js").Period[], of: Measurand, context: import("../station/view.js").Context) => Span[]}
 */
export function periodSpans(periods, of, { edits, range }) {
  const spans = ruleSpans(edits, of, range);
  const ofBasis = (/** @type {Mark} */ mark) =>
    periods
      .filter(({ basis }) => basis?.includes(mark))
      .map(({ start, end }) => ({ mark, label: of.label, from: start, to: end - 1 }));
  const adjusted = spans.some(({ mark }) => mark === "adjusted") ? [] : ofBasis("adjusted");
  return [...spans, ...adjusted, ...ofBasis("estimated")];
}
