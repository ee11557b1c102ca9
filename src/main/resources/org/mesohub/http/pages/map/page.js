/** The map page: its controls, its updates, and the station that is open. */

import { iso, localTime, parseLocal, parseTime, siteTime, siteZone } from "../common/time.js";
import { askPartial, send, showPartial } from "../common/ask.js";
import { TODAY, TOTAL_DAYS, USUAL, address, isTotal } from "../begin.js";
import { now } from "../common/clock.js";
import { inNetwork, loadField, stationKey, withOverview } from "./field.js";
import { whileLate } from "../common/late.js";
import { hint, legend } from "./legend.js";
import { StationMap } from "./map.js";
import { Markers } from "./markers.js";
import { formatView, parseView } from "./mercator.js";
import { noticeText } from "../common/notices.js";
import { optional } from "../common/read-warnings.js";
import { scale } from "./scale.js";
import { updateScaleBar } from "./scale-bar.js";
import { attachSearch } from "../common/search.js";
import { TileLayer } from "./tiles.js";
import { TownLayer } from "./towns.js";
import { VARIABLES, count, h, span, variable } from "../common/words.js";

/** @typedef {import("./field.js").Field} Field */
/** @typedef {import("./field.js").State} State */

const REFRESH_MS = 20_000;

/** A map of more stations is refreshed a third as often. */
const LARGE = 2000;
const CLOSED = { compare: "", from: "", to: "", tab: "", coverage: "" };

const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const control = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ ($(id));
const map = new StationMap($("map"));
map.overlays.push($("choice"), $("legend"), $("notice"), $("station"), ...$("map-tools").children);

/** @type {State} */
let state = address().shown;

/** @type {Field | null} */
let field = null;

/** @type {Record<string, boolean>} The variables of the chosen network, each with whether it is only derived. */
let variables = {};
let pending = new AbortController();
let refreshTimer = 0;
let viewTimer = 0;
let fitted = false;
let revealed = "";

/** @type {(name: string) => Promise<any>} Null if it cannot be loaded. */
const asset = (name) =>
  optional(
    "The background of the map",
    send(new URL(name, import.meta.url)).then((response) => response.json()),
    null,
  );
asset("../outlines.json").then(async (shapes) => {
  if (shapes) map.outlines(shapes);
  const places = shapes && (await asset("../places.json"));
  if (!places) return;
  map.layers.unshift(
    new TownLayer(
      places,
      () => asset("../towns.json"),
      () => map.redraw(),
    ),
  );
  map.outlines(places);
});
const tiles = /** @type {HTMLMetaElement} */ (document.querySelector("meta[name=map-tiles]"));
if (tiles.content) map.layers.push(new TileLayer(tiles.content, () => map.redraw()));
if (tiles.content && tiles.dataset.attribution) $("credit").prepend(`${tiles.dataset.attribution}, `);

/** @param {State} shown the parameters of the address; today's figures take no time */
const stateOf = (shown) => (TODAY.includes(shown.variable) ? { ...shown, time: "" } : shown);

/** @param {State} shown the parameters of the address */
export function showMap(shown) {
  const before = state;
  state = stateOf(shown);
  clearTimeout(viewTimer);
  control("clock").disabled = TODAY.includes(state.variable);
  listVariables();
  const view = parseView(state.view);
  if (view && (!field || state.view !== before.view)) {
    map.view = view;
    revealed = state.station;
  }
  if (view) fitted = true;
  else if (
    !field ||
    before.view ||
    before.network !== state.network ||
    (!state.time && (before.time || before.variable !== state.variable))
  )
    fitted = false;
  document.body.classList.toggle("open", Boolean(state.station));
  if (!field || ["variable", "network", "time", "units"].some((name) => before[name] !== state[name]))
    whileLate($("legend"), load(false));
  else {
    fit(field);
    mark(field);
  }
  open(false);
}

export function hideMap() {
  clearTimeout(refreshTimer);
  pending.abort();
  field = null;
  document.body.classList.remove("busy");
  $("station").replaceChildren();
}

/**
 * Changes parameters of the address, and with them the page.
 * @param {State} changes
 */
export function go(changes) {
  if (viewTimer) saveView();
  // The state follows the address only at the hashchange event, so it may lack an earlier change.
  location.hash = hash({ ...stateOf(address().shown), ...changes, ...(changes.station === "" && CLOSED) });
}

/** @param {State} parameters */
function hash(parameters) {
  const omitted = /** @type {State} */ ({ ...USUAL, units: parameters.units });
  const query = new URLSearchParams(
    Object.entries(parameters).filter(([name, value]) => value && value !== omitted[name]),
  );
  return `#/map${query.size ? `?${query}`.replaceAll("%2C", ",") : ""}`;
}

/**
 * Puts the view into the address without a history entry; delayed, because browsers limit the rate of that.
 * @param {string} view
 */
