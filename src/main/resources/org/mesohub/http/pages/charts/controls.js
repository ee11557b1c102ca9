/** The controls of the Charts page. They outlive its content, and so keep the keyboard focus. */

import { address } from "../begin.js";
import { STATIONS_MAX, keysIn } from "./address.js";
import { colourAt, swatch } from "./lines.js";
import { TOTALS, TOTAL_DAYS_MIN } from "./totals.js";
import { whileLate } from "../common/late.js";
import { nameOf } from "../common/names.js";
import { searchBox } from "../common/search.js";
import { periodControls } from "../station/controls.js";
import { isEnglish } from "../common/units.js";
import { chip, field, optionList, replaceContent } from "../common/widgets.js";
import { VARIABLES, h, variable } from "../common/words.js";

const NEIGHBOURS = "3";

/** @type {(ids: string[], derived: string[]) => HTMLElement[]} The common variables first. */
function variableOptions(ids, derived) {
  const common = Object.keys(VARIABLES).filter((id) => ids.includes(id));
  const sorted = new Set([...common, ...ids.toSorted((a, b) => variable(a).localeCompare(variable(b)))]);
  return [
    h(
      "optgroup",
      { label: "Measured" },
      [...sorted].map((value) => h("option", { value }, variable(value))),
    ),
    h(
      "optgroup",
      { label: "Derived" },
      derived
        .toSorted((a, b) => variable(a).localeCompare(variable(b)))
        .map((value) => h("option", { value }, variable(value))),
    ),
    h(
      "optgroup",
      { label: "Totals against the normal" },
      [...TOTALS].map(([value, { label }]) => h("option", { value }, label)),
    ),
  ];
}

/** @type {(select: HTMLSelectElement, options: HTMLElement[], value: string) => void} Leaves an open list alone if it can. */
function offer(select, options, value) {
  if (options.map(({ textContent }) => textContent).join("") !== select.textContent) select.replaceChildren(...options);
  select.value = value;
}

/** @param {import("../station/view.js").Navigate} go */
export function chartControls(go) {
  const keys = () => keysIn(/** @type {Record<string, string>} */ (address().shown).stations);
  let scale = "";
  /** @type {string | undefined} The keys that have chips. */
  let listed;
  const chips = h("span", { className: "chips" });
  const search = searchBox("chart-station", "Add a station…", ({ key }) =>
    go({ stations: [...new Set([...keys(), key])].join() }),
  );
  const nearby = h(
    "button",
    { type: "button", hidden: true, onclick: () => go({ neighbours: NEIGHBOURS }) },
    "Add neighbours",
  );
  const full = h(
    "span",
    { className: "fine", hidden: true },
    `A chart holds ${STATIONS_MAX} stations. Remove one to add another.`,
  );
  const variables = h("select", { onchange: () => go({ variable: variables.value, sensor: "", base: "", cap: "" }) });
  const sensors = h("select", { onchange: () => go({ sensor: sensors.value }) });
  const base = h("input", {
    type: "number",
    step: "any",
    onchange: () => go({ base: base.value && base.valueAsNumber + scale }),
  });
  const cap = h("input", {
    type: "number",
    step: "any",
    onchange: () => go({ base: base.value && base.valueAsNumber + scale, cap: cap.value && cap.valueAsNumber + scale }),
  });
  const [sensorField, baseField, capField] = [field("Sensor", sensors), field("Base", base), field("Cap", cap)];
  sensorField.hidden = true;
  const period = periodControls(go);
  const choices = h(
    "div",
    { className: "choices", hidden: true },
    field("Variable", variables),
    baseField,
    capField,
    field("First day", period.from),
    field("Last day", period.to),
    period.ranges,
    period.zones,
    sensorField,
  );

  return {
    elements: [h("div", { className: "buttons" }, search, nearby, chips, full), choices],

    /** @type {(state: Record<string, string>, loading: Promise<void>) => void} Shows at once what the address decides. */
    prepare(state, loading) {
      baseField.hidden = !TOTALS.get(state.variable)?.hasBase;
      capField.hidden = !TOTALS.get(state.variable)?.hasCap;
      if (state.neighbours || keysIn(state.stations).join() !== listed) whileLate(chips, loading);
    },

    /** @type {(stations: import("../common/search.js").Station[], omitted: string[]) => void} The keys that are not drawn can be removed too. */
    showStations(stations, omitted) {
      /** @type {(text: string, key: string) => HTMLElement} */
      const removable = (text, key) =>
        chip(text, () =>
          go({
            stations: keys()
              .filter((other) => other !== key)
              .join(),
          }),
        );
      const drawn = stations.map((station) => removable(nameOf(station, stations), station.key));
      drawn.forEach((button, i) => button.prepend(swatch(colourAt(i))));
      replaceContent(chips, [...drawn, ...omitted.map((key) => removable(key, key))]);
      listed = [...stations.map(({ key }) => key), ...omitted].join();
      search.hidden = stations.length >= STATIONS_MAX;
      full.hidden = !search.hidden;
      nearby.hidden = search.hidden || !stations.length;
      choices.hidden = !stations.length;
    },

    /** @type {(context: import("../station/view.js").Context, ids: string[]) => void} */
    showChoices(context, ids) {
      const { state, units } = context;
      const total = TOTALS.get(state.variable);
      const derived = [...new Set(context.stations.flatMap((station) => station.derived ?? []))].filter(
        (id) => !ids.includes(id),
      );
      offer(
        variables,
        variableOptions(total || derived.includes(state.variable) ? ids : [...ids, state.variable], derived),
        state.variable,
      );
      scale = isEnglish(units) ? "F" : "C";
      baseField.firstElementChild?.replaceChildren(`Base, °${scale}`);
      capField.firstElementChild?.replaceChildren(`Cap, °${scale}`);
      const isOffered = (/** @type {string} */ hours) => !total || Number(hours) >= TOTAL_DAYS_MIN * 24;
      period.update(context, state.from || !isOffered(state.hours) ? "" : state.hours, isOffered);
    },

    /** @type {(rendered: import("./lines.js").Rendered, sensor?: string) => void} */
    showDetails(rendered, sensor = "") {
      sensorField.hidden = !rendered.sensors;
      offer(sensors, optionList(rendered.sensors ?? {}), sensor);
      if (base !== document.activeElement) base.value = rendered.base ?? "";
      if (cap !== document.activeElement) cap.value = rendered.cap ?? "";
    },
  };
}
