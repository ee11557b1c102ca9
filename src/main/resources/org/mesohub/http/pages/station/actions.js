/** The menu of what changes a station, under the heading of its page. */

import { consoleDialog } from "./console.js";
import { periodOf } from "../common/edits.js";
import { estimateDialog } from "./estimate.js";
import { periodDialog } from "../plot/period-dialog.js";
import { approveDialog, asideDialog, shiftDialog } from "./review.js";
import { may } from "../common/session.js";
import { present } from "./fields.js";
import * as forms from "./forms.js";
import { sensorsDialog } from "./sensors.js";
import { localDate } from "../common/time.js";
import { errorMessage, note } from "../common/widgets.js";
import { h } from "../common/words.js";

/** @typedef {import("../common/edits.js").History} History */
/** @typedef {import("./view.js").Context} Context */
/** @typedef {{hasRows: boolean, curates: boolean, hadReview: boolean, maintained: boolean, retired: boolean}} Facts */
/**
 * @typedef {object} Action
 * @property {string} label
 * @property {(key: string, context: Context) => Promise<boolean | string>} open resolves to whether, or what, it changed
 * @property {string} [done]
 * @property {string} [right] by default `curate`
 * @property {(facts: Facts) => boolean} [when]
 */

/** @type {Action[]} */
const ACTIONS = [
  {
    label: "Maintenance",
    open: forms.planMaintenanceDialog,
    done: "The maintenance is recorded.",
    when: ({ retired }) => !retired,
  },
  {
    label: "End maintenance",
    open: forms.endMaintenanceDialog,
    done: "The maintenance has ended.",
    when: ({ maintained }) => maintained,
  },
  { label: "Flag", open: (key, context) => periodDialog("flag", context), when: ({ hasRows }) => hasRows },
  { label: "Calibrate", open: (key, context) => periodDialog("adjust", context), when: ({ hasRows }) => hasRows },
  {
    label: "Estimate",
    open: estimateDialog,
    done: "The estimate is in the history below.",
    when: ({ hasRows }) => hasRows,
  },
  {
    label: "Correct the clock",
    open: shiftDialog,
    done: "The rows are moved.",
    right: "delete",
    when: ({ hasRows, curates }) => hasRows && curates,
  },
  { label: "Approve", open: approveDialog, done: "These days are final.", when: ({ hasRows }) => hasRows },
  { label: "Rows set aside", open: asideDialog, when: ({ hadReview }) => hadReview },
  { label: "Sensors", open: sensorsDialog, when: ({ hasRows }) => hasRows },
  { label: "Note", open: forms.noteDialog, done: "The note is in the history below." },
  { label: "Edit", open: forms.correctionDialog, done: "The correction is recorded." },
  { label: "Move", open: forms.moveDialog, done: "The move is recorded." },
  { label: "Rename", open: forms.renameDialog, done: "The station has its new id." },
  { label: "Connect a console", open: consoleDialog, done: "The change of its console keys is saved.", right: "put" },
  { label: "Retire", open: forms.retireDialog, when: ({ retired }) => !retired },
  { label: "Reopen", open: forms.reopenDialog, done: "The station is active again.", when: ({ retired }) => retired },
];

/** @type {(history: History) => number | undefined} When its present retirement began. */
function retiredSince({ periods = [] }) {
  let since;
  for (const period of periods.filter((one) => periodOf(one).from <= present())) {
    since = period.fields?.status?.toUpperCase() === "INACTIVE" ? (since ?? periodOf(period).from) : undefined;
  }
  return since;
}

export function stationActions() {
  /** @type {Context} */
  let context;
  /** @type {History} */
  let history = {};
  let isOpen = false;
  const standing = h("div");
  const outcome = h("div", { role: "status" });

  /** @param {Action} action */
  async function run({ open, done }) {
    if (isOpen) return;
    isOpen = true;
    menu.open = false;
    menu.firstElementChild.focus(); // the dialog returns the focus to where it was
    outcome.replaceChildren();
    try {
      const changed = await open(context.stations[0].key, context);
      if (changed) {
        outcome.append(h("p", { className: "saved" }, changed === true ? done : changed));
        context.reload();
      }
    } catch (failure) {
      outcome.append(errorMessage(failure));
    }
    isOpen = false;
  }

  const buttons = ACTIONS.map((action) =>
    h("button", { type: "button", hidden: true, onclick: () => run(action) }, action.label),
  );
  const menu = h(
    "details",
    { className: "menu", hidden: true },
    h("summary", {}, "Manage"),
    h("div", { className: "card floating" }, buttons),
  );
  menu.addEventListener("keydown", (/** @type {KeyboardEvent} */ { key }) => {
    if (key !== "Escape") return;
    menu.open = false;
    menu.firstElementChild.focus();
  });
  menu.addEventListener("focusout", (/** @type {FocusEvent} */ { relatedTarget }) => {
    menu.open &&= !relatedTarget || menu.contains(relatedTarget);
  });
  return {
    element: h("div", { id: "station-actions", hidden: true }, menu, standing, outcome),

    /** @type {(shown: Context, loaded?: History) => void} */
    update(shown, loaded = history) {
      [context, history] = [shown, loaded];
      const {
        stations: [station],
        edits,
        zone,
      } = context;
      const since = retiredSince(history);
      const maintenance = forms.maintenanceOf(station, edits);
      const facts = {
        hasRows: station.first !== null,
        curates: may("curate", station.network),
        hadReview: Boolean(edits?.some(({ approval, shiftSeconds }) => approval ?? shiftSeconds)),
        maintained: maintenance.length > 0,
        retired: since !== undefined,
      };
      ACTIONS.forEach(({ right = "curate", when = () => true }, i) => {
        buttons[i].hidden = !may(right, station.network) || !when(facts);
      });
      menu.hidden = buttons.every(({ hidden }) => hidden);
      const isNew = !facts.hasRows && !facts.retired && may("put", station.network);
      standing.replaceChildren(
        isNew
          ? h(
              "p",
              { className: "warning" },
              `No reports yet. Connect a console under Manage, or upload a file with the station id ${station.id}.`,
            )
          : "",
        since === undefined
          ? ""
          : h(
              "p",
              { className: "warning" },
              Number.isFinite(since) ? `Retired since ${localDate(since, zone)}.` : "Retired.",
            ),
        ...maintenance
          .filter(({ from }) => from > present())
          .map((period) => note(`Maintenance is planned for ${forms.maintenanceText(period, zone)}.`)),
      );
    },
  };
}