function viewChanged(view) {
  if (view === (state.view ?? "")) return;
  state = { ...state, view };
  clearTimeout(viewTimer);
  viewTimer = window.setTimeout(saveView, 250);
}

function saveView() {
  clearTimeout(viewTimer);
  viewTimer = 0;
  const { page, shown } = address();
  if (page === "map") history.replaceState(null, "", hash({ ...shown, view: state.view }));
}

/**
 * Draws the values as soon as they arrive, then adds the states. A refresh waits for both, so that nothing flickers.
 * @param {boolean} refreshing
 */
async function load(refreshing) {
  clearTimeout(refreshTimer);
  pending.abort();
  const { signal } = (pending = new AbortController());
  const wanted = state;
  const before = field;
  const today = TODAY.includes(wanted.variable);
  document.body.classList.toggle("busy", !refreshing);
  try {
    const values = await loadField(wanted, signal);
    if (!refreshing && !today) draw(values);
    const listed = askPartial("pages/variables", { network: wanted.network }, signal).then((response) => {
      ({ variables } = response);
      listVariables();
    });
    const joined = withOverview(values, wanted, signal).then(
      (result) => result === field || draw(result),
      (failure) => {
        if (!signal.aborted && !today) draw(values);
        throw new Error(
          `${today ? "Today's figures" : "The states of the stations"} are unavailable: ${noticeText(failure)}`,
        );
      },
    );
    const failed = (await Promise.allSettled([joined, listed])).find((result) => result.status === "rejected");
    if (failed) throw failed.reason;
  } catch (failure) {
    // The values of another variable, time or network must not pass for the totals.
    if (!signal.aborted && !refreshing && field && field === before && isTotal(wanted.variable)) {
      draw({ ...field, value: field.value.map(() => null) });
      $("legend").replaceChildren("The totals are unavailable.");
    }
    if (!signal.aborted) notice(noticeText(failure));
  }
  if (signal.aborted) return;
  document.body.classList.remove("busy");
  if (!wanted.time)
    refreshTimer = window.setTimeout(refresh, (field?.station.length ?? 0) > LARGE ? 3 * REFRESH_MS : REFRESH_MS);
}

/** A hidden tab is refreshed when it is shown again. */
function refresh() {
  if (document.hidden || $("map-page").hidden || state.time) return;
  load(field !== null);
  open(true);
}

/** @param {string} text */
function notice(text) {
  if ($("notice").textContent !== text) $("notice").textContent = text; // screen readers announce every change
  $("notice").hidden = !text;
}

/**
 * Leaves equal options alone: replacing them would close an open list.
 * @type {(id: string, options: HTMLElement[], value: string) => void}
 */
function setOptions(id, options, value) {
  if (options.map((option) => option.outerHTML).join("") !== $(id).innerHTML) $(id).replaceChildren(...options);
  if (control(id).value !== value) control(id).value = value;
}

function listVariables() {
  const ids = Object.keys(variables);
  const main = Object.keys(VARIABLES).filter((id) => id in variables);
  const rest = ids.filter((id) => !main.includes(id)).sort((a, b) => (variable(a) < variable(b) ? -1 : 1));
  const today = TODAY.filter((name) =>
    ids.some((id) =>
      (name === "today_rain"
        ? /^(lwe_thickness_of_precipitation|precipitation_(since|gauge))/
        : /^air_temperature/
      ).test(id),
    ),
  );
  const totals = today.includes("today_rain") ? Object.keys(TOTAL_DAYS) : [];
  const unlisted = [...ids, ...today, ...totals].includes(state.variable) ? [] : [state.variable];
  const groups = Object.entries({
    Reported: [...unlisted, ...main, ...rest].filter((id) => !variables[id]),
    Today: today,
    Totals: totals,
    Derived: [...main, ...rest].filter((id) => variables[id]),
  });
  const options = groups
    .filter(([, members]) => members.length)
    .map(([label, members]) =>
      h(
        "optgroup",
        { label },
        members.map((value) => h("option", { value }, variable(value))),
      ),
    );
  setOptions("variable", options, state.variable);
}

/** @param {Field} shown */
function updateControls(shown) {
  if (!control("time").matches(":focus") || state.time)
    control("time").value = localTime(parseTime(shown.time), siteZone());
  control("latest").disabled = !state.time;
  const stations = shown.networks.map(() => 0);
  for (const n of shown.network) stations[n]++;
  const options = [...stations.keys()]
    .sort((a, b) => stations[b] - stations[a])
    .map((n) => {
      const [id, name] = shown.networks[n];
      return h("option", { value: id }, `${name || (/^\d+$/.test(id) ? `Network ${id}` : id)} (${count(stations[n])})`);
    });
  if (state.network && !shown.networks.some(([id]) => id === state.network))
    options.push(h("option", { value: state.network }, `${state.network} (0)`));
  setOptions(
    "network",
    [h("option", { value: "" }, `All (${count(shown.station.length)})`), ...options],
    state.network,
  );
}

