/** The body of the station panel and of the station page: turns the address into a context, and shows one view of it. */

import { awaitedSeason, seasonTiles } from "./season.js";
import { latestOf, weatherTiles } from "./weather.js";
import { now } from "../common/clock.js";
import { Refused, ask, askPartial, logIn, missingClusters, showPartial } from "../common/ask.js";
import { availability } from "./availability.js";
import { climate } from "./climate.js";
import { editsToMark, networkOf } from "../common/edits.js";
import { whileLate } from "../common/late.js";
import { PeriodEditor } from "../plot/period-form.js";
import { precipitation } from "./precipitation.js";
import { periodOfRecord, requestedRange, resolution, wholeDays } from "../common/range.js";
import { windRose } from "./rose.js";
import { sitedAt } from "../common/search.js";
import { reports, withDays } from "../common/series.js";
import { signedIn } from "../common/session.js";
import { stationControls } from "./controls.js";
import { exportSection } from "../plot/export.js";
import { forPrograms } from "./programs.js";
import { optional } from "../common/read-warnings.js";
import { NotFound, Unavailable, findStation, notFound } from "./find.js";
import { fullMeteogram } from "./others.js";
import { PARAMETERS, findings, healthOf, metadata, stationAddress, statusLine, zoneNote } from "./summary.js";
import { rememberTables } from "../plot/table.js";
import { table } from "./table.js";
import { DAY, HOUR, chosenZone, stationZone } from "../common/time.js";
import { errorMessage, replaceContent } from "../common/widgets.js";
import { h } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {(changes: Record<string, string>) => void} Navigate */
/**
 * @typedef {object} Context
 * @property {Record<string, string>} state the parameters of the address
 * @property {Station[]} stations the open one, then the one it is compared with
 * @property {import("../common/range.js").Range} range
 * @property {import("../common/time.js").Zone} zone of both stations, so that their periods align
 * @property {string} units
 * @property {{cluster: string, state: string}[]} peers requests add the outcomes of other clusters
 * @property {AbortSignal} signal
 * @property {boolean} [isForFile] whether reports must not be thinned
 * @property {Navigate} go
 * @property {import("../common/edits.js").Edit[] | null} edits of the stations; null if the reader may not list them
 * @property {() => void} reload shows the effect of an edit
 * @property {(chart: HTMLElement, selection: import("../plot/period-form.js").Selection) => void} [select] charts are read-only without it
 */
/** @typedef {{elements: HTMLElement[], sheet?: import("../plot/sheet.js").Sheet}} Rendered The sheet has the values that are drawn. */
/** @typedef {(station: Station, context: Context) => Promise<Rendered>} StationView */
/**
 * @typedef {object} View
 * @property {string} id
 * @property {string} label
 * @property {(context: Context) => Promise<Rendered>} render
 * @property {number} [daysMin] it shows whole days, and at least so many unless dates are given
 * @property {boolean} [wholeRecord]
 * @property {boolean} [ofTable] whether its table is the Table tab
 */

/** @type {(view: StationView) => View["render"]} */
const perStation = (view) => async (context) => {
  const { stations } = context;
  const all = await Promise.all(stations.map((station) => view(station, context)));
  const sheets = all.flatMap(({ sheet }) => sheet ?? []);
  return {
    sheet: sheets[0] && { rows: sheets[0].rows, columns: sheets.flatMap(({ columns }) => columns) },
    elements: stations.map(({ key, name }, i) =>
      h(
        "section",
        {},
        stations.length > 1 && h("h2", { className: "compared" }, key, h("small", {}, ` ${name}`)),
        all[i].elements,
      ),
    ),
  };
};

/** @type {View[]} */
const VIEWS = [
  { id: "", label: "Meteogram", render: fullMeteogram, ofTable: true },
  { id: "table", label: "Table", render: table, ofTable: true },
  { id: "climate", label: "Climate", render: perStation(climate), daysMin: 30 },
  { id: "precipitation", label: "Precipitation", render: perStation(precipitation), daysMin: 7 },
  { id: "wind", label: "Wind rose", render: perStation(windRose) },
  { id: "availability", label: "Availability", render: perStation(availability), wholeRecord: true },
];

/** @type {(view: View, rendered: Rendered, context: Context) => HTMLElement | ""} */
function exportsOf({ label, render, ofTable }, { sheet }, context) {
  const address = (/** @type {Record<string, string>} */ state) => stationAddress("station", state);
  if (ofTable) return exportSection({ subject: "", render: table, address }, context, forPrograms(context));
  return sheet?.columns.length ? exportSection({ subject: label.toLowerCase(), render, address, sheet }, context) : "";
}

