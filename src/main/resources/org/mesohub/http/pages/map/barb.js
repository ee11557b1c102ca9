/** Wind barbs, as on a station plot. */

const LENGTH = 24;
const CALM_RADIUS = 8;

/**
 * Draws half a line for 5 knots, a line for 10 and a pennant for 50; a bare staff below 2.5; a ring for a calm.
 * @param {CanvasRenderingContext2D} context
 * @param {{x: number, y: number}} station
 * @param {number} knots
 * @param {number | null} from direction in degrees
 * @param {number} side 1 in the northern hemisphere, -1 in the southern: the lines point towards low pressure
 */
export function drawBarb(context, { x, y }, knots, from, side) {
  context.lineWidth = knots === 0 ? 0.8 : 1.1;
  context.beginPath();
  if (knots === 0) {
    context.arc(x, y, CALM_RADIUS, 0, 2 * Math.PI);
    context.stroke();
  }
  if (from === null || knots === 0) return;
  const turn = ((from - 90) * Math.PI) / 180;
  const [ux, uy] = [Math.cos(turn), Math.sin(turn)];
  /** @type {(along: number, out: number) => [number, number]} */
  const at = (along, out) => [x + ux * along - uy * out * side, y + uy * along + ux * out * side];
  /** @type {(...points: [number, number][]) => void} */
  const line = (...points) => points.forEach((point, i) => (i ? context.lineTo(...point) : context.moveTo(...point)));
  let rest = Math.round(knots / 5) * 5;
  let along = LENGTH;
  for (; rest >= 50; rest -= 50, along -= 5) line(at(along, 0), at(along, 8), at(along - 5, 0));
  if (along < LENGTH) context.fill();
  context.beginPath();
  line([x, y], at(LENGTH, 0));
  if (rest < 10 && along === LENGTH) along -= 4;
  for (; rest >= 10; rest -= 10, along -= 4) line(at(along, 0), at(along + 2.5, 9));
  if (rest >= 5) line(at(along, 0), at(along + 1.3, 4.5));
  context.stroke();
}
