/** The Charts page: one variable or total at several stations. */

import { Refused, showPartial } from "../common/ask.js";
import { USUAL, address } from "../begin.js";
import { STATIONS_MAX, chartsAddress, keyList, keysIn, markedPeriod } from "./address.js";
import { chartControls } from "./controls.js";
import { measuredView } from "./measured.js";
import { neighbours } from "./neighbours.js";
import { GAUGES, rainView } from "./rain.js";
import { TOTALS, seasonRange, totalsView } from "./totals.js";
import { editsToMark } from "../common/edits.js";
import { exportSection } from "../plot/export.js";
import { whileLate } from "../common/late.js";
import { formatTarget, parseTarget } from "../plot/marks.js";
import { dragHint } from "../plot/meteogram.js";
import { PeriodEditor } from "../plot/period-form.js";
import { latestReport, requestedRange, resolution, wholeDays } from "../common/range.js";
import { sitedAt } from "../common/search.js";
import { PRECIPITATION, SITE_VARIABLES, numericVariables, withDays } from "../common/series.js";
import { NotFound, Unavailable, findStation } from "../station/find.js";
import { isPrecipitation, isSeriesOf, quantityOf } from "../common/statistics.js";
import { DAY, chosenZone, iso, periodText, stationZone } from "../common/time.js";
import { emptyState, errorMessage, note, replaceContent } from "../common/widgets.js";
import { VARIABLES, h, variable } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../station/view.js").Context} Context */
/** @typedef {Record<string, string>} State */

/** @type {import("../station/view.js").Navigate} */
function go(changes) {
  location.hash = chartsAddress({ ...address().shown, ...changes, ...(changes.hours && { time: "" }) });
}

const controls = chartControls(go);
const editor = new PeriodEditor();
const problems = h("div");
const status = h("p", { className: "fine note", role: "status" });
const content = h("div", { className: "content" });
let pending = new AbortController();
/** @type {State | null} Null while the page is hidden. An edit may finish after the user has moved on. */
let current = null;

/**
 * The stations that a list names, and why the other keys are not drawn.
 * @type {(list: string, signal: AbortSignal) => Promise<{stations: Station[], omitted: Map<string, Error>}>}
 */
async function findStations(list, signal) {
  const omitted = new Map();
  const found = await Promise.all(
    keysIn(list).map((key) =>
      findStation(key, signal, async () => false).catch((failure) => {
        if (!(failure instanceof NotFound || (failure instanceof Refused && failure.status === 403))) throw failure;
        omitted.set(key, failure);
        return [];
      }),
    ),
  );
  const stations = [...new Map(found.flat().map((station) => [station.key, station])).values()];
  for (const { key } of stations.splice(STATIONS_MAX))
    omitted.set(key, new Error(`Station ${key} is not shown, because a chart holds ${STATIONS_MAX} stations.`));
  return { stations, omitted };
}

/** @type {(stored: string[]) => string} The most usual one that the stations have. */
const firstVariable = (stored) =>
  [USUAL.variable, "air_temperature_maximum", ...Object.keys(VARIABLES), ...GAUGES].find((id) => stored.includes(id)) ??
  stored.find((id) => !SITE_VARIABLES.includes(id)) ??
  USUAL.variable;

/**
 * The variable and sensor of a link, which may name a counter, a series of /stats or the target of a rule.
 * @type {(linked: string, stations: Station[]) => State}
 */
function subject(linked, stations) {
  const stored = stations.flatMap(({ variables }) => variables);
  const name = linked && linked !== USUAL.variable ? linked : firstVariable(stored);
  if (isPrecipitation(name) || name === "precipitation") return { variable: PRECIPITATION };
  if (stored.includes(name)) return { variable: name };
  const id = stored.find((one) => isSeriesOf(name, one));
  const { variable: plain, level, sensor } = id ? quantityOf(name, id) : parseTarget(name);
  return level || sensor
    ? { variable: plain, sensor: formatTarget({ variable: "", level: level ?? "", sensor: sensor ?? 0 }) }
    : { variable: plain };
}

/** @type {(state: State, stations: Station[], zone: Context["zone"]) => Context["range"]} Hours end at the newest report of any station. */
function rangeOf(state, stations, zone) {
  const reporting = stations.filter(({ last }) => last !== null).sort((a, b) => latestReport(b) - latestReport(a));
  const range = requestedRange(state, reporting.length ? reporting : stations, zone);
  if (TOTALS.has(state.variable)) return seasonRange(range, { state, stations, zone });
  return resolution(range) ? wholeDays(range, zone) : range;
}

