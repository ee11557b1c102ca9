/** The History page: past uploads, deletions and edits, newest first, each with Undo. */

import { titleOf } from "../common/site.js";
import { MICROS, messages, periodOf } from "../common/edits.js";
import { whileLate } from "../common/late.js";
import { may, signedIn } from "../common/session.js";
import { summary } from "../station/history.js";
import { DAY, UTC, localDate, localTime, periodText, siteZone } from "../common/time.js";
import { mayUndo, undoDialog } from "../common/undo.js";
import { emptyState, errorMessage, note } from "../common/widgets.js";
import { counted, h } from "../common/words.js";

/** @typedef {import("../common/edits.js").Edit} Edit */
/** @typedef {Record<string, any>} Change a CommitInfo, whose numbers are strings and absent if 0, with its `edits` and whether it has `expired` */

const PAGE_COMMITS = 30;
const EDITS_MAX = 3;
const EDIT_KINDS = ["stations", "flag", "adjust", "approve"];
const ROW_KINDS = ["put", "delete", "replace", "shift"];

/** The source of the commits that correct sensors. */
const SENSORS = "sensors";

/** @type {Record<string, string>} By kind; the source follows. */
const TITLES = {
  put: "Uploaded",
  delete: "Deleted observations",
  replace: "Replaced earlier values by",
  copy: "Copied from a partner",
  stations: "Edited stations",
  flag: "Changed flags",
  adjust: "Changed adjustments",
  shift: "Corrected a clock",
  approve: "Approved a period",
  object: "Changed the stored file",
  repair: "Dropped lost data",
  rename: "Renamed a network",
  restore: "Restored a backup, or recovered the store",
};

const zone = siteZone();
const withFeeds = h("input", { type: "checkbox", onchange: () => whileLate(list, load()) });
const list = h("ol", { className: "entries" });
const end = h("div", { role: "status" });

/** @type {Change[]} */
let changes = [];
/** @type {Map<string, string>} What the undos of this visit did. */
const outcomes = new Map();
let requests = new AbortController();

/** @type {(change: Change) => string} */
const idOf = ({ commit, putId = "" }) => `change-${commit}${putId}`;

/** @type {(change: Change) => string} */
const origin = ({ timeUs, principal }) =>
  `${localTime(Math.floor(timeUs / MICROS), zone)}${principal ? ` by ${principal}` : ""}`;

/** @type {(change: Change) => string} */
function title({ kind, source = "", reverts = "", edits }) {
  if (kind === "revert") return revertTitle(reverts);
  if (kind === "replace" && source === SENSORS) return "Corrected a sensor";
  if (kind === "stations" && source) return `Uploaded the list of stations ${source}`;
  if (edits[0]?.estimate) return "Entered an estimate";
  return `${TITLES[kind] ?? "Changed the data"} ${source}`.trim();
}

/** @type {(reverts: string) => string} */
function revertTitle(reverts) {
  if (reverts.startsWith("source ")) return reverts.replace("source", "Undid all uploads of");
  const withdrawn = changes.flatMap(({ edits }) => edits).find(({ id }) => reverts === `edit ${id}`);
  if (withdrawn) return `Withdrew “${editText(withdrawn)}”`;
  const undone = changes.findLast(({ commit, putId }) => [`commit ${commit}`, `put ${putId}`].includes(reverts));
  return undone
    ? `Undid “${subject(undone)}” of ${localTime(Math.floor(undone.timeUs / MICROS), zone)}`
    : "Undid an earlier change";
}

/** @type {(edit: Edit) => string} */
const editText = (edit) => `${edit.station}: ${summary(edit)}`;

/** @type {(change: Change) => string} Names a change where its details are not shown. */
function subject(change) {
  const [first, ...others] = change.edits;
  if (!first || first.withdraw) return title(change);
  return `${editText(first)}${others.length ? `, and ${counted(others.length, "more edit")}` : ""}`;
}

/** @type {(network: string, id: string) => HTMLElement} */
const stationLink = (network, id) =>
  h("a", { href: `#/station?${new URLSearchParams({ station: `${network}/${id}` })}` }, id);

