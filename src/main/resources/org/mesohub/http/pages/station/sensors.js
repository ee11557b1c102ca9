/** The dialogs that list the sensors of a station, and change what one means. */

import { MICROS } from "../common/edits.js";
import { showDialog } from "../common/dialog.js";
import { formDialog } from "../common/form.js";
import { sentence } from "../common/notices.js";
import { may } from "../common/session.js";
import { micros } from "./fields.js";
import { gaugeDialog, gaugeKinds } from "./gauge.js";
import { parseLocal, periodText } from "../common/time.js";
import { unitName } from "../upload/columns.js";
import { note } from "../common/widgets.js";
import { PRIVATE_PREFIX, VARIABLES, count, counted, h, variable } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("../common/form.js").Values} Values */
/** @typedef {import("./view.js").Context} Context */
/** @typedef {import("../common/time.js").Zone} Zone */
/** @typedef {{id: string, kind?: string, units?: string[]}} Choice */
/**
 * @typedef {object} Sensor a SensorInfo, whose numbers of 64 bits are strings
 * @property {string} name
 * @property {string} title
 * @property {string} meaning
 * @property {string} basis
 * @property {{variable: string, unit?: string, level?: string, sensor?: number}} [column]
 * @property {string} [table]
 * @property {string} [scale]
 * @property {string} [fromUs]
 * @property {string} [toUs]
 * @property {string} [values]
 * @property {string} [latest]
 */

/** @type {Record<string, string>} */
const BASES = { assumed: "Assumed", answered: "Answered", set: "Corrected", detected: "Detected" };

/** @type {(from: string | undefined, to: string | undefined, zone: Zone) => string} */
const period = (from, to, zone) =>
  periodText({ from: Number(from ?? -Infinity) / MICROS, to: Number(to ?? Infinity) / MICROS }, zone);

