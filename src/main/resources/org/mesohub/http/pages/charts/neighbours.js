/** Finds the nearest stations that have values to compare. */

import { askPartial } from "../common/ask.js";
import { nameOf } from "../common/names.js";
import { lookUp, sitedAt } from "../common/search.js";
import { iso } from "../common/time.js";
import { isEnglish } from "../common/units.js";
import { quantity } from "../common/widgets.js";

/** @typedef {import("../common/search.js").Station & {metres: number}} Neighbour */

const METRES_PER_MILE = 1609.344;

/**
 * Further neighbours of the first station, and a sentence about them.
 * @param {number} wanted
 * @param {import("./lines.js").View} view
 * @param {import("../station/view.js").Context} context
 * @returns {Promise<{found: Neighbour[], message: string}>}
 */
export async function neighbours(wanted, view, { stations, range, units, signal, peers }) {
  const name = nameOf(stations[0], stations);
  const { latitude, longitude } = sitedAt(stations[0], range.to);
  if (latitude === null || longitude === null)
    return { found: [], message: `${name} has no position, so its neighbours are unknown. Add stations by name.` };
  const params = {
    near: `${latitude},${longitude}`,
    var: view.inputs.join(),
    from: iso(range.from),
    to: iso(range.to + 1),
  };
  const nearest = await askPartial("pages/stations", params, signal);
  peers.push(...(nearest.peers ?? []));
  /** @type {{key: string, metres: number}[]} */
  const candidates = nearest.stations.filter(
    (/** @type {Neighbour} */ { key }) => !stations.some((station) => station.key === key),
  );
  /** @type {Neighbour[]} */
  const found = [];
  while (found.length < wanted && candidates.length) {
    const batch = await Promise.all(
      candidates
        .splice(0, wanted - found.length)
        .map(async ({ key, metres }) => ({ ...(await lookUp(key, signal)), metres })),
    );
    const hasValues = await Promise.all(batch.map(view.hasValues));
    found.push(...batch.filter((_, i) => hasValues[i]));
  }
  const distance = (/** @type {number} */ metres) =>
    isEnglish(units) ? quantity(metres / METRES_PER_MILE, "[mi_i]") : quantity(metres / 1000, "km");
  const list = found.map((one) => `${nameOf(one, stations)} (${distance(one.metres)})`).join(", ");
  const lack = found.length < wanted ? "No other nearby station has these values in this period." : "";
  return { found, message: `${list && `Added near ${name}: ${list}.`} ${lack}`.trim() };
}
