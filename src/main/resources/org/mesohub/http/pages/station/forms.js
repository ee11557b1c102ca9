/** The dialogs that change the records of a station. Each resolves to whether something changed, and throws Refused if it cannot open. */

import { PUBLIC, historyOf, listEdits, periodOf } from "../common/edits.js";
import { FieldError } from "../common/form.js";
import { lookUp, sitedAt } from "../common/search.js";
import {
  REASON,
  dateField,
  editDialog,
  micros,
  present,
  siteFields,
  siteOf,
  zoneField,
  zoneOf,
  zoneWarnings,
} from "./fields.js";
import { DAY, fieldTime, localDate, parseLocal, periodText, startOfDay, stationZone } from "../common/time.js";
import { note } from "../common/widgets.js";

/** @typedef {import("../common/edits.js").Edit} Edit */
/** @typedef {import("../common/form.js").Values} Values */
/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {(key: string) => Promise<boolean>} Dialog */

/** @type {(key: string) => Promise<Station>} */
const current = async (key) => sitedAt(await lookUp(key), present());

/** @type {(station: Station, edits: Edit[] | null) => Edit[]} Its present and planned periods of maintenance. */
export const maintenanceOf = ({ network, id, formerIds = [] }, edits) =>
  (edits ?? [])
    .filter((edit) => edit.network === network && [id, ...formerIds].includes(edit.station))
    .filter((edit) => edit.maintenance && !edit.withdrawnBy && edit.to >= present() && edit.to < Infinity);

/** @type {(period: Edit, zone: import("../common/time.js").Zone) => string} */
export const maintenanceText = ({ from, to, reason }, zone) =>
  `${periodText({ from, to: to + 1 }, zone)} ${zone.label}${reason ? ` (${reason})` : ""}`;

/** @type {Dialog} Offers to end a station's present maintenance, else to begin one. */
export async function maintenanceDialog(key) {
  const station = await current(key);
  const isMaintained = maintenanceOf(station, await listEdits([station])).some(({ from }) => from <= present());
  return isMaintained ? endMaintenanceDialog(key) : planMaintenanceDialog(key);
}

/** @type {Dialog} */
export async function planMaintenanceDialog(key) {
  const station = await current(key);
  const zone = stationZone(station);
  const recorded = maintenanceOf(station, await listEdits([station]));
  const time = {
    type: "datetime-local",
    required: true,
    hint: `Time zone: ${zone.label}.`,
    properties: { min: "1700-01-01T00:00", max: "2199-12-31T00:00" },
  };
  return editDialog("Maintenance", station, {
    about: "The station raises no alerts meanwhile. Its reports are still stored and used.",
    fields: [
      ...recorded.map((period) => note(`In addition to ${maintenanceText(period, zone)}.`)),
      { ...time, name: "from", label: "From", value: fieldTime(present(), zone, false) },
      { ...time, name: "to", label: "Until", value: fieldTime(present() + DAY, zone, false) },
      ...REASON,
    ],
    submit: "Save",
    edits(values) {
      const [from, to] = [values.from, values.to].map((text) => parseLocal(text, zone));
      if (to <= from) throw new FieldError("to", "enter a time after the start");
      return [{ fromUs: micros(from), toUs: micros(to), maintenance: true }];
    },
    warnings: ({ to }) =>
      parseLocal(to, zone) <= present() ? ["This period is over, so the station still raises alerts."] : [],
  });
}

/** @type {Dialog} */
export async function endMaintenanceDialog(key) {
  const station = await current(key);
  const end = present();
  const periods = maintenanceOf(station, await listEdits([station]));
  return editDialog("End maintenance", station, {
    about: "The station raises alerts again from now on.",
    fields: periods.map((period) =>
      note(`${period.from <= end ? "Ends" : "Cancels"} ${maintenanceText(period, stationZone(station))}.`),
    ),
    submit: "End maintenance",
    edits: () =>
      periods.flatMap(({ id, from, reason, isPublic }) => [
        { station: "", withdraw: id },
        ...(from < end ? [{ fromUs: micros(from), toUs: micros(end), maintenance: true, reason, isPublic }] : []),
      ]),
  });
}

/** @type {Dialog} */
export async function correctionDialog(key) {
  const station = await current(key);
  const { periods = [] } = await historyOf(station);
  const general = [{ name: "name", label: "Name", value: station.name }, zoneField(station.zone)];
  const site = siteFields(station);
  const changed = (/** @type {Values} */ values) =>
    [...general, ...site].filter(({ name, value }) => values[name] !== String(value ?? "")).map(({ name }) => name);
  const varies = (/** @type {string} */ name) =>
    new Set(periods.map(({ fields }) => fields?.[name]).filter(Boolean)).size > 1;
  return editDialog("Edit", station, {
    about:
      "Corrects a mistake, also for the past; the position is that of the present site. If the station was taken to another place, use Move.",
    fields: [general[0], ...site, general[1], ...REASON],
    submit: "Save",
    edits(values) {
      const names = changed(values).flatMap((name) => (name.endsWith("itude") ? ["latitude", "longitude"] : name));
      return [{ name: values.name, timeZone: names.includes("timeZone") && zoneOf(values).id }, siteOf(values)]
        .map((fields) => Object.entries(fields).filter(([name]) => names.includes(name)))
        .filter((entries) => entries.length)
        .map((entries) => ({ describe: Object.fromEntries(entries) }));
    },
    warnings: (values) => [
      ...(changed(values).some((name) => ["timeZone", "longitude"].includes(name)) ? zoneWarnings(values) : []),
      ...general
        .filter(({ name }) => changed(values).includes(name) && varies(name))
        .map(({ label }) => `The station has had more than one ${label.toLowerCase()}. This replaces all of them.`),
    ],
  });
}

