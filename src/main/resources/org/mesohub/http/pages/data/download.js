/** The download form. It offers the variables that its stations have. */

import { STATION_ZONES } from "../common/site.js";
import { askPartial } from "../common/ask.js";
import { fileUrl, selectionParams, statisticsUrl, tableUrl } from "../common/download-url.js";
import { findingsNotice } from "./findings.js";
import { markArrived, markLate } from "../common/late.js";
import { bounds, commonZone, dateOf, instants, isInstant } from "./period.js";
import { lookUp, searchBox } from "../common/search.js";
import { codeBlock, downloadLink, snippets } from "../common/snippets.js";
import { dailyExtremes, isPrecipitation, isSeriesOf, longInterval, records } from "../common/statistics.js";
import { isDate, iso, namedZone, periodText } from "../common/time.js";
import { UNIT_CHOICES, displayUnits, isEnglish, unitOf } from "../common/units.js";
import { chip, emptyState, errorMessage, note, optionList, replaceContent } from "../common/widgets.js";
import { VARIABLES, h, variable } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {{id: string, columns: string[], numeric: boolean}} Variable */
/** @typedef {{stations: Station[], variables: Variable[], namesakes: string[]}} Selection */

const EVERY = {
  "": "Raw reports",
  hour: "Hourly statistics",
  day: "Daily statistics",
  month: "Monthly statistics",
  year: "Yearly statistics",
};
const ZONES = { [STATION_ZONES]: "Station's", UTC: "UTC" };
const UNITS = Object.fromEntries(
  Object.entries(UNIT_CHOICES).map(([name, text]) => [
    name,
    `${text}, ${isEnglish(name) ? "in" : "mm"}${unitOf("surface_air_pressure", name) === "hPa" ? ", hPa" : ""}`,
  ]),
);
const FORMATS = { csv: "CSV", xlsx: "Excel (xlsx)", parquet: "Parquet", ndjson: "JSON lines" };
/** The formats that have labels and local times. */
const FOR_PEOPLE = ["csv", "xlsx"];
const QUALITY = { remove: "Leave out", keep: "Keep" };
const BASES = { summary: "Daily summary, as in reports", samples: "Each column's own values" };

/** @type {(linked: string | null) => Record<string, string>} A link may name another zone. */
const zonesWith = (linked) =>
  linked && !(linked in ZONES) && namedZone(linked) ? { ...ZONES, [linked]: linked } : ZONES;

/** @param {string} every */
const isOfDays = (every) => !["", "hour"].includes(every);

/**
 * The names under which /stats has the daily summary of a variable, and its monthly tables.
 * @type {(variable: Variable, stations: Station[]) => string[]}
 */
function summaryNames({ id, columns }, stations) {
  const names = /^air_temperature(_minimum|_maximum)?$/.test(id)
    ? ["daily_temperature"]
    : dailyExtremes(
        id,
        stations.flatMap(({ variables }) => variables),
      );
  if (!names.length) return [id];
  if (names.length > 1) names.push(`${id}.mean`);
  return [
    ...names,
    ...columns
      .map(longInterval)
      .filter(Boolean)
      .map((suffix) => id + suffix),
  ];
}

/** @type {(label: string, control: HTMLElement) => HTMLElement} */
const field = (label, control) => h("label", {}, h("span", {}, label), control);

/** @type {(name: string, options: Record<string, string>) => HTMLSelectElement} */
const select = (name, options) => h("select", { name }, optionList(options));

/** @type {(network: string) => Promise<Station>} A network, as a station without an id that has the variables of all. */
async function wholeNetwork(network) {
  const { dataset, variables } = await askPartial("pages/stations", { network });
  const unknown = {
    name: "",
    networkName: "",
    latitude: null,
    longitude: null,
    elevation: null,
    zone: "",
    first: null,
    last: null,
  };
  return { ...unknown, key: network, network, id: "", dataset, variables };
}

/**
 * The stations with their variables, and the other stations that an ERDDAP query for them also selects.
 * @type {(keys: string[], whole: string) => Promise<Selection>}
 */
