/** The questions that lines of a mapping answer. A proposal is the answer until the user chooses another. */

import { capital, noticeText, sentence } from "../common/notices.js";
import { ROLES } from "./columns.js";
import { h } from "../common/words.js";

/** @typedef {import("./request.js").Question} Question */

let lastId = 0;

/** @type {(choice: {label: string, notice?: import("../common/notices.js").Notice}) => string} Some labels are lines of a mapping. */
const choiceText = ({ label, notice }) =>
  capital(
    noticeText(notice ?? label).replace(/(^|[,;] )(\w+) = /g, (line, before, role) =>
      role in ROLES ? `${before}${ROLES[role]}: ` : line,
    ),
  );

/** The control of one question. */
class Answer {
  /** @type {"proposed" | "revised" | "chosen" | "outdated"} */
  state = "proposed";
  /** @type {Question["choices"]} */
  choices = [];
  reason = h("small", { id: `proposal-reason-${++lastId}` });
  select = h("select", { id: `proposal-${lastId}`, "aria-describedby": this.reason.id });

  /**
   * @param {string} label
   * @param {() => void} onChange
   */
  constructor(label, onChange) {
    this.element = h(
      "div",
      { className: "option" },
      h("label", { htmlFor: this.select.id }, label),
      this.select,
      this.reason,
    );
    this.select.onchange = () => {
      this.state = "chosen";
      this.element.classList.remove("open");
      onChange();
    };
  }

  /**
   * @param {Question} question
   * @param {Answer["state"]} state
   */
  ask({ reason, notice, choices, ...question }, state) {
    const proposal = notice?.code === "column_may_be" ? "" : question.proposal; // a weak guess is no default
    this.state = state;
    this.choices = choices;
    this.reason.textContent = sentence(notice ?? reason);
    this.element.classList.toggle("open", !proposal);
    this.select.replaceChildren(
      ...[...(proposal ? [] : [{ value: "", label: "Choose…" }]), ...choices].map((choice) =>
        h("option", { value: choice.value, disabled: !choice.value }, choiceText(choice)),
      ),
    );
    this.select.value = proposal;
  }
}

export class Proposals {
  /** @type {Map<string, Answer>} By column, or by reason if the question concerns the table. */
  answers = new Map();
  element = h("div", { id: "upload-proposals", className: "options" });

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.onChange = onChange;
  }

  /**
   * Shows the questions that are new. An answered one stays, so that the answer can be changed.
   * @param {Question[]} questions
   * @param {Question[]} contradictions each revises a proposal once, but never the user's choice
   * @returns {boolean} whether a proposal was taken
   */
  add(questions, contradictions) {
    const before = this.lines().join();
    for (const question of questions.filter(({ option, choices }) => option === "mapping" && choices.length)) {
      const name = question.column || question.reason;
      const earlier = this.answers.get(name);
      if (earlier && earlier.state !== "outdated") continue;
      const answer = earlier ?? new Answer(question.column.replace(/^\$/, "Column ") || "The table", this.onChange);
      answer.ask(question, "proposed");
      this.answers.set(name, answer);
      if (!earlier) this.element.append(answer.element);
    }
    for (const question of contradictions) {
      const answer = this.answers.get(question.column);
      if (!question.proposal || answer?.state !== "proposed") continue;
      const further = question.choices.filter(({ value }) => !answer.choices.some((choice) => choice.value === value));
      answer.ask({ ...question, choices: [...further, ...answer.choices] }, "revised");
    }
    this.drop([...this.answers].filter(([, { state }]) => state === "outdated").map(([name]) => name));
    return this.lines().join() !== before;
  }

  /** Withdraws the proposals, which would override the remembered answers of another network. */
  reconsider() {
    for (const answer of this.answers.values()) if (answer.state !== "chosen") answer.state = "outdated";
  }

  /** @param {string[]} [names] by default all */
  drop(names = [...this.answers.keys()]) {
    for (const name of names) {
      this.answers.get(name)?.element.remove();
      this.answers.delete(name);
    }
  }

  /** @returns {string[]} */
  lines() {
    return [...this.answers.values()]
      .flatMap(({ state, select }) => (state === "outdated" ? [] : select.value.split("\n")))
      .filter(Boolean);
  }

  /**
   * Adds the answers to a mapping, in place of its lines for the same roles and settings.
   * @param {string} mapping empty, or one that corrects columns
   * @param {"detected" | "profile"} basis what defines the other columns
   */
  addTo(mapping, basis) {
    const lines = this.lines();
    if (!lines.length) return mapping;
    /** @type {(line: string) => string} */
    const subject = (line) => line.match(/^\w+(?= [=:] )/)?.[0].replace("ignore", line) ?? line;
    const others = (mapping || `columns : ${basis}`)
      .split("\n")
      .filter((line) => line && !lines.map(subject).includes(subject(line)));
    return [...others, ...lines, ""].join("\n");
  }
}
