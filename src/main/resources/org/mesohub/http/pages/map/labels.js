/** Places labels without overlap. Lengths are CSS pixels. */

/** @typedef {{x: number, y: number, width: number, height: number}} Box */
/** @typedef {import("./mercator.js").Size} Size */

const CELL = 2;

/** The occupied part of a viewport, as a grid. */
export class Space {
  #size;
  #columns;
  #cells;

  /** @param {Size} size */
  constructor(size) {
    this.#size = size;
    this.#columns = Math.ceil(size.width / CELL);
    this.#cells = new Uint8Array(this.#columns * Math.ceil(size.height / CELL));
  }

  /** @param {Box} box may reach beyond the viewport */
  fill({ x, y, width, height }) {
    const [left, right] = [Math.max(0, Math.floor(x / CELL)), Math.min(this.#columns, Math.ceil((x + width) / CELL))];
    for (let row = Math.max(0, Math.floor(y / CELL)); left < right && row * CELL < y + height; row++) {
      this.#cells.fill(1, row * this.#columns + left, row * this.#columns + right);
    }
  }

  /** @param {Box} box */
  isFree({ x, y, width, height }) {
    if (x < 0 || y < 0 || x + width > this.#size.width || y + height > this.#size.height) return false;
    for (let row = Math.floor(y / CELL); row * CELL < y + height; row++) {
      for (let column = Math.floor(x / CELL); column * CELL < x + width; column++) {
        if (this.#cells[row * this.#columns + column]) return false;
      }
    }
    return true;
  }

  /**
   * Occupies a box if it is free.
   * @param {Box} box
   */
  take(box) {
    const free = this.isFree(box);
    if (free) this.fill(box);
    return free;
  }
}

/**
 * The positions of a label around a marker.
 * @param {{x: number, y: number}} marker
 * @param {number} gap between its centre and the label
 * @param {Size} size of the label
 * @param {string} sides in order of preference: r(ight), l(eft), a(bove), b(elow)
 * @returns {Box[]}
 */
export const around = ({ x, y }, gap, { width, height }, sides) =>
  [...sides].map((side) => ({
    x: side === "r" ? x + gap : side === "l" ? x - gap - width : x - width / 2,
    y: side === "b" ? y + gap + 1 : side === "a" ? y - gap - 1 - height : y - height / 2,
    width,
    height,
  }));
