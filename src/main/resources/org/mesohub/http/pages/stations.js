/** The page of the map: choices, legend, and the station that is open. */

import { showPartial } from "./ask.js";
import { USUAL, address, reported } from "./begin.js";
import { StationMap } from "./map.js";
import { formatView, parseView } from "./mercator.js";
import { scale } from "./scale.js";
import { updateScaleBar } from "./scale-bar.js";
import { attachSearch } from "./search.js";
import { TileLayer } from "./tiles.js";
import { TownLayer } from "./towns.js";
import { VARIABLES, count, h, interval, number, span, unit, utc, variable } from "./words.js";

const AGAIN_MS = 60_000;
const LEGEND_CHARACTERS = 32;
const CLOSED = { compare: "", from: "", to: "", tab: "", coverage: "" };
const $ = (id) => document.getElementById(id);
const map = new StationMap($("map"));

let state = address().shown;
let field = null;
let keys = null;
let asked = null;
let timer = 0;
let fitted = false;
let revealed = "";
let viewTimer = 0;

$("variable").append(...Object.entries(VARIABLES).map(([value, text]) => h("option", { value }, text)));
const asset = async (name) => (await fetch(new URL(name, import.meta.url))).json();
asset("./outlines.json").then(async (shapes) => {
  map.outlines(shapes);
  const places = await asset("./places.json");
  map.layers.unshift(new TownLayer(places));
  map.outlines(places);
});
const tiles = document.querySelector("meta[name=map-tiles]");
if (tiles.content) map.layers.push(new TileLayer(tiles.content, () => map.redraw()));
if (tiles.content && tiles.dataset.attribution) $("credit").prepend(`${tiles.dataset.attribution}, `);

/** Shows what the URL says. */
export function showMap(shown) {
  const before = state;
  state = shown;
  clearTimeout(viewTimer);
  $("variable").value = state.variable;
  const view = parseView(state.view);
  if (view && (!field || state.view !== before.view)) {
    map.view = view;
    revealed = state.station;
  }
  if (view) fitted = true;
  else if (!field || before.view || before.network !== state.network || (!state.time && (before.time || before.variable !== state.variable))) fitted = false;
  if (!field || ["variable", "network", "time", "units"].some((name) => before[name] !== state[name])) load();
  else {
    if (!fitted) draw();
    mark();
  }
  open(false);
}

export function hideMap() {
  clearTimeout(timer);
  asked?.abort();
  field = null;
  $("station").replaceChildren();
}

/** "1/KSLC" → position in the columns; made when somebody asks, after the map is there. */
function positions() {
  return (keys ??= new Map((field?.station ?? []).map((id, i) => [`${field.networks[field.network[i]][0]}/${id}`, i])));
}

/** Says it in the URL, which shows it. */
export function go(changes) {
  if (viewTimer) saveView();
  location.hash = hash({ ...state, ...changes, ...(changes.station === "" && CLOSED) });
}

function hash({ units, ...rest }) {
  const query = new URLSearchParams(Object.entries(rest).filter(([name, value]) => value && value !== USUAL[name]));
  return `#/map${query.size ? `?${query}`.replaceAll("%2C", ",") : ""}`;
}

/** Puts the view into the address without a history entry; delayed, because browsers limit the rate of that. */
function viewChanged(view) {
  if (view === (state.view ?? "")) return;
  state = { ...state, view };
  clearTimeout(viewTimer);
  viewTimer = setTimeout(saveView, 250);
}

function saveView() {
  clearTimeout(viewTimer);
  viewTimer = 0;
  const { page, shown } = address();
  if (page === "map") history.replaceState(null, "", hash({ ...shown, view: state.view }));
}

async function load() {
  clearTimeout(timer);
  asked?.abort();
  const mine = (asked = new AbortController());
  document.body.classList.add("busy");
  try {
    field = await reported(state, mine.signal);
    notice("");
    keys = null;
    choices();
    draw();
    mark();
  } catch (failure) {
    if (failure.name === "AbortError") return;
    notice(failure.message);
  } finally {
    if (mine === asked) document.body.classList.remove("busy");
  }
  if (!state.time) timer = setTimeout(() => { load(); open(true); }, AGAIN_MS);
}

function notice(text) {
  $("notice").textContent = text;
  $("notice").hidden = !text;
}

function choices() {
  $("time").value = field.time.slice(0, 16).replace("T", " ");
  $("latest").disabled = !state.time;
  const stations = new Map();
  for (const n of field.network) stations.set(n, (stations.get(n) ?? 0) + 1);
  const options = [...stations].sort((a, b) => b[1] - a[1]).map(([n, many]) => {
    const [id, name] = field.networks[n];
    return h("option", { value: id }, `${name || `Network ${id}`} (${count(many)})`);
  });
  $("network").replaceChildren(h("option", { value: "" }, `All (${count(field.station.length)})`), ...options);
  $("network").value = state.network;
}

function draw() {
  const only = field.networks.findIndex(([id]) => id === state.network);
  const shown = Uint8Array.from(field.network, (n) => !state.network || n === only);
  const values = field.value.filter((_, i) => shown[i]);
  const colours = scale(field.variable, values);
  const knots = { "m/s": 1.943844, "km/h": 0.539957 }[field.unit] ?? 1;
  const digits = ["[in_i]", "[in_i'Hg]", "km", "[mi_i]"].includes(field.unit) ? 1 : 0;
  map.stations({ ...field, knots: (value) => value * knots, short: (value) => value.toFixed(digits).replace(/^-(0(\.0*)?)$/, "$1").replace("-", "−") }, shown, colours);
  if (!fitted && field.station.length) {
    fitted = true;
    revealed = "";
    map.fit();
  }
  legend(colours, values);
}

