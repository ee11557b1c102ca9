/** The bar with the progress of an upload, and its buttons Store and Replace. */

import { Refused } from "../common/ask.js";
import { markArrived, markLate } from "../common/late.js";
import { sentence } from "../common/notices.js";
import { mayUndo, revert } from "../common/undo.js";
import { otherReading, replaceDialog } from "./replace.js";
import { send } from "./request.js";
import { h } from "../common/words.js";

/** @typedef {import("./request.js").Report} Report */
/** @typedef {import("./replace.js").Replacement} Replacement */
/**
 * @typedef {object} Ready A previewed upload.
 * @property {import("./request.js").Options} options
 * @property {Report} report
 * @property {string} key a retry has the same
 * @property {string[]} concerns what the user must have been shown before it is stored
 * @property {Replacement | null} [replacement] once confirmed
 */
/**
 * @typedef {object} Subject
 * @property {File} file
 * @property {HTMLElement} inputs
 * @property {HTMLElement} result
 * @property {() => unknown} preview
 * @property {() => Promise<void>} settle ends when the current answers have been previewed
 * @property {(report: Report, previewed: Report, zoned: Replacement["zoned"]) => void} stored
 */

export class Actions {
  /** @type {Ready | null} */
  ready = null;
  /** @type {string[]} The concerns on the screen. */
  shown = [];
  /** @type {string[]} Those at the start of a click, which ends the editing of a field and so starts a preview. */
  shownAtPress = [];
  /** Whether a click is being carried out. */
  busy = false;
  requests = new AbortController();

  status = h("span", { id: "upload-status", role: "status" });
  progress = h("progress", { ariaLabel: "Sent", hidden: true });
  cancel = h(
    "button",
    { type: "button", id: "upload-cancel", hidden: true, onclick: () => this.requests.abort() },
    "Cancel",
  );
  retry = h(
    "button",
    { type: "button", id: "upload-retry", hidden: true, onclick: () => this.subject.preview() },
    "Try again",
  );
  replace = this.button("Replace…", { hidden: true }, (ready) => this.confirmReplacement(ready));
  store = this.button("Store", { id: "upload-store", className: "primary" }, (ready) => this.send(ready));
  element = h(
    "div",
    { className: "card actions floating" },
    this.status,
    this.progress,
    this.cancel,
    this.retry,
    this.replace,
    this.store,
  );

  /** @param {Subject} subject */
  constructor(subject) {
    this.subject = subject;
  }

  /**
   * A button that waits for the preview, and acts unless that shows something new to check.
   * @param {string} text
   * @param {object} properties
   * @param {(ready: Ready) => Promise<void>} act
   */
  button(text, properties, act) {
    /** @type {HTMLButtonElement} */
    const button = h("button", { type: "button", ...properties }, text);
    button.onpointerdown = ({ pointerId }) => {
      this.shownAtPress = this.shown;
      button.setPointerCapture(pointerId); // a preview may move the button before it is released
    };
    button.onclick = async ({ detail }) => {
      if (this.busy) return;
      const seen = detail ? this.shownAtPress : this.shown;
      const { inputs, result } = this.subject;
      this.busy = true;
      await this.subject.settle();
      if (!this.ready) inputs.querySelector(".open, .bad")?.scrollIntoView({ block: "center" });
      else if (this.ready.concerns.every((one) => seen.includes(one))) await act(this.ready);
      else {
        this.fail("Not stored yet: the preview has something new. Check it, then press again.");
        result.scrollIntoView();
      }
      this.busy = false;
    };
    return button;
  }

  /**
   * @param {Ready | null} ready
   * @param {string[]} shown
   */
  offer(ready, shown) {
    Object.assign(this, { ready, shown });
    this.replace.hidden = !ready || !mayUndo() || ready.report.preview.listed.length > 0;
    const isAdvised = Boolean(ready && !this.replace.hidden && otherReading(ready.report));
    this.replace.classList.toggle("primary", isAdvised);
    this.store.classList.toggle("primary", Boolean(ready) && !isAdvised);
    this.store.textContent = isAdvised ? "Keep both" : "Store";
  }

  /** @param {string} text */
  fail(text) {
    this.status.replaceChildren(h("span", { className: "bad" }, text));
  }

  /**
   * Runs requests with progress, after cancelling the earlier ones.
   * @param {string} activity
   * @param {(how: {signal: AbortSignal, onProgress: (share: number) => void}) => Promise<void>} work
   * @param {(failure: Error, cancelled: boolean) => void} onFailure
   */
  async run(activity, work, onFailure) {
    this.requests.abort();
    const requests = (this.requests = new AbortController());
    this.status.textContent = activity;
    this.retry.hidden = true;
    this.progress.hidden = this.cancel.hidden = false;
    this.subject.result.ariaBusy = "true";
    markLate(this.subject.result);
    /** @param {number} share */
    const onProgress = (share) =>
      share < 1 ? this.progress.setAttribute("value", share) : this.progress.removeAttribute("value");
    try {
      await work({ signal: requests.signal, onProgress });
    } catch (failure) {
      if (requests === this.requests) onFailure(/** @type {Error} */ (failure), requests.signal.aborted);
    }
    if (requests !== this.requests) return;
    this.progress.hidden = this.cancel.hidden = true;
    this.subject.result.ariaBusy = null;
    markArrived(this.subject.result);
  }

  /** @param {Ready} ready */
  async confirmReplacement(ready) {
    this.subject.inputs.inert = true; // an answer given meanwhile would not be the one stored
    await this.run(
      "Comparing with what is stored…",
      async (how) => {
        ready.replacement = await replaceDialog(this.subject.file, ready, how);
        this.status.textContent = "Nothing was stored or removed.";
      },
      (failure, cancelled) => this.fail(cancelled ? "Cancelled." : sentence(failure)),
    );
    this.subject.inputs.inert = false;
    if (ready.replacement) await this.send(ready);
  }

  /** @param {Ready} ready */
  async send({ options, report: previewed, key, replacement }) {
    const { file, inputs } = this.subject;
    let isUnknown = false;
    inputs.inert = this.replace.hidden = this.store.disabled = true;
    this.store.textContent = replacement ? "Replace" : "Store";
    await this.run(
      "Storing…",
      async (how) => {
        for (const putId of replacement?.puts ?? []) await revert({ putId, keepAnswers: true }, false);
        const report = await send(file, replacement?.options ?? options, { ...how, key });
        if (report.error) throw new Refused(422, report.error);
        this.subject.stored(report, previewed, replacement?.zoned ?? []);
      },
      (failure, cancelled) => {
        isUnknown = cancelled || (failure instanceof Refused && (failure.status === 0 || failure.status >= 500));
        this.fail(cancelled ? "Cancelled." : sentence(failure));
        if (replacement)
          this.status.append(
            " The earlier values may be gone already. Press Replace to finish, or restore them on the History page.",
          );
        else if (isUnknown)
          this.status.append(
            " The file was stored either wholly or not at all. Store it again to see the outcome; that stores nothing twice.",
          );
      },
    );
    this.store.disabled = false;
    inputs.inert = isUnknown; // other answers could store a second version beside one without a receipt
  }
}
