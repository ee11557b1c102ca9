/** The map's scale bar, which is true at the latitude of the centre. */

import { latitudeAt } from "./mercator.js";
import { nice } from "./scale.js";
import { isEnglish } from "../common/units.js";
import { number } from "../common/words.js";

const EQUATOR = { km: 40_075, mi: 24_901 };
const TARGET_PIXELS = 80;

/**
 * @param {HTMLElement} bar
 * @param {import("./mercator.js").View} view
 * @param {string} units
 */
export function updateScaleBar(bar, view, units) {
  const unit = isEnglish(units) ? "mi" : "km";
  const perPixel = (EQUATOR[unit] * Math.cos((latitudeAt(view.y) * Math.PI) / 180)) / view.width;
  const distance = nice(TARGET_PIXELS * perPixel);
  bar.style.width = `${distance / perPixel}px`;
  bar.textContent = `${number(distance)} ${unit}`;
}
