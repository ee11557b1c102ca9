import { worldX, worldY } from "./mercator.js";

const WORLD_WIDTH_MIN = 9000;
const PIXELS_PER_LABEL = 24_000;

/** From about 300 m a pixel, the smaller towns are loaded too. */
const WORLD_WIDTH_CLOSE = 100_000;

/** In a close view, the name of a town moves by these pixels to avoid its stations. */
const SHIFTS = [0, 20, -20, 36, -36];

/** @typedef {{units: number, towns: [string, number, number][]}} Places By descending population. */

const project = (/** @type {Places} */ { units, towns }) =>
  towns.map(([name, x, y]) => ({ name, x: worldX(x / units), y: worldY(y / units) }));

/** Labels the largest towns in view, without overlap. */
export class TownLayer {
  #towns;

  /** @type {(() => Promise<void>) | null} */
  #addSmaller;

  /**
   * @param {Places} places
   * @param {() => Promise<Places | null>} loadSmaller null if they cannot be loaded
   * @param {() => void} redraw
   */
  constructor(places, loadSmaller, redraw) {
    this.#towns = project(places);
    this.#addSmaller = async () => {
      this.#addSmaller = null;
      const smaller = await loadSmaller();
      if (smaller) this.#towns = this.#towns.concat(project(smaller));
      redraw();
    };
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
    if (view.width >= WORLD_WIDTH_CLOSE) this.#addSmaller?.();
    context.save();
    Object.assign(context, {
      font: "italic 11px system-ui, sans-serif",
      textAlign: "center",
      textBaseline: "bottom",
      lineWidth: 3,
      lineJoin: "round",
      strokeStyle: colours.land,
      fillStyle: colours.muted,
    });
    /** @type {{x: number, y: number}[]} */
    const placed = [];
    for (const town of this.#towns) {
      const x = (town.x - view.x) * view.width + width / 2;
      const y = (town.y - view.y) * view.width + height / 2;
      if (x < 0 || y < 0 || x > width || y > height) continue;
      if (placed.some((other) => Math.abs(other.x - x) < 110 && Math.abs(other.y - y) < 36)) continue;
      const half = context.measureText(town.name).width / 2 + 2;
      const shift = (view.width < WORLD_WIDTH_CLOSE ? [0] : SHIFTS).find((dy) =>
        space.take({ x: x - half, y: y + dy - 17, width: 2 * half, height: 20 }),
      );
      if (shift === undefined) continue;
      context.strokeText(town.name, x, y + shift - 4);
      context.fillText(town.name, x, y + shift - 4);
      if (!shift) context.fillRect(x - 1.5, y - 1.5, 3, 3);
      if (placed.push({ x, y }) * PIXELS_PER_LABEL > width * height) break;
    }
    context.restore();
  }
}
