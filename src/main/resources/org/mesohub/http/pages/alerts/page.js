/** The Alerts page: the rules, with their states and problems. */

import { alertDialog } from "./form.js";
import { conditionText, destinationText, placeText, stationLink } from "./words.js";
import { formDialog } from "../common/form.js";
import { whileLate } from "../common/late.js";
import { argumentOf, noticeText, sentence } from "../common/notices.js";
import { askOverview } from "../common/overview-request.js";
import { optional } from "../common/read-warnings.js";
import { may, signedIn } from "../common/session.js";
import { stateBadge } from "../common/states.js";
import { emptyState, note, replaceContent } from "../common/widgets.js";
import { count, counted, h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("./words.js").Rule} Rule */

const REFRESH_MS = 5000;
const STATIONS_MAX = 10;

/** The network under which the node lists the alerts of deliveries. */
const DELIVERY = "(delivery)";
const NAMES_PER_REQUEST = 100;
const NAMES_TIMEOUT_MS = 2000;

/** @type {Map<string, string>} By NETWORK/ID. */
const stationNames = new Map();

/** @type {Record<string, string>} */
const STATES = { firing: "Firing", idle: "Cannot fire", unknown: "Not checked yet" };

const list = h("div");
const failure = h("p", { className: "bad", role: "alert" });
let units = "";
let timer = 0;
let turn = 0;
let drawn = "";

const mayEdit = () => may("curate") || may("admin");

/** @param {string} [name] of the rule to edit; without one, a rule is added */
async function edit(name) {
  failure.textContent = "";
  try {
    const listing = await call("AlertService/List", {});
    const rule = listing.rules?.find((/** @type {Rule} */ one) => one.name === name && one.definition);
    if ((name && !rule) || (await alertDialog(listing, units, rule))) whileLate(list, refresh());
  } catch (cause) {
    failure.textContent = sentence(cause);
  }
}

/** @param {Rule} rule */
async function remove(rule) {
  const fields = [h("p", {}, `${conditionText(rule)} ${placeText(rule)}: this will no longer be reported.`)];
  if (
    await formDialog(`Remove ${rule.name}`, {
      fields,
      submit: "Remove",
      onSubmit: () => call("AlertService/Remove", { name: rule.name }),
    })
  )
    whileLate(list, refresh());
}

/** @type {(one: any) => HTMLElement | string} An alert is of a station, a delivery or a cluster. */
function firingName(one) {
  if (one.network === DELIVERY) return `the delivery ${one.station}`;
  return one.station ? stationLink(one) : `cluster ${one.cluster} (no response)`;
}

/** @type {(rule: Rule) => HTMLElement} */
function firingLine({ firing, stations = [] }) {
  /** @type {any[]} */
  const shown = stations.slice(0, STATIONS_MAX);
  const names = shown.flatMap((one, i) => [i ? ", " : "", firingName(one)]);
  return h("p", {}, "Firing at ", names, firing > shown.length && ` and ${count(firing - shown.length)} more`, ".");
}

/** @type {(rule: Rule, problems: import("../common/notices.js").Notice[]) => HTMLElement} */
function entry(rule, problems) {
  const { name, state, definition, terms, destinations = [] } = rule;
  const badge =
    state === "ok"
      ? stateBadge(state)
      : h("span", { className: state === "firing" ? "state bad" : "state" }, STATES[state]);
  return h(
    "li",
    {},
    h(
      "div",
      {},
      h("h2", {}, name, " ", badge),
      h("p", {}, `${conditionText(rule)} ${placeText(rule)}.`),
      rule.firing && firingLine(rule),
      note(
        destinations.length ? `Sends to ${destinationText(rule)}.` : terms && "Shown only on the Attention page.",
        ...destinations.map(
          (/** @type {any} */ to) =>
            to.pending && `${counted(Number(to.pending), "message")} not yet delivered to ${to.name}.`,
        ),
        mayEdit() &&
          !definition &&
          (terms?.configured
            ? "Set in the server's configuration."
            : "Only its author or an administrator can change it."),
        rule.note && sentence(rule.note),
      ),
      problems
        .filter((one) => argumentOf(one, "rule").text === name)
        .map((one) => h("p", { className: "warning" }, sentence(argumentOf(one, "problem").notice))),
    ),
    mayEdit() &&
      definition &&
      h(
        "div",
        { className: "buttons" },
        h("button", { type: "button", onclick: () => edit(name) }, "Edit"),
        h("button", { type: "button", onclick: () => remove(rule) }, "Remove"),
      ),
  );
}

/** @param {Rule[]} rules their firing stations get names; one whose name cannot be loaded keeps only its id */
async function addNames(rules) {
  const key = (/** @type {any} */ { network, station }) => `${network}/${station}`;
  const shown = rules
    .flatMap(({ stations = [] }) => stations.slice(0, STATIONS_MAX))
    .filter(({ network, station }) => station && network !== DELIVERY);
  const station = [...new Set(shown.map(key))]
    .filter((one) => !stationNames.has(one))
    .slice(0, NAMES_PER_REQUEST)
    .join();
  const overview = station
    ? await optional(
        "The names of the stations",
        askOverview({ station, wait: 0 }, AbortSignal.timeout(NAMES_TIMEOUT_MS)),
        null,
      )
    : null;
  for (const row of overview?.stations ?? []) stationNames.set(key(row), row.name);
  for (const one of shown) one.name = stationNames.get(key(one));
}

async function refresh() {
  hide();
  const own = turn;
  /** @type {{rules?: Rule[], typedNotices?: import("../common/notices.js").Notice[], error?: string}} */
  const listing = await call("AlertService/List", {}).catch((cause) => ({ error: noticeText(cause) }));
  await addNames(listing.rules ?? []);
  if (own !== turn || list.closest("[hidden]")) return;
  timer = window.setTimeout(refresh, REFRESH_MS);
  if (drawn === JSON.stringify(listing)) return;
  drawn = JSON.stringify(listing);
  const { rules, typedNotices: problems = [], error } = listing;
  if (error)
    list.replaceChildren(
      h("p", { className: "bad", role: "alert" }, `The alerts could not be loaded. ${sentence(error)}`),
    );
  else if (rules)
    replaceContent(list, [
      h(
        "ul",
        { className: "entries" },
        rules.map((rule) => entry(rule, problems)),
      ),
    ]);
  else
    list.replaceChildren(
      emptyState("There are no alerts yet. An alert reports frost, heavy rain or a silent station as it happens."),
    );
}

/** @type {(page: HTMLElement, shown: Record<string, string>) => Promise<void>} */
export async function show(page, shown) {
  units = shown.units;
  await signedIn;
  const add = mayEdit() && h("button", { type: "button", className: "primary", onclick: () => edit() }, "Add alert");
  drawn = "";
  stationNames.clear();
  list.replaceChildren();
  page.replaceChildren(h("div", { className: "titled" }, h("h1", {}, "Alerts"), add), failure, list);
  await whileLate(list, refresh());
}

export function hide() {
  turn++;
  clearTimeout(timer);
}
