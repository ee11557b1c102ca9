/** The wind rose. */

import { coverageOf, mainSeries, statistics, sum } from "../common/statistics.js";
import { ownerOf } from "../plot/columns.js";
import { seriesLabel } from "../plot/table.js";
import { unitOf } from "../common/units.js";
import { colourKey, emptyState, figures, note, percent, quantity } from "../common/widgets.js";
import { nice } from "../map/scale.js";
import { COMPASS, SECTOR_DEGREES, count, h, number, unit } from "../common/words.js";

const COLOURS = ["--l2", "--l3", "--l4", "--gust", "--warm"];
const HUB = 20;
const RIM = 125;

/** @type {Record<string, number[]>} The lower limits of the speed classes, by unit. */
const CLASSES = {
  "m/s": [0, 2, 4, 7, 10],
  "km/h": [0, 10, 20, 30, 40],
  "[mi_i]/h": [0, 5, 10, 15, 25],
  "[kn_i]": [0, 5, 10, 15, 20],
};

/** @type {import("./view.js").StationView} */
export async function windRose(station, context) {
  const speeds = CLASSES[unitOf("wind_speed", context.units)];
  const periods = await statistics(station, context, {
    var: "wind",
    stat: "rose,calms,mean,max,count",
    every: "all",
    speeds: speeds.slice(1).join(),
  });
  const [wind] = mainSeries(periods, "wind_speed");
  if (!wind) return { elements: [emptyState("No wind reports in this range.")] };

  const { stat } = wind;
  const counts = COMPASS.map((point) => speeds.map((speed) => stat[`rose_${point}_${speed}`] ?? 0));
  const bySector = counts.map(sum);
  const calms = stat.calms ?? 0;
  const total = Math.round(sum(bySector)) + calms; // a report may be shared between sectors
  const most = Math.max(...bySector);
  const classes = speeds.map(
    (speed, i) => `${i + 1 < speeds.length ? `${speed}–${speeds[i + 1]}` : `≥ ${speed}`} ${unit(wind.unit)}`,
  );
  /** @type {(label: string, entries: [string, number][]) => import("../plot/sheet.js").Column} */
  const shares = (label, entries) => ({
    station: ownerOf(station, context),
    label,
    unit: "%",
    cells: new Map(entries.map(([key, n]) => [key, { value: (100 * n) / total }])),
  });
  const columns = [
    ...classes.map((label, j) =>
      shares(
        label,
        COMPASS.map((point, i) => [point, counts[i][j]]),
      ),
    ),
    shares("All speeds", [
      ...COMPASS.map((point, i) => /** @type {[string, number]} */ ([point, bySector[i]])),
      ["Calm", calms],
    ]),
  ];
  const elements = [
    figures([
      ["Prevailing", most ? COMPASS[bySector.indexOf(most)] : "–", most ? `${percent(most / total)} of reports` : ""],
      ["Mean speed", quantity(stat.mean, wind.unit)],
      ["Highest", quantity(stat.max, wind.unit), "without gusts"],
      ["Coverage", percent(coverageOf([wind], context.range))],
    ]),
    most
      ? h(
          "figure",
          { className: "rose" },
          diagram(
            counts.map((sector) => sector.map((n) => n / total)),
            calms / total,
            classes,
          ),
          colourKey(classes.map((text, i) => [COLOURS[i], text])),
        )
      : emptyState("No report has a direction."),
    note(
      `${seriesLabel(wind.variable)}: ${count(total)} reports by the direction that the wind comes from, ${count(calms)} of them calm.`,
      stat.count > total && `${count(stat.count - total)} more have no direction.`,
    ),
  ];
  return { elements, sheet: { rows: "direction", columns: total ? columns : [] } };
}

/** @type {(radius: number, degrees: number) => number[]} */
const polar = (radius, degrees) => [
  radius * Math.sin((degrees * Math.PI) / 180),
  -radius * Math.cos((degrees * Math.PI) / 180),
];

/** @type {(at: number[], text: string, className?: string) => SVGElement} */
const label = ([x, y], text, className) => h("text", { x, y, class: className }, text);

/** @type {(inner: number, outer: number, sector: number) => string} */
function wedge(inner, outer, sector) {
  const [from, to] = [(sector - 0.44) * SECTOR_DEGREES, (sector + 0.44) * SECTOR_DEGREES];
  return `M${polar(inner, from)}L${polar(outer, from)}A${outer},${outer} 0 0 1 ${polar(outer, to)}L${polar(inner, to)}A${inner},${inner} 0 0 0 ${polar(inner, from)}`;
}

/**
 * @param {number[][]} shares by sector and speed class
 * @param {number} calm
 * @param {string[]} classes
 */
function diagram(shares, calm, classes) {
  const bySector = shares.map(sum);
  const step = nice(Math.max(...bySector) / 3);
  const rings = Array.from({ length: Math.ceil(Math.max(...bySector) / step) }, (_, i) => (i + 1) * step);
  const radius = (/** @type {number} */ share) => HUB + ((RIM - HUB) * share) / (rings.length * step);
  const emptiest = bySector.indexOf(Math.min(...bySector));
  const description = COMPASS.flatMap((point, i) => (bySector[i] ? `${point} ${percent(bySector[i])}` : [])).join(", ");
  return h(
    "svg",
    { viewBox: "-150 -150 300 300", role: "img", "aria-label": `Wind rose: ${description}, calm ${percent(calm)}` },
    rings.map((share) => h("circle", { r: radius(share) })),
    shares.flatMap((sector, i) =>
      sector.map((share, j) => {
        const below = sum(sector.slice(0, j));
        return (
          share > 0 &&
          h(
            "path",
            { d: wedge(radius(below), radius(below + share), i), fill: `var(${COLOURS[j]})` },
            h("title", {}, `${COMPASS[i]}, ${classes[j]}: ${number(100 * share)}%`),
          )
        );
      }),
    ),
    rings.map((share) => label(polar(radius(share), (emptiest + 0.5) * SECTOR_DEGREES), `${number(100 * share)}%`)),
    COMPASS.map((point, i) => i % 2 === 0 && label(polar(RIM + 14, i * SECTOR_DEGREES), point, "point")),
    label([0, -5], "calm"),
    label([0, 6], percent(calm), "point"),
  );
}
