/** The options of an upload. Those that the node has asked for are shown as questions. */

import { Refused } from "../common/ask.js";
import { capital, noticeParts, noticeText, partText, sentence } from "../common/notices.js";
import { networks } from "../common/session.js";
import { h } from "../common/words.js";

/** @typedef {import("./request.js").Options} Options */
/** @typedef {import("./request.js").Question} Question */

const UNITS = [
  ["", "Choose…"],
  ["metric,m/s", "°C, mm, hPa, m/s"],
  ["metric,km/h", "°C, mm, hPa, km/h"],
  ["english", "°F, in, inHg, mph"],
];

const OFFSETS = Array.from({ length: 27 }, (_, i) => i - 12)
  .filter(Boolean)
  .map((hours) => `${hours < 0 ? "-" : "+"}${String(Math.abs(hours)).padStart(2, "0")}:00`);

/** @type {Record<string, {label: string, hint: string, isSwitch?: boolean, suggest?: () => string[]}>} */
const FIELDS = {
  sheet: { label: "Sheet", hint: "" },
  network: {
    label: "Network",
    hint: "The group of stations, such as your farm, unless the file names it. Choose one, or type a new name.",
    suggest: () => [],
  },
  station: { label: "Station", hint: "Its id, such as ROOF, for rows that name none." },
  zone: {
    label: "Time zone",
    hint: "UTC, a place such as Europe/Berlin, or an offset such as -07:00 for a clock without daylight saving time.",
    suggest: () => ["UTC", ...Intl.supportedValuesOf("timeZone"), ...OFFSETS],
  },
  units: { label: "Units of the table", hint: "For all columns that state none. Single columns can be changed below." },
  "time-format": { label: "Date format", hint: "A pattern such as dd.MM.yyyy HH:mm, or epoch, or excel." },
  decimal: { label: "Decimal mark", hint: "A point or a comma.", suggest: () => [".", ","] },
  encoding: {
    label: "Encoding",
    hint: "Of a text file whose letters come out wrong.",
    suggest: () => ["windows-1250", "windows-1251", "windows-1252", "windows-1254", "Shift_JIS", "GBK", "EUC-KR"],
  },
  "table-interval": { label: "Interval", hint: "Of a logger's averages and totals, such as 10m or 1h." },
  date: { label: "Date", hint: "Of reports without month and year, such as 2024-03-16." },
  format: { label: "Format", hint: "The name of a format or profile. Empty: detected." },
  source: { label: "Source", hint: "Recorded with the rows. Empty: the file's name." },
  licence: { label: "Licence", hint: "Such as CC-BY-4.0." },
  accept: { label: "Accept all proposals", hint: "For an archive or workbook with different tables.", isSwitch: true },
  remember: {
    label: "Remember the answers",
    hint: "For all stations of this network with the same headings, in place of earlier ones. Without it, only this station's new columns are recorded.",
    isSwitch: true,
  },
  mapping: { label: "Mapping", hint: "One that you saved earlier, or lines such as “missing : -99”." },
};

/** @type {(option: string) => string} */
export const optionLabel = (option) => FIELDS[option].label;

/** @type {(option: string) => HTMLElement} */
export const fieldLink = (option) =>
  h("button", { type: "button", className: "link", onclick: () => reveal(option) }, FIELDS[option].label);

/**
 * A message with links to the field that it concerns, and to those that its remedy names.
 * @param {unknown} message a notice, an error or a text
 * @returns {(string | HTMLElement)[]}
 */
export function withFieldLinks(message) {
  const { field = "" } = /** @type {{field?: string}} */ (
    message instanceof Refused ? (message.notice ?? {}) : message
  );
  const parts = noticeParts(message).map((part) => {
    const option = typeof part !== "string" && Object.keys(FIELDS).find((name) => FIELDS[name].label === part.control);
    return option ? fieldLink(option) : partText(part);
  });
  return Object.hasOwn(FIELDS, field) ? [fieldLink(field), ": ", ...parts] : parts;
}

