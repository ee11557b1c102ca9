/** Shows how each column of a table was understood, with controls to correct it. */

import { noticeText } from "../common/notices.js";
import { OPEN } from "./mapping.js";
import { PRIVATE_PREFIX, VARIABLES, h, levelText, span, unit, variable } from "../common/words.js";

/** @typedef {import("./request.js").Column} Column */
/** @typedef {import("./request.js").Source} Source */
/** @typedef {import("./request.js").Variable} Variable */
/** @typedef {{variables: Variable[], isLong: boolean, correct: (column: Source, change: import("./mapping.js").Correction) => void}} Editor */

/** @type {Record<string, string>} */
export const ROLES = {
  time: "Time",
  station: "Station id",
  network: "Network",
  variable: "Name of the variable",
  value: "Value of the variable",
  unit: "Unit of the variable",
};

/** @type {Record<string, string>} */
const UNITS = {
  "[mi_i]/h": "mph",
  "[in_i]/h": "in/h",
  1: "1 (a fraction)",
  "W.h/m2": "Wh/m²",
  "J/cm2": "J/cm²",
  Ly: "langleys",
};

/** @type {Record<string, string>} By the basis of a column's record. */
const ORIGINS = {
  assumed: "Remembered: an accepted proposal",
  answered: "Remembered: an earlier answer",
  set: "Remembered: corrected under Sensors",
  borrowed: "Remembered: as at other stations of the network",
};

/** @type {(record?: import("./request.js").Remembered) => string} */
const originText = (record) =>
  !record ? "" : record.instead ? `Changed from ${record.earlier}` : (ORIGINS[record.basis] ?? "As in earlier files");

const INTERVALS = [0, 60, 300, 600, 900, 1800, 3600, 10800, 21600, 43200, 86400];

/** @type {(code: string) => string} */
export const unitName = (code) => UNITS[code] ?? unit(code);

/** @type {(column: Column) => string[]} */
const qualifiers = ({ level, sensor }) =>
  [level && levelText(level), sensor ? `sensor ${sensor + 1}` : ""].filter(Boolean);

/** @type {(column: Column) => string} */
export const columnDetail = (column) =>
  [unitName(column.unit), ...qualifiers(column), column.intervalS && `over ${span(column.intervalS)}`]
    .filter(Boolean)
    .join(", ");

/** @type {(column: Source) => string} */
const columnName = ({ heading, reference }) => heading || reference.replace("$", "Column ");

/** @type {(column: Source) => string[]} Its value and text in a list of columns. */
export const columnOption = (column) => [
  column.reference,
  `${columnName(column)}${column.examples.length ? ` (${column.examples[0]}, …)` : ""}`,
];

/**
 * Adds the common variables to a question about a column of which the node knows nothing.
 * @param {import("./request.js").Question} question
 * @param {Variable[]} variables
 */
export function withMeanings(question, variables) {
  if (question.notice?.code !== "measurement_unknown") return question;
  const meanings = variables
    .filter(({ id }) => id in VARIABLES)
    .flatMap(({ id, units }) =>
      units.map((code) => ({
        value: `${id}[${code}] = ${question.column}`,
        label: `${variable(id)} (${unitName(code)})`,
      })),
    )
    .sort((a, b) => a.label.localeCompare(b.label));
  return { ...question, choices: [...question.choices, ...meanings] };
}

/** @type {(entries: string[][], chosen: string) => HTMLElement[]} */
const options = (entries, chosen) =>
  entries.map(([value, text]) => h("option", { value, selected: value === chosen }, text));

/** @type {(column: Source, editor: Editor) => Variable | undefined} */
const knownVariable = ({ target }, { variables }) => variables.find(({ id }) => id === target?.variable);

/**
 * @param {Source} column
 * @param {Editor} editor
 * @param {string} id
 */
