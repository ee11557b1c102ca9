/** The page that other sites may frame: a station's latest values and first chart. It only reads, and never uses a token. */

import { latestOf, weatherTiles } from "./weather.js";
import { siteName, siteUnits } from "../common/site.js";
import { send } from "../common/ask.js";
import { Refused, refusedByPage } from "../common/refused.js";
import { now, setClock } from "../common/clock.js";
import { reportCharts } from "../plot/meteogram.js";
import { seriesParams } from "../common/series.js";
import { stationsNamed } from "./find.js";
import { healthOf, stationAddress, statusLine } from "./summary.js";
import { HOUR, chosenZone, localTime } from "../common/time.js";
import { emptyState, errorMessage, replaceContent } from "../common/widgets.js";
import { h } from "../common/words.js";

const REFRESH_MS = 60_000;
const HOURS_MAX = 31 * 24;
const ROOT = new URL("..", location.href);

const state = Object.fromEntries(new URLSearchParams(location.search));
const units = state.units ?? siteUnits;
const hours = Math.min(HOURS_MAX, Number(state.hours) > 0 ? Number(state.hours) : 24);
const main = /** @type {HTMLElement} */ (document.querySelector("main"));

/** @type {import("./find.js").Get} */
async function get(path, params) {
  const address = new URL(`${path}?${new URLSearchParams(params)}`, ROOT);
  const response = await send(address, { credentials: "omit", signal: AbortSignal.timeout(REFRESH_MS / 2) }).catch(
    (failure) => {
      throw [401, 403].includes(failure.status)
        ? refusedByPage(failure.status, "This station's data are not public.")
        : failure;
    },
  );
  return setClock(response).json();
}

async function load() {
  const found = await stationsNamed(state.station ?? "", (path, params) => get(path, { ...params, partial: "allow" }));
  if (found.length !== 1)
    throw new Refused(
      404,
      found.length
        ? `Several networks have station ${state.station}; write NETWORK/ID.`
        : `Station ${state.station ?? ""} is unknown or not public.`,
    );
  const [station] = found;
  const end = Math.ceil(now() / 60_000) * 60;
  const range = { from: end - hours * HOUR, to: end };
  const [series, latest, health] = await Promise.all([
    get("pages/series", seriesParams(station, range, units)),
    latestOf(station, units, get),
    healthOf(station, units, get),
  ]);
  return { station, range, zone: chosenZone(state.zone, station), series, latest, health };
}

/** @type {Awaited<ReturnType<typeof load>> | undefined} */
let loaded;

async function refresh() {
  let problem;
  try {
    loaded = await load();
  } catch (failure) {
    problem = errorMessage(failure);
    // What was loaded stays during an outage, and ages.
    loaded =
      failure instanceof Refused && [401, 403, 404].includes(failure.status)
        ? undefined
        : loaded && { ...loaded, health: null };
  }
  if (!loaded) {
    main.replaceChildren(h("h1", {}, state.station || "Station"), problem ?? "");
    return;
  }
  const { station, range, zone, series, latest, health } = loaded;
  document.title = station.name || station.id;
  const link = h(
    "a",
    {
      href: new URL(
        `${stationAddress("station", { station: station.key, zone: state.zone })}&units=${encodeURIComponent(units)}`,
        ROOT,
      ),
      target: "_blank",
    },
    `More at ${siteName}`,
  );
  replaceContent(main, [
    h("h1", {}, document.title),
    problem ?? "",
    weatherTiles(latest, health, zone),
    statusLine(station, health, zone),
    reportCharts([series], { stations: [station], range, zone })[0] ??
      emptyState(`No reports to plot in the last ${hours} h.`),
    h("footer", { className: "fine" }, h("span", {}, `Updated ${localTime(range.to - 1, zone)}, ${zone.label}`), link),
  ]);
  // The chart gives way, so that the page fits its frame. uPlot draws in a microtask.
  await Promise.resolve();
  const excess = main.offsetHeight - innerHeight;
  if (excess > 0) /** @type {any} */ (main.querySelector("time-chart"))?.shrink(excess);
}

refresh();
setInterval(refresh, REFRESH_MS);