/** @type {Dialog} */
export async function moveDialog(key) {
  const station = await current(key);
  const date = dateField("First day at the new site", stationZone(station));
  // A zone that is recorded later would shift the move to another day.
  const hint = "From 00:00 in the time zone below. The station has none so far, and gets it for the past too.";
  const dated = station.zone ? [date] : [{ ...date, hint }, zoneField()];
  const zone = (/** @type {Values} */ values) => (station.zone ? stationZone(station) : zoneOf(values));
  const site = siteFields(station, true);
  return editDialog("Move", station, {
    about: "Earlier reports keep the old site. To correct a wrong position, use Edit.",
    fields: [
      ...dated,
      ...site.map((field) => ({
        ...field,
        value: "",
        hint: `${field.hint ?? ""} At present ${field.value ?? "unknown"}.`,
      })),
      ...REASON,
    ],
    submit: "Move",
    edits: (values) => [
      { fromUs: micros(startOfDay(values.date, zone(values))), describe: siteOf(values) },
      ...(station.zone ? [] : [{ describe: { timeZone: zone(values).id } }]),
    ],
    warnings: (values, [move]) =>
      [
        ...(values.longitude * (station.longitude ?? 0) < 0 || !station.zone
          ? zoneWarnings({ ...values, timeZone: zone(values).id })
          : []),
        values.latitude * (station.latitude ?? 0) < 0 &&
          "The new site is on the other side of the equator. Check the sign of the latitude.",
        move.toUs &&
          `This site holds until the next recorded move, on ${localDate(periodOf(move).to + 1, zone(values))}.`,
        !values.elevationM && "The elevation of the new site will be unknown, so no pressure is derived from it.",
        station.latitude === null &&
          station.first !== null &&
          "Earlier reports will have no position. To give them one, use Edit first.",
      ].filter(Boolean),
  });
}

/** @type {Dialog} */
export async function renameDialog(key) {
  const station = await current(key);
  return editDialog("Rename", station, {
    about:
      "Gives the station a new id. Links, files and consoles that use the old one keep working. To change its name, use Edit.",
    fields: [
      { name: "id", label: "New id", required: true, sentAs: "rename", properties: { autocapitalize: "off" } },
      ...REASON,
    ],
    submit: "Rename",
    edits({ id }) {
      if (id.includes("/")) throw new FieldError("id", "a station stays in its network; enter the id without a slash");
      return [{ rename: id }];
    },
    warnings: (values, [{ join }]) =>
      join ? [`This joins two stations. If they are not the same, choose another id.`] : [],
  });
}

/** @type {Dialog} */
export async function noteDialog(key) {
  const station = await current(key);
  const zone = stationZone(station);
  return editDialog("Note", station, {
    about:
      "Your organisation sees the note in the station’s history. Visitors and partners see it only if you choose so.",
    fields: [
      { name: "text", label: "Note", type: "textarea", required: true, sentAs: "note" },
      dateField("Date", zone),
      PUBLIC,
    ],
    submit: "Save",
    edits: ({ text, date }) => [{ fromUs: micros(startOfDay(date, zone)), note: text }],
  });
}

/** @type {Dialog} */
export async function retireDialog(key) {
  const station = await current(key);
  const zone = stationZone(station);
  const last = station.last === null ? "" : localDate(station.last, zone);
  return editDialog("Retire", station, {
    about:
      "The station raises no more alerts, and moves to “Retired stations” on the Stations page. Its data stay, and you can reopen it.",
    fields: [dateField("Retired from", zone), ...REASON],
    submit: "Retire",
    edits: ({ date }) => [{ fromUs: micros(startOfDay(date, zone)), describe: { status: "INACTIVE" } }],
    warnings: ({ date }) =>
      last > date ? [`The station has reports until ${last}. They stay, and are still used.`] : [],
  });
}

/** @type {Dialog} */
export async function reopenDialog(key) {
  const station = await current(key);
  const zone = stationZone(station);
  return editDialog("Reopen", station, {
    about:
      "The station is listed and raises alerts again. If it was retired by mistake, enter the day of its retirement.",
    fields: [dateField("Active from", zone), ...REASON],
    submit: "Reopen",
    edits: ({ date }) => [{ fromUs: micros(startOfDay(date, zone)), describe: { status: "ACTIVE" } }],
  });
}