/** @type {(edit: Edit) => HTMLElement} */
function editLine(edit) {
  const reason = edit.reason && ` · “${edit.reason}”`;
  if (edit.withdraw) return h("p", {}, "Withdrew an earlier edit", reason);
  const period = periodOf(/** @type {import("../common/edits.js").Bounds} */ (edit));
  return h(
    "p",
    {},
    stationLink(edit.network, edit.station),
    `: ${summary(edit)}`,
    [period.from, period.to].some(Number.isFinite) && ` · ${periodText(period, zone)}`,
    reason,
  );
}

/** @type {(change: Change) => string} The times of its rows; empty if they are unknown. */
function rowsPeriod({ fromUs, toUs, wholeDays }) {
  if (!fromUs && !toUs) return "";
  const period = periodOf({ fromUs, toUs });
  if (!wholeDays) return period.from === period.to ? localTime(period.from, zone) : periodText(period, zone);
  const [first, last] = [period.from, period.to].map((time) => localDate(time, UTC));
  return period.to - period.from < DAY ? `On ${first} (UTC)` : `${first} to ${last} (UTC days)`;
}

/** @type {(change: Change) => HTMLElement | false} Its stations and period. */
function extent(change) {
  const { networks = [], stations = [], hasMoreStations } = change;
  const names = stations.flatMap((/** @type {string} */ id, /** @type {number} */ i) => [
    i > 0 && ", ",
    networks.length === 1 ? stationLink(networks[0], id) : id,
  ]);
  const period = rowsPeriod(change);
  return (
    Boolean(names.length || period) &&
    h("p", {}, names, hasMoreStations && " and other stations", names.length > 0 && period && " · ", period)
  );
}

/** @type {(sensor: {title: string, formerMeaning?: string, meaning: string}) => HTMLElement} */
const sensorLine = ({ title: name, formerMeaning, meaning }) =>
  h("p", {}, `${name}: ${formerMeaning ? `was “${formerMeaning}”, ` : ""}is now “${meaning}”`);

/** @type {(change: Change) => (HTMLElement | false)[]} */
function details(change) {
  const { kind, edits, sensors = [], stored, corrected, unchanged, rejected, deleted } = change;
  const more = edits.length - EDITS_MAX;
  if (edits.length)
    return [...edits.slice(0, EDITS_MAX).map(editLine), more > 0 && h("p", {}, `and ${counted(more, "more edit")}`)];
  if (kind === "revert") return [];
  const noun = EDIT_KINDS.includes(kind) ? "line" : "row";
  const counts = Object.entries({ added: stored, corrected, unchanged, rejected, removed: deleted })
    .filter(([, n]) => n)
    .map(([verb, n]) => `${counted(n, noun)} ${verb}`);
  return [extent(change), ...sensors.map(sensorLine), counts.length > 0 && h("p", {}, counts.join(", "))];
}

/** @type {(change: Change) => string} Empty if it can be undone, as far as the list shows. */
function obstacle({ kind, revertedBy, edits, expired }) {
  const undoing = changes.find(({ commit }) => commit === revertedBy);
  if (undoing) return `${undoing.kind === "shift" ? "Moved with its rows" : "Undone"} ${origin(undoing)}`;
  if (revertedBy || (edits.length && edits.every((/** @type {Edit} */ edit) => edit.withdrawnBy))) return "Undone";
  if (ROW_KINDS.includes(kind)) return expired ? "Too old to undo" : "";
  return kind === "revert" || EDIT_KINDS.includes(kind) ? "" : "Cannot be undone";
}

