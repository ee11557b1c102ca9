/** Collects what needs attention: firing alerts, silent stations and open findings. */

import { mergeAlerts, sensorItems } from "./sensors.js";
import { conditionText } from "../alerts/words.js";
import { MICROS, messages } from "../common/edits.js";
import { argumentOf, noticeText } from "../common/notices.js";
import { askOverview } from "../common/overview-request.js";
import { DAY, UTC, localTime, namedZone, parseTime } from "../common/time.js";
import { span } from "../common/words.js";

/** @typedef {import("../stations/table.js").Row} Row */
/** @typedef {import("../common/notices.js").Notice} Notice */
/** @typedef {{variable: string, grade: string, from_us: number, to_us: number}} Flag The end is excluded. */
/** @typedef {{from: number, to: number, dismissal: import("../common/edits.js").Dismissal}} Dismissal */
/**
 * @typedef {object} Item
 * @property {string} kind `alert`, or a state
 * @property {Row} row its station; without an id for a cluster
 * @property {string} text
 * @property {number} [from] in seconds; absent if there is nothing to chart
 * @property {number} [to] included
 * @property {boolean} [ongoing]
 * @property {string[]} [variables] absent if no value can be wrong
 * @property {string} [check]
 * @property {string} [sensor] the label of the sensor that is at fault
 * @property {number} [earlier] the number of that sensor's further findings
 * @property {{name: string, when: string}} [rule] of an alert
 * @property {Flag[]} [flags] of the values that failed a check
 * @property {Dismissal[]} [dismissals] absent if it cannot be dismissed
 * @property {boolean} [dormant] whether it has been silent for more than DORMANT_DAYS
 * @property {boolean} [handled] whether it is in maintenance, flagged, or dismissed while it lasts
 */

/** The most that one request may name. */
const STATIONS_MAX = 100;
const MINUTE = 60;
export const DORMANT_DAYS = 30;

/** @type {(of: {network?: string, station?: string}) => string} */
export const keyOf = ({ network, station }) => `${network}/${station}`;

/** @type {(row: Row) => import("../common/time.js").Zone} That of the node's texts. */
export const zoneOf = (row) => namedZone(row.zone || "UTC") ?? UTC;

/** @type {(instant: number, row: Row) => string} */
const timeText = (instant, row) => `${localTime(instant, zoneOf(row))} ${zoneOf(row).label}`;

/** @type {(row: Row, now: number) => Item[]} */
function stationItems(row, now) {
  const { state, time, age } = row;
  if (state === "maintenance")
    return [
      {
        kind: state,
        row,
        handled: true,
        text: `In maintenance until ${timeText(parseTime(row.maintenance_until), row)}`,
      },
    ];
  const items = sensorItems(row);
  if (state !== "silent") return items;
  if (!time) return [{ kind: state, row, text: "It has never reported", dormant: true }];
  const text = `No report for ${span(Number(age) - (Number(age) % MINUTE))}, since ${timeText(parseTime(time), row)}`;
  return [
    { kind: state, row, text, from: parseTime(time), to: now, dormant: Number(age) > DORMANT_DAYS * DAY },
    ...items,
  ];
}

/**
 * The overview's rows of some stations, each with its notes.
 * @type {(keys: string[], signal: AbortSignal) => Promise<Map<string, Row>>}
 */
async function rowsOf(keys, signal) {
  const rows = new Map();
  for (let first = 0; first < keys.length; first += STATIONS_MAX) {
    const stations = keys.slice(first, first + STATIONS_MAX);
    const [overview, [records]] = await Promise.all([
      askOverview({ station: stations.join(), wait: 0 }, signal),
      messages("StationService/Show", { stations }, signal),
    ]);
    for (const row of overview.stations) rows.set(keyOf(row), row);
    for (const entry of records.stations ?? [])
      rows.set(keyOf(entry), { ...(rows.get(keyOf(entry)) ?? entry), notes: entry.history?.notes });
  }
  return rows;
}

