/** Charts of a station's variables for which the meteogram has no panel. */

import { chartsOf } from "../charts/address.js";
import { memoized } from "../charts/lines.js";
import { chosenLines, lineCharts, linesOf } from "../charts/measured.js";
import { hasPanel, meteogram } from "../plot/meteogram.js";
import { numericVariables, reports } from "../common/series.js";
import { errorMessage } from "../common/widgets.js";
import { h, variable } from "../common/words.js";

/** @typedef {import("./view.js").Context} Context */

/** A logger can have hundreds of columns; the rest are links. */
const CHARTS_MAX = 8;

/**
 * The lines of each further variable that is drawn, and the variables that are not.
 * @param {Context} context
 */
export async function otherLines(context) {
  const others = (await numericVariables(context)).filter((id) => !hasPanel(id));
  const ids = others.filter((id) => !/_(maximum|minimum|from_direction)$/.test(id)).slice(0, CHARTS_MAX);
  const reportsOf = memoized((station) => reports(station, context));
  const drawn = await Promise.all(
    ids.map(async (id) => ({
      id,
      lines: chosenLines(
        await Promise.all(context.stations.map((station) => linesOf(station, id, context, reportsOf))),
      ),
    })),
  );
  return { drawn, rest: others.filter((id) => !ids.includes(id)) };
}

/** @type {(context: Context) => Promise<HTMLElement[]>} */
async function otherCharts(context) {
  const { stations, state } = context;
  const { drawn, rest } = await otherLines(context);
  const charts = drawn.map(({ id, lines }) =>
    lineCharts(
      id,
      lines.map((line) => (line.station === stations[0] ? line : { ...line, colour: "--other" })),
      context,
    ),
  );
  const links = rest.flatMap((id, i) => [
    i ? " · " : "More in Charts: ",
    h("a", { href: chartsOf(stations, { ...state, variable: id }) }, variable(id)),
  ]);
  return [...charts.flat(), h("p", { className: "fine note" }, links)];
}

/** @type {(context: Context) => Promise<import("./view.js").Rendered>} The other charts follow those of the meteogram, before its notes. */
export async function fullMeteogram(context) {
  const [usual, others] = await Promise.all([
    meteogram(context),
    otherCharts(context).catch((failure) => [errorMessage(failure)]),
  ]);
  const isChart = (/** @type {HTMLElement} */ element) => element.matches(".plot");
  const kept = others.some(isChart) ? usual.filter((element) => !element.matches(".empty")) : usual;
  return { elements: kept.toSpliced(kept.findLastIndex(isChart) + 1, 0, ...others) };
}
