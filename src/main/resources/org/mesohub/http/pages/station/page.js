/** The page of a station: the parts of the map's panel, with its reports, its history and the links to share. */

import { site, titleOf } from "../common/site.js";
import { address } from "../begin.js";
import { historyOf, networkOf } from "../common/edits.js";
import { optional } from "../common/read-warnings.js";
import { stationView } from "./view.js";
import { stationActions } from "./actions.js";
import { historyLists } from "./history.js";
import { reportLinks } from "./report.js";
import { needsToken, shareOffers } from "./share.js";
import { stationAddress } from "./summary.js";
import { errorMessage, replaceContent } from "../common/widgets.js";
import { h } from "../common/words.js";

/** @typedef {import("./view.js").Context} Context */

const REFRESH_MS = 10_000;

/** @type {Record<string, string>} */
let state = {};
/** @type {ReturnType<typeof layOut> | undefined} */
let page;

/** @type {import("./view.js").Navigate} */
function go(changes) {
  location.hash = stationAddress("station", { ...address().shown, ...changes, ...(changes.hours && { time: "" }) }); // the page has no control for the map's time
}

/** @type {(id: string, title: string, ...children: HTMLElement[]) => HTMLElement} */
const card = (id, title, ...children) =>
  h("section", { id, className: "card", hidden: true }, h("h2", {}, title), children);

/**
 * Lists a station's history, and leaves it alone while nothing changes or a withdrawal is being entered.
 * @param {(context: Context, history: import("../common/edits.js").History) => void} onLoad
 */
function historyCard(onLoad) {
  const zoneName = h("small");
  const lists = h("div", { className: "columns" });
  const element = card("history", "History", lists);
  element.firstElementChild?.append(zoneName);
  let rendered = "";
  return {
    element,

    /** @param {Context} context */
    async update(context) {
      try {
        const history = await historyOf(context.stations[0], context.signal);
        onLoad(context, history);
        const version = JSON.stringify([history, context.edits, context.zone.id, context.units]);
        if (version === rendered || lists.querySelector("form:not([hidden])")) return;
        rendered = version;
        zoneName.textContent = ` ${context.zone.label}`;
        replaceContent(lists, historyLists(history, context));
      } catch (failure) {
        if (context.signal.aborted) return;
        rendered = "";
        lists.replaceChildren(errorMessage(failure));
      }
    },
  };
}

/** Offers the climate reports, and leaves the chosen month alone unless the units or the zone change. */
function reportCard() {
  const links = h("div");
  const about = h("p", { className: "fine" });
  let rendered = "";
  return {
    element: card("reports", "Climate reports", links, about),

    /** @param {Context} context */
    async update(context) {
      const version = JSON.stringify([
        context.units,
        context.state.zone,
        context.stations[0].key,
        context.stations[0].first,
      ]);
      if (version === rendered) return;
      rendered = version;
      links.replaceChildren(reportLinks(context));
      const { title, institution, contact, licence, citation, doi } = await networkOf(context.stations[0]);
      about.textContent = [
        title,
        institution,
        contact,
        licence && `Licence: ${licence}`,
        citation && `Cite as: ${citation}`,
        doi && `DOI ${doi}`,
      ]
        .filter(Boolean)
        .join(" · ");
    },
  };
}

function shareCard() {
  const offers = h("div", { className: "columns" });
  let live = true;
  /** @type {boolean | undefined} */
  let restricted;
  let rendered = "";

  /** @param {Context} context */
  async function update(context) {
    restricted ??= await optional(
      "Whether visitors may see this station",
      needsToken(context.stations[0].key),
      undefined,
    );
    const onLive = (/** @type {boolean} */ chosen) => {
      live = chosen;
      update(context);
    };
    const elements = shareOffers(context, { restricted: Boolean(restricted), live, onLive });
    const version = JSON.stringify([elements.map(({ textContent }) => textContent), context.range]);
    if (version !== rendered) replaceContent(offers, elements);
    rendered = version;
  }
  return { element: card("share", "Share", offers), update };
}

/**
 * @param {HTMLElement} element
 * @param {string} key
 */
function layOut(element, key) {
  // What a preview has shown stays until it is replaced.
  const heading = h("h1", {}, element.querySelector("h1")?.textContent ?? key);
  const subtitle = h("p", { className: "fine" }, element.querySelector("header p")?.textContent);
  const previewed = element.querySelector(".summary")?.children ?? [];
  const onMap = h("a", { hidden: true }, "Show on the map");
  const toReports = h(
    "button",
    { type: "button", className: "link", hidden: true, onclick: () => cards[0].element.scrollIntoView() },
    "Reports",
  );
  const actions = stationActions();
  const cards = [reportCard(), historyCard(actions.update), shareCard()];
  const view = stationView(
    "station-page",
    go,
    (context, mayExist) => {
      const [station] = context?.stations ?? [];
      heading.textContent = station ? station.name || station.id : mayExist ? state.station : "Station not found";
      document.title = site.name ? titleOf(heading.textContent) : heading.textContent;
      subtitle.textContent = station ? [station.key, station.networkName].filter(Boolean).join(", ") : "";
      actions.element.hidden = !context;
      if (context) actions.update(context);
      onMap.hidden = station?.latitude == null;
      if (station) onMap.href = stationAddress("map", { ...state, station: station.key });
      for (const { element: section } of cards)
        section.hidden = !context || (section.id === "reports" && station.first === null);
      toReports.hidden = cards[0].element.hidden;
      return Promise.all(context ? cards.map(({ update }) => update(context)) : []);
    },
    actions.element,
  );
  view.body.classList.add("card");
  view.body.querySelector(".summary").append(...previewed);
  element.replaceChildren(
    h("header", {}, heading, subtitle, h("div", { className: "links" }, toReports, onMap)),
    actions.element,
    view.body,
    ...cards.map((one) => one.element),
  );
  element.scrollTop = 0;
  const refresh = () => document.hidden || view.show(state, true);
  const timer = setInterval(refresh, REFRESH_MS);
  document.addEventListener("visibilitychange", refresh);
  return {
    key,
    view,
    close() {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", refresh);
      view.stop();
      element.replaceChildren();
    },
  };
}

/** @type {(element: HTMLElement, shown: Record<string, string>) => void} */
export function show(element, shown) {
  state = shown;
  if (page?.key !== state.station) hide();
  page ??= layOut(element, state.station);
  page.view.show(state, false);
}

export function hide() {
  page?.close();
  page = undefined;
}