function legend(colours, values) {
  const reporting = values.filter((value) => value !== null).length;
  const title = [variable(field.variable), field.mixed ? "mixed periods or kinds" : interval(field.interval)].filter(Boolean).join(", ");
  if (!values.length) {
    $("legend").replaceChildren(h("strong", {}, "No stations yet"), h("p", {}, "Store observations with ", h("code", {}, "mesohub put FILE"), "; they appear here within a minute."));
    return;
  }
  if (!colours) {
    $("legend").replaceChildren(h("strong", {}, title), h("p", {}, `No station reported this in the ${span(field.within * 60)} before ${utc(Date.parse(field.time) / 1000)} UTC.`));
    return;
  }
  const bar = h("canvas", { width: colours.colours.length, height: 1, ariaHidden: "true" });
  const c = bar.getContext("2d");
  colours.colours.forEach((colour, i) => {
    c.fillStyle = colour;
    c.fillRect(i, 0, 1, 1);
  });
  const labels = colours.ticks.map(number);
  const stride = Math.ceil((labels.length * (Math.max(...labels.map((label) => label.length)) + 1.5)) / LEGEND_CHARACTERS);
  const ticks = labels.map((label, i) => h("span", {}, i % stride ? null : h("span", {}, label)));
  $("legend").replaceChildren(
    h("figcaption", {}, h("strong", {}, title), ` ${unit(field.unit)}`),
    bar,
    h("div", { className: "ticks" }, ticks),
    h("p", {}, `${count(reporting)} of ${count(values.length)} stations, ${utc(Date.parse(field.time) / 1000)} UTC`),
  );
}

/** Marks the open station, and moves it into sight once. */
function mark() {
  const index = state.station ? positions().get(state.station) ?? -1 : -1;
  const covered = innerWidth <= 640 ? [0, $("map").clientHeight * 0.88] : [624, 0];
  map.choose(index, revealed === state.station ? null : covered);
  revealed = state.station;
  if (state.view) viewChanged(formatView(map.view));
}

async function open(refresh) {
  document.body.classList.toggle("open", Boolean(state.station));
  const panel = $("station");
  if (!state.station) {
    panel.hidden = true;
    showPartial("station");
    panel.replaceChildren();
    return;
  }
  const { showStation } = await import("./station.js");
  if (!state.station || $("map-page").hidden) return;
  panel.hidden = false;
  showStation(panel, state, go, refresh);
}

$("variable").addEventListener("change", (e) => go({ variable: e.target.value }));
$("network").addEventListener("change", (e) => go({ network: e.target.value, view: "" }));
$("latest").addEventListener("click", () => go({ time: "" }));
$("time").addEventListener("input", (e) => e.target.setCustomValidity(""));
$("time").addEventListener("change", (e) => {
  const [, day, clock = "12:00"] = /^\s*(\d{4}-\d\d-\d\d)(?:[ T]+(\d\d:\d\d))?Z?\s*$/.exec(e.target.value) ?? [];
  const time = `${day}T${clock}Z`;
  const good = Number.isFinite(Date.parse(time));
  e.target.setCustomValidity(good ? "" : "A day and a time such as 2018-03-16 22:30, in UTC");
  e.target.reportValidity();
  if (good) go({ time });
});
for (const button of document.querySelectorAll("[data-minutes]")) {
  button.addEventListener("click", () => {
    const time = Date.parse(state.time || field?.time || new Date().toISOString()) + button.dataset.minutes * 60_000;
    go({ time: `${new Date(time).toISOString().slice(0, 16)}Z` });
  });
}
$("choice").addEventListener("submit", (e) => e.preventDefault());

attachSearch($("find"), ({ key }) => go({ station: key }));
$("zoom-in").addEventListener("click", () => map.zoomBy(2));
$("zoom-out").addEventListener("click", () => map.zoomBy(0.5));
$("zoom-fit").addEventListener("click", () => map.fit());
addEventListener("keydown", (e) => {
  if (e.key === "Escape" && state.station && !document.querySelector("dialog[open]")) {
    go({ station: "" });
    $("map").focus();
  }
});

map.addEventListener("move", () => viewChanged(formatView(map.view)));
map.addEventListener("fit", () => viewChanged(""));
map.addEventListener("draw", () => updateScaleBar($("scale-bar"), map.view, state.units));
map.addEventListener("pick", ({ detail: i }) => go({ station: `${field.networks[field.network[i]][0]}/${field.station[i]}` }));
map.addEventListener("hover", ({ detail: { index: i, x, y } }) => {
  const hint = $("hint");
  hint.hidden = i < 0;
  if (i < 0) return;
  const told = field.value[i] === null ? "no value" : `${number(field.value[i])} ${unit(field.unit)}`;
  const age = field.value[i] === null ? "" : `${field.minutes[i]} min before`;
  hint.replaceChildren(h("strong", {}, field.station[i]), ` ${field.name?.[i] ?? ""} `, h("b", {}, told), ` ${age}`);
  hint.style.left = `${Math.min(x + 14, innerWidth - 230)}px`;
  hint.style.top = `${y + 14}px`;
});
