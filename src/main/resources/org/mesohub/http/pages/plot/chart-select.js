/** Selects a time range of a plot by dragging, with a mouse, a pen or a finger. */

import { h } from "../common/words.js";

/** @typedef {import("../common/range.js").Range} Range */

const DRAG_PIXELS_MIN = 8;

/**
 * @param {HTMLElement} area that of the traces; vertical swipes over it still scroll
 * @param {HTMLElement} band the highlight
 * @param {Range} range of the axis
 * @param {(dragged: Range) => void} onSelect
 */
export function attachDrag(area, band, range, onSelect) {
  const preview = selectionBand();
  area.append(band, preview);
  area.classList.add("selectable");
  /** @type {number | null} */
  let start = null;

  /** @param {PointerEvent} event */
  function dragged({ clientX }) {
    if (start === null || Math.abs(clientX - start) < DRAG_PIXELS_MIN) return null;
    const { left, width } = area.getBoundingClientRect();
    const [from, to] = [Math.min(start, clientX), Math.max(start, clientX)].map(
      (x) => range.from + (range.to - range.from) * clamp((x - left) / width),
    );
    return { from, to };
  }

  area.addEventListener("pointerdown", (event) => {
    if (event.button || !event.isPrimary) return;
    start = event.clientX;
    area.setPointerCapture(event.pointerId);
  });
  area.addEventListener("pointermove", (event) => highlight(preview, dragged(event), range));
  area.addEventListener("pointerup", (event) => {
    const selected = dragged(event);
    if (selected) onSelect(selected);
  });
  area.addEventListener("lostpointercapture", () => {
    start = null;
    preview.hidden = true;
  });
}

/** @param {number} share */
const clamp = (share) => Math.min(1, Math.max(0, share));

/** @returns {HTMLElement} */
export const selectionBand = () => h("div", { className: "selection", hidden: true });

/** @type {(band: HTMLElement, selected: Range | null, range: Range) => void} */
export function highlight(band, selected, range) {
  band.hidden = !selected || selected.to < range.from || selected.from > range.to;
  if (!selected) return;
  const [left, right] = [selected.from, selected.to].map(
    (time) => 100 * clamp((time - range.from) / (range.to - range.from)),
  );
  Object.assign(band.style, { left: `${left}%`, width: `${right - left}%` });
}
