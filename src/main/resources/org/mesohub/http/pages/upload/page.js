/** The Upload page. Each change is followed by a preview, which is a dry run of the whole file, and Store repeats the last one. */

import { titleOf } from "../common/site.js";
import { whileLate } from "../common/late.js";
import { noticeText, plain } from "../common/notices.js";
import { may, signedIn } from "../common/session.js";
import { codeBlock } from "../common/snippets.js";
import { Actions } from "./actions.js";
import { columnOption, columnTable, unitSelect, withMeanings } from "./columns.js";
import { Continuation, changeTable, changes, comparison, recordOf } from "./earlier.js";
import { OptionForm, fieldLink, sentenceWithLinks, withFieldLinks } from "./form.js";
import { stationListDialog } from "./list.js";
import { corrected, gaps, mappingText, withOpenUnit, withPeriods } from "./mapping.js";
import { localZone } from "./names.js";
import { Proposals } from "./proposals.js";
import { receipt } from "./receipt.js";
import { counts, extent, firstRows, noteList, rejectList, warningList } from "./report.js";
import { command, mappingName, newKey, send } from "./request.js";
import { placement, some } from "./stations.js";
import { bytes, h, variable } from "../common/words.js";

/** @typedef {import("./request.js").Question} Question */
/** @typedef {import("./request.js").Options} Options */
/** @typedef {import("./request.js").Report} Report */
/** @typedef {import("./request.js").Source} Source */

/** @type {(parent: HTMLElement, ...children: unknown[]) => void} */
const fill = (parent, ...children) =>
  parent.replaceChildren(.../** @type {Node[]} */ (children.flat().filter(Boolean)));

/** @type {(text: string, onclick: () => void) => HTMLElement} */
const link = (text, onclick) => h("button", { type: "button", className: "link", onclick }, text);

/** @type {(option: string, reason: string, values: string[]) => Question} */
const question = (option, reason, values) => ({
  option,
  reason,
  column: "",
  proposal: "",
  choices: values.map((value) => ({ value, label: value })),
});

/** @type {(place: import("./stations.js").Placement, allowed: string[]) => Question | null} */
function networkQuestion({ homes, isSettled, isClear }, allowed) {
  if (!isSettled && !isClear)
    return question("network", "stations with such ids exist already; which network does this file belong to?", homes);
  return !homes.length && allowed.length > 1
    ? question("network", "which of your networks does this file belong to?", allowed)
    : null;
}