/** @type {(change: Change) => HTMLElement} */
function entry(change) {
  const { commit, putId, edits } = change;
  /** @type {string[]} */
  const networks = change.networks ?? [];
  const id = idOf(change);
  const state = obstacle(change);
  const status = h("div", { role: "status" }, state && outcomes.get(id));
  const button = h("button", { type: "button", ariaLabel: `Undo: ${title(change)}`, onclick: undo }, "Undo…");
  async function undo() {
    button.disabled = true;
    try {
      const outcome = await undoDialog(`${subject(change)}, ${origin(change)}`, { commit, putId });
      outcomes.set(id, outcome);
      if (outcome) await whileLate(list, load({ downTo: Number(commit) }));
    } catch (failure) {
      status.replaceChildren(errorMessage(failure));
    }
    button.disabled = false;
    document.getElementById(id)?.focus();
  }
  const isAllowed = mayUndo() && networks.every((network) => mayUndo(network)) && (!edits.length || may("curate"));
  return h(
    "li",
    { id, tabIndex: -1 },
    h(
      "div",
      {},
      h(state.startsWith("Undone") ? "s" : "strong", {}, title(change)),
      details(change),
      h(
        "p",
        { className: "fine" },
        origin(change),
        networks.length > 0 && ` · ${networks.length > 5 ? counted(networks.length, "network") : networks.join(", ")}`,
      ),
      status,
    ),
    state ? h("span", { className: "fine" }, state) : isAllowed && button,
  );
}

/** @type {(lastCommit: number, signal: AbortSignal) => Promise<{found: Change[], next: number, isCut: boolean}>} */
async function readPage(lastCommit, signal) {
  const [page] = await messages(
    "ObservationService/Commits",
    { lastCommit, limit: PAGE_COMMITS, skipFeeds: !withFeeds.checked },
    signal,
  );
  /** @type {Change[]} */
  const listed = (page.commits ?? []).filter((/** @type {Change} */ { sideEffect }) => !sideEffect);
  const commits = listed
    .filter(({ kind, putId }) => (EDIT_KINDS.includes(kind) || kind === "shift") && !putId)
    .map(({ commit }) => commit);
  const edits = commits.length
    ? (await messages("StationService/ListEdits", { commits, withdrawn: true }, signal)).flatMap(
        (part) => part.edits ?? [],
      )
    : [];
  const found = listed.map((change) => ({
    ...change,
    edits: edits.filter(({ stamp }) => stamp.commit === change.commit),
    expired: Number(change.commit) <= Number(page.expiredUpTo ?? 0),
  }));
  return { found, next: Number(page.nextCommit ?? 0), isCut: Number(page.recordedFrom) > 1 };
}

/** @param {{from?: number, downTo?: number}} [range] `from` continues the list; `downTo` is a commit that it must reach */
async function load({ from = 0, downTo = Infinity } = {}) {
  requests.abort();
  const { signal } = (requests = new AbortController());
  end.replaceChildren(note("Loading…"));
  if (!from) changes = [];
  try {
    const { found, next, isCut } = await readPage(from, signal);
    changes.push(...found);
    if (next >= downTo) return await load({ from: next, downTo });
    const last = isCut
      ? "Earlier changes are no longer recorded."
      : changes.length
        ? "There are no earlier changes."
        : "Nothing has been uploaded or edited yet.";
    end.replaceChildren(
      next ? h("button", { type: "button", onclick: () => load({ from: next }) }, "Show older changes") : note(last),
    );
  } catch (failure) {
    if (signal.aborted) return;
    end.replaceChildren(
      errorMessage(failure),
      h("button", { type: "button", onclick: () => load({ from }) }, "Try again"),
    );
  }
  list.replaceChildren(...changes.map(entry));
}

/** @param {HTMLElement} page */
export async function show(page) {
  document.title = titleOf("History");
  if (!(await signedIn).principal && !may("admin"))
    return page.replaceChildren(h("h1", {}, "History"), emptyState("Sign in to see who changed what."));
  outcomes.clear();
  list.replaceChildren();
  page.replaceChildren(
    h(
      "div",
      { className: "titled" },
      h("h1", {}, "History"),
      h("label", { className: "check" }, withFeeds, "Include consoles and feeds"),
    ),
    note(`Uploads, deletions and edits, newest first. Times are in the site's time zone, ${zone.label}.`),
    list,
    end,
  );
  await load();
}

export const hide = () => requests.abort();
