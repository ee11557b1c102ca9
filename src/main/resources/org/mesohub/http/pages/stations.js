/** The page of the map: choices, legend, and the station that is open. */

import { showPartial } from "./ask.js";
import { USUAL, address, reported } from "./begin.js";
import { StationMap } from "./map.js";
import { scale } from "./scale.js";
import { VARIABLES, count, h, interval, number, span, unit, utc, variable } from "./words.js";

const AGAIN_MS = 60_000;
const $ = (id) => document.getElementById(id);
const map = new StationMap($("map"));

let state = address().shown;
let field = null;
let keys = null;
let asked = null;
let timer = 0;
let fitted = false;

$("variable").append(...Object.entries(VARIABLES).map(([value, text]) => h("option", { value }, text)));
fetch(new URL("outlines.json", import.meta.url)).then((answer) => answer.json()).then((shapes) => map.outlines(shapes));

/** Shows what the URL says. */
export function showMap(shown) {
  const before = state;
  state = shown;
  $("variable").value = state.variable;
  if (!field || ["variable", "time", "units"].some((name) => before[name] !== state[name])) load();
  else {
    if (before.network !== state.network) draw();
    open();
  }
}

export function hideMap() {
  clearTimeout(timer);
  asked?.abort();
  field = null;
}

/** "1/KSLC" → position in the columns; made when somebody asks, after the map is there. */
function positions() {
  return (keys ??= new Map((field?.station ?? []).map((id, i) => [`${field.networks[field.network[i]][0]}/${id}`, i])));
}

/** Says it in the URL, which shows it. */
export function go(changes) {
  const { units, ...rest } = { ...state, ...changes };
  const query = new URLSearchParams(Object.entries(rest).filter(([name, value]) => value && value !== USUAL[name]));
  location.hash = `#/map${query.size ? `?${query}` : ""}`;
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
    open();
  } catch (failure) {
    if (failure.name === "AbortError") return;
    notice(failure.message);
  } finally {
    if (mine === asked) document.body.classList.remove("busy");
  }
  if (!state.time) timer = setTimeout(load, AGAIN_MS);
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
  const ticks = colours.ticks.map((tick) => h("span", {}, number(tick)));
  $("legend").replaceChildren(
    h("figcaption", {}, h("strong", {}, title), ` ${unit(field.unit)}`),
    bar,
    h("div", { className: "ticks" }, ticks),
    h("p", {}, `${count(reporting)} of ${count(values.length)} stations, ${utc(Date.parse(field.time) / 1000)} UTC`),
  );
}

async function open() {
  const index = state.station ? positions().get(state.station) ?? -1 : -1;
  const small = innerWidth <= 640;
  map.choose(index, state.station ? [small ? 0 : 540, small ? $("map").clientHeight * 0.72 : 0] : [0, 0]);
  document.body.classList.toggle("open", Boolean(state.station));
  const panel = $("station");
  if (!state.station) {
    panel.hidden = true;
    showPartial("station");
    panel.replaceChildren();
    return;
  }
  const { showStation } = await import("./station.js");
  if (!state.station) return;
  panel.hidden = false;
  const [network, name] = index < 0 ? ["", ""] : [field.networks[field.network[index]], field.name?.[index]];
  showStation(panel, { ...state, to: state.time || field.time, title: name, network: network[1] }, go);
}

$("variable").addEventListener("change", (e) => go({ variable: e.target.value }));
$("network").addEventListener("change", (e) => go({ network: e.target.value }));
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

/** Stations whose id or name has what is typed; ids that begin with it first. */
function matches(text) {
  const typed = text.trim().toUpperCase();
  if (!typed || !field) return [];
  const found = [];
  for (const [key, i] of positions()) {
    const id = field.station[i].toUpperCase();
    const rank = key.toUpperCase() === typed || id === typed ? 0 : id.startsWith(typed) ? 1 : field.name?.[i].toUpperCase().includes(typed) ? 2 : 3;
    if (rank < 3) found.push([rank, key, i]);
  }
  return found.sort((a, b) => a[0] - b[0]).map(([rank, key, i]) => ({ rank, key, i }));
}
$("find").addEventListener("input", (e) => {
  const found = matches(e.target.value);
  $("found").replaceChildren(...found.slice(0, 12).map(({ key, i }) => h("option", { value: key }, field.name?.[i] ?? "")));
  if (positions().has(e.target.value)) go({ station: e.target.value });
});
$("find").addEventListener("keydown", (e) => {
  const [first] = e.key === "Enter" ? matches(e.target.value) : [];
  if (first) go({ station: first.key });
  e.target.setCustomValidity(e.key === "Enter" && e.target.value && !first ? "No station of that name" : "");
  e.target.reportValidity();
});
addEventListener("keydown", (e) => {
  if (e.key === "Escape" && state.station && !document.querySelector("dialog[open]")) {
    go({ station: "" });
    $("map").focus();
  }
});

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
