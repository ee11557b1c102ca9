/** The form under a chart that zooms to a selected period, flags it or adjusts it. */

import { MICROS, PUBLIC, warningsOf } from "../common/edits.js";
import { reserved } from "../common/late.js";
import { covers, formatTarget, isGauge } from "./marks.js";
import { PRECIPITATION, columnLabel, storedValues } from "../common/series.js";
import { may } from "../common/session.js";
import { sum } from "../common/statistics.js";
import {
  DAY,
  HOUR,
  fieldTime,
  iso,
  localDate,
  parseLocal,
  periodText,
  startOfDay,
  stationZone,
} from "../common/time.js";
import { errorMessage, field, optionList, press, toggleGroup } from "../common/widgets.js";
import { count, h, unit } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("../common/range.js").Range} Range */
/** @typedef {import("./marks.js").Measurand} Measurand */
/** @typedef {import("../station/view.js").Context} Context */
/** @typedef {import("../common/series.js").Stored} Stored */
/**
 * @typedef {object} Selection
 * @property {Range} range
 * @property {boolean} aggregated whether the range is that of whole periods rather than of reports
 * @property {Measurand[]} measurands
 * @property {(range: Range | null) => void} highlight
 * @property {"flag" | "adjust"} [action] the only one to offer
 */

const ZOOM_SECONDS_MIN = 600;
const ANNOUNCED_MS = 8000;
const GRADES = {
  BAD: "Bad: leave out of charts and totals",
  SUSPECT: "Suspect: mark, but use",
  GOOD: "Good: override checks and earlier flags",
};

/** @type {(of: Measurand) => Record<string, string>} */
function operations({ variable, unit: code }) {
  if (variable.endsWith("_direction")) return { rotate: "Rotation, ° clockwise" };
  const gain = code === "[degF]" ? "Gain, applied in °C" : "Gain (factor)";
  return isGauge(variable) ? { gain } : { offset: `Offset in ${unit(code)}, added`, gain };
}

/** @type {(of: Measurand, range: Range, context: Context) => Promise<Stored[]>} */
const covered = async (of, range, context) =>
  (await storedValues(of.station, range, context)).filter((column) => covers(of, column));

/**
 * The column that a chart is drawn from: the one with the most values.
 * @type {(columns: Stored[], of: Measurand) => Stored | undefined}
 */
const mainOf = (columns, of) =>
  columns.filter(({ variable }) => variable === of.variable).sort((a, b) => b.count - a.count)[0] ?? columns[0];

/**
 * How much later than hours the rows lie that /stats assigns to them. A value over an interval belongs to the period in which it ends,
 * or in which its middle lies if the interval exceeds an hour.
 * @type {(column: Stored) => number}
 */
function rowShift({ variable, interval }) {
  if (interval) return interval > HOUR ? interval / 2 : 1;
  return isGauge(variable) ? 1 : 0;
}

/**
 * The days of a range that begins at 00:00, and ends at 23:59 or 00:00 or never; null for any other range.
 * @type {(range: Range, zone: Context["zone"]) => Range | null}
 */
function daysOf({ from, to }, zone) {
  const midnight = (/** @type {number} */ time) => startOfDay(localDate(time, zone), zone);
  if (!(from < to) || from !== midnight(from)) return null;
  if (to === Infinity) return { from, to };
  const end = midnight(to + 60);
  return end >= to && end > from ? { from, to: end - 1 } : null;
}

/**
 * The first and last report of whole hours, since only a rule of whole days goes by periods.
 * @type {(of: Measurand, periods: Range, context: Context) => Promise<Range>}
 */
async function reportsOf(of, periods, context) {
  // A period's own rows may lie up to a day outside it.
  const around = mainOf(await covered(of, { from: periods.from - DAY, to: periods.to + DAY }, context), of);
  const shift = around ? rowShift(around) : 0;
  const main = mainOf(await covered(of, { from: periods.from + shift, to: periods.to + shift }, context), of);
  return main ? { from: main.first, to: main.last } : periods;
}

