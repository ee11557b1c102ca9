/** The dialogs that end the review of a period: a wrong clock, the approval, and the rows that puts have set aside. */

import { MICROS } from "../common/edits.js";
import { FieldError, formDialog } from "../common/form.js";
import { may } from "../common/session.js";
import { REASON, dateField, editDialog, micros, present, titleOf } from "./fields.js";
import { addDays, localDate, localTime, parseLocal, startOfDay, stationZone } from "../common/time.js";
import { note } from "../common/widgets.js";
import { counted, h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("./view.js").Context} Context */
/** @typedef {Record<string, any>} Aside An AsideResponse, whose numbers are strings and absent if 0. */

const VALUES_SHOWN_MAX = 20;

/** @type {(key: string, context: Context) => Promise<boolean>} */
export function shiftDialog(key, { stations: [station] }) {
  const zone = stationZone(station);
  const time = { type: "datetime-local", required: true, hint: `As the rows have it now. Time zone: ${zone.label}.` };
  return editDialog("Correct the clock", station, {
    about:
      "Moves the rows of a period, with their flags, adjustments and estimates. A file that is sent again does not bring the old times back. You can withdraw this under History.",
    fields: [
      { ...time, name: "from", label: "From" },
      { ...time, name: "to", label: "To, included" },
      {
        name: "minutes",
        label: "Move by (minutes)",
        type: "number",
        required: true,
        hint: "-60 for a clock that was an hour ahead.",
      },
      ...REASON,
    ],
    submit: "Preview",
    confirm: "Move the rows",
    edits(values) {
      const [from, to] = [values.from, values.to].map((text) => parseLocal(text, zone));
      const shiftSeconds = Math.round(values.minutes * 60);
      if (!(from <= to)) throw new FieldError("to", "enter a time after the start");
      if (!shiftSeconds) throw new FieldError("minutes", "enter a number other than 0");
      return [{ fromUs: micros(from), toUs: micros(to + 1), shiftSeconds }];
    },
  });
}

/** @type {(key: string, context: Context) => Promise<boolean>} It proposes the last month. */
export function approveDialog(key, { stations: [station] }) {
  const zone = stationZone(station);
  const firstOfMonth = (/** @type {string} */ date) => `${date.slice(0, 7)}-01`;
  const last = addDays(firstOfMonth(localDate(present(), zone)), -1);
  return editDialog("Approve", station, {
    about:
      "Makes these days final. Their values then change only after you withdraw the approval under History, and uploads set aside the rows that would change them.",
    fields: [
      { ...dateField("First day", zone), name: "first", value: firstOfMonth(last) },
      { ...dateField("Last day", zone), name: "last", value: last, hint: "Included." },
      ...REASON,
    ],
    submit: "Approve",
    edits(values) {
      if (values.last < values.first) throw new FieldError("last", "enter a day after the first");
      const [from, to] = [values.first, addDays(values.last, 1)].map((date) => startOfDay(date, zone));
      return [{ fromUs: micros(from), toUs: micros(to), approval: {} }];
    },
  });
}

/** @type {(found: Aside, zone: import("../common/time.js").Zone) => HTMLElement[]} */
function asideList({ groups = [], values = [] }, zone) {
  const time = (/** @type {string} */ us = "0") => localTime(Number(us) / MICROS, zone);
  return [
    ...groups.map((/** @type {Aside} */ { source = "", rows, firstUs, lastUs, approval }) =>
      h(
        "p",
        {},
        h("strong", {}, source),
        `: ${counted(Number(rows), "row")}, ${time(firstUs)} to ${time(lastUs)}. `,
        approval ? "To store them, withdraw the approval under History." : "They can be stored.",
      ),
    ),
    h(
      "details",
      {},
      h("summary", {}, "The first values"),
      values
        .slice(0, VALUES_SHOWN_MAX)
        .map((/** @type {Aside} */ { timeUs, column, value }) =>
          h("p", {}, `${time(timeUs)} ${column}: ${value ?? "missing"}`),
        ),
    ),
  ];
}

/** @type {(key: string, context: Context) => Promise<string>} Resolves to what it has done; empty for nothing. */
export async function asideDialog(key, { stations: [station] }) {
  /** @type {(action: string) => Promise<Aside>} */
  const send = (action) => call("StationService/Aside", { stations: [key], action });
  const found = await send("LIST");
  if (!found.rows) return "No rows of this station are set aside.";
  const options = [
    may("put", station.network) && ["APPLY", "Store those whose period is not final"],
    may("delete", station.network) && ["DISCARD", "Discard all of them permanently"],
    ["LIST", "Leave them"],
  ].filter((option) => option !== false);
  let outcome = "";
  await formDialog(`Rows set aside: ${titleOf(station)}`, {
    fields: [
      note(
        "These rows would have changed a final period, or had a wrong clock. Values that were uploaded after them prevail.",
      ),
      ...asideList(found, stationZone(station)),
      { name: "action", label: "Action", options },
    ],
    submit: "Continue",
    async onSubmit({ action }) {
      const { rows = 0, finalRows = 0 } = await send(action);
      if (action === "DISCARD") outcome = `Discarded ${counted(Number(rows), "row")}.`;
      if (action === "APPLY")
        outcome = `Stored ${counted(rows - finalRows, "row")}.${finalRows ? ` Still set aside: ${counted(Number(finalRows), "row")}.` : ""}`;
    },
  });
  return outcome;
}