async function describe(keys, whole) {
  const stations = whole ? [await wholeNetwork(whole)] : await Promise.all(keys.map((key) => lookUp(key)));
  const combinations = new Set(
    whole ? [] : stations.flatMap(({ network }) => stations.map(({ id }) => `${network}/${id}`)),
  );
  const others = await Promise.all([...combinations].filter((key) => !keys.includes(key)).map((key) => lookUp(key)));
  const datasets = new Set(stations.filter(({ last }) => whole || last !== null).map(({ dataset }) => dataset));
  const tables = await Promise.all([...datasets].map((id) => askPartial(`erddap/info/${id}/index.json`)));
  const types = new Map(
    tables
      .flatMap(records)
      .filter((row) => row["Row Type"] === "variable")
      .map((row) => [row["Variable Name"], row["Data Type"]]),
  );
  const reported = new Set(stations.flatMap((station) => station.variables));
  // The link reads the dataset of all networks, which has a column for each further unit of a user's own variable.
  const all = [...reported].every((id) => id in VARIABLES)
    ? []
    : records(await askPartial("erddap/info/observations/index.json"));
  const names = all.filter((row) => row["Row Type"] === "variable").map((row) => row["Variable Name"]);
  const variables = [...new Set([...Object.keys(VARIABLES), ...reported])]
    .filter((id) => reported.has(id))
    .map((id) => {
      const units = names.filter((name) => !(id in VARIABLES) && name.startsWith(`${id}_in_`));
      const columns = [...[...types.keys()].filter((name) => isSeriesOf(name, id)), ...units];
      return {
        id,
        columns,
        numeric: columns.some((name) => types.get(name) !== "String") && !["latitude", "longitude"].includes(id),
      };
    });
  return {
    stations,
    variables: variables.filter(({ columns }) => columns.length),
    namesakes: others.filter(({ last }) => last !== null).map(({ key }) => key),
  };
}

/**
 * The URLs of the same rows with labels and local times, and with ids and UTC.
 * @type {(stations: Station[], variables: Variable[], options: Record<string, string>) => {readable: string, plain: string}}
 */
function downloadUrls(stations, variables, { from, to, every, zone, units, format, qc, basis }) {
  const days = commonZone(stations, zone);
  const shared = { ...bounds({ from, to }, days), zone, qc };
  if (every) {
    const names = new Set(
      variables.flatMap((one) =>
        isPrecipitation(one.id)
          ? "precipitation"
          : isOfDays(every) && basis === "summary"
            ? summaryNames(one, stations)
            : one.id,
      ),
    );
    const params = {
      ...selectionParams(stations),
      var: [...names].join(),
      ...shared,
      every,
      units: displayUnits(units),
      empty: "true",
    };
    return { readable: fileUrl("pages/statistics", { ...params, format }), plain: statisticsUrl(format, params) };
  }
  const ids = variables.map(({ id }) => id).join();
  const range = instants({ from, to }, days);
  return {
    readable: fileUrl("pages/reports", { ...selectionParams(stations), var: ids, ...shared, units, format }),
    plain: tableUrl(
      format,
      stations,
      ["network", "station", "time", ...variables.flatMap((one) => one.columns)],
      [
        from && `time>=${iso(range.from)}`,
        to && `time<${iso(range.to)}`,
        `.units=${displayUnits(units)}`,
        `.qc=${qc}`,
      ].filter(Boolean),
    ),
  };
}

