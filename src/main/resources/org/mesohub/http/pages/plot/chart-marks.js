/** Symbols that charts draw over their traces. */

/** @typedef {import("../uplot.js").default} Plot */
/** @typedef {[time: number, value: number]} Point */

const ARROW = new Path2D("M0 -6V6M-2.8 2.6L0 6L2.8 2.6");
const ARROW_SPACING = 16;
const HATCH_SPACING = 7;
export const DOT = new Path2D("M0.8 0A0.8 0.8 0 1 0 -0.8 0A0.8 0.8 0 1 0 0.8 0");
export const RING = new Path2D("M3.5 0A3.5 3.5 0 1 0 -3.5 0A3.5 3.5 0 1 0 3.5 0");

/** @type {(plot: Plot, shape: Path2D, colour: string, x: number, y: number, degrees?: number) => void} */
function stamp({ ctx }, shape, colour, x, y, degrees = 0) {
  ctx.save();
  ctx.translate(x, y);
  ctx.rotate((degrees * Math.PI) / 180);
  ctx.scale(devicePixelRatio, devicePixelRatio);
  ctx.strokeStyle = colour;
  ctx.lineWidth = 1.3;
  ctx.stroke(shape);
  ctx.restore();
}

/** @type {(plot: Plot, shape: Path2D, points: Point[], colour: string) => void} */
export function drawSymbols(plot, shape, points, colour) {
  const { top, height } = plot.bbox;
  for (const [time, value] of points) {
    const y = plot.valToPos(value, "y", true);
    if (y >= top && y <= top + height) stamp(plot, shape, colour, plot.valToPos(time, "x", true), y);
  }
}

/**
 * Draws downwind arrows in a row above the plot.
 * @type {(plot: Plot, directions: [number, number | null][], colour: string) => void}
 */
export function drawArrows(plot, directions, colour) {
  let previous = -Infinity;
  for (const [time, degrees] of directions) {
    const x = plot.valToPos(time, "x", true);
    if (degrees === null || x - previous < ARROW_SPACING * devicePixelRatio) continue;
    previous = x;
    stamp(plot, ARROW, colour, x, plot.bbox.top - 8 * devicePixelRatio, degrees);
  }
}

/**
 * Hatches a time span over the height of the plot, or only along its top: a calibration may last for good.
 * @type {(plot: Plot, span: import("../common/range.js").Range, colour: string, slope: number, isStrip: boolean) => void}
 */
export function drawBand(plot, { from, to }, colour, slope, isStrip) {
  const { ctx, bbox } = plot;
  const margin = 2 * devicePixelRatio;
  const left = Math.max(bbox.left, plot.valToPos(from, "x", true)) - margin;
  const width = Math.min(bbox.left + bbox.width, plot.valToPos(to, "x", true)) + margin - left;
  ctx.save();
  ctx.beginPath();
  ctx.rect(left, bbox.top, width, isStrip ? HATCH_SPACING * devicePixelRatio : bbox.height);
  ctx.clip();
  ctx.fillStyle = ctx.strokeStyle = colour;
  ctx.globalAlpha = 0.08;
  ctx.fill();
  ctx.beginPath();
  const reach = Math.abs(slope) * width;
  for (let y = bbox.top - reach; y < bbox.top + bbox.height + reach; y += HATCH_SPACING * devicePixelRatio) {
    ctx.moveTo(left, y);
    ctx.lineTo(left + width, y - slope * width);
  }
  ctx.globalAlpha = 0.4;
  ctx.lineWidth = devicePixelRatio;
  ctx.stroke();
  ctx.restore();
}

/**
 * Shades a time span over the height of the plot.
 * @type {(plot: Plot, span: import("../common/range.js").Range, colour: string) => void}
 */
export function drawShade(plot, { from, to }, colour) {
  const { ctx, bbox } = plot;
  const margin = 2 * devicePixelRatio;
  const left = Math.max(bbox.left, plot.valToPos(from, "x", true) - margin);
  const right = Math.min(bbox.left + bbox.width, plot.valToPos(to, "x", true) + margin);
  ctx.save();
  ctx.fillStyle = colour;
  ctx.globalAlpha = 0.18;
  ctx.fillRect(left, bbox.top, Math.max(0, right - left), bbox.height);
  ctx.restore();
}

/**
 * Dashes a line across the plot at a value, if the axis has it.
 * @type {(plot: Plot, value: number, colour: string) => void}
 */
export function drawLevel(plot, value, colour) {
  const { ctx, bbox } = plot;
  const y = Math.round(plot.valToPos(value, "y", true));
  if (!(y >= bbox.top && y <= bbox.top + bbox.height)) return;
  ctx.save();
  ctx.fillStyle = colour;
  for (let x = 0; x < bbox.width; x += 8 * devicePixelRatio)
    ctx.fillRect(bbox.left + x, y, 4 * devicePixelRatio, devicePixelRatio);
  ctx.restore();
}

/**
 * Underlines time spans along the axis.
 * @type {(plot: Plot, spans: [number, number][], colour: string) => void}
 */
export function drawSpans(plot, spans, colour) {
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.fillStyle = colour;
  for (const span of spans) {
    const [left, right] = span.map((time) => plot.valToPos(time, "x", true));
    ctx.fillRect(
      left,
      bbox.top + bbox.height + devicePixelRatio,
      Math.max(devicePixelRatio, right - left),
      3 * devicePixelRatio,
    );
  }
  ctx.restore();
}