/** @type {(view: View, state: Record<string, string>, stations: Station[], zone: Context["zone"]) => Context["range"]} */
function rangeOf({ wholeRecord, daysMin }, state, stations, zone) {
  if (wholeRecord) return wholeDays(periodOfRecord(stations), zone);
  const range = requestedRange(state, stations, zone);
  if (!daysMin && !resolution(range)) return range;
  if (state.from || state.hours === "all") return wholeDays(range, zone);
  return wholeDays(
    { from: range.to, to: range.to },
    zone,
    Math.max(daysMin ?? 1, Math.ceil(Number(state.hours) / 24) || 1),
  );
}

/**
 * @param {"station" | "station-page"} id of the element that holds the body
 * @param {Navigate} go
 * @param {(context: Context | null, mayExist?: boolean) => Promise<unknown>} onUpdate receives null if there is no such station, or none for this reader
 * @param {HTMLElement} [above] what `onUpdate` fills above the body
 */
export function stationView(id, go, onUpdate, above) {
  const summary = h("div", { className: "summary" });
  const site = h("div", { className: "site" });
  const controls = stationControls(
    VIEWS.map((view) => [view.id, view.label]),
    go,
  );
  const content = h("div", { className: "content" });
  const editor = new PeriodEditor();
  const body = h("div", { className: "body station-view" }, summary, site, controls.elements, content, editor.status);
  /** @type {Record<string, string>} */
  let state = {};
  let [requested, rendered, loading] = ["", "", false];
  let isOutdated = true; // whether the summary is missing, or an edit has changed it
  let denied = false; // the node audits each refusal, so it is not polled
  let pending = new AbortController();
  /** @type {((health: import("./summary.js").Health | null) => void) | undefined} */
  let showSummary;

  /** @type {import("./summary.js").Health | null} */
  let shownHealth = null;
  /** @type {{version: string, tiles: string[][]} | undefined} */
  let season;

  /**
   * The season reads many years, so the other tiles do not wait for it, and it is read again only after an edit or each hour.
   * @type {(context: Context, onLoad: () => void) => {tiles: string[][]}}
   */
  function loadSeason({ stations: [station], zone, units, edits }, onLoad) {
    const version = JSON.stringify([
      station.key,
      station.first,
      zone.id,
      units,
      edits,
      Math.floor(now() / 1000 / HOUR),
    ]);
    if (season?.version !== version) {
      const loading = (season = { version, tiles: awaitedSeason(station, zone) });
      optional("This year's rain", seasonTiles(station, zone, units, ask), null).then((tiles) => {
        if (!tiles) loading.version = "";
        loading.tiles = tiles ?? loading.tiles.map(([label]) => [label, "–", "not available", "season"]);
        onLoad();
      });
    }
    return season;
  }

  /** @type {(signal: AbortSignal) => Promise<{context: Context, view: View}>} */
  async function resolve(signal) {
    const view = VIEWS.find((one) => one.id === state.tab) ?? VIEWS[0];
    /** @type {(stations: Station[]) => Context} */
    const contextOf = (stations) => {
      const zone = chosenZone(
        state.zone,
        sitedAt(stations[0], rangeOf(view, state, stations, stationZone(stations[0])).to),
      );
      return {
        state,
        stations,
        zone,
        range: rangeOf(view, state, stations, zone),
        units: state.units,
        peers: [],
        signal,
        go,
        edits: [],
        reload,
      };
    };
    const hasReports = async (/** @type {Station} */ station) => {
      const context = contextOf([station]);
      const found = await reports(station, {
        ...context,
        range: { from: Math.max(context.range.from, context.range.to - 31 * DAY), to: context.range.to },
      });
      showPartial(id, context.peers);
      return found.time.length > 0;
    };
    const keys = new Set(state.compare ? [state.station, state.compare] : [state.station]);
    const context = contextOf(
      await Promise.all(
        [...keys].map(async (key) => withDays(await findStation(key, signal, hasReports), state, signal)),
      ),
    );
    context.select = (chart, selection) => editor.open(chart, selection, context);
    return { context, view };
  }

  /**
   * Shows all but the content.
   * @param {AbortSignal} signal
   */
  async function updateSummary(signal) {
    const { context, view } = await resolve(signal);
    const { stations, zone, units } = context;
    const [station] = stations;
    /** @type {import("./find.js").Get} */
    const get = (path, params) => askPartial(path, params, signal);
    const [latest, health, edits] = await Promise.all([
      latestOf(station, units, get).catch((failure) => ({ failure, reported: null })),
      healthOf(station, units, get),
      editsToMark(stations, signal),
      signedIn,
    ]);
    signal.throwIfAborted();
    context.edits = edits;
    body.classList.remove("unknown");
    controls.update(context, view);
    context.peers.push(...(latest.reported?.peers ?? []));
    const seasonal = loadSeason(context, () => showSummary?.(shownHealth));
    showSummary = (row) => {
      shownHealth = row;
      const weather =
        "failure" in latest ? errorMessage(latest.failure) : weatherTiles(latest, row, zone, seasonal.tiles);
      summary.replaceChildren(weather, statusLine(station, row, zone), findings(row), zoneNote(station, row, context));
    };
    showSummary(health);
    site.replaceChildren(metadata(station, context));
    const completed = onUpdate(context).then(() => {
      isOutdated &&= signal.aborted;
    });
    return {
      context,
      view,
      completed,
      version: JSON.stringify([requested, context.range, stations, edits, latest.reported?.columns]),
    };
  }

  /**
   * A refresh leaves the content alone, with its scroll positions, unless the data changed and no period is being selected.
   * @param {{context: Context, view: View, version: string}} summarized
   */
  async function updateContent({ context, view, version }) {
    const isInUse = () =>
      !body.ariaBusy &&
      content.querySelector(".selection:not([hidden]), form, .download [aria-busy], .u-over:focus, .calendar:focus");
    if (version === rendered || isInUse()) return;
    const drawn = await view.render(context);
    context.signal.throwIfAborted();
    if (isInUse()) return;
    content.style.minHeight = `${content.offsetHeight}px`; // charts get their height later
    const { scrollTop } = body;
    const restoreTables = rememberTables(content);
    replaceContent(content, [...drawn.elements, exportsOf(view, drawn, context)]);
    if (!body.ariaBusy) restoreTables();
    requestAnimationFrame(() => {
      content.style.minHeight = "";
      body.scrollTop = scrollTop;
    });
    showPartial(id, context.peers);
    rendered = missingClusters(context.peers).length ? "" : version;
  }

  /** @param {unknown} failure */
  function fail(failure) {
    rendered = "";
    denied = failure instanceof Refused && failure.status === 403;
    if (failure instanceof NotFound || denied) {
      const href = (/** @type {string} */ key) =>
        stationAddress(id === "station" ? "map" : "station", { ...state, station: key, compare: "" });
      const enter = h("button", { type: "button", onclick: () => logIn() }, "Sign in");
      body.classList.add("unknown");
      replaceContent(content, [
        failure instanceof NotFound
          ? notFound(failure, href)
          : h("div", { className: "not-found" }, errorMessage(failure), h("p", {}, enter)),
      ]);
      onUpdate(null, denied || failure instanceof Unavailable);
      return;
    }
    showSummary?.(null); // the values age, and the state is no longer known
    if (body.ariaBusy || !content.querySelector("form")) content.replaceChildren(errorMessage(failure));
  }

  async function load() {
    pending.abort();
    const { signal } = (pending = new AbortController());
    [loading, denied] = [true, false];
    const summarized = updateSummary(signal);
    const completed = summarized.then((result) => result.completed);
    if (isOutdated) whileLate(above ?? summary, completed);
    try {
      await Promise.all([summarized.then(updateContent), completed]);
    } catch (failure) {
      if (signal.aborted) return;
      isOutdated = false;
      fail(failure);
    }
    if (signal.aborted) return;
    loading = false;
    body.ariaBusy = null;
  }

  function reload() {
    isOutdated = true;
    whileLate(content, load());
  }

  return {
    body,
    stop: () => pending.abort(),

    /**
     * @param {Record<string, string>} shown
     * @param {boolean} refresh whether to look for new reports although the address is the same
     */
    show(shown, refresh) {
      const wanted = JSON.stringify([...PARAMETERS, "units"].map((name) => shown[name]));
      if (wanted === requested && (!refresh || loading || denied)) return;
      const isNew = wanted !== requested;
      [state, requested] = [shown, wanted];
      if (isNew) {
        body.ariaBusy = "true";
        editor.close();
        whileLate(content, load());
      } else load();
    },
  };
}