/** @type {(options: Record<string, string>, withRain: boolean) => HTMLElement} */
function explanation({ every, format, basis, qc }, withRain) {
  return note(
    every
      ? "One row per station, variable and period, with its coverage: minimum, maximum and mean, or the total of precipitation. Periods without data are listed too."
      : "One row per report, with a column for each sensor and interval.",
    isOfDays(every) &&
      (basis === "summary"
        ? "A day's mean temperature is halfway between its low and its high. Monthly tables have their own rows. For a station with one or two readings a day, choose “Each column's own values”."
        : "Highs and lows of samples can differ from those of reports, which include the extremes that a station records."),
    !every &&
      withRain &&
      "Precipitation reports can overlap, and counters are running totals: choose statistics for totals.",
    qc === "keep" &&
      (every
        ? "Statistics leave out values that are flagged bad, even with “Keep”."
        : "Values that are flagged bad are included."),
    format === "xlsx" && "A table of more than 1,048,575 rows is refused.",
  );
}

/** @type {(selection: Selection, chosen: Set<string>, options: Record<string, string>, findings: ReturnType<typeof findingsNotice>) => HTMLElement[]} */
function result({ stations, variables, namesakes }, chosen, options, findings) {
  const { from, to, every, format, zone } = options;
  // Stations report precipitation under different variables: as amounts, or as counters.
  const withRain = variables.some(({ id }) => chosen.has(id) && isPrecipitation(id));
  const wanted = variables.filter(
    ({ id, numeric }) => (chosen.has(id) || (withRain && isPrecipitation(id))) && (numeric || !every),
  );
  if (!stations.length) return [emptyState("Add a station or choose a network to get a file.")];
  if (!wanted.length) return [emptyState("Choose at least one variable.")];
  const days = commonZone(stations, zone);
  const range = [from, to].every((end) => !end || isDate(end) || isInstant(end)) && instants({ from, to }, days);
  if (!range || range.from >= range.to) return [errorMessage("Enter valid dates, the first not after the last.")];
  const { readable, plain } = downloadUrls(stations, wanted, options);
  const { pandas, R } = snippets(plain, format, !every);
  const outside = stations
    .filter(({ id }) => id)
    .filter(({ first, last }) => first === null || last === null || last < range.from || first >= range.to);
  const isForPeople = FOR_PEOPLE.includes(format);
  const ofPlain = [
    note(
      "The table has the ids of variables, and its times are UTC.",
      !every && (from || to) && `Its days are those of ${days.label}.`,
    ),
    ...(every ? [] : namesakes).map((key) =>
      errorMessage(`The table also contains ${key}, which shares an id with a chosen station.`),
    ),
  ];
  return [
    downloadLink(`Download ${format}`, isForPeople ? readable : plain, `mesohub.${format}`),
    h(
      "details",
      {},
      h("summary", {}, "Code for programmers"),
      isForPeople && ofPlain,
      Object.entries({ URL: plain, pandas, R }).flatMap(([name, text]) => [h("h3", {}, name), codeBlock(text)]),
    ),
    findings(
      stations,
      wanted.map(({ id }) => id),
      options,
    ),
    ...outside.map(({ key, last }) =>
      errorMessage(
        last === null
          ? `No report of ${key} is available here at present.`
          : `The record of ${key} is outside these dates.`,
      ),
    ),
    ...([from, to].some(isInstant)
      ? [
          note(
            `${periodText({ from: range.from, to: range.to - 1 }, days)} (${days.label}). Change a day to get whole days.`,
          ),
        ]
      : []),
    explanation(options, withRain),
    ...(isForPeople ? [] : ofPlain),
  ];
}

/**
 * @param {URLSearchParams} params the initial choices; the form keeps them current in the address
 * @param {Promise<string[]>} networks
 * @returns {HTMLElement}
 */