/** @param {Field} loaded */
function draw(loaded) {
  field = loaded;
  const shown = inNetwork(loaded, state.network);
  const values = /** @type {number[]} */ (loaded.value.filter((value, i) => shown[i] && value !== null));
  const colours = values.length ? scale(loaded.variable, loaded.unit, values) : null;
  const newest = Date.parse(loaded.newest ?? "") / 1000;
  notice(
    loaded.newest
      ? `${loaded.silent ? "These stations are all silent" : "Not current"}: the newest data are ${span(now() / 1000 - newest)} old (${siteTime(newest)}).`
      : "",
  );
  updateControls(loaded);
  $("legend").replaceChildren(...legend(loaded, shown, colours, (station) => go({ station })));
  map.stations(new Markers(loaded, shown, colours));
  fit(loaded);
  mark(loaded);
}

/** @param {Field} shown */
function fit(shown) {
  if (fitted || !shown.station.length) return;
  fitted = true;
  revealed = "";
  map.fit();
}

/**
 * Marks the open station, and moves it into sight once.
 * @param {Field} shown
 */
function mark(shown) {
  const index = state.station ? shown.station.findIndex((_, i) => stationKey(shown, i) === state.station) : -1;
  const covered = innerWidth <= 640 ? [0, $("map").clientHeight * 0.88] : [624, 0];
  map.choose(index, revealed === state.station ? null : covered);
  revealed = state.station;
  if (state.view) viewChanged(formatView(map.view));
}

/** @param {boolean} refreshing */
async function open(refreshing) {
  const panel = $("station");
  if (!state.station) {
    panel.hidden = true;
    showPartial("station");
    panel.replaceChildren();
    return;
  }
  const view = await optional("The station", import("../station/view.js"), null);
  if (!view || !state.station || $("map-page").hidden) return;
  panel.hidden = false;
  map.redraw();
  view.showStation(panel, state, go, refreshing);
}

$("time-label").append(`, ${siteZone().label}`);
$("variable").addEventListener("change", () => go({ variable: control("variable").value }));
$("network").addEventListener("change", () => go({ network: control("network").value, view: "" }));
$("latest").addEventListener("click", () => go({ time: "" }));
$("time").addEventListener("input", () => control("time").setCustomValidity(""));
$("time").addEventListener("change", () => {
  const input = control("time");
  const [, day, clock = "12:00", inUtc] = /^\s*(\d{4}-\d\d-\d\d)(?:[ T]+(\d\d:\d\d))?(Z?)\s*$/.exec(input.value) ?? [];
  const time = parseLocal(`${day}T${clock}${inUtc}`, siteZone());
  const valid = Number.isFinite(time);
  input.setCustomValidity(valid ? "" : `A day and a time such as 2018-03-16 22:30, in ${siteZone().label}`);
  input.reportValidity();
  if (valid) go({ time: `${iso(time).slice(0, 16)}Z` });
});
for (const button of document.querySelectorAll("[data-minutes]")) {
  button.addEventListener("click", () => {
    const time =
      Date.parse(address().shown.time || field?.time || new Date(now()).toISOString()) +
      Number(button.getAttribute("data-minutes")) * 60_000;
    go({ time: `${new Date(time).toISOString().slice(0, 16)}Z` });
  });
}
$("choice").addEventListener("submit", (event) => event.preventDefault());

attachSearch(control("find"), ({ key }) => go({ station: key }));
$("zoom-in").addEventListener("click", () => map.zoomBy(2));
$("zoom-out").addEventListener("click", () => map.zoomBy(0.5));
$("zoom-fit").addEventListener("click", () => map.fit());
document.addEventListener("visibilitychange", refresh);
addEventListener("keydown", (event) => {
  if (
    event.key === "Escape" &&
    address().shown.station &&
    !$("map-page").hidden &&
    !document.querySelector("dialog[open]")
  ) {
    go({ station: "" });
    $("map").focus();
  }
});

map.addEventListener("move", () => viewChanged(formatView(map.view)));
map.addEventListener("fit", () => viewChanged(""));
map.addEventListener("draw", () => updateScaleBar($("scale-bar"), map.view, state.units));
map.addEventListener(
  "pick",
  (event) => field && go({ station: stationKey(field, /** @type {CustomEvent} */ (event).detail) }),
);
map.addEventListener("hover", (event) => {
  const { index, x, y } = /** @type {CustomEvent} */ (event).detail;
  const box = $("hint");
  box.hidden = index < 0;
  if (index < 0 || !field) return;
  box.replaceChildren(...hint(field, index));
  box.style.left = `${Math.min(x + 14, innerWidth - 230)}px`;
  box.style.top = `${y + 14}px`;
});
