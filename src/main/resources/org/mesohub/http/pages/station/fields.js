/** What the forms of stations share: the fields of a site, local dates, and the dialog that commits edits. */

import { address } from "../begin.js";
import { now } from "../common/clock.js";
import { MICROS, PUBLIC, warningsOf } from "../common/edits.js";
import { FieldError, formDialog } from "../common/form.js";
import { noticeText } from "../common/notices.js";
import { site } from "../common/site.js";
import { METRES_PER_FOOT } from "./summary.js";
import { HOUR, localDate, namedZone, stationZone } from "../common/time.js";
import { isEnglish } from "../common/units.js";
import { h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("../common/form.js").Field} Field */
/** @typedef {import("../common/form.js").Values} Values */
/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../common/time.js").Zone} Zone */

const SOLAR_DIFFERENCE_HOURS_MAX = 2.75;

export const present = () => Math.floor(now() / 1000);

/** @type {(instant: number) => string | undefined} A bound of an edit; absent if it is open. */
export const micros = (instant) => (Number.isFinite(instant) ? String(instant * MICROS) : undefined);

/** @type {(station: Station) => string} */
export const titleOf = ({ name, id }) => (name && name !== id ? `${name} (${id})` : id);

/** @type {Field[]} */
export const REASON = [{ name: "reason", label: "Reason (optional)" }, PUBLIC];

const inFeet = () => isEnglish(address().shown.units);

/** @type {(site: Partial<Station>, required?: boolean) => Field[]} */
export const siteFields = ({ latitude, longitude, elevation }, required) => [
  {
    name: "latitude",
    label: "Latitude",
    type: "number",
    value: latitude,
    required,
    properties: { min: -90, max: 90 },
    hint: "Degrees; negative for south.",
  },
  {
    name: "longitude",
    label: "Longitude",
    type: "number",
    value: longitude,
    required,
    properties: { min: -180, max: 180 },
    hint: "Degrees; negative for west.",
  },
  {
    name: "elevationM",
    label: `Elevation (${inFeet() ? "ft" : "m"})`,
    type: "number",
    sentAs: "elevation_m",
    value: elevation && inFeet() ? Number((elevation / METRES_PER_FOOT).toFixed(1)) : elevation,
  },
];

/** @type {(values: Values) => Record<string, string>} The input of `siteFields` as StationFields. */
export function siteOf({ latitude, longitude, elevationM }) {
  if (!latitude !== !longitude)
    throw new FieldError(latitude ? "longitude" : "latitude", "a position needs both latitude and longitude");
  return {
    latitude,
    longitude,
    elevationM: elevationM && inFeet() ? String(Number((elevationM * METRES_PER_FOOT).toFixed(2))) : elevationM,
  };
}

/** @type {(value?: string) => Field} By default it proposes the site's zone, else the browser's. */
export const zoneField = (value = site.zone || new Intl.DateTimeFormat().resolvedOptions().timeZone) => ({
  name: "timeZone",
  label: "Time zone",
  type: "text",
  value,
  required: Boolean(value),
  sentAs: "time_zone",
  options: [...Intl.supportedValuesOf("timeZone"), "UTC"].map((id) => [id, id.replaceAll("_", " ")]),
  hint: "Days begin at midnight in this zone. Type a large city, and choose from the list.",
});

/** @type {(values: Values) => Zone} The input of `zoneField`. */
export function zoneOf({ timeZone }) {
  const zone = namedZone(timeZone);
  if (!zone)
    throw new FieldError("timeZone", `'${timeZone}' is not known; choose one from the list, such as Europe/Brussels`);
  return zone;
}

/** @type {(zone: Zone, longitude?: string) => boolean} Whether a zone is unlikely there, as after a forgotten minus sign. */
export function isFarFrom(zone, longitude) {
  const hours = Math.abs(zone.offset(present()) / HOUR - Number(longitude || NaN) / 15) % 24;
  return Math.min(hours, 24 - hours) > SOLAR_DIFFERENCE_HOURS_MAX;
}

/** @type {(values: Values) => string[]} */
export const zoneWarnings = (values) =>
  values.timeZone && isFarFrom(zoneOf(values), values.longitude)
    ? [`The time zone ${values.timeZone} is unusual at longitude ${values.longitude}. Check both.`]
    : [];

/** @type {(label: string, zone: Zone) => Field} A day up to today. */
export function dateField(label, zone) {
  const today = localDate(present(), zone);
  return {
    name: "date",
    label,
    type: "date",
    value: today,
    required: true,
    properties: { min: "1700-01-01", max: today },
    hint: `From 00:00, ${zone.label}.`,
  };
}

/**
 * A dialog that commits edits of one station, once the user has seen the warnings of a dry run.
 * @param {string} title
 * @param {Station} station
 * @param {object} spec
 * @param {string} spec.about
 * @param {(Field | HTMLElement)[]} spec.fields
 * @param {string} spec.submit
 * @param {string} [spec.confirm] the label of the button after the dry run has reported something
 * @param {(values: Values) => object[] | Promise<object[]>} spec.edits StationEdits without their station, reason and mark
 * @param {(values: Values, planned: any[]) => string[]} [spec.warnings] further ones; receives the edits as the node would store them
 * @returns {Promise<boolean>} whether something changed
 */
export async function editDialog(title, station, { about, fields, submit, confirm, edits, warnings }) {
  let changed = false;
  /** @type {(values: Values, dryRun: boolean) => Promise<any>} */
  async function send(values, dryRun) {
    const all = (await edits(values)).map((edit) => ({
      network: station.network,
      station: station.id,
      reason: values.reason,
      isPublic: values.isPublic,
      ...edit,
    }));
    return all.length ? call("StationService/Edit", { edits: all, dryRun, oneSite: true }) : {};
  }
  await formDialog(`${title}: ${titleOf(station)}`, {
    fields: [h("p", {}, about), ...fields],
    submit,
    confirm,
    async check(values) {
      const planned = await send(values, true);
      if (!planned.edits) throw new Error("Nothing would change: this is recorded already.");
      return [
        ...(warnings?.(values, planned.edits) ?? []),
        ...warningsOf(planned).map((notice) => noticeText(notice, { zone: stationZone(station) })),
      ];
    },
    async onSubmit(values) {
      changed = Boolean((await send(values, false)).commit);
    },
  });
  return changed;
}