/**
 * The columns of the one gauge that an adjustment is about: the drawn one, else that with the most values.
 * @type {(columns: Stored[], of: Measurand) => Stored[]}
 */
function ofOneGauge(columns, of) {
  const ofGauge = (/** @type {Measurand["gauge"]} */ gauge) =>
    columns.filter(({ level, sensor }) => level === gauge?.level && sensor === gauge.sensor);
  return ofGauge(of.gauge).length ? ofGauge(of.gauge) : ofGauge(mainOf(columns, of));
}

/** @type {(columns: Stored[]) => string} */
function countText(columns) {
  const total = sum(columns.map((column) => column.count));
  const parts =
    columns.length > 1
      ? ` (${columns.map((column) => `${columnLabel(column)}: ${count(column.count)}`).join("; ")})`
      : "";
  const counter = columns.some(({ variable }) => isGauge(variable) && variable !== PRECIPITATION);
  return `${count(total)} ${total === 1 ? "value" : "values"}${parts}.${counter ? " A counter that is flagged bad also loses the step to its next reading." : ""}`;
}

/**
 * @param {Selection} selection
 * @param {Context} context
 * @param {(saved: string) => void} onClose receives what was stored; empty for nothing
 * @returns {HTMLFormElement}
 */
export function periodForm(selection, context, onClose) {
  const { measurands } = selection;
  const { zone } = context;
  let { range, aggregated } = selection;
  let action = "";
  let warned = false;
  let pending = new AbortController();
  /** @type {Stored[]} */
  let columns = [];

  /** @type {HTMLInputElement[]} */
  const [from, to] = /** @type {const} */ (["from", "to"]).map((name) =>
    h("input", { name, type: "datetime-local", required: name === "from", onchange: () => onTime(name) }),
  );
  const openEnd = h(
    "button",
    {
      type: "button",
      className: "open-end",
      onclick: () => {
        to.value = "";
        onTime("to");
      },
    },
    "Until further notice",
  );
  const nameOf = (/** @type {Measurand} */ { station, label }) =>
    context.stations.length > 1 ? `${station.key} ${label}` : label;
  const names = measurands.map((one) => `${nameOf(one)}${one.hidden ? " (not drawn)" : ""}`);
  const variable = h(
    "select",
    { name: "variable", onchange: () => recount() },
    optionList(Object.fromEntries(names.entries())),
  );
  const extent = reserved(2, h("p", { className: "extent", role: "status" }));
  const grade = h("select", { name: "grade" }, optionList(GRADES));
  const everything = h("input", { name: "all", type: "checkbox", onchange: () => recount() });
  const operation = h("select", { name: "operation" });
  const amount = h("input", { name: "amount", type: "number", step: "any", required: true });
  const endAmount = h("input", { name: "endAmount", type: "number", step: "any" });
  const reason = h("input", {
    name: "reason",
    required: true,
    pattern: ".*\\S.*",
    maxLength: 1024,
    autocomplete: "off",
  });
  const isPublic = h("input", { name: PUBLIC.name, type: "checkbox" });
  const save = h("button", { className: "save" });
  const problems = h("div", { className: "problems" });
  const rule = h("div", { className: "inputs", hidden: true });
  const actions = toggleGroup(
    "Action",
    [
      ["zoom", "Zoom in"],
      ["flag", "Flag…"],
      ["adjust", "Adjust…"],
      ["cancel", "Cancel"],
    ],
    "",
    choose,
  );
  const form = h(
    "form",
    {
      className: "period",
      ariaLabel: "Selected period",
      tabIndex: -1,
      onsubmit: submit,
      oninput: forgetWarnings,
      onkeydown,
    },
    h(
      "div",
      { className: "inputs" },
      field("From", from),
      field("To, included", to),
      openEnd,
      field("Variable", variable),
    ),
    extent,
    actions,
    rule,
    problems,
  );

  const chosen = () => measurands[variable.value];
  /** @returns {Measurand} */
  const target = () =>
    action === "flag" && everything.checked
      ? { ...chosen(), variable: "all", level: null, sensor: null, label: "All variables" }
      : chosen();

  const affected = () => (action === "adjust" && chosen().gauge ? ofOneGauge(columns, chosen()) : columns);

  /** An open period is drawn to the end of the chart. */
  const drawn = () => (range.to === Infinity ? { ...range, to: Math.max(range.from, context.range.to) } : range);

  function showExtent() {
    const days = daysOf(range, zone);
    const values = days ? "whole days, with their highs, lows and totals." : countText(affected());
    extent.textContent = `${periodText(days ?? range, zone)}, ${(days ? stationZone(chosen().station) : zone).label}: ${values}${range.to === Infinity ? " Later reports are included until you end it under History." : ""}`;
  }

  function showTimes() {
    const seconds = [range.from, range.to].some((time) => time % 60);
    for (const [input, time] of /** @type {const} */ ([
      [from, range.from],
      [to, range.to],
    ]))
      Object.assign(input, { step: seconds ? 1 : 60, value: time === Infinity ? "" : fieldTime(time, zone, seconds) });
  }

  /** @param {"from" | "to"} name only this end is read, since the other may be in the repeated hour of a clock change */
  function onTime(name) {
    range = { ...range, [name]: name === "to" && !to.value ? Infinity : parseLocal({ from, to }[name].value, zone) };
    aggregated = false;
    selection.highlight(range.from <= range.to ? drawn() : null);
    recount();
  }

  function offerEdits() {
    const readOnly = !may("curate", chosen().station.network);
    for (const button of [openEnd, ...actions.querySelectorAll("[value=flag], [value=adjust]")])
      button.hidden = readOnly;
    rule.hidden = readOnly || !action;
  }

  async function recount() {
    offerEdits();
    pending.abort();
    const { signal } = (pending = new AbortController());
    const { value } = operation;
    operation.replaceChildren(...optionList(operations(chosen())));
    if (value in operations(chosen())) operation.value = value;
    save.disabled = true;
    extent.textContent = range.from <= range.to ? "Counting values…" : "Enter two times, the earlier one first.";
    if (!(range.from <= range.to)) return;
    try {
      const own = { ...context, signal, peers: [] };
      if (aggregated && !daysOf(selection.range, zone)) {
        range = await reportsOf(chosen(), selection.range, own);
        showTimes();
      }
      columns = await covered(target(), range, own);
      showExtent();
      save.disabled = false;
    } catch (failure) {
      if (!signal.aborted) extent.replaceChildren(errorMessage(failure));
    }
  }

  /** @param {string} value */
  function choose(value) {
    if (value === "cancel") return close("");
    if (value === "zoom") return zoom();
    action = value;
    press(actions, value);
    forgetWarnings();
    rule.hidden = false;
    const inputs =
      value === "flag"
        ? [field("Flag as", grade), h("label", { className: "check" }, everything, "All variables")]
        : [field("Adjustment", operation), field("Amount", amount), field("Drifts to (optional)", endAmount)];
    rule.replaceChildren(
      ...inputs,
      field("Reason", reason),
      h("label", { className: "check" }, isPublic, PUBLIC.label),
      save,
    );
    if (selection.action) rule.append(h("button", { type: "button", onclick: () => close("") }, "Cancel"));
    (value === "flag" ? reason : amount).focus();
    if (everything.checked) recount();
    else if (!save.disabled) showExtent();
  }

  function zoom() {
    const shown = aggregated ? selection.range : drawn();
    if (!(shown.from <= shown.to)) return;
    const margin = Math.max(0, ZOOM_SECONDS_MIN - (shown.to - shown.from)) / 2;
    close("");
    context.go({ from: iso(shown.from - margin), to: iso(shown.to + margin) });
  }

  function forgetWarnings() {
    warned = false;
    save.textContent = action === "flag" ? "Save flag" : "Save adjustment";
    problems.replaceChildren();
  }

  function change() {
    const of = target();
    if (action === "flag") return { flag: { variable: formatTarget(of), grade: grade.value } };
    const { level, sensor } = of.gauge ? (affected()[0] ?? of.gauge) : of;
    const start = { [operation.value]: amount.value };
    return {
      adjust: {
        variable: formatTarget({ ...of, level, sensor }),
        ...(endAmount.value ? { drift: { ...start, end: endAmount.value } } : start),
        unit: operation.value === "offset" ? of.unit : "",
      },
    };
  }

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    if (!action || save.disabled || form.ariaBusy) return;
    const { station } = target();
    const days = daysOf(range, zone);
    // Whatever zone is shown, dates mean the station's own days.
    const own = stationZone(station);
    const bound = (/** @type {number} */ time) =>
      String((days ? startOfDay(localDate(time, zone), own) : time) * MICROS);
    const period = days ?? range;
    const edits = [
      {
        network: station.network,
        station: station.id,
        fromUs: bound(period.from),
        toUs: period.to === Infinity ? undefined : bound(period.to + 1),
        reason: reason.value.trim(),
        isPublic: isPublic.checked,
        ...change(),
      },
    ];
    const done = `${nameOf(target())} ${action === "flag" ? `flagged ${grade.value.toLowerCase()}` : "adjusted"}: ${periodText(period, zone)}.${action === "flag" ? "" : ` ${operations(chosen())[operation.value]}: ${amount.value}.`}`;
    form.ariaBusy = "true";
    try {
      const warnings = warned ? [] : warningsOf(await call("StationService/Edit", { edits, dryRun: true }));
      warned = warnings.length > 0;
      if (warned) {
        problems.replaceChildren(...warnings.map(errorMessage));
        save.textContent = "Save anyway";
      } else {
        const { commit } = await call("StationService/Edit", { edits });
        close(commit ? done : "Nothing was changed: this rule is in force already.");
      }
    } catch (failure) {
      problems.replaceChildren(errorMessage(failure));
    }
    form.ariaBusy = null;
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    if (event.key !== "Escape") return;
    event.stopPropagation(); // the map would close the panel
    close("");
  }

  /** @param {string} saved */
  function close(saved) {
    pending.abort();
    onClose(saved);
  }

  showTimes();
  recount();
  actions.hidden = Boolean(selection.action);
  if (selection.action) choose(selection.action);
  return form;
}

/** The form of a selected period; there is one at a time, under its chart. */
export class PeriodEditor {
  /** @type {{form: HTMLElement, selection: Selection} | undefined} */
  #open;
  #timer = 0;

  /** Announces what was stored. */
  status = h("p", { className: "saved", role: "status" });

  /** @type {(chart: HTMLElement, selection: Selection, context: Context) => void} */
  open(chart, selection, context) {
    this.close();
    const form = periodForm(selection, context, (saved) => {
      this.close();
      chart.querySelector("button")?.focus({ preventScroll: true });
      this.status.textContent = saved;
      if (!saved) return;
      chart.scrollIntoView({ block: "center" });
      this.#timer = window.setTimeout(() => {
        this.status.textContent = "";
      }, ANNOUNCED_MS);
      context.reload();
    });
    this.#open = { form, selection };
    selection.highlight(selection.range);
    chart.append(form);
    form.focus({ preventScroll: true });
    form.scrollIntoView({ block: "nearest" });
  }

  close() {
    clearTimeout(this.#timer);
    this.#open?.form.remove();
    this.#open?.selection.highlight(null);
    this.#open = undefined;
    this.status.textContent = "";
  }
}
