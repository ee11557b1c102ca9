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

/** @type {(context: Context) => Promise<HTMLElement[]>} */
async function otherCharts(context) {
  const { stations, state } = context;
  const others = (await numericVariables(context)).filter((id) => !hasPanel(id));
  const drawn = others.filter((id) => !/_(maximum|minimum|from_direction)$/.test(id)).slice(0, CHARTS_MAX);
  const reportsOf = memoized((station) => reports(station, context));
  const charts = await Promise.all(
    drawn.map(async (id) => {
      const lines = chosenLines(await Promise.all(stations.map((station) => linesOf(station, id, context, reportsOf))));
      return lineCharts(
        id,
        lines.map((line) => (line.station === stations[0] ? line : { ...line, colour: "--other" })),
        context,
      );
    }),
  );
  const links = others
    .filter((id) => !drawn.includes(id))
    .flatMap((id, i) => [
      i ? " · " : "More in Charts: ",
      h("a", { href: chartsOf(stations, { ...state, variable: id }) }, variable(id)),
    ]);
  return [...charts.flat(), h("p", { className: "fine note" }, links)];
}

/** @type {(context: Context) => Promise<HTMLElement[]>} The other charts follow those of the meteogram, before its notes. */
export async function fullMeteogram(context) {
  const [usual, others] = await Promise.all([
    meteogram(context),
    otherCharts(context).catch((failure) => [errorMessage(failure)]),
  ]);
  const isChart = (/** @type {HTMLElement} */ element) => element.matches(".plot");
  const kept = others.some(isChart) ? usual.filter((element) => !element.matches(".empty")) : usual;
  return kept.toSpliced(kept.findLastIndex(isChart) + 1, 0, ...others);
}
