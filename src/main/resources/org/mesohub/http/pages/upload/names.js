/** Stores the time zone of the new stations of a file. That takes a second put, since a put holds either rows or a station list. */

import { namedZone } from "../common/time.js";
import { newKey, send } from "./request.js";
import { known } from "./stations.js";

/** @typedef {import("./request.js").Report} Report */
/** @typedef {{zone: string, created: string[]}} Zoning the answered time zone, if it is a local one, and the keys of the new stations */

/** @type {(cells: string[]) => string} */
const line = (cells) => `${cells.map((text) => `"${text.replaceAll('"', '""')}"`).join(",")}\n`;

/** @type {(answer?: string) => string} Empty for UTC, in which stations anywhere report. */
export function localZone(answer) {
  const id = (answer && namedZone(answer)?.id) ?? "";
  return /^(Etc\/)?(UTC|UCT|GMT[-+]?0?|Greenwich|Universal|Zulu|[-+]00:00)$/i.test(id) ? "" : id;
}

/**
 * Gives the new stations their time zone.
 * @param {string} source the name of the stored file
 * @param {Zoning} zoning
 * @returns {Promise<{report: Report, zoned: number} | null>} null if there are none
 */
export async function storeZones(source, { zone, created }) {
  const changed = (await known(zone ? created : [])).filter(
    (one) => !one.timeZone && created.includes(`${one.network}/${one.ids[0]}`),
  );
  if (!changed.length) return null;
  const list = new File(
    ["network,station,timezone\n", ...changed.map((one) => line([one.network, one.ids[0], zone]))],
    `named in ${source}.csv`, // by this name the node withdraws the list once its stations have lost their rows
  );
  const report = await send(list, {}, { signal: new AbortController().signal, onProgress() {}, key: newKey() });
  if (report.error) throw new Error(report.error);
  return { report, zoned: changed.length };
}
