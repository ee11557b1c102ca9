/** Rain totals for the map, from the node's statistics. */

import { askPartial, showPartial } from "../common/ask.js";
import { TOTAL_DAYS } from "../begin.js";
import { records, request } from "../common/statistics.js";
import { DAY, iso, parseTime } from "../common/time.js";
import { displayUnits, unitOf } from "../common/units.js";
import { TRACE } from "../common/words.js";

/** @typedef {import("./field.js").Field} Field */

/** A complete total may lack this much, such as its newest report. */
const GAP_SECONDS_MAX = 1800;

/** What the node calls the field of all kinds of gauges. */
const RAIN_GAUGES = "(rain gauges)";

const DAILY_AMOUNTS = "lwe_thickness_of_precipitation_amount_1d";

/** @typedef {Record<string, any>} Total A row of the statistics. */

/**
 * The total of a gauge that is read once a day, over its own days up to its last reading before a time.
 * @type {(days: Total[], end: number, count: number) => Total}
 */
function ownDays(days, end, count) {
  const read = days.filter((day) => day.sum !== null && parseTime(day.end) > end - count * DAY).slice(-count);
  const sum = read.reduce((all, day) => all + day.sum, 0);
  return {
    sum,
    trace: Number(sum === 0 && read.some(({ trace }) => trace === 1)),
    coverage: read.reduce((all, day) => all + day.coverage, 0) / count,
  };
}

/**
 * Replaces the values of a field by the totals that end at the chosen time, or else at the newest report of a rain gauge.
 * The rows of a missing cluster count as gaps, and the banner names it.
 * @param {Field} field
 * @param {string[]} keys of its stations
 * @param {import("./field.js").State} state
 * @param {AbortSignal} signal
 * @returns {Promise<Field>}
 */
export async function withTotals(field, keys, { variable, network, time, units }, signal) {
  const length = TOTAL_DAYS[variable] * DAY;
  const gauges = time ? field : await askPartial("pages/field", { variable: RAIN_GAUGES, network }, signal);
  const end = parseTime(gauges.time);
  const peers = [...(field.peers ?? [])];
  /** @type {(params: Record<string, string>) => Promise<Map<string, Total[]>>} By station. */
  async function totals(params) {
    const all = { network, stat: "sum,trace", to: iso(end), units: displayUnits(units), ...params };
    /** @type {Map<string, Total[]>} */
    const byKey = new Map();
    for (const row of records(await request("stats.json", all, { signal, peers }))) {
      const key = `${row.network}/${row.station}`;
      if (row.variable === params.var) byKey.set(key, [...(byKey.get(key) ?? []), row]);
    }
    return byKey;
  }
  const [periods, days] = await Promise.all([
    totals({ var: "precipitation", every: "all", from: iso(end - length) }),
    totals({ var: DAILY_AMOUNTS, every: "day", from: iso(end - length - 2 * DAY) }),
  ]);
  showPartial("map-page", peers);
  const rows = keys.map((key) => {
    const [period] = periods.get(key) ?? [];
    const own = ownDays(days.get(key) ?? [], end, TOTAL_DAYS[variable]);
    return own.coverage > (period?.coverage ?? 0) ? own : period;
  });
  const gap = (/** @type {number} */ missing) => (missing > GAP_SECONDS_MAX ? missing : 0);
  return {
    ...field,
    time: gauges.time,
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
