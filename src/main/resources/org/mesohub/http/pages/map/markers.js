/** The stations of a field on the map: dots, wind barbs, numbers and names. */

import { drawBarb } from "./barb.js";
import { drawDots } from "./dots.js";
import { isRanked, label } from "./field.js";
import { around } from "./labels.js";
import { worldX, worldY } from "./mercator.js";
import { STATES } from "../common/states.js";
import { SPEEDS } from "../common/units.js";

/** @typedef {import("./labels.js").Space} Space */
/** @typedef {import("./mercator.js").Size & {ratio: number}} Viewport */
/** @typedef {Record<string, string>} Colours */
/** @typedef {{i: number, x: number, y: number}} Marker A station in view, by its position in the field. */
/** @typedef {{text: string, box: import("./labels.js").Box, style: keyof typeof FONTS}} Label */

const SYMBOLS = Object.fromEntries(Object.entries(STATES).map(([state, { symbol }]) => [state, new Path2D(symbol)]));

/** With more markers of one kind in view, they are small, and only the extremes have numbers. */
const MANY = 1500;

/** Names appear when each station in view has so many square pixels. */
const NAME_AREA = 9000;
const NAME_LENGTH_MAX = 26;
const BARB_MIDDLE = 18;
const LINE_HEIGHT = 12;
const FONTS = {
  extreme: "700 12px system-ui, sans-serif",
  value: "500 11px system-ui, sans-serif",
  name: "11px system-ui, sans-serif",
};

/** @type {(dots: number) => number} */
const radiusOf = (dots) => (dots <= 300 ? 6 : dots <= MANY ? 4.4 : 3.6);

export class Markers {
  #field;
  #scale;
  #shades;

  /** @type {Map<string, number>} Text widths, by style and text. */
  #widths = new Map();

  /** @type {{style: string, byShade: HTMLCanvasElement[]}} */
  #sprites = { style: "", byShade: [] };

  /**
   * @param {import("./field.js").Field} field
   * @param {Uint8Array} shown 1 for each station that is drawn
   * @param {import("./scale.js").Scale | null} scale null if none of them has a value
   */
  constructor(field, shown, scale) {
    this.#field = field;
    this.#scale = scale;
    this.shown = shown;
    this.count = shown.length;
    this.value = field.value;
    this.x = new Float64Array(field.longitude).map(worldX);
    this.y = new Float64Array(field.latitude).map(worldY);
    this.#shades = field.value.map((value) => (value === null || !scale ? 0 : scale.index(value)));
  }

  /**
   * Occupies the space of the markers and their labels, and returns the function that draws them.
   * @param {CanvasRenderingContext2D} context
   * @param {import("./mercator.js").View} view
   * @param {Viewport} size
   * @param {Space} space
   * @returns {(colours: Colours) => void}
   */
  layOut(context, view, size, space) {
    /** @type {Marker[][]} */
    const [valued, silent, empty] = [[], [], []];
    for (let i = 0; i < this.count; i++) {
      const x = (this.x[i] - view.x) * view.width + size.width / 2;
      const y = (this.y[i] - view.y) * view.width + size.height / 2;
      if (!this.shown[i] || x < -9 || y < -9 || x > size.width + 9 || y > size.height + 9) continue;
      (this.value[i] !== null ? valued : this.#field.reports?.[i]?.state === "silent" ? silent : empty).push({
        i,
        x,
        y,
      });
    }
    const extremes = this.#extremes(
      valued.filter(({ i }) => isRanked(this.#field, i)),
      space,
    );
    const labels = this.#labels(context, extremes, valued, [...silent, ...empty], size, space);
    const { gaps } = this.#field;
    return (colours) => {
      drawEmpty(context, empty, colours);
      this.#drawStates(context, silent, silent.length > MANY ? 0.375 : 1, colours);
      this.#drawStates(context, empty, empty.length > MANY ? 0.375 : 1.4, colours);
      this.#drawStates(context, valued, (radiusOf(valued.length) + 0.5) / 3, colours);
      this.#drawValues(context, valued, size, colours);
      for (const marker of extremes) this.#drawDot(context, marker, radiusOf(Math.min(valued.length, MANY)), colours);
      if (gaps)
        drawHoles(
          context,
          valued.filter(({ i }) => gaps[i]),
          radiusOf(valued.length) / 2,
          colours,
        );
      drawLabels(context, labels, colours);
    };
  }

