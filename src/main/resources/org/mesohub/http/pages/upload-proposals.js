/** The questions that lines of a mapping answer. A proposal is the answer until the user chooses another. */

import { sentence } from "./ask.js";
import { h } from "./words.js";

/** @typedef {import("./upload-request.js").Question} Question */

export class Proposals {
  /** @type {Map<string, {value: string, element: HTMLElement}>} By column, or by reason if the question concerns the table. */
  answers = new Map();
  element = h("div", { id: "upload-proposals", className: "options" });

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.onChange = onChange;
  }

  /**
   * Shows the questions that are new. An answered one stays, so that the answer can be changed.
   * @param {Question[]} questions
   * @returns {boolean} whether a proposal was taken
   */
  add(questions) {
    const before = this.lines().length;
    for (const { option, column, reason, proposal, choices } of questions) {
      const name = column || reason;
      if (option !== "mapping" || !choices.length || this.answers.has(name)) continue;
      /** @param {string} value */
      const choose = (value) => {
        this.answers.set(name, { value, element });
        element.classList.remove("open");
        this.onChange();
      };
      const element = h("div", { className: proposal ? "option" : "option open" }, h("p", {}, sentence(reason)),
        h("div", { className: "choices", role: "group", "aria-label": name }, choices.map(({ value, label }) =>
          h("label", {}, h("input", { type: "radio", name: `answer-${name}`, checked: value === proposal, onchange: () => choose(value) }), label))));
      this.answers.set(name, { value: proposal, element });
      this.element.append(element);
    }
    return this.lines().length > before;
  }

  /** @param {string[]} [names] by default all */
  drop(names = [...this.answers.keys()]) {
    for (const name of names) {
      this.answers.get(name)?.element.remove();
      this.answers.delete(name);
    }
  }

  lines() {
    return [...this.answers.values()].flatMap(({ value }) => value.split("\n")).filter(Boolean);
  }

  /**
   * Adds the answers to a mapping, in place of its lines for the same roles and settings.
   * @param {string} mapping empty, or one that corrects columns
   */
  addTo(mapping) {
    const lines = this.lines();
    if (!lines.length) return mapping;
    /** @type {(line: string) => string} */
    const subject = (line) => line.match(/^\w+(?= [=:] )/)?.[0].replace("ignore", line) ?? line;
    const others = (mapping || "columns : detected").split("\n").filter((line) => line && !lines.map(subject).includes(subject(line)));
    return [...others, ...lines, ""].join("\n");
  }
}
