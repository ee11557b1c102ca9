/** The map's legend, and the hint about the station under the pointer. */

import { parseTime, siteTime } from "../common/time.js";
import { missingClusters } from "../common/ask.js";
import { TODAY } from "../begin.js";
import { columnOf, isRanked, label, stationKey, withUnit } from "./field.js";
import { argumentOf, capital } from "../common/notices.js";
import { STATES, stateBadge } from "../common/states.js";
import { errorMessage } from "../common/widgets.js";
import { count, h, interval, number, reading, span, unit, variable } from "../common/words.js";

/** @typedef {import("./field.js").Field} Field */
/** @typedef {import("./scale.js").Scale} Scale */

const NO_PARTNER = "No station to show: a partner does not respond.";
const RAMP_PIXELS = 480;
const TICK_CHARACTERS = 32;

/** @type {(field: Field, columns: import("./field.js").Column[]) => string[]} What sets some columns apart from the plain variable. */
function qualifiers(field, columns) {
  const levels = new Set(
    columns.map(
      ({ level }) => level && `${number(Math.abs(Number(level)))} m ${level.startsWith("-") ? "deep" : "high"}`,
    ),
  );
  const periods = new Set(
    columns.map((column) =>
      column.variable === field.variable ? interval(column.interval) : variable(column.variable),
    ),
  );
  return [
    levels.size > 1 ? "mixed heights or depths" : [...levels][0],
    periods.size > 1 ? "mixed periods or kinds" : [...periods][0],
  ].filter(Boolean);
}

/** @type {(scale: Scale) => HTMLElement[]} The part of a scale that its ticks span. */
function ramp({ ticks, colours, index, freezing }) {
  const [low, high] = [ticks[0], ticks[ticks.length - 1]];
  const canvas = h("canvas", { width: RAMP_PIXELS, height: 1, ariaHidden: "true" });
  const context = canvas.getContext("2d");
  for (let x = 0; x < RAMP_PIXELS; x++) {
    // The first pixels show the lowest tick itself: no rain has a colour of its own.
    context.fillStyle =
      colours[index(x < 12 && freezing === null ? low : low + ((x + 0.5) / RAMP_PIXELS) * (high - low))];
    context.fillRect(x, 0, 1, 1);
  }
  const bar = h("div", { className: "ramp" }, canvas);
  if (freezing !== null) {
    const percent = (100 * (freezing - low)) / (high - low);
    const mark = h("div", { className: "freezing" }, h("span", {}, `Freezing, ${number(freezing)}°`));
    mark.style.left = `${percent}%`;
    mark.style.setProperty("--shift", `${percent < 15 ? -10 : percent > 85 ? -90 : -50}%`);
    bar.append(mark);
  }
  const labels = ticks.map(number);
  const stride = Math.ceil((labels.length * (Math.max(...labels.map((text) => text.length)) + 1.5)) / TICK_CHARACTERS);
  return [
    bar,
    h(
      "div",
      { className: "ticks" },
      labels.map((text, i) => h("span", {}, i % stride ? null : h("span", {}, text))),
    ),
  ];
}

/** @type {(field: Field, valued: number[], open: (key: string) => void) => HTMLElement | null} Adds unranked values that are more extreme. */
function extremes(field, valued, open) {
  /** @type {(among: number[], sign: number) => number} */
  const extreme = (among, sign) =>
    among.reduce((best, i) => (sign * (Number(field.value[i]) - Number(field.value[best])) > 0 ? i : best), among[0]);
  const complete = valued.filter((i) => !field.gaps?.[i]);
  const ranked = (/** @type {number[]} */ among) => among.filter((i) => isRanked(field, i));
  const [highest, lowest] = [extreme(ranked(valued), 1), extreme(ranked(complete), -1)];
  const [top, bottom] = [extreme(valued, 1), extreme(complete, -1)];
  /** @type {(text: string, i: number) => HTMLElement} */
  const button = (text, i) =>
    h(
      "button",
      { type: "button", className: "extreme", onclick: () => open(stationKey(field, i)) },
      `${text} `,
      h("b", {}, label(field, i)),
      " ",
      h("span", {}, field.name?.[i] || field.station[i]),
    );
  if (field.value[top] === field.value[bottom] || field.unit === "deg") return null;
  return h(
    "div",
    { className: "extremes" },
    highest !== undefined && button("Highest", highest),
    lowest !== undefined && button("Lowest", lowest),
    field.value[top] !== field.value[highest] && button("Unranked high", top),
    field.value[bottom] !== field.value[lowest] && button("Unranked low", bottom),
  );
}

/** @type {(field: Field, valued: number[], missing: number[]) => HTMLElement | null} */
function symbols(field, valued, missing) {
  const states = [...valued, ...missing]
    .map((i) => field.reports?.[i]?.state)
    .filter((state) => state && state !== "ok");
  const entries = Object.keys(STATES).flatMap((state) => {
    const [drawn, others] = [states, field.offMap ?? []].map((all) => all.filter((one) => one === state).length);
    const remark = others > 0 && ` (${count(others)} not on the map)`;
    return drawn + others ? h("span", {}, `${count(drawn + others)} `, stateBadge(state), remark) : [];
  });
  const empty = missing.filter((i) => !["silent", "unavailable"].includes(field.reports?.[i]?.state ?? "")).length;
  const ring = h("svg", { width: 10, height: 10, "aria-hidden": "true" }, h("circle", { cx: 5, cy: 6, r: 3 }));
  if (empty) entries.push(h("span", {}, ring, `${count(empty)} without a value`));
  return entries.length ? h("p", { className: "symbols" }, entries) : null;
}

