/** Words the node's notices for the reader. Their codes and arguments are data: nothing here or elsewhere reads their English. */

import { readerUnits } from "./site.js";
import { CODES, LABELS } from "./dictionary.js";
import { isOfBrowser } from "./refused.js";
import { localTime, siteZone } from "./time.js";
import { converted } from "./units.js";
import { interval, levelText, reading, unit, variable } from "./words.js";

/**
 * The notices of observations.proto, as JSON. Empty fields may be absent.
 * @typedef {{code: string, severity?: string, field?: string, statement?: string, remedy?: string, arguments?: Argument[]}} Notice
 * @typedef {{name?: string, type?: string, text?: string, items?: Argument[], notice?: Notice} & Record<string, any>} Argument
 */
/** @typedef {{units?: string, zone?: import("./time.js").Zone}} Reader By default the reader's units, and the site's zone. */
/** @typedef {string | {control: string}} Part Text, or the label of a control, which a remedy writes in “quotes”. */

const MICROS = 1e6;

/** @type {(text: string) => Notice} A sentence without a code. */
export const plain = (text) => ({ code: "text", statement: text });

/** @type {(notice: Notice, name: string) => Argument} */
export const argumentOf = (notice, name) => notice.arguments?.find((one) => one.name === name) ?? {};

/** @type {(label: string) => string} "precipitation (1 h, mm)" for the id of a variable, or the label of a column. */
export function columnText(label) {
  const [, name = label, code, level, sensor, seconds] =
    /^([^[@#/!]+)(?:\[(.*)\])?(?:@([^#/!]+))?(?:#(\d+))?(?:\/(\d+)s)?(?:!\w+)?$/.exec(label) ?? [];
  const [, id = name, period] = /^(.*?)(?:_(\d+(?:d|h|min|s)))?$/.exec(name) ?? [];
  const isKnown = LABELS.has(id.replace(/_qc$/, "")) || /^(indoor|private|channel\d+|probe\d+)_/.test(id);
  const details = [
    isKnown && period?.replace(/\d+/, "$& "),
    interval(Number(seconds)),
    level && levelText(level),
    sensor && `sensor ${Number(sensor) + 1}`,
    code !== "?" && unit(code),
  ].filter(Boolean);
  const title = isKnown ? variable(id).replace(/^.(?![A-Z])/, (first) => first.toLowerCase()) : name;
  return details.length ? `${title} (${details.join(", ")})` : title;
}

/** @type {(argument: Argument, reader: Reader) => string} It keeps the node's text if it is in the reader's unit. */
function quantityText({ value = 0, unit: code = "", variable: id = "", difference = false, text = "" }, { units }) {
  const shown = converted({ value: Number(value), code, id, difference }, units || readerUnits());
  return shown ? `${reading(shown.value, shown.code)} ${unit(shown.code)}` : text;
}

/** @type {Record<string, (argument: Argument, reader: Reader) => Part | Part[]>} By type; any other is shown as its text. */
const ARGUMENTS = {
  VARIABLE: ({ text = "" }) => columnText(text),
  UNIT: ({ text = "" }) => unit(text),
  QUANTITY: quantityText,
  TIME: ({ timeUs = 0 }, { zone = siteZone() }) =>
    `${localTime(Math.floor(Number(timeUs) / MICROS), zone)} ${zone.label}`,
  LIST: ({ items = [] }, reader) => items.flatMap((item, i) => [i ? ", " : "", ...argumentParts(item, reader)]),
  NOTICE: ({ notice }, reader) => noticeParts(notice, reader),
};

/** @type {(argument: Argument, reader: Reader) => Part[]} */
const argumentParts = (argument, reader) =>
  [ARGUMENTS[argument.type ?? ""]?.(argument, reader) ?? argument.text ?? ""].flat();

/** @type {(wording: string, notice: Notice, reader: Reader) => Part[]} */
const filled = (wording, notice, reader) =>
  wording.split(/(\{\w+\}|“[^”]+”)/).flatMap((piece, i) => {
    if (i % 2 === 0) return [piece];
    return piece.startsWith("{")
      ? argumentParts(argumentOf(notice, piece.slice(1, -1)), reader)
      : [{ control: piece.slice(1, -1) }];
  });

/**
 * @param {unknown} message a notice, an error that may have one, or a text
 * @param {Reader} [reader]
 * @returns {Part[]}
 */
export function noticeParts(message, reader = {}) {
  if (isOfBrowser(message)) return ["The response was cut off, or could not be shown. Reload the page."];
  if (message instanceof Error)
    return noticeParts(/** @type {{notice?: Notice}} */ (message).notice ?? message.message, reader);
  if (!message || typeof message !== "object") return [String(message)];
  const notice = /** @type {Notice} */ (message);
  const [pattern, remedy] = CODES.get(notice.code) ?? [];
  const names = [...`${pattern}${remedy}`.matchAll(/\{(\w+)\}/g)].map(([, name]) => name);
  if (!pattern || !names.every((name) => argumentOf(notice, name).name))
    return [[notice.statement, notice.remedy].filter(Boolean).join("; ")];
  return filled(remedy ? `${pattern}; ${remedy}` : pattern, notice, reader);
}

/** @type {(part: Part) => string} */
export const partText = (part) => (typeof part === "string" ? part : `“${part.control}”`);

/** @type {(message: unknown, reader?: Reader) => string} See `noticeParts`. */
export const noticeText = (message, reader) => noticeParts(message, reader).map(partText).join("");

/** @type {(text: string) => string} */
export const capital = (text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

/** @type {(message: unknown, reader?: Reader) => string} With a capital and a full stop. */
export function sentence(message, reader) {
  const text = capital(noticeText(message, reader));
  return /[.?]$/.test(text) ? text : `${text}.`;
}
