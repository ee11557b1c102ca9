/** Shows a station's weather with few scripts, while the rest of its page is still to be loaded. */

import { setClock } from "../common/clock.js";
import { askPartial, fetched } from "../common/ask.js";
import { chosenZone } from "../common/time.js";
import { h } from "../common/words.js";
import { stationsNamed } from "./find.js";
import { awaitedSeason } from "./season.js";
import { healthOf, statusLine } from "./summary.js";
import { latestOf, weatherTiles } from "./weather.js";

/** @param {Record<string, string>} shown */
export async function preview({ station: key, units, zone: chosen }) {
  const { hash } = location;
  const found = await stationsNamed(key, async (path, params) =>
    setClock(await fetched(path, { ...params, partial: "allow" })).json(),
  );
  if (found.length !== 1) return;
  const [station] = found;
  const [latest, health] = await Promise.all([
    latestOf(station, units, askPartial),
    healthOf(station, units, askPartial),
  ]);
  if (location.hash !== hash) return;
  const zone = chosenZone(chosen, station);
  const page = /** @type {HTMLElement} */ (document.getElementById("station-page"));
  const summary = h(
    "div",
    { className: "summary" },
    weatherTiles(latest, health, zone, awaitedSeason(station, zone)),
    statusLine(station, health, zone),
  );
  page.replaceChildren(
    h(
      "header",
      {},
      h("h1", {}, station.name || station.id),
      h("p", { className: "fine" }, [station.key, station.networkName].filter(Boolean).join(", ")),
    ),
    h("div", { className: "body station-view card" }, summary),
  );
  page.hidden = false;
}
