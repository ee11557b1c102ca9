/** The Stations page: the state of every station, filtered and sorted by the node and polled while it is visible. */

import { fieldTime, parseTime, siteZone } from "../common/time.js";
import { titleOf } from "../common/site.js";
import { askPartial } from "../common/ask.js";
import { stationsFile } from "./file.js";
import { firstSteps } from "./first-steps.js";
import { markArrived, markLate, whileLate } from "../common/late.js";
import { addStationDialog, timeZoneDialog } from "./network-forms.js";
import { sentence } from "../common/notices.js";
import { askOverview } from "../common/overview-request.js";
import { optional } from "../common/read-warnings.js";
import { COLUMNS, StationTable } from "./table.js";
import { retiredList } from "./retired-list.js";
import { isVisitor, may, signedIn } from "../common/session.js";
import { downloadButton } from "../common/snippets.js";
import { STATES, stateBadge } from "../common/states.js";
import { errorMessage } from "../common/widgets.js";
import { count, h } from "../common/words.js";

/**
 * @typedef {{time: string, cluster?: string, total: number, counts: Record<string, number>, unchecked: number, typed_notices: import("../common/notices.js").Notice[],
 *   units: Record<string, string>, stations: import("./table.js").Row[]}} Overview
 */

const PAGE_ROWS = 100;
const POLL_MS = 5_000;
const UNCHECKED_POLL_MS = 2_000;
const TIMEOUT_MS = 15_000;
const TYPING_MS = 200;

/** What the address holds. */
let view = { state: "", search: "", network: "", sort: "", offset: "" };
let units = "metric";
let requests = new AbortController();
let timer = 0;
let isShown = false;
let hasDialog = false;

/** The view of the rows on screen, and the time of their response. */
let rendered = { view: "", time: "" };

/** @type {Set<string>} */
const networks = new Set();

/** @type {Map<string, Record<"title" | "institution" | "contact" | "licence" | "citation" | "doi", string>>} */
let descriptions = new Map();

/** Managers see the stations with problems first. */
const usualOrder = () => (isVisitor() ? "station" : "state");

const table = new StationTable((column) =>
  go({ sort: (view.sort || usualOrder()) === column ? `-${column}` : column }),
);
/** These get a button once a station is in them. */
const RARE_STATES = ["maintenance", "unavailable"];
const chips = ["", ...Object.keys(STATES)].map((state) =>
  h(
    "button",
    {
      type: "button",
      value: state,
      hidden: RARE_STATES.includes(state),
      title: state ? `A station that ${STATES[state].meaning}` : null,
      onclick: () => go({ state: view.state === state ? "" : state }),
    },
    h("b", {}, "–"),
    state ? stateBadge(state) : h("span", {}, "All"),
  ),
);
const search = h("input", {
  type: "search",
  id: "stations-search",
  placeholder: "Name or id",
  title: "Also a group, such as county=Story",
  ariaLabel: "Search by name or id",
  oninput: () => go({ search: search.value }, TYPING_MS),
});
const network = h("select", {
  id: "stations-network",
  ariaLabel: "Network",
  onchange: () => go({ network: network.value }),
});
const order = h(
  "select",
  { id: "stations-sort", ariaLabel: "Sort by", onchange: () => go({ sort: order.value }) },
  Object.entries(COLUMNS).flatMap(([name, { label }]) => [
    h("option", { value: name }, `Sort: ${label} ↑`),
    h("option", { value: `-${name}` }, `Sort: ${label} ↓`),
  ]),
);
const csv = h("div", { id: "stations-csv" });
const about = h("p", { id: "stations-about", hidden: true });
const updated = h("small");
const failure = h("p", { id: "stations-failure", role: "alert" });
const noticeLine = h("span", { role: "status" });
const setZone = h("button", { type: "button", onclick: () => openDialog(timeZoneDialog) }, "Set time zone");
const notices = h("p", { id: "stations-notices", hidden: true }, noticeLine);
const add = h(
  "button",
  { type: "button", className: "primary", hidden: true, onclick: () => openDialog(addStationDialog) },
  "Add station",
);
const dialogFailure = h("div");
const pageTitle = h("h1", {}, "Stations ", updated);
const heading = h("div", { className: "titled" }, pageTitle, add);
const retired = retiredList();
const empty = h("div", { className: "empty", hidden: true });
const range = h("span", { role: "status" });
const [previous, next] = [-1, 1].map((step) =>
  h("button", { type: "button", onclick: () => turn(step) }, step < 0 ? "Previous" : "Next"),
);
const results = h(
  "div",
  { id: "stations-results", hidden: true },
  h("div", { className: "card" }, table.element),
  h("div", { className: "pager" }, range, previous, next),
);
const filters = h("div", { className: "filters" }, search, network, order, setZone, csv);
const controls = h(
  "div",
  {},
  h("div", { id: "stations-states", role: "group", "aria-label": "State" }, chips),
  filters,
  about,
);