/** @type {(message: unknown) => (string | HTMLElement)[]} The same with a capital and a full stop. */
export function sentenceWithLinks(message) {
  const [first, ...others] = withFieldLinks(message).filter(Boolean);
  return [
    typeof first === "string" ? capital(first) : first,
    ...others,
    /[.?]$/.test(noticeText(message)) ? " " : ". ",
  ];
}

/** @param {string} option */
function reveal(option) {
  const input = document.getElementById(`upload-${option}`);
  input?.closest("details")?.setAttribute("open", "");
  input?.focus();
}

/** Its inputs last as long as the file, so that a response never discards what is being typed. */
export class OptionForm {
  /** @type {Set<string>} The options that the user has set. */
  chosen = new Set();
  /** @type {Set<string>} Those that hold a proposal. */
  proposed = new Set();
  /** @type {Map<string, string>} The choices that each option shows, as JSON. */
  offered = new Map();

  /** @param {(option: string) => void} onChange */
  constructor(onChange) {
    this.onChange = onChange;
    this.fields = Object.fromEntries(Object.keys(FIELDS).map((option) => [option, this.field(option)]));
    const { sheet, network, remember, ...others } = this.fields;
    this.remember = h("div", { className: "options" }, remember.element);
    remember.input.checked = sheet.element.hidden = true;
    /** The values that `onChange` knows of. */
    this.reported = this.values();
    networks("put").then(
      (ids) => network.element.querySelector("datalist").append(...ids.map((value) => h("option", { value }))),
      () => {},
    ); // only suggestions
    this.asked = h("div", { className: "options" }, sheet.element, network.element);
    this.more = h(
      "details",
      {},
      h("summary", {}, "More options"),
      h(
        "div",
        { className: "options" },
        Object.values(others).map(({ element }) => element),
      ),
    );
    others.units.input.append(...UNITS.map(([value, text]) => h("option", { value }, text)));
    const picker = h("input", {
      type: "file",
      ariaLabel: "Load a mapping",
      onchange: async () => this.set("mapping", await picker.files[0].text()),
    });
    others.mapping.element.append(picker);
  }

  /** @param {string} option */
  field(option) {
    const { label, hint, isSwitch, suggest } = FIELDS[option];
    const id = `upload-${option}`;
    /** @type {HTMLInputElement} */
    const input = h({ sheet: "select", units: "select", mapping: "textarea" }[option] ?? "input", {
      id,
      spellcheck: "",
      autocomplete: "off",
      "aria-describedby": `${id}-reason ${id}-source ${id}-hint`,
      oninput: () => this.chosen.add(option),
      onchange: () => this.flush(),
    });
    if (isSwitch) Object.assign(input, { type: "checkbox", value: "true" });
    const suggestions =
      suggest &&
      h(
        "datalist",
        { id: `${id}-list` },
        suggest().map((value) => h("option", { value })),
      );
    if (suggestions) input.setAttribute("list", suggestions.id);
    const reason = h("p", { id: `${id}-reason` });
    const source = h("p", { id: `${id}-source` });
    const choices = h("div", { className: "choices", role: "group", "aria-label": label, hidden: true });
    const element = h(
      "div",
      { className: `option ${option}` },
      h("label", { htmlFor: id }, label),
      reason,
      source,
      choices,
      input,
      suggestions,
      h("small", { id: `${id}-hint` }, hint),
    );
    return { element, input, reason, source, choices };
  }

  /** @returns {Options} those that are set */
  values() {
    return Object.fromEntries(
      Object.entries(this.fields)
        .map(([option, { input }]) => [option, input.type === "checkbox" && !input.checked ? "" : input.value.trim()])
        .filter(([, value]) => value),
    );
  }

  /**
   * @param {string} option
   * @param {string} value
   */
  set(option, value) {
    this.fields[option].input.value = value;
    this.chosen.add(option);
    this.reported = this.values();
    this.onChange(option);
  }