/** @type {{key: string, view: ReturnType<typeof stationView>, link: HTMLAnchorElement} | undefined} */
let panel;

/**
 * Shows a station in the panel of the map.
 * @param {HTMLElement} element
 * @param {Record<string, string>} state
 * @param {Navigate} go
 * @param {boolean} refresh
 */
export function showStation(element, state, go, refresh) {
  const key = state.station;
  if (panel?.key !== key || !panel.view.body.isConnected) {
    panel?.view.stop();
    const subtitle = h("p");
    const credit = h("p", { className: "credit" });
    const link = h("a", { className: "to-page", hidden: true }, "Station page");
    const view = stationView("station", go, async (context) => {
      const [station] = context?.stations ?? [];
      subtitle.textContent = station
        ? [station.name, station.networkName || `Network ${station.network}`].filter(Boolean).join(", ")
        : "";
      link.hidden = !context;
      if (!station) return;
      const { institution, licence } = await networkOf(station);
      credit.textContent = [institution, licence].filter(Boolean).join(" · ");
    });
    const close = h(
      "button",
      { className: "close", type: "button", ariaLabel: "Close", onclick: () => go({ station: "" }) },
      "×",
    );
    view.body.querySelector(".site").after(credit);
    element.replaceChildren(
      h("header", {}, h("h1", {}, key.slice(key.indexOf("/") + 1)), subtitle, link, close),
      view.body,
    );
    panel = { key, view, link };
  }
  panel.link.href = stationAddress("station", state);
  panel.view.show(state, refresh);
}
