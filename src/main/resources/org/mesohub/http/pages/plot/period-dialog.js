/** Opens the period form for any variable of a station, without a chart. */

import { covers, isGauge, measurand } from "./marks.js";
import { periodForm } from "./period-form.js";
import { showDialog } from "../common/dialog.js";
import { latestReport } from "../common/range.js";
import { SITE_VARIABLES, numberCount, reports } from "../common/series.js";
import { present, titleOf } from "../station/fields.js";
import { DAY } from "../common/time.js";
import { unitOf } from "../common/units.js";
import { variableRank } from "../common/words.js";

/** @typedef {import("./marks.js").Measurand} Measurand */
/** @typedef {import("../station/view.js").Context} Context */

/** @type {(context: Context) => Promise<Measurand[]>} The sensors at the end of the range, and all other stored variables; the usual ones first. */
export async function measurandsOf(context) {
  const {
    stations: [station],
    units,
  } = context;
  const to = Math.min(context.range.to, latestReport(station));
  const { columns } = await reports(station, {
    ...context,
    range: { from: to - DAY, to },
    signal: new AbortController().signal,
    peers: [],
  });
  const recent = columns.filter(numberCount).map((column) => measurand(station, column, column.unit));
  const others = station.variables
    .filter((id) => unitOf(id, units) && !columns.some((column) => column.variable === id && numberCount(column)))
    .map((variable) => ({
      ...measurand(station, { variable, level: "", sensor: 0 }, unitOf(variable, units)),
      level: null,
      sensor: null,
    }));
  const all = [...recent, ...others].filter(
    ({ variable }) => !SITE_VARIABLES.includes(variable) && !variable.endsWith("_qc"),
  );
  // A rule for a variable includes its extremes.
  const isPart = (/** @type {Measurand} */ one) =>
    !isGauge(one.variable) && all.some((other) => other.variable !== one.variable && covers(other, one));
  return all
    .filter((one, i) => i === all.findIndex(({ label }) => label === one.label) && !isPart(one))
    .sort((a, b) => variableRank(a.variable) - variableRank(b.variable));
}

/**
 * A flag is proposed for the range that is shown, and a calibration from now on.
 * @type {(action: "flag" | "adjust", context: Context) => Promise<string>} what was stored; empty for nothing
 */
export async function periodDialog(action, context) {
  const measurands = await measurandsOf(context);
  if (!measurands.length)
    throw new Error("The station has no measured values at the end of this range. Choose another range.");
  const title = `${action === "flag" ? "Flag" : "Calibrate"}: ${titleOf(context.stations[0])}`;
  const { from, to } = action === "flag" ? context.range : { from: present(), to: Infinity };
  const selection = { range: { from: from - (from % 60), to }, aggregated: false, measurands, highlight() {}, action };
  return showDialog(title, (close) => periodForm(selection, context, close));
}
