import { worldX, worldY } from "./mercator.js";

const WORLD_WIDTH_MIN = 9000;
const PIXELS_PER_LABEL = 24_000;

/** Labels the largest towns in view, without overlap. */
export class TownLayer {
  #towns;

  /** @param {{units: number, towns: [string, number, number][]}} places by descending population */
  constructor({ units, towns }) {
    this.#towns = towns.map(([name, x, y]) => ({ name, x: worldX(x / units), y: worldY(y / units) }));
  }

  /**
   * @param {CanvasRenderingContext2D} context
   * @param {import("./mercator.js").View} view
   * @param {import("./mercator.js").Size} size
   * @param {Record<string, string>} colours
   * @param {import("./labels.js").Space} space what the stations have left free
   */
  draw(context, view, { width, height }, colours, space) {
    if (view.width < WORLD_WIDTH_MIN) return;
    context.save();
    Object.assign(context, { font: "italic 11px system-ui, sans-serif", textAlign: "center", textBaseline: "bottom", lineWidth: 3, lineJoin: "round", strokeStyle: colours.land, fillStyle: colours.muted });
    /** @type {{x: number, y: number}[]} */
    const placed = [];
    for (const town of this.#towns) {
      const x = (town.x - view.x) * view.width + width / 2;
      const y = (town.y - view.y) * view.width + height / 2;
      if (x < 0 || y < 0 || x > width || y > height) continue;
      if (placed.some((other) => Math.abs(other.x - x) < 110 && Math.abs(other.y - y) < 36)) continue;
      const half = context.measureText(town.name).width / 2 + 2;
      if (!space.take({ x: x - half, y: y - 17, width: 2 * half, height: 20 })) continue;
      context.strokeText(town.name, x, y - 4);
      context.fillText(town.name, x, y - 4);
      context.fillRect(x - 1.5, y - 1.5, 3, 3);
      if (placed.push({ x, y }) * PIXELS_PER_LABEL > width * height) break;
    }
    context.restore();
  }
}
