/** Makes a plot and its legend work by keyboard. */

import { h } from "../common/words.js";

/** @typedef {import("../uplot.js").default} Plot */

/** @type {Record<string, number>} Values by key. */
const STEPS = { ArrowLeft: -1, ArrowRight: 1, PageUp: -10, PageDown: 10, Home: -Infinity, End: Infinity };

/** @type {(plot: Plot) => void} uPlot hides and shows a trace at a click in its label. */
function addLegendButtons(plot) {
  plot.root.querySelectorAll(".u-series > th").forEach((label, i) => {
    if (i === 0) return; // the time
    label.append(h("button", { type: "button", ariaPressed: "true" }, ...label.childNodes));
  });
  (plot.hooks.setSeries ??= []).push(() =>
    plot.root.querySelectorAll(".u-series button").forEach((button, i) => {
      button.ariaPressed = String(plot.series[i + 1].show);
    }),
  );
}

/**
 * The arrow keys move the cursor from value to value, and the legend shows them.
 * @type {(plot: Plot, title: string) => void}
 */
export function attachKeys(plot, title) {
  addLegendButtons(plot);
  const { over } = plot;
  const [times, ...traces] = plot.data;
  const legend = /** @type {HTMLElement} */ (plot.root.querySelector(".u-legend"));
  let position = Infinity;
  /** @type {number[] | undefined} */
  let rows;
  Object.assign(over, { tabIndex: 0, role: "application", ariaLabel: `${title}: arrow keys read its values` });
  over.addEventListener("keydown", (event) => {
    if (!(event.key in STEPS)) return;
    event.preventDefault();
    rows ??= [...times.keys()].filter((row) => traces.some((values) => values[row] != null));
    const last = rows.length - 1;
    position = Math.max(0, Math.min(last, Math.min(last, position) + STEPS[event.key]));
    if (last < 0) return;
    legend.ariaLive = "polite";
    plot.setCursor({ left: Math.max(0, plot.valToPos(times[rows[position]], "x")), top: 0 });
    plot.setLegend({ idx: rows[position] });
  });
  over.addEventListener("blur", () => {
    legend.ariaLive = null;
  });
}
