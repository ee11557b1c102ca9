/** What the address says, and the question that the map begins with: asked while the code of the map is on its way. */

import { followUnits, isUnits, readerUnits } from "./common/site.js";
import { fetched, showPartial } from "./common/ask.js";
import { setClock } from "./common/clock.js";

/** What addresses leave out. */
export const USUAL = { variable: "air_temperature", hours: "24" };

/** Name of the page, and what it is to show. */
export function address() {
  const [path, query = ""] = location.hash.replace(/^#\/?/, "").split("?");
  const units = readerUnits();
  return {
    page: document.getElementById(`${path}-page`) ? path : "map",
    shown: { ...USUAL, network: "", time: "", station: "", ...Object.fromEntries(new URLSearchParams(query)), units },
  };
}

/** The overview's figures of the local day. The latest field of the usual variable supplies their stations. */
export const TODAY = ["today_rain", "today_min", "today_max"];

/** @type {Record<string, number>} The lengths of the rain totals. The usual variable supplies their stations. */
export const TOTAL_DAYS = { rain_last_24_hours: 1, rain_last_7_days: 7 };

/** @type {(variable: string) => boolean} */
export const isTotal = (variable) => Object.hasOwn(TOTAL_DAYS, variable);

const question = ({ variable, network, time, units, within }) =>
  ({ variable: TODAY.includes(variable) || isTotal(variable) ? USUAL.variable : variable, network: time ? "" : network, time, units, within });
const askField = async (asked, signal) => setClock(await fetched("pages/field", { ...asked, partial: "allow" }, signal)).json();
const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** Moves the units of a link from the address to this tab. Those of the Data page are the units of its file. */
export function adoptUnits() {
  const [path, query = ""] = location.hash.split("?");
  const params = new URLSearchParams(query);
  if (path === "#/data" || !isUnits(params.get("units"))) return;
  followUnits(params.get("units"));
  params.delete("units");
  history.replaceState(null, "", params.size ? `${path}?${params}` : path);
}

/** By script, all that it imports. The node lists them, so that a page need not wait for one level of imports after another. */
const modules = JSON.parse(document.querySelector("meta[name=modules]").content);

/** @param {string} script such as `map/page.js` */
export function preload(script) {
  for (const name of modules[script] ?? []) {
    document.head.append(Object.assign(document.createElement("link"), { rel: "modulepreload", href: new URL(name, import.meta.url) }));
  }
  delete modules[script];
}

adoptUnits();
const { page, shown } = address();

/** Settles when the weather of a station that the address names is shown; the rest of its page is loaded after that. */
export const previewed = page === "station" ? previewStation() : Promise.resolve();

async function previewStation() {
  preload("station/preview.js");
  await import("./station/preview.js").then(({ preview }) => preview(shown)).catch(() => {}); // the page reports a failure
}

let begun = null;
if (page === "map") {
  preload("map/page.js");
  document.head.append(Object.assign(document.createElement("link"), { rel: "preload", as: "fetch", crossOrigin: "anonymous", href: new URL("./outlines.json", import.meta.url) }));
  begun = { asked: question(shown), answer: askField(question(shown)) };
  begun.answer.catch(() => {}); // whoever takes it is told
  addEventListener("hashchange", () => { begun = null; }, { once: true }); // it would be old when the map is shown again
}

/** What every station says of a variable. */
export async function reported(wanted, signal) {
  const asked = question(wanted);
  const early = begun;
  begun = null;
  const answer = await (early && same(early.asked, asked) ? early.answer : askField(asked, signal));
  signal.throwIfAborted();
  showPartial("map-page", answer.peers);
  return answer;
}