function meaningSelect(column, editor, id) {
  const { role, target, own } = column;
  const known = knownVariable(column, editor);
  const isPrivate = target?.variable.startsWith(PRIVATE_PREFIX);
  const chosen = role ? `role:${role}` : (known?.id ?? (isPrivate ? "private:" : target ? "own:" : ""));
  /** @type {(variables: Variable[]) => string[][]} */
  const named = (variables) =>
    variables.map((one) => [one.id, variable(one.id)]).sort((a, b) => a[1].localeCompare(b[1]));
  // The variables of a long or wide table are no columns, and the other columns of a long one hold no variables.
  const isColumn = !(editor.isLong && target) && !column.reference.startsWith("*");
  const holdsValues = !editor.isLong || !isColumn;
  const offered = holdsValues ? editor.variables : [];
  const groups = {
    "Identifies the row": isColumn ? Object.entries(ROLES).map(([name, text]) => [`role:${name}`, text]) : [],
    "Common variables": named(offered.filter((one) => one.id in VARIABLES)),
    "Other variables": named(offered.filter((one) => !(one.id in VARIABLES))),
  };
  const kept =
    target && !known && !isPrivate ? target : { ...own, intervalS: own.kind === "TEXT" ? 0 : (target?.intervalS ?? 0) };
  const unmarked = target && target.unit !== OPEN ? target : kept;
  const marked = isPrivate ? target : { ...unmarked, variable: PRIVATE_PREFIX + unmarked.variable };
  const select = h(
    "select",
    { id, ariaLabel: `Meaning of ${column.heading}`, onchange: choose },
    options(
      [
        ...(isColumn ? [["", "Not stored"]] : []),
        ...(holdsValues
          ? [
              ["own:", `Own column: ${variable(kept.variable)}`],
              ["private:", "Private: never shown outside the organisation"],
            ]
          : []),
      ],
      chosen,
    ),
    Object.entries(groups)
      .filter(([, entries]) => entries.length)
      .map(([label, entries]) => h("optgroup", { label }, options(entries, chosen))),
  );
  function choose() {
    const picked = editor.variables.find((one) => one.id === select.value);
    if (!picked) {
      editor.correct(
        column,
        select.value.startsWith("role:")
          ? { role: select.value.slice("role:".length) }
          : { target: select.value === "private:" ? marked : select.value ? kept : undefined },
      );
      return;
    }
    const stated = [target?.unit, own.unit].find((code) => code && picked.units.includes(code));
    const only = picked.units.length === 1 ? picked.units[0] : OPEN;
    editor.correct(column, {
      target: {
        variable: picked.id,
        kind: picked.kind,
        unit: stated ?? only,
        level: "",
        sensor: 0,
        intervalS: target?.intervalS ?? 0,
      },
    });
  }
  return select;
}

/**
 * @param {Source} column one with a target
 * @param {Editor} editor
 * @param {string} id
 */
export function unitSelect(column, editor, id) {
  const current = column.target?.unit ?? "";
  const usual = knownVariable(column, editor)?.units ?? [];
  const codes = [...new Set([...(usual.includes(current) ? [] : [current]), ...usual])];
  if (codes.length < 2) return unitName(current);
  const select = h(
    "select",
    {
      id,
      ariaLabel: `Unit of ${column.heading}`,
      onchange: () => editor.correct(column, { target: { ...(column.target ?? column.own), unit: select.value } }),
    },
    options(
      codes.map((code) => [code, code === OPEN ? "Choose…" : unitName(code)]),
      current,
    ),
  );
  return select;
}

/**
 * @param {Source} column one with a target
 * @param {Editor} editor
 * @param {string} id
 */
function intervalSelect(column, editor, id) {
  const current = column.target?.intervalS ?? 0;
  const seconds = [...new Set([...INTERVALS, current])].sort((a, b) => a - b);
  const select = h(
    "select",
    {
      id,
      ariaLabel: `Interval of ${column.heading}`,
      onchange: () =>
        editor.correct(column, { target: { ...(column.target ?? column.own), intervalS: Number(select.value) } }),
    },
    options(
      seconds.map((length) => [String(length), length ? span(length) : "a reading"]),
      String(current),
    ),
  );
  return select;
}

/** @type {(column: Source, variables: Variable[]) => string} */
function meaningText({ role, target }, variables) {
  if (!target) return role ? (ROLES[role] ?? role) : "Not stored";
  return variables.some(({ id }) => id === target.variable) || target.variable.startsWith(PRIVATE_PREFIX)
    ? variable(target.variable)
    : `Own column: ${variable(target.variable)}`;
}

/**
 * @param {Source[]} columns
 * @param {Variable[]} variables
 * @param {Editor | null} editor null if the columns cannot be corrected
 * @param {(column: Source) => import("./request.js").Remembered | undefined} recordOf
 */
export function columnTable(columns, variables, editor, recordOf) {
  const rows = columns.map((column, i) => {
    const { examples, role, target, doubt, notice } = column;
    const record = recordOf(column);
    const notes = [
      ...(target ? qualifiers(target) : []),
      originText(record),
      target && doubt && `Check: ${noticeText(notice ?? doubt)}.`,
    ].filter(Boolean);
    const isNumber = target && target.kind !== "TEXT";
    return h(
      "tr",
      { className: target?.unit === OPEN || doubt || record?.instead ? "open" : role || target ? "" : "ignored" },
      h(
        "th",
        { scope: "row" },
        editor ? h("label", { htmlFor: `meaning-${i}` }, columnName(column)) : columnName(column),
      ),
      h("td", { className: "examples" }, examples.join(" · ")),
      h(
        "td",
        { className: "meaning" },
        editor ? meaningSelect(column, editor, `meaning-${i}`) : meaningText(column, variables),
        notes.length ? h("small", {}, notes.join(" · ")) : null,
      ),
      h("td", {}, target && (editor ? unitSelect(column, editor, `unit-${i}`) : unitName(target.unit))),
      h(
        "td",
        {},
        isNumber &&
          (editor ? intervalSelect(column, editor, `interval-${i}`) : target.intervalS ? span(target.intervalS) : ""),
      ),
    );
  });
  return h(
    "table",
    { className: "columns" },
    h(
      "thead",
      {},
      h(
        "tr",
        {},
        ["Column", "First values", "Understood as", "Unit in the file", "Covers"].map((text) =>
          h("th", { scope: "col" }, text),
        ),
      ),
    ),
    h("tbody", {}, rows),
  );
}
