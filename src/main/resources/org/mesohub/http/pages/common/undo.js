/** Undoes a change, after saying what that will do. */

import { formDialog } from "./form.js";
import { may } from "./session.js";
import { counted, h } from "./words.js";
import { call } from "./write.js";

/** @typedef {{putId?: string, commit?: string, keepAnswers?: boolean}} Target */
/** @typedef {Record<string, any>} Reverted a RevertResponse, whose numbers are strings and absent if 0 */

/** @type {(network?: string) => boolean} */
export const mayUndo = (network) => may("put", network) && may("delete", network);

/** @type {(target: Target, dryRun: boolean) => Promise<Reverted>} */
export const revert = (target, dryRun) => call("ObservationService/Revert", { ...target, dryRun });

/** @type {(reverted: Reverted, isPlan: boolean) => string} */
function effects({ removed, restored, corrected, edits }, isPlan) {
  const parts = [
    [removed, "row", "removed"],
    [restored, "row", "restored"],
    [corrected, "row", "set back to earlier values"],
    [edits, "edit", "taken back"],
  ];
  const tense = isPlan ? "will be " : "";
  return (
    parts
      .filter(([n]) => n)
      .map(([n, noun, verb]) => `${counted(n, noun)} ${tense}${verb}`)
      .join(", ") || `0 rows ${tense}changed`
  );
}

/** @type {(reverted: Reverted) => string[]} */
const caveats = ({
  kept,
  keptSources = [],
  changedLater,
  putAgain,
  laterPutsKnown,
  droppedDays,
  copies,
  edits,
  endsCorrection,
}) =>
  [
    endsCorrection && "Values that arrived after this correction get the former meaning too.",
    changedLater && `Later changes remain in ${counted(changedLater, "row")}.`,
    kept && `Values that a later upload repeated remain in ${counted(kept, "row")} (${keptSources.join(", ")}).`,
    putAgain &&
      `Upload these again afterwards, because they may have repeated the removed values: ${putAgain.join(", ")}.`,
    !laterPutsKnown && "Not all later uploads are recorded. Values that they repeated may be removed too.",
    droppedDays && `${counted(droppedDays, "day")} of it can no longer be restored.`,
    copies &&
      `Partners may have copies: ${copies.map((/** @type {{cluster: string}} */ copy) => copy.cluster).join(", ")}.`,
    edits && "Any later edits of the same stations stay in force.",
  ].filter(Boolean);

/** @type {(planned: Reverted) => string[]} The sentences about a dry run. */
export const plan = (planned) =>
  planned.alreadyReverted ? ["It is already undone."] : [`${effects(planned, true)}.`, ...caveats(planned)];

/**
 * Throws Refused if the change cannot be undone.
 * @param {string} subject names the change
 * @param {Target} target
 * @param {Target[]} [names] the puts of time zones that belong to the change
 * @returns {Promise<string>} the outcome; empty if the user cancels
 */
export async function undoDialog(subject, target, names = []) {
  const planned = await revert(target, true);
  if (planned.alreadyReverted) return "This was already undone.";
  const lines = [
    ...plan(planned),
    ...(names.length ? ["The time zones that it gave to stations will be removed."] : []),
  ];
  let outcome = "";
  await formDialog("Undo this change?", {
    fields: [h("strong", {}, subject), ...lines.map((text) => h("p", {}, text))],
    submit: "Undo",
    async onSubmit() {
      for (const put of names) await revert(put, false);
      const done = await revert(target, false);
      outcome = done.alreadyReverted
        ? "This was already undone."
        : [`Undone: ${effects(done, false)}.`, ...caveats(done)].join(" ");
    },
  });
  return outcome;
}