  /** @type {(context: CanvasRenderingContext2D, markers: Marker[], zoom: number, colours: Colours) => void} Marks the stations that are not OK. */
  #drawStates(context, markers, zoom, colours) {
    for (const { i, x, y } of markers) {
      const state = this.#field.reports?.[i]?.state ?? "ok";
      if (state === "ok") continue;
      context.save();
      context.transform(zoom, 0, 0, zoom, x, y);
      Object.assign(context, {
        strokeStyle: colours[STATES[state].colour],
        lineWidth: Math.min(2, 2 / zoom),
        lineJoin: "round",
      });
      context.stroke(SYMBOLS[state]);
      context.restore();
    }
  }

  /** @type {(valued: Marker[], space: Space) => Marker[]} The highest and the lowest that nothing covers; none if all are equal. */
  #extremes(valued, space) {
    let [highest, lowest, max, min] = [valued[0], valued[0], -Infinity, Infinity];
    for (const marker of valued) {
      const value = Number(this.value[marker.i]);
      if ((value <= max && value >= min) || !space.isFree({ x: marker.x, y: marker.y, width: 1, height: 1 })) continue;
      if (value > max) [highest, max] = [marker, value];
      if (value < min && !this.#field.gaps?.[marker.i]) [lowest, min] = [marker, value];
    }
    return max > min ? [highest, lowest] : [];
  }

  /**
   * Extremes come first and may cover other markers; then the numbers and the names, where space remains.
   * @type {(context: CanvasRenderingContext2D, extremes: Marker[], valued: Marker[], others: Marker[], size: Viewport, space: Space) => Label[]}
   */
  #labels(context, extremes, valued, others, size, space) {
    const field = this.#field;
    const radius = radiusOf(valued.length);
    /** @type {Label[]} */
    const labels = [];
    /** @type {(marker: Marker, text: string, style: Label["style"], sides: string) => Label["box"][]} */
    const boxes = (marker, text, style, sides) =>
      around(marker, radius + 3, { width: this.#width(context, text, style), height: LINE_HEIGHT }, sides);
    /** @type {(text: string, style: Label["style"], candidates: Label["box"][]) => boolean} */
    function place(text, style, candidates) {
      const box = candidates.find((one) => space.take(one));
      if (box) labels.push({ text, box, style });
      return Boolean(box);
    }
    /** @type {(marker: Marker) => string} A barb lies on the side that the wind comes from. */
    const sides = ({ i }) => (Number(field.from?.[i]) > 20 && Number(field.from?.[i]) < 160 ? "lr" : "rl");
    const occupy = (/** @type {Marker} */ { x, y }) =>
      space.fill({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius });
    const all = valued.length > MANY ? [] : others.length > MANY ? valued : [...valued, ...others];

    extremes.forEach(occupy);
    for (const marker of extremes) {
      const text = label(field, marker.i);
      const covered = (/** @type {Label["box"]} */ box) =>
        all.filter(
          ({ x, y }) =>
            Math.abs(box.x + box.width / 2 - x) < box.width / 2 + radius &&
            Math.abs(box.y + box.height / 2 - y) < box.height / 2 + radius,
        ).length;
      place(
        text,
        "extreme",
        boxes(marker, text, "extreme", `${sides(marker)}ab`).sort((a, b) => covered(a) - covered(b)),
      );
    }
    all.forEach(occupy);
    const numbered = new Set(extremes);
    for (const marker of all) {
      if (this.value[marker.i] === null || numbered.has(marker)) continue;
      const text = label(field, marker.i);
      if (place(text, "value", boxes(marker, text, "value", `${sides(marker)}a`))) numbered.add(marker);
    }
    if ((valued.length + others.length) * NAME_AREA > size.width * size.height) return labels;
    for (const { i, x, y } of valued) {
      const from = field.from?.[i] ?? null;
      if (from !== null)
        occupy({
          i,
          x: x + BARB_MIDDLE * Math.sin((from * Math.PI) / 180),
          y: y - BARB_MIDDLE * Math.cos((from * Math.PI) / 180),
        });
    }
    for (const marker of all) {
      const name = field.name?.[marker.i] || field.station[marker.i];
      const text = name.length > NAME_LENGTH_MAX ? `${name.slice(0, NAME_LENGTH_MAX - 1)}…` : name;
      if (numbered.has(marker) || this.value[marker.i] === null)
        place(text, "name", boxes(marker, text, "name", "balr"));
    }
    return labels;
  }

  /** @type {(context: CanvasRenderingContext2D, text: string, style: Label["style"]) => number} */
  #width(context, text, style) {
    let width = this.#widths.get(style + text);
    if (width === undefined) {
      context.font = FONTS[style];
      width = context.measureText(text).width + 3;
      this.#widths.set(style + text, width);
    }
    return width;
  }

  /** @type {(context: CanvasRenderingContext2D, valued: Marker[], size: Viewport, colours: Colours) => void} */
  #drawValues(context, valued, size, colours) {
    const { from, unit, latitude } = this.#field;
    if (valued.length > 5 * MANY) {
      const dots = new Float64Array(3 * valued.length);
      valued.forEach(({ i, x, y }, n) => {
        dots[3 * n] = this.#shades[i];
        dots[3 * n + 1] = x;
        dots[3 * n + 2] = y;
      });
      drawDots(context, size, 2.7, dots, this.#scale?.colours);
      return;
    }
    if (from && valued.length <= MANY) {
      context.strokeStyle = context.fillStyle = colours.ink;
      for (const marker of valued) {
        drawBarb(
          context,
          marker,
          Number(this.value[marker.i]) * (SPEEDS[unit] / SPEEDS["[kn_i]"]),
          from[marker.i],
          latitude[marker.i] < 0 ? -1 : 1,
        );
      }
    }
    const radius = radiusOf(valued.length);
    const style = `${radius} ${size.ratio} ${colours.silent}`;
    if (style !== this.#sprites.style) this.#sprites = { style, byShade: [] };
    const side = Math.ceil(2 * (radius + 1) * size.ratio);
    for (const marker of valued) {
      // Copying a picture is faster than filling a circle.
      const sprite = (this.#sprites.byShade[this.#shades[marker.i]] ??= this.#sprite(
        marker.i,
        side,
        radius,
        size.ratio,
        colours,
      ));
      const width = side / size.ratio;
      context.drawImage(sprite, marker.x - width / 2, marker.y - width / 2, width, width);
    }
  }

  /** @type {(i: number, side: number, radius: number, ratio: number, colours: Colours) => HTMLCanvasElement} */
  #sprite(i, side, radius, ratio, colours) {
    const sprite = Object.assign(document.createElement("canvas"), { width: side, height: side });
    const context = /** @type {CanvasRenderingContext2D} */ (sprite.getContext("2d"));
    context.scale(ratio, ratio);
    this.#drawDot(context, { i, x: side / 2 / ratio, y: side / 2 / ratio }, radius, colours);
    return sprite;
  }

  /**
   * The rim shows pale dots on light land, and dark ones on dark land.
   * @type {(context: CanvasRenderingContext2D, marker: Marker, radius: number, colours: Colours) => void}
   */
  #drawDot(context, { i, x, y }, radius, colours) {
    Object.assign(context, {
      fillStyle: this.#scale?.colours[this.#shades[i]],
      strokeStyle: colours.silent,
      lineWidth: 0.8,
    });
    context.beginPath();
    context.arc(x, y, radius, 0, 2 * Math.PI);
    context.fill();
    context.stroke();
  }
}

