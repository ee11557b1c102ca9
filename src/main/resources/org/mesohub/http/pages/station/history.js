/** The history of a station: its records by the time that they describe, and its edits by the time that they were made. */

import { logIn } from "../common/ask.js";
import { address } from "../begin.js";
import { MICROS, PUBLIC, periodOf } from "../common/edits.js";
import { FieldError, formDialog } from "../common/form.js";
import { isGauge, parseTarget } from "../plot/marks.js";
import { sitedAt } from "../common/search.js";
import { columnLabel } from "../common/series.js";
import { may } from "../common/session.js";
import { micros, present } from "./fields.js";
import { METRES_PER_FOOT } from "./summary.js";
import { fieldTime, localTime, parseLocal, periodText } from "../common/time.js";
import { isEnglish } from "../common/units.js";
import { errorMessage, field, note } from "../common/widgets.js";
import { count, h, levelText, unit } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("../common/edits.js").Edit} Edit */
/** @typedef {import("../common/edits.js").History} History */
/** @typedef {import("../common/edits.js").Sensor} Sensor */
/** @typedef {import("./view.js").Context} Context */
/** @typedef {import("../common/time.js").Zone} Zone */

/** @type {Record<string, string>} */
const FIELDS = {
  name: "Name",
  latitude: "Latitude",
  longitude: "Longitude",
  elevationM: "Elevation (m)",
  timeZone: "Time zone",
  status: "Status",
  state: "State",
  country: "Country",
  networkName: "Network",
};

/** @param {string} text a variable as rules and sensors name it */
function variableLabel(text) {
  const { variable, level, sensor } = parseTarget(text);
  if (variable === "all") return "All variables";
  return isGauge(variable) && !level && !sensor
    ? "Precipitation"
    : columnLabel({
        variable,
        level: level ?? "",
        sensor: sensor ?? 0,
        interval: Number(/\/(\d+)s$/.exec(text)?.[1] ?? 0),
      });
}

/** @type {(sensor: Sensor) => [string, string]} */
const sensorFact = ({ variable, heightM, model, serial }) => [
  `${variableLabel(variable)} sensor${heightM ? ` ${levelText(heightM)}` : ""}`,
  [model, serial && `serial ${serial}`].filter(Boolean).join(", ") || "installed",
];

/** @type {(name: string, value: string) => [string, string]} */
const fieldFact = (name, value) =>
  name === "elevationM" && isEnglish(address().shown.units)
    ? ["Elevation (ft)", value && String(Math.round(Number(value) / METRES_PER_FOOT))]
    : [FIELDS[name], value];

/** @type {(fields: Record<string, any>) => [string, string][]} */
const fieldFacts = ({ identifiers = {}, attributes = {}, ...fields }) => [
  ...Object.keys(FIELDS)
    .filter((name) => name in fields)
    .map((name) => fieldFact(name, fields[name])),
  ...Object.entries(identifiers).map(
    ([scheme, id]) => /** @type {[string, string]} */ ([`${scheme.toUpperCase()} id`, id]),
  ),
  ...Object.entries(attributes),
];

/** @type {(seconds: number) => string} */
function shiftText(seconds) {
  const units = Object.entries({ d: 86_400, h: 3600, min: 60 });
  const [name, size] = units.find(([, length]) => seconds % length === 0) ?? ["s", 1];
  return `${seconds < 0 ? "−" : "+"}${Math.abs(seconds) / size} ${name}`;
}

/**
 * The title and the lines of a note, or of what it stands for.
 * @type {(edit: Edit) => string[]}
 */
function noteParts({ note: text = "", maintenance, dismissal, approval, shiftSeconds }) {
  if (approval) return ["Approved as final"];
  if (shiftSeconds) return [`Rows moved by ${shiftText(Number(shiftSeconds))}`];
  if (!dismissal) return maintenance ? ["Maintenance"] : ["Note", text];
  const { alert, checks = [], variables = [] } = dismissal;
  return alert
    ? [`Dismissed alert ${alert}`]
    : ["Finding dismissed", `${variables.map(variableLabel).join(", ")} (${checks.join(", ").replaceAll("_", " ")})`];
}

/**
 * What changed at the start of each period, and the notes.
 * @type {(history: History, context: Context) => {time: number, title: string, lines: string[]}[]}
 */
