/** The fields of an alert's condition. */

import { COMPARISONS, conditionText, duration } from "./words.js";
import { askPartial } from "../common/ask.js";
import { SYSTEMS } from "../common/dictionary.js";
import { capital } from "../common/notices.js";
import { unitOf } from "../common/units.js";
import { VARIABLES, h, unit, variable } from "../common/words.js";

/** @typedef {import("../common/form.js").Field} Field */
/** @typedef {import("../common/form.js").Values} Values */
/** @typedef {{fields: (Field | HTMLElement)[], read: (values: Values) => {when: string, for?: string}}} ConditionFields */

const RAIN = "lwe_thickness_of_precipitation_amount";
const OWN = "own";
const WINDOWS = [600, 1800, 3600, 10800, 21600, 43200, 86400, 259200, 604800];
const SPANS = [600, 1800, 3600, 7200, 21600, 43200, 86400, 259200];

const KINDS = {
  frost: "Frost",
  rain: "Heavy rain",
  gusts: "Strong gusts",
  heat: "Heat",
  silent: "Station silent",
  suspect: "Suspect sensor",
  battery: "Low battery",
  other: "Other variable",
};

/** @type {Record<string, {id: string, comparison: string, usual: Record<string, number>}>} With the usual threshold by unit. */
const THRESHOLDS = {
  frost: { id: "air_temperature", comparison: "LT", usual: { Cel: 0, "[degF]": 32 } },
  rain: { id: RAIN, comparison: "GT", usual: { mm: 30, "[in_i]": 1 } },
  gusts: { id: "wind_speed_of_gust", comparison: "GT", usual: { "m/s": 20, "km/h": 70, "[mi_i]/h": 45, "[kn_i]": 40 } },
  heat: { id: "air_temperature", comparison: "GT", usual: { Cel: 35, "[degF]": 95 } },
};

/** @type {(seconds: number) => string} A duration as the node reads it; empty for 0. */
const written = (seconds) =>
  seconds
    ? duration(seconds)
        .replaceAll(",", "")
        .replace(/ (.).*/, "$1")
    : "";

/** @type {(name: string, label: string, offered: number[], seconds: number, none?: string) => Field} */
function durationField(name, label, offered, seconds, none) {
  const options = [...new Set([...offered, seconds])]
    .filter(Boolean)
    .sort((a, b) => a - b)
    .map((one) => [written(one), duration(one)]);
  return { name, label, options: none ? [["", none], ...options] : options, value: written(seconds) };
}

/** @type {(silent: boolean, seconds: number) => Field} */
const lastingField = (silent, seconds) =>
  silent
    ? durationField("silence", "Silent for", SPANS, seconds, "Automatic, by the station's interval")
    : durationField("lasting", "Lasting", SPANS, seconds, "Any length of time");

/** @type {(label: string, comparison: string, code?: string) => Omit<Field, "name">} */
const thresholdField = (label, comparison, code) => ({
  label: `${capital(label)} ${COMPARISONS[comparison].text}${code ? ` (${unit(code)})` : ""}`,
  type: "number",
  required: true,
  sentAs: "when",
});

/** @type {(name: string, comparison: string, threshold: string, code?: string, window?: string) => string} */
const condition = (name, comparison, threshold, code, window) =>
  [name, COMPARISONS[comparison].sign, threshold, code, window && `in ${window}`].filter(Boolean).join(" ");

/** @type {(units: string) => string[][]} The usual ones first. */
function variableOptions(units) {
  const others = Object.keys(SYSTEMS[units].units)
    .filter((id) => unitOf(id, units))
    .sort((a, b) => variable(a).localeCompare(variable(b)));
  const ids = [...new Set([...Object.keys(VARIABLES), ...others])];
  return [...ids.map((id) => [id, `${variable(id)} (${unit(unitOf(id, units))})`]), [OWN, "A column of your own"]];
}

/** @type {(units: string) => Promise<Record<string, string>>} By stored column outside the dictionary, the unit in which the pages show it. */
export const ownColumns = async (units) => (await askPartial("pages/columns", { units })).columns;

