/** Relates a file to the earlier ones: the station that it continues, what that remembers, and what the answers change. */

import { optionLabel } from "./form.js";
import { grid } from "./report.js";
import { idOf, networkOf } from "./stations.js";
import { h } from "../common/words.js";

/** @typedef {import("./request.js").Question} Question */
/** @typedef {import("./request.js").Remembered} Remembered */
/** @typedef {import("./request.js").Report} Report */
/** @typedef {import("./request.js").Source} Source */

/** @type {(keys: string[], part: (key: string) => string) => Question["choices"]} */
const choices = (keys, part) => [...new Set(keys.map(part))].map((value) => ({ value, label: value }));

/** Proposes the station whose earlier files had the table, and its network, if there is only one. */
export class Continuation {
  /** @type {string[]} The stations that the file may continue. */
  keys = [];
  /** @type {Set<string>} Each is proposed only once, since the next preview may rule it out. */
  tried = new Set();

  /** @param {import("./form.js").OptionForm} form */
  constructor(form) {
    this.form = form;
  }

  /** Whether the file goes to the only station that fits. */
  get isSettled() {
    return this.keys.length === 1 && networkOf(this.keys[0]) === this.form.values().network;
  }

  /**
   * @param {Report} report
   * @returns {boolean} whether the network or the station changed
   */
  propose({ preview: { continued = [], tables, stations }, questions }) {
    const { form } = this;
    const { network, station } = form.values();
    const namesNetwork = tables.some(({ columns }) => columns.some(({ role }) => role === "network"));
    this.keys = continued.filter(
      (key) => !namesNetwork && (!form.chosen.has("network") || !network || networkOf(key) === network),
    );
    if (this.keys.length !== 1) return Boolean(station) && form.propose("station", "");
    const [key] = this.keys;
    const attempt = `${key} ${station ?? ""}`;
    if (stations.includes(key) || this.tried.has(attempt)) return false;
    this.tried.add(attempt);
    const lacksStation = !station && questions.some(({ option }) => ["station", "format"].includes(option));
    return [form.propose("network", networkOf(key)), lacksStation && form.propose("station", idOf(key))].includes(true);
  }

  /** @returns {Question | null} which of several stations it is */
  question() {
    const [ids, networks] = [choices(this.keys, idOf), choices(this.keys, networkOf)];
    if (this.keys.length < 2 || (ids.length === 1 && this.form.chosen.has("network"))) return null;
    const option = ids.length > 1 ? "station" : "network";
    return {
      option,
      reason: `several stations have earlier files like this one; which ${option} does it belong to?`,
      choices: ids.length > 1 ? ids : networks,
      column: "",
      proposal: "",
    };
  }

  /** @returns {Record<string, string>} by option, why the page has filled it in */
  reasons() {
    const { station } = this.form.values();
    if (!this.isSettled) return {};
    return station && !this.form.chosen.has("station")
      ? { station: `Only ${this.keys[0]} has earlier files like this one. If it is of another station, enter that.` }
      : this.form.chosen.has("network")
        ? {}
        : { network: `That of the station ${idOf(this.keys[0])}.` };
  }
}

/** @type {(report: Report) => Remembered[]} */
export const changes = ({ preview: { remembered = [] } }) => remembered.filter(({ instead }) => instead);

/** @type {(column: Source, remembered: Remembered[]) => Remembered | undefined} */
export const recordOf = (column, remembered) =>
  remembered.find(({ option, heading }) => !option && heading === column.reference) ??
  remembered.find(({ option, heading }) => !option && heading === column.heading);

/** @type {(report: Report) => boolean} Whether each stored column has a record of this station. */
function isReadAsBefore(report) {
  const { remembered = [], tables } = report.preview;
  const stored = tables.flatMap(({ columns }) => columns).filter(({ target }) => target);
  return (
    stored.length > 0 && stored.every((column) => (recordOf(column, remembered)?.basis ?? "borrowed") !== "borrowed")
  );
}

/** @type {(report: Report) => HTMLElement | null} One sentence on how the reading relates to that of earlier files. */
export function comparison(report) {
  if (changes(report).length)
    return h("p", {}, h("b", {}, "Changed: "), "not read as the earlier files of this station were. See below.");
  if (isReadAsBefore(report)) return h("p", {}, "Read as the earlier files of this station were.");
  return report.notes.some(({ code }) => code === "answer_used")
    ? h("p", {}, "Read with the answers that this network remembers.")
    : null;
}

/**
 * @param {Report} report
 * @param {boolean} remembers whether the answers replace the remembered ones
 */
export function changeTable(report, remembers) {
  const columns = report.preview.tables.flatMap((table) => table.columns);
  const rows = changes(report).map(({ option, heading, earlier, instead }) => [
    option ? optionLabel(option) : columns.find(({ reference }) => reference === heading)?.heading || heading,
    earlier,
    instead,
  ]);
  const isLasting = remembers && changes(report).every(({ option }) => option !== "format");
  return rows.length
    ? h(
        "div",
        { className: "changes" },
        grid("Changes from the earlier files of this station", ["Answer", "Earlier files", "This file"], rows),
        h(
          "p",
          {},
          isLasting && "Later files will be read in the new way too. ",
          "If that is wrong, correct the answers.",
        ),
      )
    : null;
}
