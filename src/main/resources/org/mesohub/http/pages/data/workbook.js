/** The form for the workbook of daily highs, lows and rain. */

import { url } from "../common/ask.js";
import { now } from "../common/clock.js";
import { FieldError, form } from "../common/form.js";
import { reserved } from "../common/late.js";
import { commonZone, dateOf, isInstant } from "./period.js";
import { lookUp, searchBox } from "../common/search.js";
import { STATION_ZONES } from "../common/site.js";
import { saveFile } from "../common/snippets.js";
import { UTC, addDays, localDate } from "../common/time.js";
import { isEnglish } from "../common/units.js";
import { chip, emptyState, note } from "../common/widgets.js";
import { h } from "../common/words.js";

/** @typedef {import("../common/form.js").Values} Values */

/** @type {(subject: string, values: Values) => string} */
const fileName = (subject, { first, last }) =>
  `${subject.replace(/[^\p{L}\p{N}@_-]+/gu, "-")}-daily-${first}-to-${last}.xlsx`;

/** @type {(params: URLSearchParams) => Promise<string[]>} The first and the last day of a link; empty where it has none. */
async function linkedDays(params) {
  const ends = ["from", "to"].map((name) => params.get(name) ?? "");
  const stations = ends.some(isInstant) ? await Promise.all(params.getAll("station").map((key) => lookUp(key))) : [];
  return ends.map((end) => dateOf(end, commonZone(stations, STATION_ZONES)));
}

/**
 * @param {string[]} networks those that the user may read
 * @param {URLSearchParams} params the stations and dates of a link; by default the last whole month
 * @returns {Promise<HTMLElement>}
 */
export async function workbookForm(networks, params) {
  if (!networks.length) return emptyState("There are no stations yet.");
  const [from, to] = await linkedDays(params);
  /** Names by key. */
  const stations = new Map(params.getAll("station").map((key) => [key, key]));
  const chips = h("div", { className: "row" });
  const status = reserved(1, h("p", { role: "status" }));
  const picker = h(
    "div",
    { className: "picker" },
    searchBox("workbook-station", "Add a station", ({ key, name }) => {
      stations.set(key, name || key);
      showStations();
    }),
    chips,
  );

  function showStations() {
    chips.replaceChildren(
      ...[...stations].map(([key, name]) => chip(name, () => stations.delete(key) && showStations())),
    );
  }

  /** @param {Values} values */
  async function download(values) {
    const { network, first, last, system } = values;
    if (!network && !stations.size) throw new FieldError("network", "add a station, or choose a network");
    if (first > last) throw new FieldError("last", "this is before the first day");
    const name = fileName(
      network || (stations.size === 1 ? [...stations.values()][0] : `${stations.size} stations`),
      values,
    );
    const station = network ? "" : [...stations.keys()].join();
    status.textContent = "Checking the values and making the file…";
    try {
      await saveFile(
        String(
          url("workbook.xlsx", {
            network,
            station,
            from: first,
            to: addDays(last, 1),
            units: system,
          }),
        ),
        name,
      );
      status.textContent = `Downloaded ${name}`;
    } catch (failure) {
      status.textContent = "";
      throw failure;
    }
  }

  const monthEnd = addDays(`${localDate(now() / 1000, UTC).slice(0, 7)}-01`, -1);
  const day = { type: "date", required: true, properties: { min: "1800-01-01", max: "2199-12-30" } };
  showStations();
  return h(
    "div",
    { id: "workbook", className: "card" },
    note(
      "An Excel file with the high, low and rain of each station and local day. Incomplete days and doubtful values are marked; today stays empty.",
    ),
    form({
      fields: [
        {
          name: "network",
          label: "Stations",
          value: stations.size ? "" : networks[0],
          options: [...networks.map((id) => [id, `All of ${id}`]), ["", "Choose stations…"]],
        },
        picker,
        { ...day, name: "first", label: "First day", value: from || `${monthEnd.slice(0, 7)}-01` },
        { ...day, name: "last", label: "Last day", value: to || monthEnd },
        {
          name: "system",
          label: "Units",
          value: isEnglish(params.get("units") ?? "") ? "english" : "metric",
          options: [
            ["metric", "°C, mm"],
            ["english", "°F, in"],
          ],
        },
      ],
      submit: "Download workbook",
      onSubmit: download,
      onChange: ({ network }) => {
        picker.hidden = Boolean(network);
      },
    }),
    status,
  );
}