function events({ periods = [], notes = [] }, { stations: [station], zone, edits }) {
  const isPlacedAt = (/** @type {number} */ time) =>
    time >= (station.first ?? Infinity) && sitedAt(station, time).latitude !== null;
  const facts = periods.map(
    ({ fields = {}, sensors = [] }) =>
      new Map([...fieldFacts(fields), ...sensors.map(sensorFact)].filter(([, value]) => value)),
  );
  const changes = periods.map((period, i) => {
    const [before = new Map(), after] = [facts[i - 1], facts[i]];
    const changed = [...new Set([...after.keys(), ...before.keys()])].filter(
      (name) => before.get(name) !== after.get(name),
    );
    const moved = changed.some(
      (name) =>
        [FIELDS.latitude, FIELDS.longitude].includes(name) &&
        after.has(name) &&
        (before.has(name) || isPlacedAt(periodOf(period).from - 1)),
    );
    const retired = changed.includes(FIELDS.status) && after.get(FIELDS.status) === "INACTIVE";
    const reopened = changed.includes(FIELDS.status) && before.get(FIELDS.status) === "INACTIVE";
    const title =
      (moved && "Moved") ||
      (reopened && "Reopened") ||
      (retired && "Retired") ||
      (!before.size && "First record") ||
      (changed.every((name) => name.includes(" sensor")) ? "Sensors changed" : "Changed");
    return {
      time: periodOf(period).from,
      title,
      lines: changed.map(
        (name) => `${name}: ${after.get(name) ?? "none"}${before.has(name) ? ` (was ${before.get(name)})` : ""}`,
      ),
    };
  });
  // Whoever may list the edits finds approvals and shifts among the rules.
  const remarks = notes
    .filter((one) => !edits?.some((edit) => edit.id === one.id && isRuleEdit(edit)))
    .map((one) => {
      const [kind, ...lines] = noteParts(one);
      const { from, to } = periodOf(one);
      return {
        time: from,
        title: `${one.stamp?.author ? `${kind} by ${one.stamp.author}` : kind}${edits && one.isPublic ? " (public)" : ""}`,
        lines:
          kind === "Note" ? lines : [...lines, periodText({ from, to: kind === "Maintenance" ? to + 1 : to }, zone)],
      };
    });
  return [...changes.filter(({ lines }) => lines.length), ...remarks].sort((a, b) => a.time - b.time || 0).reverse();
}

/** @type {(edit: Edit) => string} */
export function summary(edit) {
  const { flag, adjust, estimate, describe, sensor, rename, station } = edit;
  if (flag) return `${variableLabel(flag.variable)} flagged ${flag.grade.toLowerCase()}`;
  if (adjust) {
    const { offset, gain, rotate } = adjust.drift ?? adjust;
    const amounts = [offset ?? gain ?? rotate, adjust.drift?.end]
      .filter(Boolean)
      .map((amount) => `${offset && Number(amount) > 0 ? "+" : ""}${amount}`.replace("-", "−"))
      .join(" drifting to ");
    const how = offset
      ? `${amounts} ${unit(adjust.unit ?? "")}`
      : gain
        ? `a gain of ${amounts}`
        : `a rotation of ${amounts}°`;
    return `${variableLabel(adjust.variable)} adjusted by ${how}`;
  }
  if (estimate)
    return `${variableLabel(estimate.variable)} estimated as ${estimate.value.replace("-", "−")} ${unit(estimate.unit ?? "")}`;
  if (describe)
    return fieldFacts(describe)
      .map(([name, value]) => `${name}: ${value || "cleared"}`)
      .join("; ");
  if (sensor)
    return Object.keys(sensor).length > 1
      ? sensorFact(sensor).join(": ")
      : `${variableLabel(sensor.variable)} sensors removed`;
  if (rename) return `Renamed from ${station} to ${rename}`;
  return edit.note ? noteParts(edit).join(": ") : "Records removed";
}

/** @type {(edit: Edit, zone: Zone) => string} */
function origin({ stamp = {}, reason, isPublic }, zone) {
  const who = [
    stamp.author && `by ${stamp.author}`,
    stamp.cluster && `in cluster ${stamp.cluster}`,
    stamp.source && `from ${stamp.source}`,
  ];
  return (
    [localTime(Number(stamp.timeUs ?? 0) / MICROS, zone), ...who].filter(Boolean).join(" ") +
    (reason ? `: ${reason}` : "") +
    (isPublic ? " (public)" : "")
  );
}

/** @type {(edit: Edit, onDone: () => void) => HTMLElement} */
function withdrawal(edit, onDone) {
  const reason = h("input", { name: "reason", maxLength: 1024, autocomplete: "off" });
  const isPublic = h("input", { name: PUBLIC.name, type: "checkbox" });
  const problems = h("div");
  const open = h(
    "button",
    { type: "button", className: "withdraw", ariaLabel: `Withdraw: ${summary(edit)}`, onclick: () => toggle(true) },
    "Withdraw…",
  );
  const form = h(
    "form",
    { className: "inputs", hidden: true, onsubmit: submit },
    field("Reason (optional)", reason),
    h("label", { className: "check" }, isPublic, PUBLIC.label),
    h("button", { className: "save" }, "Withdraw"),
    h("button", { type: "button", onclick: () => toggle(false) }, "Cancel"),
    problems,
  );

  /** @param {boolean} shown */
  function toggle(shown) {
    [form.hidden, open.hidden] = [!shown, shown];
    (shown ? reason : open).focus();
  }

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    try {
      await call("StationService/Edit", {
        edits: [{ network: edit.network, withdraw: edit.id, reason: reason.value.trim(), isPublic: isPublic.checked }],
      });
      toggle(false);
      onDone();
    } catch (failure) {
      problems.replaceChildren(errorMessage(failure));
    }
  }
  return h("div", {}, open, form);
}

