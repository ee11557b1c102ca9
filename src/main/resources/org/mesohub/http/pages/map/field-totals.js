/** Rain totals for the map, from the node's statistics. */

import { showPartial } from "../common/ask.js";
import { TOTAL_DAYS } from "../begin.js";
import { records, request } from "../common/statistics.js";
import { DAY, iso, parseTime } from "../common/time.js";
import { displayUnits, unitOf } from "../common/units.js";
import { TRACE } from "../common/words.js";

/** @typedef {import("./field.js").Field} Field */

/** A complete total may lack this much, such as its newest report. */
const GAP_SECONDS_MAX = 1800;

/**
 * Replaces the values of a field by the totals that end at its time. The rows of a missing cluster count as gaps, and the banner names it.
 * @param {Field} field
 * @param {string[]} keys of its stations
 * @param {import("./field.js").State} state
 * @param {AbortSignal} signal
 * @returns {Promise<Field>}
 */
export async function withTotals(field, keys, { variable, network, units }, signal) {
  const length = TOTAL_DAYS[variable] * DAY;
  const end = parseTime(field.time);
  const peers = [...(field.peers ?? [])];
  const json = await request(
    "stats.json",
    {
      network,
      var: "precipitation",
      stat: "sum,trace",
      every: "all",
      from: iso(end - length),
      to: iso(end),
      units: displayUnits(units),
    },
    { signal, peers },
  );
  showPartial("map-page", peers);
  const byKey = new Map(
    records(json)
      .filter((row) => row.variable === "precipitation")
      .map((row) => [`${row.network}/${row.station}`, row]),
  );
  const rows = keys.map((key) => byKey.get(key));
  const gap = (/** @type {number} */ missing) => (missing > GAP_SECONDS_MAX ? missing : 0);
  return {
    ...field,
    variable,
    unit: unitOf("lwe_thickness_of_precipitation_amount", units),
    columns: [{ variable, level: "", interval: 0 }],
    column: undefined,
    derived: undefined,
    within: length / 60,
    value: rows.map((row) => (row?.trace === 1 ? TRACE : (row?.sum ?? null))),
    gaps: rows.map((row) => (row?.sum == null ? 0 : gap((1 - row.coverage) * length))),
  };
}