/** @type {(context: CanvasRenderingContext2D, markers: Marker[], colours: Colours) => void} */
function drawEmpty(context, markers, colours) {
  Object.assign(context, { fillStyle: colours.state, strokeStyle: colours.silent, lineWidth: 1.3 });
  context.beginPath();
  for (const { x, y } of markers) {
    if (markers.length > MANY) context.fillRect(x - 0.75, y - 0.75, 1.5, 1.5);
    else {
      context.moveTo(x + 3, y);
      context.arc(x, y, 3, 0, 2 * Math.PI);
    }
  }
  context.stroke();
}

/** @type {(context: CanvasRenderingContext2D, markers: Marker[], half: number, colours: Colours) => void} Marks totals with gaps. */
function drawHoles(context, markers, half, colours) {
  context.fillStyle = colours.land;
  for (const { x, y } of markers) context.fillRect(x - half, y - half, 2 * half, 2 * half);
}

/** @type {(context: CanvasRenderingContext2D, labels: Label[], colours: Colours) => void} */
function drawLabels(context, labels, colours) {
  Object.assign(context, { textAlign: "center", textBaseline: "middle", lineJoin: "round", strokeStyle: colours.land });
  let current = "";
  for (const { text, box, style } of labels) {
    if (style !== current)
      Object.assign(context, {
        font: FONTS[style],
        lineWidth: style === "extreme" ? 5 : 3,
        fillStyle: style === "name" ? colours.muted : colours.ink,
      });
    current = style;
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2 + 0.5];
    context.strokeText(text, x, y);
    context.fillText(text, x, y);
  }
}
