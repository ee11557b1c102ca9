/** A map on a canvas: outlines below, stations above. Mercator; the world is the square from 0 to 1. */

import { Space } from "./labels.js";
import { worldX, worldY } from "./mercator.js";

const ZOOM_MAX = 4_000_000; // pixels for the width of the world, per device pixel
const RING = 9; // radius of the mark around a station
const REGION = 0.007; // 200 km in the middle latitudes: the least reach of "neighbours" on a map of few stations
const CARDS = 620; // width that the cards take from a wide map if its stations stay centred

export class StationMap extends EventTarget {
  #canvas;
  #context;
  #view = { x: 0.22, y: 0.38, width: 900 };
  #size = { width: 1, height: 1, ratio: 1 };
  #outlines = { land: [], borders: [], states: [], lakes: [], rivers: [] };
  #stations = null;
  #drawn = 0;
  #pointers = new Map();
  #moved = 0;
  #chosen = -1;
  #hovered = -1;

  /** Drawn in this order between the outlines and the stations. */
  layers = [];

  /** Elements that lie over the map; labels avoid them. */
  overlays = [];

  constructor(canvas) {
    super();
    this.#canvas = canvas;
    this.#context = canvas.getContext("2d");
    new ResizeObserver(() => this.#resize()).observe(canvas);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#restyle());
    canvas.addEventListener("pointerdown", (e) => this.#down(e));
    canvas.addEventListener("pointermove", (e) => this.#move(e));
    for (const name of ["pointerup", "pointercancel"]) canvas.addEventListener(name, (e) => this.#up(e));
    canvas.addEventListener("pointerleave", () => this.#hover(-1));
    canvas.addEventListener("wheel", (e) => this.#wheel(e), { passive: false });
    canvas.addEventListener("dblclick", (e) => this.#zoom(2, e.offsetX, e.offsetY));
    canvas.addEventListener("keydown", (e) => this.#key(e));
    canvas.addEventListener("focus", () => this.redraw());
    canvas.addEventListener("blur", () => this.redraw());
    this.#resize();
  }

  /** Outlines as outlines.json and places.json have them. The path of each is made when it comes into sight. */
  outlines({ units, ...shapes }) {
    const walk = (line, point) => {
      for (let i = 0, x = 0, y = 0; i < line.length; i += 2) point((x += line[i]) / units, (y += line[i + 1]) / units);
    };
    const paths = (lines) => lines.map((line) => {
      let [west, south, east, north] = [Infinity, Infinity, -Infinity, -Infinity];
      walk(line, (x, y) => {
        west = Math.min(west, x); south = Math.min(south, y);
        east = Math.max(east, x); north = Math.max(north, y);
      });
      let path = null;
      const make = () => {
        path = new Path2D();
        walk(line, (x, y) => path.lineTo(worldX(x), worldY(y)));
        return path;
      };
      return { box: [worldX(west), worldY(north), worldX(east), worldY(south)], get path() { return path ?? make(); } };
    });
    for (const name of Object.keys(this.#outlines)) if (shapes[name]) this.#outlines[name] = paths(shapes[name]);
    this.redraw();
  }

  /** @param {import("./markers.js").Markers} markers */
  stations(markers) {
    this.#stations = markers;
    this.#hover(-1);
    this.redraw();
  }

  get view() {
    return this.#view;
  }

  set view(view) {
    this.#view = view;
    this.redraw();
  }

  zoomBy(factor) {
    this.#zoom(factor);
  }

  /** Shows the stations that have a value and their neighbours, or else all that are drawn; of very many, nearly all. */
  fit() {
    const s = this.#stations;
    if (!s) return;
    this.#resize();
    const drawn = [...s.shown.keys()].filter((i) => s.shown[i]);
    const valued = drawn.filter((i) => s.value[i] !== null);
    let fitted = valued.length ? valued : drawn;
    if (valued.length && valued.length <= 100) {
      const [x, y] = [s.x, s.y].map((column) => valued.map((i) => column[i])).map((all) => [Math.min(...all), Math.max(...all)]);
      const margin = Math.max(x[1] - x[0], y[1] - y[0], drawn.length <= 100 ? 2 * REGION : 0) / 2;
      const near = (at, [low, high]) => at >= low - margin && at <= high + margin;
      fitted = drawn.filter((i) => near(s.x[i], x) && near(s.y[i], y));
    }
    const of = (column) => new Float64Array(fitted.map((i) => column[i])).sort();
    const [xs, ys] = [of(s.x), of(s.y)];
    if (!xs.length) return;
    const at = (sorted, share) => sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))];
    const outliers = xs.length > 100 ? 0.04 : 0;
    const [west, east, north, south] = [at(xs, outliers), at(xs, 1 - outliers), at(ys, outliers), at(ys, 1 - outliers)];
    const { width: w, height: h } = this.#size;
    const [across, down] = outliers ? [0.9 * w, 0.9 * h] : [w <= 640 ? w - 140 : Math.max(w - CARDS, 0.4 * w), 0.78 * h];
    const width = east === west && south === north ? 0.55 * Math.min(w / 0.004, h / 0.003) : Math.min(across / (east - west), down / (south - north), ZOOM_MAX / 2);
    this.#view = { x: (west + east) / 2, y: (north + south) / 2, width };
    this.dispatchEvent(new Event("fit"));
    this.redraw();
  }

  /**
   * Marks a station, and moves it into sight.
   *
   * @param {number[] | null} covered pixels at the right and at the bottom that something else covers; null leaves the view as it is
   */
  choose(index, covered = [0, 0]) {
    if (index === this.#chosen && !covered) return;
    this.#chosen = index;
    const s = this.#stations;
    if (s && index >= 0 && covered) {
      const [x, y] = this.#place(s.x[index], s.y[index]);
      const [width, height] = [this.#size.width - covered[0], this.#size.height - covered[1]];
      if (x < 20 || y < 90 || x > width - 20 || y > height - 20) {
        const k = this.#view.width;
        this.#view = { x: s.x[index] + covered[0] / 2 / k, y: s.y[index] + covered[1] / 2 / k, width: k };
      }
    }
    this.redraw();
  }

  redraw() {
    this.#drawn ||= requestAnimationFrame(() => {
      this.#drawn = 0;
      this.#draw();
    });
  }

  #resize() {
    const ratio = devicePixelRatio || 1;
    const { clientWidth: width, clientHeight: height } = this.#canvas;
    if (!width || !height) return;
    this.#size = { width, height, ratio };
    this.#canvas.width = Math.round(width * ratio);
    this.#canvas.height = Math.round(height * ratio);
    this.#restyle();
  }

  /** Colours of the page. */
  #restyle() {
    const style = getComputedStyle(this.#canvas);
    this.colours = Object.fromEntries(["water", "land", "coast", "border", "state", "ink", "muted", "halo", "silent", "accent", "bad", "other", "caution"].map((name) => [name, style.getPropertyValue(`--${name}`)]));
    this.redraw();
  }

  #place(x, y) {
    const { width, height } = this.#size;
    return [(x - this.#view.x) * this.#view.width + width / 2, (y - this.#view.y) * this.#view.width + height / 2];
  }

  #draw() {
    const c = this.#context;
    const { width, height, ratio } = this.#size;
    c.setTransform(ratio, 0, 0, ratio, 0, 0);
    c.fillStyle = this.colours.water;
    c.fillRect(0, 0, width, height);
    this.#drawOutlines(c);
    c.setTransform(ratio, 0, 0, ratio, 0, 0);
    const space = new Space(this.#size);
    const origin = this.#canvas.getBoundingClientRect();
    for (const overlay of this.overlays) {
      const box = overlay.getBoundingClientRect();
      space.fill({ x: box.x - origin.x, y: box.y - origin.y, width: box.width, height: box.height });
    }
    const drawMarkers = this.#stations?.layOut(c, this.#view, this.#size, space);
    for (const layer of this.layers) layer.draw(c, this.#view, this.#size, this.colours, space);
    this.dispatchEvent(new Event("draw"));
    drawMarkers?.(this.colours);
    if (this.#stations) this.#drawRings(c);
    if (this.#canvas.matches(":focus-visible")) {
      c.strokeStyle = this.colours.accent;
      c.lineWidth = 1.5;
      c.beginPath();
      c.moveTo(width / 2 - 9, height / 2); c.lineTo(width / 2 + 9, height / 2);
      c.moveTo(width / 2, height / 2 - 9); c.lineTo(width / 2, height / 2 + 9);
      c.stroke();
    }
  }

  #drawOutlines(c) {
    const { width, height, ratio } = this.#size;
    const k = this.#view.width;
    const [left, top] = [this.#view.x - width / 2 / k, this.#view.y - height / 2 / k];
    const [right, bottom] = [left + width / k, top + height / k];
    c.setTransform(ratio * k, 0, 0, ratio * k, -left * k * ratio, -top * k * ratio);
    const seen = ({ box }) => box[0] < right && box[2] > left && box[1] < bottom && box[3] > top && (box[2] - box[0] + box[3] - box[1]) * k > 1.5;
    c.save();
    c.beginPath();
    c.rect(0, 0, 1, 1);
    c.clip();
    const land = new Path2D();
    for (const shape of this.#outlines.land) if (seen(shape)) land.addPath(shape.path);
    c.fillStyle = this.colours.land;
    c.fill(land, "evenodd");
    c.lineJoin = "round";
    const stroke = (path, colour, thick) => {
      c.strokeStyle = colour;
      c.lineWidth = thick / k;
      c.stroke(path);
    };
    stroke(land, this.colours.coast, 0.9);
    if (k > 1500) for (const line of this.#outlines.states) if (seen(line)) stroke(line.path, this.colours.state, 0.8);
    if (k > 9000) for (const line of this.#outlines.rivers) if (seen(line)) stroke(line.path, this.colours.water, 1.6);
    const lakes = new Path2D();
    for (const shape of this.#outlines.lakes) if (seen(shape)) lakes.addPath(shape.path);
    c.fillStyle = this.colours.water;
    c.fill(lakes, "evenodd");
    stroke(lakes, this.colours.coast, 0.6);
    for (const line of this.#outlines.borders) if (seen(line)) stroke(line.path, this.colours.border, 1.1);
    c.restore();
  }

  #drawRings(c) {
    const s = this.#stations;
    for (const [i, thick] of [[this.#hovered, 1.5], [this.#chosen, 2.5]]) {
      if (i < 0 || i >= s.count) continue;
      const [x, y] = this.#place(s.x[i], s.y[i]);
      c.strokeStyle = this.colours.ink;
      c.lineWidth = thick;
      c.beginPath();
      c.arc(x, y, RING, 0, 7);
      c.stroke();
    }
  }

  /** The drawn station nearest to a place, at most so far away; -1 without one. Stations with a value go first. */
  #nearest(x, y, far) {
    const s = this.#stations;
    let [best, least] = [-1, far];
    for (let i = 0; s && i < s.count; i++) {
      if (!s.shown[i]) continue;
      const [px, py] = this.#place(s.x[i], s.y[i]);
      const distance = Math.hypot(px - x, py - y) + (s.value[i] === null ? 1 : 0);
      if (distance < least) [best, least] = [i, distance];
    }
    return best;
  }

  #hover(index, x = 0, y = 0) {
    this.dispatchEvent(new CustomEvent("hover", { detail: { index, x, y } }));
    if (index !== this.#hovered) {
      this.#hovered = index;
      this.#canvas.classList.toggle("over", index >= 0);
      this.redraw();
    }
  }

  #zoom(factor, x = this.#size.width / 2, y = this.#size.height / 2) {
    const { width, height } = this.#size;
    const k = Math.min(ZOOM_MAX, Math.max(width * 0.8, this.#view.width * factor));
    const [dx, dy] = [x - width / 2, y - height / 2];
    this.#view = { x: this.#view.x + dx / this.#view.width - dx / k, y: this.#view.y + dy / this.#view.width - dy / k, width: k };
    this.dispatchEvent(new Event("move"));
    this.redraw();
  }

  #pan(dx, dy) {
    this.#view.x = Math.min(1, Math.max(0, this.#view.x - dx / this.#view.width));
    this.#view.y = Math.min(1, Math.max(0, this.#view.y - dy / this.#view.width));
    this.dispatchEvent(new Event("move"));
    this.redraw();
  }

  #wheel(event) {
    event.preventDefault();
    this.#zoom(2 ** (-event.deltaY / (event.deltaMode ? 10 : 260)), event.offsetX, event.offsetY);
  }

  #down(event) {
    this.#canvas.setPointerCapture(event.pointerId);
    this.#pointers.set(event.pointerId, [event.offsetX, event.offsetY]);
    if (this.#pointers.size === 1) this.#moved = 0;
  }

  #move(event) {
    const before = this.#pointers.get(event.pointerId);
    const now = [event.offsetX, event.offsetY];
    if (!before) {
      if (event.pointerType === "mouse") this.#hover(this.#nearest(...now, 12), ...now);
      return;
    }
    this.#pointers.set(event.pointerId, now);
    if (this.#pointers.size === 2) {
      const [other] = [...this.#pointers].filter(([id]) => id !== event.pointerId).map(([, at]) => at);
      const apart = (at) => Math.max(20, Math.hypot(at[0] - other[0], at[1] - other[1]));
      this.#zoom(apart(now) / apart(before), (now[0] + other[0]) / 2, (now[1] + other[1]) / 2);
      this.#pan((now[0] - before[0]) / 2, (now[1] - before[1]) / 2);
      this.#moved = 99;
    } else {
      this.#moved += Math.abs(now[0] - before[0]) + Math.abs(now[1] - before[1]);
      if (this.#moved > 4) {
        this.#pan(now[0] - before[0], now[1] - before[1]);
        this.#hover(-1);
      }
    }
  }

  #up(event) {
    const was = this.#pointers.delete(event.pointerId);
    if (was && event.type === "pointerup" && this.#moved <= 4 && this.#pointers.size === 0) {
      this.#pick(this.#nearest(event.offsetX, event.offsetY, event.pointerType === "mouse" ? 12 : 24));
    }
  }

  #pick(index) {
    if (index >= 0) this.dispatchEvent(new CustomEvent("pick", { detail: index }));
  }

  #key(event) {
    const step = event.shiftKey ? 240 : 60;
    const does = {
      ArrowLeft: () => this.#pan(step, 0), ArrowRight: () => this.#pan(-step, 0),
      ArrowUp: () => this.#pan(0, step), ArrowDown: () => this.#pan(0, -step),
      "+": () => this.#zoom(1.5), "=": () => this.#zoom(1.5), "-": () => this.#zoom(1 / 1.5), 0: () => this.fit(),
      Enter: () => this.#pick(this.#nearest(this.#size.width / 2, this.#size.height / 2, Infinity)),
    }[event.key];
    if (does && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      does();
    }
  }
}
