/** Station lookup on the node, which also knows the stations that have no position. */

import { fetched } from "./ask.js";
import { setClock } from "./clock.js";
import { noticeText } from "./notices.js";
import { h } from "./words.js";

const DEBOUNCE_MS = 120;

/**
 * @typedef {object} Station
 * @property {string} key `NETWORK/ID`
 * @property {string} network
 * @property {string} id
 * @property {string} name
 * @property {string} networkName
 * @property {string} dataset the ERDDAP dataset of its network
 * @property {number | null} latitude
 * @property {number | null} longitude
 * @property {number | null} elevation metres
 * @property {string} zone the recorded one; empty if unknown
 * @property {string} [dayZone] the zone of its days
 * @property {boolean} [solar] whether that is estimated from the longitude
 * @property {number | null} first time of its first report
 * @property {number | null} last
 * @property {string} [firstDay] present if the first report is of a whole day: its date in a daily table, else empty
 * @property {string} [lastDay]
 * @property {number} [firstSeconds] the time before the first report in which its rain fell
 * @property {string[]} variables
 * @property {string[]} [derived] the further variables that the node can compute from those
 * @property {string} [basePeriod] the years of its normals, such as `1991-2020`; absent if its record is too short
 * @property {string[]} [formerIds]
 * @property {Siting[]} [sitings] in time order; absent if its position and zone never changed
 */

/** @typedef {Pick<Station, "latitude" | "longitude" | "elevation" | "zone" | "dayZone" | "solar"> & {from: number, to: number}} Siting */

/** @type {(text: string, signal?: AbortSignal) => Promise<{stations: Station[], incomplete: boolean}>} */
async function search(text, signal) {
  const response = setClock(await fetched("pages/stations", { q: text, partial: "allow" }, signal));
  return { ...(await response.json()), incomplete: response.headers.has("mesohub-incomplete") };
}

/**
 * The station that has or had a key; one without data if the node does not list it, as those of legacy peers.
 * @type {(key: string, signal?: AbortSignal) => Promise<Station>}
 */
export async function lookUp(key, signal) {
  const [network, ...id] = key.split("/");
  const { stations } = await search(key, signal);
  return (
    stations.find((station) => station.key === key) ??
    stations.find((station) => station.network === network && station.formerIds?.includes(id.join("/"))) ?? {
      key,
      network,
      id: id.join("/"),
      name: "",
      networkName: "",
      dataset: "observations",
      latitude: null,
      longitude: null,
      elevation: null,
      zone: "",
      first: null,
      last: null,
      variables: [],
    }
  );
}

/**
 * The position and zone of a station at an instant.
 * @type {(station: Station, instant: number) => Station}
 */
export const sitedAt = (station, instant) => ({
  ...station,
  ...station.sitings?.find(({ from, to }) => from <= instant && instant < to),
});

/**
 * Browsers hide an option unless it contains the typed text, accents included, so the label repeats the text where needed.
 * @type {(station: Station, text: string) => HTMLElement}
 */
function suggestion({ key, name, latitude }, text) {
  const label = [name, latitude === null && "no position"].filter(Boolean).join(", ");
  const literal = [key, label].some((part) => part.toLowerCase().includes(text.toLowerCase()));
  return h("option", { value: key }, literal ? label : `${label} (${text})`.trim());
}

/**
 * Suggests stations in an input's datalist. Enter picks the best match.
 * @param {HTMLInputElement} input
 * @param {(station: Station) => void} onPick
 */
export function attachSearch(input, onPick) {
  let pending = new AbortController();
  let timer = 0;

  /** @param {boolean} pick */
  async function run(pick) {
    const { signal } = pending;
    try {
      const text = input.value.trim();
      const { stations, incomplete } = await search(text, signal);
      input.list?.replaceChildren(...stations.map((station) => suggestion(station, text)));
      if (!pick) return;
      if (!stations.length)
        throw new Error(`No station has that id or name${incomplete ? ", but another cluster did not respond" : ""}.`);
      input.value = "";
      onPick(stations[0]);
    } catch (failure) {
      if (signal.aborted) return;
      input.setCustomValidity(noticeText(failure));
      input.reportValidity();
    }
  }

  /** @param {boolean} pick */
  function schedule(pick) {
    pending.abort();
    pending = new AbortController();
    clearTimeout(timer);
    input.setCustomValidity("");
    if (input.value.trim()) timer = window.setTimeout(run, pick ? 0 : DEBOUNCE_MS, pick);
  }

  // A chosen suggestion is a plain event in Chromium and a replacement elsewhere.
  input.addEventListener("input", (event) =>
    schedule(!(event instanceof InputEvent) || event.inputType === "insertReplacementText"),
  );
  input.addEventListener("keydown", (event) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    schedule(true);
  });
}

/** @type {(id: string, label: string, onPick: (station: Station) => void) => HTMLElement} */
export function searchBox(id, label, onPick) {
  const input = h("input", { id, type: "search", placeholder: label, ariaLabel: label, autocomplete: "off" });
  input.setAttribute("list", `${id}-found`);
  attachSearch(input, onPick);
  return h("span", { className: "search" }, input, h("datalist", { id: `${id}-found` }));
}