export function downloadForm(params, networks) {
  const named = params.get("network") ?? "";
  const network = select("network", { "": "No, only the stations below", ...(named && { [named]: named }) });
  network.value = named;
  network.onchange = () => setStations([]);
  networks.then((ids) =>
    network.append(...ids.filter((id) => id !== named).map((id) => h("option", { value: id }, id))),
  );
  let keys = params.getAll("station");
  /** @type {Selection} */
  let selection = { stations: [], variables: [], namesakes: [] };
  const chosen = new Set(params.has("var") ? params.getAll("var") : ["air_temperature"]);
  const [from, to] = ["from", "to"].map((name) => h("input", { type: "date", name }));
  const [every, zone, units, format, qc, basis] = Object.entries({
    every: EVERY,
    zone: zonesWith(params.get("zone")),
    units: UNITS,
    format: FORMATS,
    qc: QUALITY,
    basis: BASES,
  }).map(([name, options]) => select(name, options));
  const controls = [from, to, every, zone, units, format, qc, basis];
  for (const control of controls) {
    const fallback = control.value;
    control.value = params.get(control.name) ?? fallback;
    if (control.selectedIndex < 0) control.value = fallback;
  }
  /** The ends of a link that are instants, which apply until a day is changed. */
  const hours = new Map();
  for (const input of [from, to]) {
    const end = params.get(input.name) ?? "";
    if (isInstant(end)) hours.set(input, end);
    input.onchange = () => hours.clear();
  }
  const basisField = field("Highs and lows", basis);
  const findings = findingsNotice();
  const chips = h("div", { className: "row" });
  const boxes = h("div", { className: "variables" });
  const output = h("div", { id: "download-result", className: "card" });

  function render() {
    for (const [input, end] of hours) input.value = dateOf(end, commonZone(selection.stations, zone.value));
    const options = Object.fromEntries(
      [network, ...controls].map((control) => [control.name, hours.get(control) ?? control.value]),
    );
    basisField.hidden = !isOfDays(every.value);
    selection.variables.forEach(({ numeric }, i) => {
      boxes.children[i].hidden = !numeric && every.value !== "";
    });
    replaceContent(output, result(selection, chosen, options, findings));
    const query = new URLSearchParams([
      ...keys.map((key) => ["station", key]),
      ...[...chosen].map((id) => ["var", id]),
      ...Object.entries(options).filter(([, value]) => value),
    ]);
    if (output.isConnected && location.hash.startsWith("#/data"))
      history.replaceState(null, "", keys.length || network.value ? `#/data?${query}` : "#/data");
  }

  /** @param {string[]} wanted */
  async function setStations(wanted) {
    keys = wanted;
    if (keys.length) network.value = "";
    chips.replaceChildren(...keys.map((key) => chip(key, () => setStations(keys.filter((other) => other !== key)))));
    output.replaceChildren(emptyState("Loading variables…"));
    markLate(boxes);
    form.onchange = null; // the selection is out of date
    try {
      const described = await describe(wanted, network.value);
      if (keys !== wanted) return;
      selection = described;
      boxes.replaceChildren(
        ...selection.variables.map(({ id }) =>
          h(
            "label",
            {},
            h("input", {
              type: "checkbox",
              value: id,
              checked: chosen.has(id),
              onchange: () => chosen.delete(id) || chosen.add(id),
            }),
            variable(id),
          ),
        ),
      );
      form.onchange = (/** @type {{target: HTMLInputElement}} */ { target }) => target.type === "search" || render();
      render();
    } catch (failure) {
      if (keys === wanted) output.replaceChildren(errorMessage(failure));
    }
    if (keys === wanted) markArrived(boxes);
  }

  const form = h(
    "form",
    { className: "card", onsubmit: (/** @type {Event} */ event) => event.preventDefault() },
    h("h3", {}, "Stations"),
    h("div", { className: "fields whole" }, field("Whole network", network)),
    searchBox("add-station", "Add by id or name", ({ key }) => setStations([...new Set([...keys, key])])),
    chips,
    h("h3", {}, "Variables"),
    boxes,
    h("h3", {}, "Range ", h("small", { className: "fine" }, "empty for the whole record")),
    h("div", { className: "fields" }, field("First day", from), field("Last day", to)),
    h("h3", {}, "File"),
    h(
      "div",
      { className: "fields" },
      field("Rows", every),
      field("Format", format),
      field("Units", units),
      field("Impossible or rejected values", qc),
      field("Time zone", zone),
      basisField,
    ),
  );
  setStations(keys);
  return h("section", {}, h("h2", {}, "Other variables and formats"), h("div", { id: "download" }, form, output));
}