/** @type {(units: string, columns: Record<string, string>) => ConditionFields} */
export function newCondition(units, columns) {
  /** @type {(text: string) => string} A column by its name, or by the label that the pages give it. */
  const stored = (text) =>
    Object.hasOwn(columns, text)
      ? text
      : (Object.keys(columns).find((id) => variable(id).toLowerCase() === text.toLowerCase()) ?? text);
  /** @type {(id: string) => string} */
  const ownUnit = (id) => (Object.hasOwn(columns, id) ? columns[id] : "");
  const thresholds = [...new Set(Object.values(columns))].filter(Boolean).map((code) => ({
    name: `other ${code}`,
    label: `Threshold (${unit(code)})`,
    type: "number",
    required: true,
    sentAs: "when",
    when: (/** @type {Values} */ { kind, id, column }) =>
      kind === "other" && id === OWN && ownUnit(stored(column)) === code,
  }));
  const is =
    (/** @type {string[]} */ ...kinds) =>
    (/** @type {Values} */ { kind }) =>
      kinds.includes(kind);
  /** @type {Field[]} */
  const fields = [
    { name: "kind", label: "Kind", options: Object.entries(KINDS) },
    ...Object.entries(THRESHOLDS).map(([name, { id, comparison, usual }]) => ({
      ...thresholdField(variable(id), comparison, unitOf(id, units)),
      name,
      value: usual[unitOf(id, units)],
      when: is(name),
    })),
    { ...thresholdField("Battery", "LT"), name: "battery", value: 11.5, when: is("battery") },
    {
      name: "code",
      label: "Unit",
      options: [
        ["V", "Volts"],
        ["%", "Percent"],
      ],
      when: is("battery"),
    },
    { name: "id", label: "Variable", options: variableOptions(units), value: "relative_humidity", when: is("other") },
    {
      name: "column",
      label: "Column name",
      type: "text",
      options: Object.keys(columns).map((id) => [id, variable(id)]),
      required: true,
      when: ({ kind, id }) => kind === "other" && id === OWN,
    },
    {
      name: "comparison",
      label: "Is",
      options: Object.entries(COMPARISONS).map(([name, { text }]) => [name, capital(text)]),
      when: is("other"),
    },
    {
      name: "other",
      label: "Threshold",
      type: "number",
      required: true,
      hint: "In the variable's unit.",
      sentAs: "when",
      when: (values) => is("other")(values) && !thresholds.some(({ when }) => when(values)),
    },
    ...thresholds,
    { ...durationField("window", "Period", WINDOWS, 3600), when: is("rain") },
    {
      ...durationField("total", "Total over", WINDOWS, 0, "No total"),
      hint: "For amounts such as rain, snowfall or sunshine.",
      when: is("other"),
    },
    { ...lastingField(true, 0), when: is("silent") },
    { ...lastingField(false, 0), when: is("other") },
  ];
  return {
    fields,
    read(values) {
      const { kind } = values;
      const column = stored(values.column ?? "");
      if (kind === "silent" || kind === "suspect") return { when: kind, for: values.silence };
      if (kind === "battery") return { when: condition(kind, "LT", values.battery, values.code) };
      const { id, comparison } = THRESHOLDS[kind] ?? values;
      const quote = column.includes("'") ? '"' : "'";
      const name = id === OWN ? quote + column + quote : id === RAIN ? "precipitation" : id; // that name covers every kind of gauge
      const code = id === OWN ? ownUnit(column) : unitOf(id, units);
      return {
        when: condition(name, comparison, values[kind] ?? values[`other ${code}`], code, values.window ?? values.total),
        for: values.lasting,
      };
    },
  };
}

/**
 * A stored rule keeps its variable and its unit, on which its margin depends.
 * @type {(rule: import("./words.js").Rule) => ConditionFields}
 */
export function storedCondition({ definition, terms, forS = 0 }) {
  const { when } = definition;
  const lasting = terms ? [lastingField(when === "silent", Number(forS))] : [];
  const span = (/** @type {Values} */ values) => values.silence ?? values.lasting ?? definition.for;
  if (!terms?.comparison) {
    const test = ["silent", "suspect", "undelivered"].includes(when)
      ? h("p", {}, conditionText({ when }))
      : { name: "when", label: "Condition", value: when, required: true };
    return { fields: [test, ...lasting], read: (values) => ({ when: values.when ?? when, for: span(values) }) };
  }
  const { label, comparison, threshold, unit: code, windowS = 0 } = terms;
  const name = when.replace(/\s*[<>][^<>]*$/, "");
  return {
    fields: [
      { ...thresholdField(label, comparison, code), name: "threshold", value: Number(threshold) },
      ...(windowS ? [durationField("window", "Period", WINDOWS, Number(windowS))] : []),
      ...lasting,
    ],
    read(values) {
      const same = Number(values.threshold) === Number(threshold) && (values.window ?? "") === written(Number(windowS));
      return {
        when: same ? when : condition(name, comparison, values.threshold, code, values.window),
        for: span(values),
      };
    },
  };
}
