/**
 * The forms that flag or dismiss an entry of the Attention page. Each resolves to whether it stored something.
 *
 * Dismissing an alert affects only the Attention page; the alert keeps firing.
 */

import { zoneOf } from "./items.js";
import { MICROS, PUBLIC, warningsOf } from "../common/edits.js";
import { FieldError, formDialog } from "../common/form.js";
import { fieldTime, parseLocal } from "../common/time.js";
import { h, variable } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("./items.js").Item} Item */
/** @typedef {import("../common/form.js").Values} Values */

const FOUND = "";
const MINUTE = 60;
const REASON = { name: "reason", label: "Reason", required: true, properties: { maxLength: 1024 } };

/**
 * @param {string} verb
 * @param {Item} item
 * @param {import("../common/form.js").FormSpec["fields"]} fields
 * @param {(values: Values) => object[]} changes
 */
function editDialog(verb, { row, text }, fields, changes) {
  /** @type {(values: Values, dryRun: boolean) => Promise<import("../common/edits.js").Edited>} */
  const edit = (values, dryRun) =>
    call("StationService/Edit", {
      edits: changes(values).map((change) => ({
        network: row.network,
        station: row.station,
        reason: values.reason,
        isPublic: values.isPublic,
        ...change,
      })),
      dryRun,
    });
  return formDialog(`${verb}: ${row.name || row.station}`, {
    fields: [h("p", {}, text), ...fields, REASON, PUBLIC],
    submit: verb,
    check: async (values) => warningsOf(await edit(values, true)),
    onSubmit: (values) => edit(values, false),
  });
}

/** @param {Item} item */
export function dismissDialog(item) {
  const { kind, dismissals = [] } = item;
  const effect =
    kind === "alert"
      ? "It moves to the end of this page until it fires again. Messages are not affected."
      : "The values stay in use.";
  return editDialog("Dismiss", item, [h("p", { className: "fine" }, effect)], () =>
    dismissals.map(({ from, to, dismissal }) => ({
      fromUs: String(Math.round(from * MICROS)),
      toUs: String(Math.round(to * MICROS) + 1),
      dismissal,
    })),
  );
}

/** @param {Item} item */
export function flagDialog(item) {
  const { row, from = 0, to = 0, ongoing, variables = [], flags = [] } = item;
  const zone = zoneOf(row);
  const isPeriod = (/** @type {Values} */ { target }) => target !== FOUND;
  const targets = [
    ...(flags.length ? [[FOUND, "Those that failed the check"]] : []),
    ...variables.map((id) => [id, `${variable(id)}, in a period`]),
    ["all", "All variables, in a period"],
  ];

  /** @type {(text: string, preset: number) => number} An unchanged time keeps its side of a clock change. */
  const minuteOf = (text, preset) =>
    text === fieldTime(preset, zone, false) ? preset - (preset % MINUTE) : parseLocal(text, zone);

  /** @param {Values} values */
  function changes({ target, grade, first, last, open, everything }) {
    const period = () => ({
      variable: target,
      from_us: minuteOf(first, from) * MICROS,
      to_us: open ? Infinity : (minuteOf(last, to) + MINUTE) * MICROS,
    });
    const chosen = target === FOUND ? flags : [period()];
    const end = Math.max(...chosen.map((flag) => flag.to_us));
    if (!(chosen[0].from_us < end)) throw new FieldError("last", "it must not be earlier than From");
    const edits = chosen.map((flag) => ({
      fromUs: String(flag.from_us),
      toUs: open && flag.to_us >= Math.min(end, to * MICROS) ? undefined : String(flag.to_us),
      flag: { variable: everything ? "all" : flag.variable, grade },
    }));
    return [...new Map(edits.map((edit) => [JSON.stringify(edit), edit])).values()];
  }

  return editDialog(
    "Flag",
    item,
    [
      { name: "target", label: "Values", options: targets },
      {
        name: "everything",
        label: "Also all other variables at those times",
        type: "checkbox",
        when: (values) => !isPeriod(values),
      },
      {
        name: "first",
        label: "From",
        type: "datetime-local",
        value: fieldTime(from, zone, false),
        hint: zone.label,
        required: true,
        when: isPeriod,
      },
      {
        name: "last",
        label: "To, included",
        type: "datetime-local",
        value: fieldTime(to, zone, false),
        required: true,
        when: (all) => isPeriod(all) && !all.open,
      },
      {
        name: "open",
        label: "Until further notice",
        type: "checkbox",
        when: (values) => ongoing || isPeriod(values),
        hint: "Later reports are flagged too, until you end the flag on the station's page.",
      },
      {
        name: "grade",
        label: "Flag as",
        value: flags[0]?.grade ?? "BAD",
        options: [
          ["BAD", "Bad: leave out of charts and totals"],
          ["SUSPECT", "Suspect: mark, but use"],
        ],
      },
    ],
    changes,
  );
}
