import { TILE_PIXELS } from "./mercator.js";

const CACHED_MAX = 400;

/** Raster tiles from an XYZ server. The outlines show through where a tile is missing. */
export class TileLayer {
  /** @type {Map<string, HTMLImageElement>} Least recently used first. */
  #images = new Map();
  #template;
  #onLoad;

  /**
   * @param {string} template
   * @param {() => void} onLoad
   */
  constructor(template, onLoad) {
    this.#template = template;
    this.#onLoad = onLoad;
  }

  /**
   * @param {CanvasRenderingContext2D} context
   * @param {import("./mercator.js").View} view
   * @param {import("./mercator.js").Size} size
   */
  draw(context, view, { width, height }) {
    const zoom = Math.max(0, Math.round(Math.log2(view.width / TILE_PIXELS)));
    const tiles = 2 ** zoom;
    const side = view.width / tiles;
    const [left, top] = [view.x * view.width - width / 2, view.y * view.width - height / 2];
    for (let y = Math.max(0, Math.floor(top / side)); y < tiles && y * side < top + height; y++) {
      for (let x = Math.max(0, Math.floor(left / side)); x < tiles && x * side < left + width; x++) {
        const image = this.#image(
          this.#template.replace("{z}", `${zoom}`).replace("{x}", `${x}`).replace("{y}", `${y}`),
        );
        if (image.complete && image.naturalWidth)
          context.drawImage(
            image,
            Math.floor(x * side - left),
            Math.floor(y * side - top),
            Math.ceil(side),
            Math.ceil(side),
          );
      }
    }
  }

  /** @param {string} src */
  #image(src) {
    // Public tile servers refuse requests without a referrer.
    const image =
      this.#images.get(src) ?? Object.assign(new Image(), { onload: this.#onLoad, referrerPolicy: "origin", src });
    this.#images.delete(src);
    this.#images.set(src, image);
    const [oldest] = this.#images.keys();
    if (this.#images.size > CACHED_MAX) this.#images.delete(oldest);
    return image;
  }
}