/** @type {(question: Question) => boolean} Whether its choices have a variable in several units. */
function asksForUnit({ choices }) {
  const variables = choices.flatMap(({ value }) => value.match(/^\w+(?=\[)/) ?? []);
  return new Set(variables).size < variables.length;
}

/** The options that the node can remember. */
const ANSWERS = ["mapping", "zone", "time-format", "decimal", "accept", "units"];

/** One file, from its choice until it is stored. */
class Upload {
  /** @type {Map<string, import("./mapping.js").Correction>} */
  corrections = new Map();
  /** @type {import("./request.js").Table | null} The table as last understood, if it can be corrected. */
  table = null;
  /** @type {import("./request.js").Variable[]} */
  variables = [];
  /** @type {Set<string>} The columns whose unit has been asked for. */
  unitsAsked = new Set();
  /** @type {Source[]} The columns of a table that the user has declared a list of stations. */
  listColumns = [];
  /** @type {Set<string>} Each is proposed only once, since its remembered answers may yield other stations. */
  networksTried = new Set();
  /** Whether the file names its networks, so that none may be proposed. */
  namesNetworks = false;
  /** @type {import("./names.js").Zoning} Of the last preview. */
  zoning = { zone: "", created: [] };
  previewing = Promise.resolve();

  form = new OptionForm((option) => {
    if (["sheet", "format", "mapping", "encoding"].includes(option)) {
      this.corrections.clear();
      this.proposals.drop();
    }
    if (["network", "station", "units"].includes(option)) this.reconsider();
    const typed = option === "station" && this.form.values().station?.toLowerCase();
    const named =
      typed && this.corrected().find(({ heading, own }) => heading.toLowerCase() === typed && own.kind === "TEXT");
    if (named) this.correct(named, { role: "station" });
    else this.preview();
  });
  continuation = new Continuation(this.form);
  proposals = new Proposals(() => this.preview());
  problems = h("div", { id: "upload-problems", role: "alert" });
  units = h("div", { className: "options" });
  columns = h("section", { id: "upload-columns", className: "card" });
  result = h("section", { id: "upload-preview", className: "card" });
  nextTime = h("div");
  stationColumn = h("div", { className: "option", hidden: true });

  /**
   * @param {File} file
   * @param {(receipt: HTMLElement) => void} onStored
   */
  constructor(file, onStored) {
    this.file = file;
    this.onStored = onStored;
    this.inputs = h(
      "div",
      { className: "upload-inputs" },
      h(
        "section",
        { className: "card" },
        h("h2", {}, file.name, " ", h("small", {}, bytes(file.size))),
        this.problems,
        this.form.asked,
        this.units,
        this.proposals.element,
        this.form.remember,
        this.form.more,
      ),
      this.columns,
      this.result,
      this.nextTime,
    );
    /** @type {Actions} */
    this.actions = new Actions(this);
    this.element = h("div", {}, this.inputs, this.actions.element);
  }

  /** The columns with their corrections; none if they cannot be corrected. */
  corrected() {
    return this.table ? corrected(this.table, this.corrections) : [];
  }

  /** Lets the records of another network or station, or other units, apply. */
  reconsider() {
    this.proposals.reconsider();
    this.form.reconsider();
    for (const reference of this.unitsAsked) if (!this.corrections.has(reference)) this.unitsAsked.delete(reference);
  }

  preview() {
    if (this.inputs.inert) return;
    const { actions } = this;
    actions.ready = null;
    if (this.namesNetworks) this.networksTried.clear();
    this.namesNetworks = false;
    this.previewing = actions.run(
      "Reading the file…",
      async (how) => {
        while (!(await this.read(how)));
      },
      (failure, cancelled) => {
        fill(this.problems, !cancelled && h("p", { className: "bad" }, withFieldLinks(failure)));
        fill(this.result);
        actions.offer(null, []);
        actions.status.textContent = cancelled
          ? "Cancelled. Nothing was stored."
          : "The file was not read. Nothing was stored.";
        actions.retry.hidden = false;
      },
    );
  }

  async settle() {
    this.form.flush(); // a tap on a button does not end the editing of a field in every browser
    for (let awaited; awaited !== this.previewing;) await (awaited = this.previewing);
  }

  /** The mapping of the corrections. One without a time would describe a station list. */
  mapping() {
    return this.table && this.corrections.size && !gaps(this.corrected()).length
      ? mappingText(this.table, this.corrections)
      : "";
  }

  /**
   * Previews the current answers.
   * @param {{signal: AbortSignal, onProgress: (share: number) => void}} how
   * @returns {Promise<boolean>} false if that changed the answers
   */
  async read(how) {
    const allowed = (await signedIn).networks.filter((network) => may("put", network));
    if (allowed.length && !this.namesNetworks && !this.form.values().network) this.form.propose("network", allowed[0]);
    const options = { ...this.form.reported };
    const typed = options.mapping ?? "";
    const sent = this.mapping();
    const answered = this.proposals.addTo(sent, this.table ? "detected" : "profile");
    if (answered) options.mapping = [typed, answered].filter(Boolean).join("\n");
    if (!ANSWERS.some((option) => options[option])) delete options.remember;
    this.showNextTime(options);
    const report = await send(this.file, options, how);
    const { code, field } = report.preview.notice ?? {};
    if (code === "option_unused" && field === "network" && this.form.propose("network", "")) {
      this.namesNetworks = true;
      return false;
    }
    if (!this.namesNetworks && this.continuation.propose(report)) {
      this.reconsider();
      return false;
    }
    const isPlaced = this.namesNetworks || this.continuation.isSettled;
    const place = await placement(report, options.station, how.signal);
    if (!isPlaced && this.proposeNetwork(place)) return false;
    this.zoning = { zone: localZone(options.zone), created: place.created };

    const { tables, variables, contradictions = [] } = report.preview;
    const isCorrectable = tables.length === 1 && tables[0].settings.length > 0 && !/^\s*columns\s*:/im.test(typed);
    if (isCorrectable || !this.corrections.size) this.table = isCorrectable ? tables[0] : null;
    if (variables.length) this.variables = variables;
    if (!sent && this.mapping()) return false; // detection has filled a gap, so the corrections apply now
    const columns = this.corrected();
    const questions = report.questions.filter(({ option }) => !columns.some(({ role }) => role === option));
    /** @type {(question: Question) => boolean} Whether the column's own controls answer it. */
    const hasControl = ({ column, proposal }) =>
      this.corrections.has(column) ||
      (!proposal && withOpenUnit(columns).some(({ reference }) => reference === column));
    const takesLines = isCorrectable || (tables.length <= 1 && !typed);
    const withoutControl = questions.filter((one) => !hasControl(one)).map((one) => withMeanings(one, this.variables));
    if (takesLines && this.proposals.add(withoutControl, contradictions)) return false;
    if (tables.length > 1 && questions.some(({ option, proposal }) => option === "mapping" && proposal)) {
      questions.push(
        question(
          "accept",
          "the tables differ; accept what is proposed for them, or upload each one alone to answer yourself",
          [],
        ),
      );
    }
    if (!options.units && !this.corrections.size && questions.some(asksForUnit)) this.form.offerUnits();
    const aboutNetwork = isPlaced || this.form.chosen.has("network") ? null : networkQuestion(place, allowed);
    const aboutOwner = this.continuation.question();
    if (aboutOwner) questions.unshift(aboutOwner);
    if (aboutNetwork) questions.push(aboutNetwork);
    this.form.explain(report.preview.remembered ?? [], this.continuation.reasons());
    if (this.form.ask(questions)) return false;

    const lacking = this.table ? gaps(columns) : [];
    const isComplete = !lacking.length && !withOpenUnit(columns).length;
    report.warnings.unshift(...place.warnings.map((text) => ({ ...plain(text), field: "network" })));
    const concerns = this.concerns(report);
    const isReady = isComplete && !report.error && !aboutNetwork && !aboutOwner;
    this.actions.offer(
      isReady ? { options, report, concerns, key: newKey() } : null,
      isReady ? concerns : this.assumptions(),
    );
    this.showColumns(report, sent && isCorrectable ? withPeriods(columns, tables[0]) : columns);
    this.askStationColumn(questions.some(({ option }) => option === "station") ? columns : []);
    this.showReport(report, isComplete ? null : lacking, columns, options);
    return true;
  }

  /**
   * @param {import("./stations.js").Placement} place
   * @returns {boolean} whether the network changed
   */
  proposeNetwork({ homes: [home], isClear, isSettled }) {
    if (!isClear || isSettled || this.networksTried.has(home) || !this.form.propose("network", home)) return false;
    this.networksTried.add(home);
    this.reconsider();
    return true;
  }

  /** @type {(report: Report) => string[]} What the user must have been shown before the file is stored. */
  concerns(report) {
    const { warnings, corrected: changed, rejected, rejectedCells } = report;
    const counted = Object.entries({ changed, rejected, rejectedCells })
      .filter(([, n]) => n)
      .map(String);
    return [
      ...warnings.map((warning) => noticeText(warning)),
      ...changes(report).map((change) => JSON.stringify(change)),
      ...counted,
      ...this.assumptions(),
    ];
  }

  /** The answers that the page has filled in. */
  assumptions() {
    const { proposed, chosen, reported } = this.form;
    return [
      ...this.proposals.lines(),
      ...[...proposed, "network", "station"]
        .filter((option) => !chosen.has(option))
        .flatMap((option) => reported[option] ?? []),
    ];
  }

  /**
   * Once shown, the field stays, since the fields below it would move.
   * @param {Source[]} columns none if the station is known
   */
  askStationColumn(columns) {
    const offered = columns.filter(({ role }) => !role);
    if (!offered.length) {
      this.stationColumn.querySelector("select")?.setAttribute("disabled", "");
      return;
    }
    const select = h(
      "select",
      {
        id: "upload-station-column",
        onchange: () => this.correct(offered[select.selectedIndex - 1], { role: "station" }),
      },
      h("option", { disabled: true, selected: true }, "Choose…"),
      offered.map((column) => h("option", {}, columnOption(column)[1])),
    );
    fill(this.stationColumn, h("label", { htmlFor: select.id }, "Or the column with the station"), select);
    this.stationColumn.hidden = false;
    this.form.fields.station.element.after(this.stationColumn);
  }

  /** @param {Source[]} columns */
  readAsList(columns) {
    stationListDialog(columns, columns === this.listColumns ? (this.form.values().mapping ?? "") : "", (mapping) => {
      this.listColumns = columns;
      this.form.fields.station.input.value = "";
      this.form.set("mapping", mapping);
    });
  }

  /**
   * @param {Report} report
   * @param {Source[]} columns
   */
  showColumns({ preview: { tables, sheets, listed, remembered = [] } }, columns) {
    const { table, variables } = this;
    const editor = {
      variables,
      isLong: ["variable", "value"].every((name) => columns.some(({ role }) => role === name)),
      correct: this.correct.bind(this),
    };
    const focused = document.activeElement?.id ?? "";
    const shown = table ? [table] : tables.filter((one) => one.columns.length && !listed.length);
    const advice = table
      ? "Correct any column that was understood wrongly."
      : tables.length === 1
        ? "The format or the mapping defines these columns."
        : `These tables have different columns. To correct them, ${sheets.length > 1 ? "choose one sheet" : "upload each one alone"}.`;
    const partial =
      sheets.length > shown.length &&
      !this.form.values().sheet &&
      h(
        "p",
        {},
        `These are the columns of ${shown.length} of the ${sheets.length} sheets. To see those of another, choose it as `,
        fieldLink("sheet"),
        ".",
      );
    /** @type {(column: Source) => import("./request.js").Remembered | undefined} Tables may share headings. */
    const record = (column) => (tables.length === 1 ? recordOf(column, remembered) : undefined);
    this.form.offerSheets(sheets);
    fill(
      this.columns,
      shown.length ? [h("h2", {}, "Columns"), h("p", { className: "fine" }, advice), partial] : [],
      table
        ? columnTable(columns, variables, editor, record)
        : shown.map((one) => columnTable(one.columns, variables, null, record)),
    );
    const open = withOpenUnit(columns);
    for (const { reference } of open) if (!this.corrections.has(reference)) this.unitsAsked.add(reference);
    fill(
      this.units,
      columns.map(
        (column, i) =>
          column.target &&
          this.unitsAsked.has(column.reference) &&
          h(
            "div",
            { className: `option ${open.includes(column) ? "open" : ""}` },
            h("label", { htmlFor: `question-${i}` }, `Unit of ${column.heading}`),
            h(
              "p",
              {},
              `${variable(column.target.variable)}${column.examples.length ? `, such as ${column.examples[0]}` : ""}.`,
              column.doubt && " If it is something else, correct it under Columns.",
            ),
            unitSelect(column, editor, `question-${i}`),
          ),
      ),
    );
    if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
  }

  /**
   * @param {Source} column
   * @param {import("./mapping.js").Correction} change
   */
  correct({ reference }, change) {
    if (change.role && change.role !== "time") {
      for (const other of this.corrected()) if (other.role === change.role) this.corrections.set(other.reference, {});
    }
    this.corrections.set(reference, change);
    this.proposals.drop([...this.corrections.keys()]);
    if (change.role === "station" || change.role === "network") this.form.set(change.role, "");
    else this.preview();
  }

  /**
   * @param {Report} report
   * @param {string[] | null} lacking what the columns lack besides units; null if they lack nothing
   * @param {Source[]} columns
   * @param {Options} given
   */
  showReport(report, lacking, columns, given) {
    const refusal = report.preview.notice ?? report.preview.refusal;
    const questions = report.preview.questions.filter(({ option }) => !columns.some(({ role }) => role === option));
    const aboutColumns = questions.filter(
      ({ option, column, reason }) => option === "mapping" && !this.proposals.answers.has(column || reason),
    );
    const unanswerable = report.error && !lacking && !questions.length;
    const asked = aboutColumns.map(({ notice, reason }) => notice ?? reason);
    const reasons = lacking ? [...(lacking.length && !this.corrections.size ? asked : []), ...lacking] : asked;
    const mayBeList = columns.length > 0 && !columns.some(({ role }) => role === "time");
    const { ready, status } = this.actions;
    const draft = this.table?.draft || null;
    fill(
      this.problems,
      unanswerable &&
        h(
          "p",
          { className: "bad" },
          refusal ? sentenceWithLinks(refusal) : "No row of this file can be read. The reasons are listed below.",
        ),
      unanswerable &&
        this.corrections.size > 0 &&
        report.preview.sheets.length > 1 &&
        !given.sheet &&
        h(
          "p",
          { className: "open" },
          "Corrections apply to all sheets. If their columns differ, choose a ",
          fieldLink("sheet"),
          " and store them one by one.",
        ),
      reasons.length > 0 &&
        h(
          "p",
          { className: "open" },
          reasons.flatMap(sentenceWithLinks),
          !lacking && draft && link("Or write a mapping.", () => this.form.editMapping(draft)),
        ),
      mayBeList &&
        h(
          "p",
          {},
          "Does it have names or positions instead of observations? ",
          link("Read it as a list of stations", () => this.readAsList(columns)),
        ),
      !this.table &&
        this.listColumns.length > 0 &&
        h(
          "p",
          {},
          "Read as a list of stations. ",
          link("Change the columns", () => this.readAsList(this.listColumns)),
        ),
      ready && comparison(report),
    );
    const rejects = rejectList(report);
    if (ready) {
      fill(
        this.result,
        h("h2", {}, "What will be stored"),
        h("p", { className: "fine" }, extent(report)),
        counts(report),
        this.zoning.zone &&
          this.zoning.created.length > 0 &&
          h("p", {}, `New stations get the time zone ${this.zoning.zone}: ${some(this.zoning.created)}.`),
        changeTable(report, Boolean(given.remember)),
        warningList(report.warnings),
        firstRows(report, given.zone ?? report.preview.remembered?.find(({ option }) => option === "zone")?.earlier),
        rejects,
        noteList(report),
      );
    } else {
      fill(this.result, rejects && !lacking ? [h("h2", {}, "Why nothing can be stored"), rejects] : []);
    }
    const checked = changes(report).length ? "changes" : report.warnings.length ? "warnings" : "preview";
    const jump = link(`Check the ${checked}`, () => this.result.scrollIntoView());
    fill(
      status,
      ready
        ? [jump, ", then store the file."]
        : unanswerable
          ? "This file cannot be stored as it is."
          : "Answer the marked questions to see a preview.",
    );
  }

  /** @param {Options} options */
  showNextTime(options) {
    const { mapping } = options;
    const name = mappingName(this.file.name);
    fill(
      this.nextTime,
      h(
        "details",
        { className: "next-time" },
        h("summary", {}, `For scripts: the command${mapping ? " and the mapping" : ""}`),
        codeBlock(command(this.file.name, options)),
        mapping && [
          h(
            "p",
            {},
            "The command needs this mapping, which this page can also load under More options. ",
            h(
              "a",
              { href: `data:text/plain;charset=utf-8,${encodeURIComponent(mapping)}`, download: name },
              `Save ${name}`,
            ),
            " ",
            h(
              "button",
              { type: "button", className: "link edit", onclick: () => this.form.editMapping(mapping) },
              "Edit as text",
            ),
          ),
          codeBlock(mapping),
        ],
      ),
    );
  }

  /** @type {import("./actions.js").Subject["stored"]} */
  stored(report, previewed, zoned) {
    const zoning = {
      zone: this.zoning.zone || (zoned[0]?.timeZone ?? ""),
      created: [...this.zoning.created, ...zoned.map(({ network, ids }) => `${network}/${ids[0]}`)],
    };
    this.onStored(receipt(this.file.name, report, previewed, zoning, this.nextTime));
  }
}

/** @type {Upload | null} */
let current = null;

const receipts = h("div", { id: "upload-receipts" });
const work = h("div");
const notice = h("p", { className: "bad", role: "alert" });
const picker = h("input", { type: "file", id: "upload-file", onchange: () => choose([...picker.files]) });
const target = h(
  "label",
  { className: "drop" },
  picker,
  h("b", {}, "Drop a file here, or choose one"),
  h("small", {}, "CSV and logger tables, Excel workbooks, station lists, netCDF, METAR, BUFR, or an archive of them"),
);

/** @param {File[]} files */
function choose(files) {
  const [file] = files;
  picker.value = "";
  if (!file) return;
  notice.textContent = current?.actions.busy
    ? "Wait until the current file is stored."
    : files.length > 1
      ? "Upload one file at a time, or several as a zip archive."
      : file.size
        ? ""
        : `${file.name} is empty.`;
  if (notice.textContent) return;
  current?.actions.requests.abort();
  receipts.replaceChildren();
  current = new Upload(file, (stored) => {
    current = null;
    work.replaceChildren();
    receipts.prepend(stored);
    stored.querySelector("h2")?.focus();
  });
  work.replaceChildren(current.element);
  current.preview();
  whileLate(current.form.asked, current.previewing);
}

/**
 * The file and the receipt stay while other pages are shown.
 * @param {HTMLElement} page
 */
export function show(page) {
  document.title = titleOf("Upload");
  if (current?.actions.ready && !current.actions.busy) current.preview(); // another page may have changed what is stored
  if (page.contains(work)) return;
  page.append(
    h("div", { className: "titled" }, h("h1", {}, "Upload"), h("a", { href: "#/history" }, "History")),
    h("p", { className: "fine" }, "You see a preview before anything is stored."),
    target,
    notice,
    work,
    receipts,
  );
  page.ondragover = (event) => {
    event.preventDefault();
    target.classList.add("over");
  };
  page.ondragleave = () => target.classList.remove("over");
  page.ondrop = (event) => {
    event.preventDefault();
    target.classList.remove("over");
    choose([...(event.dataTransfer?.files ?? [])]);
  };
}