/**
 * Screen readers announce every change of a live region.
 * @type {(element: HTMLElement, text: string) => void}
 */
const setText = (element, text) => {
  if (element.textContent !== text) element.textContent = text;
};

/**
 * @param {Partial<typeof view>} change
 * @param {number} [delay] given while the user types, which adds nothing to the history
 */
function go(change, delay) {
  view = { ...view, offset: "", ...change };
  const query = String(new URLSearchParams(Object.entries(view).filter(([, value]) => value)));
  history[delay ? "replaceState" : "pushState"](null, "", `#/stations${query && `?${query}`}`);
  showView(delay);
}

/** @param {(network: string) => Promise<boolean>} dialog */
async function openDialog(dialog) {
  if (hasDialog) return;
  hasDialog = true;
  dialogFailure.replaceChildren();
  await dialog(view.network).catch((error) => dialogFailure.append(errorMessage(error)));
  hasDialog = false;
  markLate(csv);
  schedule(0);
}

/** @param {number} step */
function turn(step) {
  go({ offset: String(Math.max(0, Number(view.offset) + step * PAGE_ROWS) || "") });
  controls.scrollIntoView();
}

/** The view as parameters of the overview. A search such as `county=Story` is a group. */
const selected = () => (/\S\s*=\s*\S/.test(view.search) ? { ...view, search: "", group: view.search } : view);

/** @param {number} [delay] */
function showView(delay = 0) {
  for (const chip of chips) chip.ariaPressed = String(view.state.split(",").includes(chip.value));
  if (search.value !== view.search) search.value = view.search;
  order.value = view.sort || usualOrder();
  offerNetworks([view.network]);
  network.value = view.network;
  describeNetwork();
  const params = { ...selected(), sort: order.value, offset: "", units };
  csv.replaceChildren(downloadButton("Download CSV", () => stationsFile(params), "stations.csv"));
  markLate(csv);
  schedule(delay);
}

/** Describes the selected network, or the only one. */
function describeNetwork() {
  const described = descriptions.get(view.network || (networks.size === 2 ? [...networks].join("") : ""));
  about.hidden = !described;
  if (!described) return;
  const { title, institution, contact, licence, citation, doi } = described;
  const parts = [
    title && h("b", {}, title),
    institution,
    contact && `Contact: ${contact}`,
    licence && `Licence: ${licence}`,
    citation && `Cite as: ${citation}`,
    doi && h("a", { href: `https://doi.org/${encodeURI(doi)}` }, `doi:${doi}`),
  ];
  about.replaceChildren(
    ...parts
      .filter(Boolean)
      .flatMap((part) => [" · ", part])
      .slice(1),
  );
}

async function loadDescriptions() {
  descriptions = new Map(Object.entries(await askPartial("pages/networks")));
  describeNetwork();
}

/** The Mesonet API gives a network whose id is a name a number of ten digits, and the id as its short name. */
async function listNetworks() {
  /** @type {{MNET: {ID: string, SHORTNAME: string}[]}} */
  const { MNET } = await askPartial("v2/networks");
  return MNET.map(({ ID, SHORTNAME }) => (ID.length < 10 ? ID : SHORTNAME));
}

/** @param {string[]} ids */
function offerNetworks(ids) {
  const known = networks.size;
  for (const id of ["", ...ids]) networks.add(id);
  if (networks.size === known) return;
  const sorted = [...networks].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  network.replaceChildren(
    ...sorted.map((id) => h("option", { value: id, selected: id === view.network }, id || "All networks")),
  );
  describeNetwork();
}

/**
 * Cancels the current request, and makes the next one if the page is visible.
 * @param {number} delay
 */
function schedule(delay) {
  requests.abort();
  clearTimeout(timer);
  if (isShown && !document.hidden) timer = window.setTimeout(refresh, delay);
}

function arrived() {
  markArrived(updated);
  markArrived(csv);
}