/** @type {(state: State, stations: Station[], signal: AbortSignal) => Context} */
function contextOf(state, stations, signal) {
  const zone = chosenZone(state.zone, sitedAt(stations[0], rangeOf(state, stations, stationZone(stations[0])).to));
  /** @type {Context} */
  const context = {
    state,
    stations,
    zone,
    signal,
    go,
    range: rangeOf(state, stations, zone),
    units: state.units,
    peers: [],
    edits: [],
    reload: () => current && load(current),
    select: (chart, selection) => editor.open(chart, selection, context),
  };
  return Object.assign(context, { marked: markedPeriod(state.mark) });
}

/** @type {(context: Context) => import("./lines.js").View} */
function viewOf(context) {
  const id = context.state.variable;
  const total = TOTALS.get(id);
  if (total) return totalsView(total, context);
  return id === PRECIPITATION ? rainView(context) : measuredView(id, context);
}

/** @type {(context: Context) => HTMLElement} */
function footnote(context) {
  const { state, range, zone, edits } = context;
  const hidesFlags = !edits && (state.variable === PRECIPITATION || resolution(range) !== null);
  if (TOTALS.has(state.variable)) return note();
  return note(
    `${periodText(range, zone)}, ${zone.label}.`,
    dragHint(context),
    hidesFlags && "Values that are flagged bad are omitted; sign in to see where.",
  );
}

/** @type {(shown: State, signal: AbortSignal) => Promise<HTMLElement[]>} */
async function update(shown, signal) {
  const requested = location.hash;
  const { stations, omitted } = await findStations(shown.stations, signal);
  /** @type {State} */
  const state = { ...shown, ...subject(shown.variable, stations), neighbours: "" };
  const marked = markedPeriod(state.mark);
  if (marked && shown.neighbours && !state.from && stations.length) {
    Object.assign(state, {
      from: iso(marked.from - DAY),
      to: iso((Number.isFinite(marked.to) ? marked.to : latestReport(stations[0])) + DAY),
    });
  }
  const wanted = Math.min(Math.floor(Number(shown.neighbours)), STATIONS_MAX - stations.length);
  const search = stations.length > 0 && wanted > 0 ? contextOf(state, stations, signal) : null;
  const { found, message } = search ? await neighbours(wanted, viewOf(search), search) : { found: [], message: "" };
  signal.throwIfAborted();
  stations.push(...found);
  state.stations = keyList([...stations, ...[...omitted.keys()].map((key) => ({ key }))]);
  if (location.hash === requested) history.replaceState(null, "", chartsAddress(state));
  current = state;
  status.textContent = message;
  problems.replaceChildren(...[...omitted.values()].map(errorMessage));
  controls.showStations(stations, [...omitted.keys()]);
  if (!stations.length)
    return [
      emptyState(
        `Add up to ${STATIONS_MAX} stations by name or id, to compare their values, degree days, ET0 or rain.`,
      ),
    ];

  const context = contextOf(
    state,
    await Promise.all(stations.map((station) => withDays(station, state, signal))),
    signal,
  );
  const [edits, ids] = await Promise.all([editsToMark(stations, signal), numericVariables(context)]);
  signal.throwIfAborted();
  context.edits = edits;
  controls.showChoices(
    context,
    ids.map((id) => (isPrecipitation(id) ? PRECIPITATION : id)),
  );
  const rendered = await viewOf(context).render();
  signal.throwIfAborted();
  controls.showDetails(rendered, state.sensor);
  showPartial("charts-page", [...(search?.peers ?? []), ...context.peers]);
  const { sheet } = rendered;
  const outage = [...omitted.values()].find((failure) => failure instanceof Unavailable); // a file must not lack a station
  const source = {
    subject: (TOTALS.get(state.variable)?.label ?? variable(state.variable)).toLowerCase(),
    render: (/** @type {Context} */ own) => (outage ? Promise.reject(outage) : viewOf(own).render()),
    address: chartsAddress,
    sheet,
  };
  return [...rendered.elements, footnote(context), ...(sheet?.columns.length ? [exportSection(source, context)] : [])];
}

/** @param {State} shown */
function load(shown) {
  controls.prepare(shown, whileLate(content, draw(shown)));
}

/** @param {State} shown */
async function draw(shown) {
  current = shown;
  pending.abort();
  const { signal } = (pending = new AbortController());
  content.ariaBusy = "true";
  showPartial("charts-page", []);
  const elements = await update(shown, signal).catch((failure) => [
    errorMessage(failure),
    h("button", { type: "button", onclick: () => load(shown) }, "Try again"),
  ]);
  if (signal.aborted) return;
  replaceContent(content, elements);
  content.ariaBusy = null;
}

/** @type {(element: HTMLElement, shown: State) => void} */
export function show(element, shown) {
  if (!content.isConnected)
    element.append(
      h("h1", {}, "Charts"),
      h("div", { className: "card" }, controls.elements, problems, status, content, editor.status),
    );
  editor.close();
  load(shown);
}

export function hide() {
  current = null;
  pending.abort();
  content.replaceChildren();
}