  /** Reports the changed fields, also one that is still being edited. */
  flush() {
    const [before, now] = [this.reported, this.values()];
    for (const option of Object.keys(FIELDS))
      if (before[option] !== now[option]) this.set(option, this.fields[option].input.value);
  }

  /**
   * Fills in a field that the user has not touched.
   * @param {string} option
   * @param {string} value
   * @returns {boolean} whether it changed
   */
  propose(option, value) {
    const { input } = this.fields[option];
    if (this.chosen.has(option) || input.value === value) return false;
    input.value = this.reported[option] = value;
    if (!value) delete this.reported[option];
    return true;
  }

  /** Withdraws the proposals, which would override the remembered answers of another network. */
  reconsider() {
    for (const option of this.proposed) this.propose(option, "");
    this.proposed.clear();
  }

  /** @param {string} text */
  editMapping(text) {
    this.set("mapping", text);
    reveal("mapping");
  }

  /** Shows the question for the table's units, which then stays. */
  offerUnits() {
    this.show("units");
  }

  /** @param {string} option */
  show(option) {
    const { element } = this.fields[option];
    if (element.parentElement !== this.asked) this.asked.append(element);
  }

  /**
   * Unchanged choices keep their elements. Pressing one ends the editing of a field, and the preview that this starts would otherwise
   * replace it before the button is released, which loses the click.
   * @param {string} option
   * @param {Question["choices"]} offered
   */
  offerChoices(option, offered) {
    const { choices } = this.fields[option];
    const shown = JSON.stringify(offered);
    if (this.offered.get(option) === shown) return;
    this.offered.set(option, shown);
    choices.hidden = !offered.length;
    choices.replaceChildren(
      ...offered.map(({ value, label, notice }) =>
        h(
          "label",
          {},
          h("input", { type: "radio", name: option, value, onchange: () => this.set(option, value) }),
          noticeText(notice ?? label),
        ),
      ),
    );
  }

  /**
   * Shows the values that apply unless the user gives others. They are not sent, so that the node's records decide.
   * @param {import("./request.js").Remembered[]} remembered
   * @param {Record<string, string>} reasons by option, why the page has filled it in
   */
  explain(remembered, reasons) {
    for (const [option, { input, reason, source, choices }] of Object.entries(this.fields)) {
      const known = remembered.find((one) => one.option === option);
      if (known?.choices.length) this.offerChoices(option, known.choices);
      const label = [...choices.querySelectorAll("label")].find(
        (one) => one.control.value === known?.earlier,
      )?.textContent;
      input.placeholder = known?.earlier ?? "";
      source.textContent = known
        ? `Remembered from earlier files: ${label ?? known.earlier}.`
        : (reasons[option] ?? "");
      if (!source.textContent) continue;
      reason.textContent = "";
      this.show(option);
    }
  }

  /** @param {string[]} sheets */
  offerSheets(sheets) {
    const { element, input } = this.fields.sheet;
    if (sheets.length < 2 || input.children.length) return;
    input.append(
      h("option", { value: "" }, "All visible sheets"),
      ...sheets.map((name) => h("option", { value: name }, name)),
    );
    element.hidden = false;
  }

  /**
   * Marks the open questions. An answered one stays where it is, so that the answer can be changed. Call it after `explain`.
   * @param {Question[]} questions
   * @returns {boolean} whether a proposal was taken
   */
  ask(questions) {
    const before = this.proposed.size;
    for (const [option, { element, input, reason, choices }] of Object.entries(this.fields)) {
      const question = option === "mapping" ? undefined : questions.find((one) => one.option === option);
      element.classList.toggle("open", Boolean(question));
      if (question) {
        this.show(option);
        if (question.proposal && !this.proposed.has(option) && this.propose(option, question.proposal))
          this.proposed.add(option);
        reason.textContent = sentence(question.notice ?? question.reason);
        this.offerChoices(option, question.choices);
      }
      for (const radio of choices.querySelectorAll("input"))
        radio.checked = !question && radio.value === (input.value || input.placeholder);
    }
    return this.proposed.size > before;
  }
}
