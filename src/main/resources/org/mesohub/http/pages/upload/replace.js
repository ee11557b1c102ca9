/** Replaces earlier uploads by a file, after saying what that removes. */

import { formDialog } from "../common/form.js";
import { argumentOf, noticeText } from "../common/notices.js";
import { plan, revert } from "../common/undo.js";
import { send } from "./request.js";
import { counted, h } from "../common/words.js";

/** @typedef {import("./request.js").Report} Report */
/** @typedef {{puts: string[], options: import("./request.js").Options}} Replacement the puts to revert first, and the options of the upload */

/** @type {(report: Report) => boolean} Whether the same file was read in another way before. */
export const otherReading = ({ warnings }) => warnings.some(({ code }) => code === "file_read_differently");

/** @type {(puts: string[], report: Report) => Promise<string[]>} */
async function revertPlan(puts, { stored, corrected, unchanged }) {
  const plans = await Promise.all(puts.map((putId) => revert({ putId }, true)));
  return [
    ...plans.map((planned) => `An earlier upload of this file is undone: ${plan(planned).join(" ")}`),
    ...(puts.length > 1
      ? ["Each is counted as if it alone were undone. Rows that only these uploads share will be removed too."]
      : []),
    `Then this file is stored, with ${counted(stored + corrected + unchanged, "row")}. Its values overwrite later corrections.`,
  ];
}

/** @type {(source: string, report: Report) => string[]} */
function sourcePlan(source, { error, preview, notes, warnings }) {
  if (error) throw new Error(noticeText(preview.notice ?? error));
  const planned = notes.find(({ code }) => code === "replacement_planned");
  if (!planned)
    throw new Error(
      `Nothing from a file named “${source}” is stored. Press Store, or undo another upload on the History page.`,
    );
  const [deleted, changed] = ["deleted", "changed"].map((name) => argumentOf(planned, name).count ?? 0);
  return [
    `This file takes the place of all earlier files named “${source}”, of any period and in any network.`,
    `${counted(deleted, "row")} will be removed, and ${counted(changed, "row")} will lose values.`,
    "That includes values that a file of another name only repeated: upload such a file again afterwards.",
    ...warnings
      .filter(({ code }) => code === "replacement_affects_others")
      .map((warning) => `Warning: ${noticeText(warning)}.`),
  ];
}

/**
 * Reverting the puts of another reading is preferred, because it spares other files of the same name. Throws if nothing can be replaced.
 * @param {File} file
 * @param {{options: import("./request.js").Options, report: Report}} previewed
 * @param {{signal: AbortSignal, onProgress: (share: number) => void}} how
 * @returns {Promise<Replacement | null>} null if the user cancels
 */
export async function replaceDialog(file, { options: given, report }, how) {
  const puts = report.otherReadings;
  const options = puts.length ? given : { ...given, replace: "true" };
  const lines = puts.length
    ? await revertPlan(puts, report)
    : sourcePlan(options.source || file.name, await send(file, options, how));
  how.signal.throwIfAborted();
  const fields = [...lines, "The History page can undo each step."].map((text) => h("p", {}, text));
  return (await formDialog("Replace what was stored before?", { fields, submit: "Replace", onSubmit() {} }))
    ? { puts, options }
    : null;
}