async function refresh() {
  const { signal } = (requests = new AbortController());
  const asked = JSON.stringify([view, units]);
  /** @param {string} message */
  const fail = (message) => {
    if (rendered.view !== asked) results.hidden = empty.hidden = true;
    setText(failure, `${message}${results.hidden ? "" : ` The table shows the state of ${rendered.time}.`}`);
    arrived();
  };
  timer = window.setTimeout(() => fail("The server has not responded yet."), TIMEOUT_MS);
  try {
    await signedIn;
    order.value = view.sort || usualOrder();
    /** @type {Overview} */
    const overview = await askOverview(
      { ...selected(), sort: isVisitor() ? order.value : view.sort, units, limit: PAGE_ROWS, wait: 0 },
      signal,
    );
    signal.throwIfAborted();
    if (overview.total > 0 && !overview.stations.length) {
      view.offset = ""; // the list has shrunk
      go({}, 1);
      return;
    }
    rendered = {
      view: asked,
      time: `${fieldTime(parseTime(overview.time), siteZone(), true).replace("T", " ")} ${siteZone().label}`,
    };
    render(overview);
    arrived();
    schedule(overview.unchecked ? UNCHECKED_POLL_MS : POLL_MS);
  } catch (error) {
    if (signal.aborted) return;
    fail(sentence(error));
    schedule(POLL_MS);
  }
}

/** @param {Overview} overview */
function render({ cluster, total, counts, typed_notices: sentences, units: codes, stations }) {
  const all = Object.values(counts).reduce((sum, n) => sum + n, 0);
  const offset = Number(view.offset);
  const isEmptyNode = !all && !view.search && !view.network;
  setText(failure, "");
  setText(noticeLine, sentences.map((notice) => sentence(notice)).join(" "));
  notices.hidden = !sentences.length;
  // The notice counts only stations with reports of today.
  const lacksZone = sentences.some(({ code }) => code === "today_in_utc");
  if (lacksZone !== notices.contains(setZone)) (lacksZone ? noticeLine : order).after(setZone);
  setZone.hidden =
    !may("curate", view.network) ||
    !(lacksZone || stations.some((row) => row.zone?.startsWith("UTC") && may("curate", row.network)));
  retired.update(view, all);
  setText(updated, `as of ${rendered.time}`);
  for (const chip of chips) {
    setText(chip.firstChild, count(chip.value ? (counts[chip.value] ?? 0) : all));
    chip.hidden &&= !counts[chip.value] && view.state !== chip.value;
  }
  offerNetworks(stations.map((row) => row.network));
  table.update(
    stations.map((row) => ({ ...row, peer: row.cluster === cluster ? "" : row.cluster })),
    codes,
    view.sort || usualOrder(),
  );
  const hiddenRows = total - stations.length;
  setText(
    range,
    hiddenRows
      ? `Stations ${count(offset + 1)} to ${count(offset + stations.length)} of ${count(total)}; ${count(hiddenRows)} are not shown.`
      : `${count(total)} ${total === 1 ? "station" : "stations"}.`,
  );
  previous.hidden = next.hidden = !hiddenRows;
  previous.disabled = !offset;
  next.disabled = offset + stations.length >= total;
  controls.hidden = isEmptyNode;
  results.hidden = !total;
  empty.hidden = total > 0;
  /** @param {HTMLElement} advice */
  const advise = (advice) => {
    if (empty.textContent !== advice.textContent) empty.replaceChildren(advice);
  };
  if (isEmptyNode && !empty.firstChild) whileLate(empty, firstSteps().then(advise));
  else if (isEmptyNode) firstSteps().then(advise);
  else advise(h("p", {}, "No station matches. ", h("a", { href: "#/stations" }, "Show all stations")));
}

/**
 * @param {HTMLElement} page
 * @param {Record<string, string>} shown
 */
export function show(page, shown) {
  document.title = titleOf("Stations");
  if (!page.contains(results))
    page.append(heading, dialogFailure, controls, failure, notices, results, empty, retired.element);
  if (!isShown) {
    markLate(updated);
    const listed = optional("The list of networks", listNetworks(), []).then(offerNetworks);
    whileLate(pageTitle, Promise.all([listed, optional("The descriptions of the networks", loadDescriptions(), null)]));
  }
  isShown = true;
  const { state = "", search: text = "", network: id = "", sort = "", offset = "" } = shown;
  view = { state, search: text, network: id, sort, offset };
  units = shown.units;
  showView();
}

export function hide() {
  isShown = false;
  schedule(0);
}

signedIn.then(() => {
  add.hidden = !may("curate");
});
document.addEventListener("visibilitychange", () => schedule(0));