const emptyAdvice = h("div");

/**
 * @param {Field} field
 * @param {Uint8Array} shown 1 for each station on the map
 * @param {Scale | null} scale null if none of them has a value
 * @param {(key: string) => void} open
 * @returns {HTMLElement[]}
 */
export function legend(field, shown, scale, open) {
  /** @type {number[][]} */
  const [valued, missing] = [[], []];
  shown.forEach((one, i) => one && (field.value[i] === null ? missing : valued).push(i));
  if (!field.station.length) {
    if (missingClusters(field.peers).length) return [h("p", {}, NO_PARTNER)];
    import("../stations/first-steps.js")
      .then(({ emptyMap }) => emptyMap())
      .then(
        (advice) => emptyAdvice.replaceChildren(advice),
        (failure) => emptyAdvice.replaceChildren(errorMessage(failure)),
      );
    return [emptyAdvice];
  }
  const today = TODAY.includes(field.variable);
  const time = siteTime(parseTime(field.time));
  const title = [
    variable(field.variable),
    ...qualifiers(field, [...new Set(valued.map((i) => columnOf(field, i)))]),
  ].join(", ");
  const caption = h("figcaption", {}, h("strong", {}, title), ` ${unit(field.unit)}`);
  if (!scale) {
    const text = !missing.length
      ? missingClusters(field.peers).length
        ? NO_PARTNER
        : "This network has no station with a position."
      : today
        ? "No station that is reporting has a value today."
        : `No station reported this in the ${span(field.within * 60)} before ${time}.`;
    return [caption, h("p", {}, text), symbols(field, valued, missing)].filter(Boolean);
  }
  const derived = valued.filter((i) => field.derived?.[i]).length;
  const inUtc = valued.filter((i) => field.reports?.[i]?.zone === "UTC").length;
  const short = valued.filter((i) => field.gaps?.[i]).length;
  const notes = [
    field.gaps && "Totals up to this time.",
    short > 0 && `${count(short)} with gaps (≥, dot with a hole) may be too low, and cannot be the lowest.`,
    today &&
      (inUtc === valued.length
        ? "Since 00:00 UTC."
        : `Since local midnight${inUtc ? `; ${count(inUtc)} since 00:00 UTC` : ""}.`),
    !today && !field.gaps && field.within > 90 && `Last values of the preceding ${span(field.within * 60)}.`,
    derived > 0 && `${derived === valued.length ? "All" : count(derived)} derived from other variables.`,
    valued.some((i) => !isRanked(field, i)) && "Suspect values and stations in maintenance are not ranked.",
    !scale.fixed && "No fixed scale: the colours span these values.",
  ].filter(Boolean);
  return [
    caption,
    ...ramp(scale),
    extremes(field, valued, open),
    h("p", {}, `${count(valued.length)} of ${count(valued.length + missing.length)} stations, `, h("time", {}, time)),
    symbols(field, valued, missing),
    notes.length > 0 && h("p", {}, notes.join(" ")),
  ].filter(Boolean);
}

/** @type {(field: Field, i: number) => (HTMLElement | string)[]} */
export function hint(field, i) {
  const report = field.reports?.[i];
  const value = field.value[i];
  const head = [h("strong", {}, field.station[i]), ` ${field.name?.[i] ?? ""} `];
  if (report?.state === "silent" && value === null) {
    return [...head, h("b", {}, report.age === null ? "has never reported" : `silent for ${span(report.age)}`)];
  }
  const details = [
    ...(value !== null && field.column ? qualifiers(field, [columnOf(field, i)]) : []),
    field.gaps?.[i] && `or more: ${span(field.gaps[i])} not covered`,
    value !== null && !field.gaps && !TODAY.includes(field.variable) && `${field.minutes[i]} min before`,
    field.derived?.[i] && "derived",
    report?.maintenance_until
      ? `in maintenance until ${siteTime(parseTime(report.maintenance_until))}`
      : report?.state !== "ok" && report?.state,
    ...faultsOf(report),
  ];
  return [
    ...head,
    h("b", {}, value === null ? "no value" : withUnit(reading(value, field.unit, 2), field.unit)),
    ` ${details.filter(Boolean).join(", ")}`,
  ];
}

/** @type {(report?: import("./field.js").Report) => string[]} The findings of a station, without the values that show them. */
function faultsOf(report) {
  const [findings, events] = [report?.findings ?? [], report?.events ?? []];
  const faults = events.map((/** @type {any} */ { notice, text }) =>
    capital((notice && argumentOf(notice, "fault").text) ?? text),
  );
  return [...findings.slice(0, findings.length - events.length), ...faults];
}
