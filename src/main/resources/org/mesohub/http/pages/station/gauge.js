/** The dialog that declares how a station's rain gauge reports. */

import { editDialog, micros } from "./fields.js";
import { startOfDay, stationZone } from "../common/time.js";

/** @typedef {import("../common/form.js").Values} Values */
/** @typedef {import("../common/search.js").Station} Station */

const AMOUNTS = { variable: "lwe_thickness_of_precipitation_amount", attribute: "rain_gauge_amounts" };
const TOTAL = { variable: "precipitation_gauge_total", attribute: "rain_gauge_total" };

/** @type {Record<string, {variable: string, attribute: string, label: string, setting?: string}>} */
const KINDS = {
  tipping: { ...TOTAL, label: "Running total of a tipping bucket", setting: "wrap" },
  weighing: { ...TOTAL, label: "Running total of a weighing gauge", setting: "noise" },
  daily: {
    variable: "precipitation_since_local_midnight",
    attribute: "rain_gauge_daily",
    label: "Total since a time of day",
    setting: "reset",
  },
  increments: { ...AMOUNTS, label: "Each amount is new rain" },
  rolling: { ...AMOUNTS, label: "Each amount repeats part of the one before" },
};

/** @type {(station: Station) => string[][]} The kinds that apply to its stored variables, with their labels. */
export const gaugeKinds = ({ variables }) =>
  Object.entries(KINDS)
    .filter(([, { variable }]) => variables.includes(variable))
    .map(([name, { label }]) => [name, label]);

/** @type {(values: Values) => string} */
function declaration(values) {
  const { setting } = KINDS[values.kind];
  if (!setting || !values[setting]) return values.kind;
  return `${values.kind}, ${setting} ${values[setting]}${setting === "reset" ? "" : " mm"}`;
}

/** @type {(station: Station) => Promise<boolean>} whether something changed */
export function gaugeDialog(station) {
  const zone = stationZone(station);
  const options = gaugeKinds(station);
  const has =
    (/** @type {string} */ name) =>
    (/** @type {Values} */ { kind }) =>
      KINDS[kind].setting === name;
  return editDialog("Rain gauge", station, {
    about: "This decides how readings become totals. Stored values do not change.",
    fields: [
      { name: "kind", label: "Kind", value: options[0][0], options },
      {
        name: "wrap",
        label: "Starts again from zero at (mm)",
        type: "number",
        hint: "Empty: never by itself.",
        when: has("wrap"),
      },
      {
        name: "noise",
        label: "Noise (mm)",
        type: "number",
        hint: "The greatest fall that is no emptying.",
        when: has("noise"),
      },
      {
        name: "reset",
        label: "Reset at",
        type: "time",
        value: "00:00",
        hint: `Time zone: ${zone.label}.`,
        when: has("reset"),
      },
      { name: "from", label: "From", type: "date", hint: "Empty: at all times." },
    ],
    submit: "Save",
    edits: (values) => [
      {
        fromUs: values.from ? micros(startOfDay(values.from, zone)) : undefined,
        describe: { attributes: { [KINDS[values.kind].attribute]: declaration(values) } },
      },
    ],
  });
}