/** @type {(rule: any, firing: any, row: Row, now: number) => Item} */
function alertItem(rule, firing, row, now) {
  const from = Math.floor(Number(firing.sinceUs ?? 0) / MICROS);
  const text = `${rule.name}: ${firing.station ? conditionText(rule) : "the cluster does not respond"}, since ${timeText(from, row)}`;
  if (!firing.station) return { kind: "alert", row, text };
  const dismissal = { alert: rule.name };
  const { variable, windowS } = rule.terms ?? {};
  const start = windowS ? from - Number(windowS) + MINUTE : from; // the report at a window's start is not part of its total
  const dismissed = row.notes?.some(
    (/** @type {any} */ note) => note.dismissal?.alert === rule.name && Number(note.fromUs) === start * MICROS,
  );
  const handled = dismissed || row.state === "maintenance";
  const variables = variable && variable !== "battery" ? [variable] : undefined; // that word names no column
  const to = Math.max(from, now); // a station's clock may be ahead
  return {
    kind: "alert",
    row,
    text,
    from: start,
    to,
    ongoing: true,
    variables,
    dismissals: [{ from: start, to, dismissal }],
    handled,
    rule,
  };
}

/** @type {(problems: Notice[]) => string[]} States a problem once, after the names of all the rules that have it. */
function mergeProblems(problems) {
  const names = new Map();
  for (const problem of problems) {
    const text = noticeText(argumentOf(problem, "problem").notice);
    names.set(text, [...(names.get(text) ?? []), argumentOf(problem, "rule").text]);
  }
  return [...names].map(([text, rules]) => `${rules.join(", ")}: ${text}`);
}

/** @type {(network: string, limit: number, now: number, signal: AbortSignal) => Promise<{items: Item[], omitted: number, problems: string[]}>} */
async function firingAlerts(network, limit, now, signal) {
  /** @type {{rules?: any[], typedNotices?: Notice[]}[]} */
  const [{ rules = [], typedNotices = [] }] = await messages("AlertService/List", {}, signal);
  const listed = rules.flatMap((rule) => (rule.stations ?? []).map((/** @type {any} */ firing) => ({ rule, firing })));
  const unlisted = rules.reduce((sum, rule) => sum + Number(rule.firing ?? 0), 0) - listed.length;
  const all = listed
    .filter(({ firing }) => !network || firing.network === network)
    .sort((a, b) => b.firing.sinceUs - a.firing.sinceUs);
  const shown = all.slice(0, limit);
  const rows = await rowsOf(
    [...new Set(shown.filter(({ firing }) => firing.station).map(({ firing }) => keyOf(firing)))],
    signal,
  );
  const items = shown.map(({ rule, firing }) => alertItem(rule, firing, rows.get(keyOf(firing)) ?? firing, now));
  const unchecked = rules.filter(({ state }) => state === "unknown").map(({ name }) => name);
  const problems = mergeProblems(typedNotices);
  if (unchecked.length) problems.push(`These alerts are not checked yet: ${unchecked.join(", ")}`);
  return { items, omitted: all.length - shown.length + Math.max(0, unlisted), problems };
}

/**
 * @param {{network: string, units: string, limit: number}} view the limit applies to stations, and to alerts
 * @param {AbortSignal} signal
 */
export async function attentionItems({ network, units, limit }, signal) {
  // Each state has its own limit, so that an archive's silent stations cannot hide the faults of others.
  const lists = await Promise.all(
    ["silent", "suspect,maintenance"].map((state) => askOverview({ state, network, units, limit, wait: 0 }, signal)),
  );
  const [, overview] = lists;
  const rows = lists.flatMap(({ stations }) => stations);
  const now = parseTime(overview.time);
  const alerts = await firingAlerts(network, limit, now, signal).catch((failure) => {
    signal.throwIfAborted();
    return {
      items: [],
      omitted: 0,
      problems: [
        failure.status === 401 ? "Sign in to see alerts" : `Alerts are missing from this list: ${noticeText(failure)}`,
      ],
    };
  });
  // No figure of today is shown, and a peer that is down is named once.
  const isRelevant = (/** @type {Notice} */ { code }) =>
    code !== "today_in_utc" && !(code === "checks_lack_neighbours" && overview.incomplete?.length);
  return {
    items: mergeAlerts([...alerts.items, ...rows.flatMap((/** @type {Row} */ row) => stationItems(row, now))]),
    omitted: alerts.omitted + lists[0].total + overview.total - rows.length,
    /** @type {(Notice | string)[]} */
    notices: [...alerts.problems, ...overview.typed_notices.filter(isRelevant)],
    isComplete: !alerts.problems.length && !overview.unchecked && !overview.incomplete?.length,
    isChecking: Boolean(overview.unchecked),
    /** @type {Record<string, number>} */
    counts: overview.counts,
  };
}