/** @type {(title: string) => (string | HTMLElement)[]} A long heading may break at underscores and parentheses. */
const breakable = (title) => title.split(/(?<=_)|(?=\()/).flatMap((part) => [part, h("wbr")]);

/** @type {(sensor: Sensor, zone: Zone, onChange?: () => void) => HTMLElement} */
const sensorRow = ({ title, meaning, scale, basis, fromUs, toUs, latest = "", values = "0" }, zone, onChange) =>
  h(
    "tr",
    {},
    h("th", { scope: "row" }, breakable(title)),
    h(
      "td",
      {},
      breakable(meaning),
      scale && `, times ${scale}`,
      h("small", {}, [BASES[basis], (fromUs || toUs) && period(fromUs, toUs, zone)].filter(Boolean).join(" · ")),
    ),
    h("td", { "data-label": "Latest" }, latest, h("small", {}, counted(values, "value"))),
    h("td", {}, onChange && h("button", { type: "button", ariaLabel: `Change ${title}`, onclick: onChange }, "Change")),
  );

/**
 * @param {string} key
 * @param {Context} context
 * @returns {Promise<string>} what changed; empty for nothing
 */
export async function sensorsDialog(key, context) {
  const {
    stations: [station],
    zone,
  } = context;
  const { network, id } = station;
  /** @type {{sensors?: Sensor[], variables: Choice[]}} */
  const { sensors = [], variables } = await call("SensorService/List", { network, station: id });
  const curates = may("curate", network);
  /** @param {(chosen?: string) => void} close takes the position of a sensor, or `gauge` */
  function content(close) {
    const headings = ["Heading or field", "Meaning", "Latest", ""].map((text) => h("th", { scope: "col" }, text));
    const rows = sensors.map((sensor, i) => sensorRow(sensor, zone, curates ? () => close(String(i)) : undefined));
    return h(
      "div",
      { className: "form" },
      h(
        "div",
        { className: "form-fields" },
        h("table", {}, h("thead", {}, h("tr", {}, headings)), h("tbody", {}, rows)),
      ),
      h(
        "footer",
        { className: "buttons" },
        h("button", { type: "button", className: "primary", onclick: () => close() }, "Done"),
        curates &&
          gaugeKinds(station).length > 0 &&
          h("button", { type: "button", onclick: () => close("gauge") }, "Rain gauge…"),
      ),
    );
  }
  const chosen = await showDialog("Sensors", content, "sensors");
  if (chosen === "gauge") return (await gaugeDialog(station)) ? "The rain gauge is declared." : "";
  return chosen ? changeDialog(sensors[Number(chosen)], variables, context) : "";
}

/** @type {(done: Record<string, any>, zone: Zone) => string[]} What a change does to the stored values. */
const moves = (done, zone) =>
  (done.moves ?? []).map(
    (/** @type {Record<string, string>} */ { values, from, to, firstUs = "0", lastUs = "0", exampleFrom, exampleTo }) =>
      `${count(Number(values))} stored values of ${from} (${period(firstUs, lastUs, zone)}) ${to ? `become ${to}. The first, ${exampleFrom}, becomes ${exampleTo}` : "are withdrawn"}`,
  );

/**
 * @param {Sensor} sensor
 * @param {Choice[]} variables
 * @param {Context} context
 */
async function changeDialog(sensor, variables, { stations: [{ network, id }], zone }) {
  const { variable: present = "", unit: code = "", level = "", sensor: number = 0 } = sensor.column ?? {};
  const other = present.startsWith(PRIVATE_PREFIX) ? "private" : "own";
  const numeric = variables.filter(({ kind }) => kind !== "TEXT");
  /** @type {(choices: Choice[]) => string[][]} */
  const named = (choices) => choices.map((one) => [one.id, variable(one.id)]).sort((a, b) => a[1].localeCompare(b[1]));
  /** @type {(values: Values) => string[]} */
  const unitsOf = ({ meaning }) => numeric.find((one) => one.id === meaning)?.units ?? [];
  const isKnown = (/** @type {Values} */ values) => numeric.some((one) => one.id === values.meaning);
  const families = [...new Set(numeric.map(({ units = [] }) => units.join(" ")))]
    .filter(Boolean)
    .map((list) => list.split(" "));
  const time = { type: "datetime-local", hint: `Empty: no limit. Time zone: ${zone.label}.` };
  /** @type {(values: Values, dryRun: boolean) => Promise<Record<string, any>>} */
  function send(values, dryRun) {
    const qualifiers = `${values.level ? `@${values.level}` : ""}${values.sensor > 1 ? `#${values.sensor - 1}` : ""}`;
    const meaning = isKnown(values)
      ? `${values.meaning}[${values[`unit ${unitsOf(values).join(" ")}`] ?? ""}]${qualifiers}`
      : values.meaning;
    const [fromUs, toUs] = [values.from, values.to].map((text) => (text ? micros(parseLocal(text, zone)) : undefined));
    const changes = [{ name: sensor.name, meaning: values.scale ? `${meaning} * ${values.scale}` : meaning }];
    return call("SensorService/Set", {
      network,
      station: id,
      table: sensor.table,
      changes,
      fromUs,
      toUs,
      apply: values.apply,
      dryRun,
    });
  }
  let outcome = "";
  await formDialog(`Change ${sensor.title}`, {
    fields: [
      note(`It is now: ${sensor.meaning}.`, "Later files and reports get the new meaning."),
      {
        name: "meaning",
        label: "Meaning",
        value: numeric.some((one) => one.id === present) ? present : present ? other : "ignore",
        options: [
          ["own", "Own column"],
          ["private", "Private: never shown outside the organisation"],
          ["ignore", "Not stored"],
          ...named(numeric.filter((one) => one.id in VARIABLES)),
          ...named(numeric.filter((one) => !(one.id in VARIABLES))),
        ],
      },
      ...families.map((units) => ({
        name: `unit ${units.join(" ")}`,
        label: "Unit in the input",
        required: true,
        value: units.find((one) => one === code.replace("mbar", "hPa")) ?? (units.length > 1 ? "" : units[0]),
        options: [["", "Choose…"], ...units.map((one) => [one, unitName(one)])],
        when: (/** @type {Values} */ values) => unitsOf(values).join(" ") === units.join(" "),
      })),
      {
        name: "level",
        label: "Height (m)",
        type: "number",
        value: level,
        hint: "Negative for a depth. Empty: the usual one.",
        when: isKnown,
      },
      {
        name: "sensor",
        label: "Sensor number",
        type: "number",
        value: number + 1,
        properties: { min: 1, step: 1 },
        when: isKnown,
      },
      {
        name: "scale",
        label: "Multiply by",
        type: "number",
        value: sensor.scale ?? 1,
        required: true,
        when: ({ meaning }) => meaning !== "ignore",
      },
      { name: "from", label: "From", ...time },
      { name: "to", label: "Until", ...time },
      {
        name: "apply",
        label: "Correct the stored values too",
        type: "checkbox",
        value: may("delete", network),
        when: () => may("delete", network),
      },
    ],
    submit: "Preview",
    confirm: "Change",
    async check(values) {
      const planned = await send(values, true);
      const following = planned.rules ? [`${counted(planned.rules, "flag or adjustment")} will follow them`] : [];
      const effects = values.apply
        ? [...moves(planned, zone), ...following]
        : planned.moves
          ? ["The stored values keep their meaning"]
          : [];
      return [`It will be ${planned.sensors[0].meaning}`, ...effects, ...(planned.typedNotices ?? [])];
    },
    async onSubmit(values) {
      const done = await send(values, false);
      outcome =
        sentence(`${sensor.title} is now ${done.sensors[0].meaning}`) +
        (done.commit ? " The stored values are corrected; History can undo that." : "");
    },
  });
  return outcome;
}
