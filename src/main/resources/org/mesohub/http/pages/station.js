/** The station panel: turns the address into a context, and shows one view of it. */

import { showPartial } from "./ask.js";
import { availability } from "./availability.js";
import { climate } from "./climate.js";
import { aggregation, meteogram } from "./meteogram.js";
import { precipitation } from "./precipitation.js";
import { periodOfRecord, requestedRange, resolution, wholeDays } from "./range.js";
import { windRose } from "./rose.js";
import { lookUp, sitedAt } from "./search.js";
import { reports } from "./series.js";
import { stationControls } from "./station-controls.js";
import { exportSection } from "./station-export.js";
import { latestValues, metadata } from "./station-summary.js";
import { statistics } from "./statistics.js";
import { periodTable, reportTable } from "./table.js";
import { UTC, stationZone } from "./time.js";
import { errorMessage } from "./widgets.js";
import { h } from "./words.js";

/** @typedef {import("./search.js").Station} Station */
/** @typedef {(changes: Record<string, string>) => void} Navigate */
/**
 * @typedef {object} Context
 * @property {Record<string, string>} state the parameters of the address
 * @property {Station[]} stations the open one, then the one it is compared with
 * @property {import("./range.js").Range} range
 * @property {import("./time.js").Zone} zone of both stations, so that their periods align
 * @property {string} units
 * @property {{cluster: string, state: string}[]} peers requests add the outcomes of other clusters
 * @property {AbortSignal} signal
 * @property {Navigate} go
 */
/** @typedef {(station: Station, context: Context) => Promise<HTMLElement[]>} StationView */
/**
 * @typedef {object} View
 * @property {string} id
 * @property {string} label
 * @property {(context: Context) => Promise<HTMLElement[]>} render
 * @property {number} [daysMin] it shows whole days, and at least so many unless dates are given
 * @property {boolean} [wholeRecord]
 * @property {boolean} [exports]
 */

/** @type {StationView} */
async function table(station, context) {
  const every = resolution(context.range);
  return every ? periodTable(await statistics(station, context, aggregation(station, every)), every) : reportTable(await reports(station, context), context.zone);
}

/** @type {(view: StationView) => View["render"]} */
const perStation = (view) => (context) => Promise.all(context.stations.map(async (station) =>
  h("section", {}, context.stations.length > 1 && h("h2", { className: "compared" }, station.key, h("small", {}, ` ${station.name}`)), await view(station, context))));

/** @type {View[]} */
const VIEWS = [
  { id: "", label: "Meteogram", render: meteogram, exports: true },
  { id: "table", label: "Table", render: perStation(table), exports: true },
  { id: "climate", label: "Climate", render: perStation(climate), daysMin: 30 },
  { id: "precipitation", label: "Precipitation", render: perStation(precipitation), daysMin: 7 },
  { id: "wind", label: "Wind rose", render: perStation(windRose) },
  { id: "availability", label: "Availability", render: perStation(availability), wholeRecord: true },
];
const PARAMETERS = ["station", "compare", "tab", "hours", "from", "to", "time", "zone", "units", "coverage"];

/** @type {ReturnType<typeof layOut> | undefined} */
let parts;
let pending = new AbortController();

/**
 * @param {HTMLElement} panel
 * @param {string} key
 * @param {Navigate} go
 */
function layOut(panel, key, go) {
  const subtitle = h("p");
  const summary = h("div", { className: "summary" });
  const controls = stationControls(VIEWS.map(({ id, label }) => [id, label]), go);
  const content = h("div", { className: "content" });
  const body = h("div", { className: "body" }, summary, controls.elements, content);
  const close = h("button", { className: "close", type: "button", ariaLabel: "Close", onclick: () => go({ station: "" }) }, "×");
  panel.replaceChildren(h("header", {}, h("h1", {}, key.slice(key.indexOf("/") + 1)), subtitle, close), body);
  return { key, subtitle, summary, controls, content, body, requested: "", rendered: "" };
}

/** @type {(view: View, state: Record<string, string>, stations: Station[], zone: Context["zone"]) => Context["range"]} */
function rangeOf({ wholeRecord, daysMin }, state, stations, zone) {
  if (wholeRecord) return wholeDays(periodOfRecord(stations), zone);
  const range = requestedRange(state, stations, zone);
  if (!daysMin && !resolution(range)) return range;
  if (state.from || state.hours === "all") return wholeDays(range, zone);
  return wholeDays({ from: range.to, to: range.to }, zone, Math.max(daysMin ?? 1, Math.ceil(Number(state.hours) / 24) || 1));
}

/**
 * @param {HTMLElement} panel
 * @param {Record<string, string>} state
 * @param {Navigate} go
 * @param {boolean} refresh whether to look for new reports although the address is the same
 */
export async function showStation(panel, state, go, refresh) {
  if (parts?.key !== state.station || !parts.body.isConnected) parts = layOut(panel, state.station, go);
  const shown = parts;
  const requested = JSON.stringify(PARAMETERS.map((name) => state[name]));
  if (requested === shown.requested && (!refresh || shown.body.ariaBusy)) return;
  if (requested !== shown.requested) shown.body.ariaBusy = "true";
  shown.requested = requested;
  pending.abort();
  const { signal } = (pending = new AbortController());
  try {
    await update(shown, state, go, signal);
  } catch (failure) {
    if (signal.aborted) return;
    shown.rendered = "";
    shown.content.replaceChildren(errorMessage(failure));
  }
  shown.body.ariaBusy = null;
}

/** @type {(shown: ReturnType<typeof layOut>, state: Record<string, string>, go: Navigate, signal: AbortSignal) => Promise<void>} */
async function update(shown, state, go, signal) {
  const stations = await Promise.all([...new Set([state.station, state.compare])].filter(Boolean).map((key) => lookUp(key, signal)));
  const [station] = stations;
  const view = VIEWS.find(({ id }) => id === state.tab) ?? VIEWS[0];
  const zone = state.zone === "UTC" ? UTC : stationZone(sitedAt(station, rangeOf(view, state, stations, stationZone(station)).to));
  /** @type {Context} */
  const context = { state, stations, zone, range: rangeOf(view, state, stations, zone), units: state.units, peers: [], signal, go };
  shown.subtitle.textContent = [station.name, station.networkName || `Network ${station.network}`].filter(Boolean).join(", ");
  shown.controls.update(context, view);

  // A refresh without new reports leaves the content alone, with its scroll positions.
  const version = JSON.stringify([shown.requested, context.range, stations]);
  const [latest, content] = await Promise.all([
    latestValues(station, context).catch((failure) => [errorMessage(failure)]),
    version !== shown.rendered && view.render(context),
  ]);
  signal.throwIfAborted();
  shown.summary.replaceChildren(metadata(station, context), ...latest);
  if (content) {
    const { scrollTop } = shown.body;
    shown.content.replaceChildren(...content, view.exports ? exportSection(context) : "");
    requestAnimationFrame(() => { shown.body.scrollTop = scrollTop; });
  }
  showPartial("station", context.peers);
  shown.rendered = context.peers.every((peer) => peer.state === "OK") ? version : "";
}