/** @type {(rule: Edit, context: Context) => Promise<boolean>} */
function endDialog(rule, { stations: [{ key }], zone, reload }) {
  const title = rule.flag ? "End flag" : "End adjustment";
  const opened = present();
  const proposed = fieldTime(opened, zone, false);
  return formDialog(title, {
    fields: [
      h("p", {}, `${summary(rule)}. Values before the end stay ${rule.flag ? "flagged" : "adjusted"}.`),
      {
        name: "end",
        label: "End",
        type: "datetime-local",
        required: true,
        value: proposed,
        sentAs: "time_us",
        hint: `Time zone: ${zone.label}.`,
      },
    ],
    submit: title,
    async onSubmit({ end }) {
      // The present may be in the repeated hour of a clock change.
      const time = end === proposed ? opened : parseLocal(end, zone);
      if (Number.isNaN(time)) throw new FieldError("end", "check the year");
      await call("StationService/Edit", { endRule: { station: key, id: rule.id, timeUs: micros(time) } });
      reload();
    },
  });
}

/** @type {(edit: Edit) => boolean} Whether it is about values, and not about the site. */
const isRuleEdit = ({ flag, adjust, estimate, approval, shiftSeconds }) =>
  Boolean(flag ?? adjust ?? estimate ?? approval ?? shiftSeconds);

/** @type {(edit: Edit, context: Context) => HTMLElement} */
function editItem(edit, context) {
  const { edits, zone, reload } = context;
  const mayChange = !edit.withdrawnBy && may("curate", edit.network);
  const isRule = isRuleEdit(edit);
  const undone = edits?.find(({ id }) => id === edit.withdrawnBy);
  return h(
    "li",
    { className: edit.withdrawnBy ? "withdrawn" : "" },
    h(
      "div",
      {},
      h(edit.withdrawnBy ? "s" : "strong", {}, summary(edit)),
      (isRule || (!edit.note && (Number.isFinite(edit.from) || Number.isFinite(edit.to)))) &&
        h("p", {}, edit.estimate ? localTime(edit.from, zone) : periodText(edit, zone)),
      h("p", { className: "fine" }, `Entered ${origin(edit, zone)}`),
      edit.withdrawnBy && h("p", { className: "fine" }, `Withdrawn ${undone ? origin(undone, zone) : ""}`),
    ),
    isRule &&
      edit.to === Infinity &&
      mayChange &&
      h(
        "button",
        { type: "button", ariaLabel: `End: ${summary(edit)}`, onclick: () => endDialog(edit, context) },
        "End",
      ),
    isRule && mayChange && withdrawal(edit, reload),
  );
}

/** @type {(history: History, context: Context) => HTMLElement[]} */
export function historyLists(history, context) {
  const {
    stations: [station],
    zone,
  } = context;
  const ids = [station.id, ...(station.formerIds ?? [])];
  const own = context.edits?.filter((edit) => edit.network === station.network && ids.includes(edit.station)).reverse();
  const rules = own?.filter(isRuleEdit) ?? [];
  const others = own?.filter((edit) => !rules.includes(edit)) ?? [];
  const timeline = events(history, context);
  const list = (/** @type {Edit[]} */ edits) =>
    h(
      "ol",
      { className: "entries" },
      edits.map((edit) => editItem(edit, context)),
    );
  return [
    h(
      "section",
      { className: "records" },
      h("h3", {}, "Site, sensors and notes"),
      ids.length > 1 && h("p", {}, `Formerly ${ids.slice(1).join(", ")}.`),
      timeline.length
        ? h(
            "ol",
            { className: "entries" },
            timeline.map(({ time, title, lines }) =>
              h(
                "li",
                {},
                h(
                  "div",
                  {},
                  h("strong", {}, title),
                  Number.isFinite(time) && h("span", { className: "fine" }, ` ${localTime(time, zone)}`),
                  lines.map((line) => h("p", {}, line)),
                ),
              ),
            ),
          )
        : note("No moves, sensors or notes are recorded."),
      others.length > 0 &&
        h(
          "details",
          {},
          h("summary", {}, `Who entered what: ${count(others.length)} ${others.length === 1 ? "edit" : "edits"}`),
          list(others),
        ),
    ),
    h(
      "section",
      { className: "rules" },
      h("h3", {}, "Flags and adjustments"),
      rules.length
        ? list(rules)
        : note(
            own
              ? `None were entered here.${may("curate", station.network) ? " Use Flag or Calibrate, or drag across a chart." : ""}`
              : "Sign in to list flags, adjustments and their authors. Charts of up to 31 days mark the values for everyone.",
          ),
      !own && h("button", { type: "button", onclick: () => logIn() }, "Sign in"),
    ),
  ];
}
