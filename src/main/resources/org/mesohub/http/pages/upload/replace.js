/** Replaces earlier uploads by a file, after saying what that removes. */

import { formDialog } from "../common/form.js";
import { argumentOf, capital, noticeText, sentence } from "../common/notices.js";
import { plan, revert } from "../common/undo.js";
import { send } from "./request.js";
import { known } from "./stations.js";
import { counted, h } from "../common/words.js";

/** @typedef {import("./request.js").Report} Report */
/** @typedef {import("./request.js").Options} Options */
/**
 * @typedef {object} Replacement
 * @property {string[]} puts to revert first
 * @property {Options} options of the upload
 * @property {import("./stations.js").Known[]} zoned the file's stations that may lose their time zone with the reverted rows
 */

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
function sourcePlan(source, { error, preview, notes }) {
  if (error) throw new Error(noticeText(preview.notice ?? error));
  const planned = notes.find(({ code }) => code === "replacement_planned");
  if (!planned)
    throw new Error(
      `Nothing from a file named “${source}” is stored. Press Store, or undo another upload on the History page.`,
    );
  const [deleted, changed] = ["deleted", "changed"].map((name) => argumentOf(planned, name).count ?? 0);
  return [
    `${counted(deleted, "row")} will be removed, and ${counted(changed, "row")} will lose values.`,
    "That includes values that a file of another name only repeated: upload such a file again afterwards.",
    ...notes.filter(({ code }) => code === "replacement_spares_others").map((note) => sentence(note)),
  ];
}

/**
 * Plans to replace the file's own uploads. If the node cannot tell which those are, it plans to replace all of that name.
 * @type {(file: File, given: Options, how: Parameters<typeof send>[2]) => Promise<{options: Options, lines: string[]}>}
 */
async function replacePlan(file, given, how) {
  const source = given.source || file.name;
  try {
    const options = { ...given, replace: "true" };
    const lines = sourcePlan(source, await send(file, options, how));
    return { options, lines: ["This file takes the place of its earlier uploads.", ...lines] };
  } catch (failure) {
    const { notice } = /** @type {import("../common/ask.js").Refused} */ (failure);
    if (notice?.code !== "replacement_unclear") throw failure;
    const options = { ...given, "replace-all": "true" };
    const lines = sourcePlan(source, await send(file, options, how));
    const doubt = `${capital(notice.statement ?? "")}. Replace removes those values too. If they are right, cancel.`;
    return { options, lines: [doubt, ...lines] };
  }
}

/**
 * Reverting the puts of another reading is preferred, because it has no limit on scattered rows. Throws if nothing can be replaced.
 * @param {File} file
 * @param {{options: Options, report: Report}} previewed
 * @param {{signal: AbortSignal, onProgress: (share: number) => void}} how
 * @returns {Promise<Replacement | null>} null if the user cancels
 */
export async function replaceDialog(file, { options: given, report }, how) {
  const puts = report.otherReadings;
  const { options, lines } = puts.length
    ? { options: given, lines: await revertPlan(puts, report) }
    : await replacePlan(file, given, how);
  const zoned = (await known(puts.length ? report.preview.stations : [], how.signal)).filter((one) => one.timeZone);
  how.signal.throwIfAborted();
  const fields = [...lines, "The History page can undo each step."].map((text) => h("p", {}, text));
  return (await formDialog("Replace what was stored before?", { fields, submit: "Replace", onSubmit() {} }))
    ? { puts, options, zoned }
    : null;
}
