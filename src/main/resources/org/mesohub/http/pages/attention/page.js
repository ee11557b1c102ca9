/** The Attention page: firing alerts, silent stations and open findings in one list. */

import { titleOf } from "../common/site.js";
import { dismissDialog, flagDialog } from "./forms.js";
import { DORMANT_DAYS, attentionItems, keyOf, zoneOf } from "./items.js";
import { EQUIPMENT_CHECKS } from "../map/field.js";
import { markArrived, markLate } from "../common/late.js";
import { sentence } from "../common/notices.js";
import { optional } from "../common/read-warnings.js";
import { may, networks, partnerOf, signedIn } from "../common/session.js";
import { STATES, stateBadge } from "../common/states.js";
import { maintenanceDialog, retireDialog } from "../station/forms.js";
import { DAY, iso } from "../common/time.js";
import { field, replaceContent } from "../common/widgets.js";
import { count, counted, h } from "../common/words.js";

/** @typedef {import("./items.js").Item} Item */

const PAGE_ROWS = 100;
const POLL_MS = 10_000;
const CHECKING_POLL_MS = 2_000;
const TIMEOUT_MS = 15_000;
const NEIGHBOURS = "3";
const TEMPERATURE = "air_temperature";

let view = { network: "", units: "", limit: PAGE_ROWS };
let requests = new AbortController();
let timer = 0;
let isShown = false;
let rendered = "";

const network = h("select", {
  onchange: () => {
    location.hash = `#/attention?${new URLSearchParams({ network: network.value })}`;
  },
});
const failure = h("p", { className: "bad", role: "alert" });
const content = h("div");
const saved = h("p", { className: "saved", role: "status" });

/** @type {(page: string, params: Record<string, string>, text: string, className?: string) => HTMLElement} */
const link = (page, params, text, className) =>
  h("a", { href: `#/${page}?${new URLSearchParams(params)}`, className }, text);

/** @param {Item} item */
function showLink({ kind, row, from, to, check, dormant, variables = kind === "alert" ? [] : [TEMPERATURE] }) {
  if (dormant || from === undefined || to === undefined || !variables.length)
    return link("station", { station: keyOf(row) }, "Show", "button");
  const period = { from: iso(from - DAY), to: iso(to + DAY), mark: `${iso(from)}/${iso(to)}`, zone: zoneOf(row).id };
  const variable = check === "persistence" && variables.includes(TEMPERATURE) ? TEMPERATURE : variables[0]; // shows a frozen logger best
  return link("charts", { stations: keyOf(row), variable, neighbours: NEIGHBOURS, ...period }, "Show", "button");
}

/** @param {Item} item */
function actions(item) {
  const { row } = item;
  /** @type {(text: string, dialog: () => Promise<boolean>, done: string) => HTMLElement} */
  const button = (text, dialog, done) =>
    h(
      "button",
      {
        type: "button",
        onclick: async () => {
          saved.textContent = "";
          try {
            if (!(await dialog())) return;
            saved.textContent = `${row.name || row.station}: ${done}.`;
            markLate(content);
            schedule(0);
          } catch (error) {
            failure.textContent = sentence(error);
          }
        },
      },
      text,
    );
  return (
    may("curate", row.network) && [
      item.variables &&
        !EQUIPMENT_CHECKS.includes(item.check ?? "") &&
        button("Flag", () => flagDialog(item), "flagged"),
      item.dismissals && !item.handled && button("Dismiss", () => dismissDialog(item), "dismissed"),
      item.dormant && button("Retire", () => retireDialog(keyOf(row)), "retired"),
      button("Maintenance", () => maintenanceDialog(keyOf(row)), "maintenance saved"),
    ]
  );
}

/** @param {Item} item */
function entry(item) {
  const { kind, row, text, earlier } = item;
  const badge = kind === "alert" ? h("span", { className: "badge bad" }, "Alert") : stateBadge(kind);
  const name = row.station
    ? [link("station", { station: keyOf(row) }, row.name || row.station), h("small", { className: "fine" }, keyOf(row))]
    : row.cluster;
  return h(
    "li",
    {},
    h(
      "div",
      {},
      h("p", { className: "buttons" }, badge, name),
      h("p", {}, text),
      earlier ? h("p", { className: "fine" }, `And ${counted(earlier, "earlier finding")} of this sensor.`) : null,
    ),
    row.station && h("div", { className: "buttons" }, showLink(item), actions(item)),
  );
}

/** @type {(title: string, items: Item[]) => HTMLElement | false} */
const section = (title, items) =>
  items.length > 0 && h("section", {}, h("h2", {}, title), h("ul", { className: "entries" }, items.map(entry)));

function showMore() {
  view.limit += PAGE_ROWS;
  schedule(0);
}

/** @param {Awaited<ReturnType<typeof attentionItems>>} result */
function render({ items, omitted, notices, isComplete, counts }) {
  const open = items.filter((item) => !item.handled && !item.dormant);
  const states = Object.keys(STATES).filter((state) => counts[state]);
  const calm =
    isComplete && !omitted ? `Nothing ${items.length ? "new " : ""}needs attention.` : "Nothing was found so far.";
  const partner = partnerOf(view.network);
  const none = partner
    ? `No station of this network is available. ${partner} may no longer share it.`
    : "There are no stations yet.";
  const parts = [
    states.length > 0 &&
      h(
        "p",
        { className: "buttons" },
        "Stations:",
        states.map((state) =>
          link(
            "stations",
            { state, network: view.network },
            `${count(counts[state])} ${STATES[state].label}`,
            "button",
          ),
        ),
      ),
    ...notices.map((text) => h("p", { className: "warning" }, sentence(text))),
    open.length
      ? h("ul", { className: "entries" }, open.map(entry))
      : h("p", { className: "empty" }, states.length ? calm : none),
    omitted > 0 &&
      h(
        "p",
        { className: "buttons" },
        `${count(omitted)} more stations or alerts are not shown.`,
        h("button", { onclick: showMore }, "Show more"),
      ),
    section(
      "Being dealt with",
      items.filter((item) => item.handled),
    ),
    section(
      `No report in the last ${DORMANT_DAYS} days`,
      items.filter((item) => item.dormant),
    ),
  ].filter(Boolean);
  // Replacing a button under a finger would lose the tap.
  const version = JSON.stringify([parts.map((part) => part.textContent), items.map((item) => item.flags)]);
  if (version !== rendered) replaceContent(content, parts);
  rendered = version;
}

/** @param {number} delay */
function schedule(delay) {
  requests.abort();
  clearTimeout(timer);
  if (isShown && !document.hidden) timer = window.setTimeout(refresh, delay);
}

async function refresh() {
  const { signal } = (requests = new AbortController());
  const fail = (/** @type {unknown} */ message) => {
    failure.textContent = `${sentence(message)}${rendered && " The list may be outdated."}`;
    markArrived(content);
  };
  timer = window.setTimeout(() => fail("the server has not responded yet"), TIMEOUT_MS);
  try {
    const [result] = await Promise.all([attentionItems(view, signal), signedIn]);
    signal.throwIfAborted();
    failure.textContent = "";
    render(result);
    markArrived(content);
    schedule(result.isChecking ? CHECKING_POLL_MS : POLL_MS);
  } catch (error) {
    if (signal.aborted) return;
    fail(error);
    schedule(POLL_MS);
  }
}

/** @param {string[]} ids */
function offerNetworks(ids) {
  const options = [...new Set(["", ...ids, view.network])].map((id) =>
    h("option", { value: id, selected: id === view.network }, id || "All networks"),
  );
  network.replaceChildren(...options);
}

/** @type {(page: HTMLElement, shown: Record<string, string>) => void} */
export function show(page, shown) {
  document.title = titleOf("Attention");
  if (!page.contains(content))
    page.append(
      h("div", { className: "titled" }, h("h1", {}, "What needs attention"), field("Network ", network)),
      failure,
      content,
      saved,
    );
  view = { network: shown.network, units: shown.units, limit: PAGE_ROWS };
  rendered = saved.textContent = "";
  content.replaceChildren();
  markLate(content);
  optional("The list of networks", networks(), []).then(offerNetworks);
  isShown = true;
  schedule(0);
}

export function hide() {
  content.replaceChildren();
  isShown = false;
  schedule(0);
}

document.addEventListener("visibilitychange", () => schedule(0));
