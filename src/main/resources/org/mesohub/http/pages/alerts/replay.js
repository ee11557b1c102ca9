/** Shows how often a draft of a rule would have fired. */

import { stationLink } from "./words.js";
import { reserved } from "../common/late.js";
import { sentence } from "../common/notices.js";
import { localTime, namedZone, siteZone } from "../common/time.js";
import { note } from "../common/widgets.js";
import { counted, h, number, unit } from "../common/words.js";
import { call } from "../common/write.js";

const DEBOUNCE_MS = 350;

/** @type {(one: any) => HTMLElement} */
function caseItem(one) {
  const zone = (one.zone && namedZone(one.zone)) || siteZone();
  const value = Number.isFinite(Number(one.value)) ? `${number(Number(one.value))} ${unit(one.unit ?? "")}` : one.value;
  const link = Object.assign(stationLink(one), { target: "_blank" }); // the form stays
  return h(
    "li",
    {},
    link,
    `: ${value ? `${value} at` : "silent after"} ${localTime(Math.floor(one.timeUs / 1e6), zone)} ${zone.label}`,
  );
}

/** @type {(replay: any) => (HTMLElement | false)[]} */
function outcome({
  times = 0,
  firingStations,
  selectedStations = 0,
  testedStations = 0,
  latest = [],
  notes = [],
  warnings = [],
}) {
  const tested = counted(testedStations, "station");
  const found = times
    ? `Would have fired ${counted(times, "time")} in the last 30 days, at ${firingStations} of ${tested}.`
    : `Would not have fired in the last 30 days at the ${tested} tested.`;
  const untested =
    selectedStations > testedStations
      ? ` ${counted(selectedStations - testedStations, "more station")} could not be tested.`
      : "";
  return [
    h("b", {}, testedStations ? found + untested : "How often it would have fired is unknown."),
    ...warnings.map((/** @type {string} */ text) => h("p", { className: "warning" }, sentence(text))),
    times > 0 &&
      h(
        "details",
        {},
        h("summary", {}, times > latest.length ? `Latest ${latest.length} cases` : "Cases"),
        h("ul", {}, latest.map(caseItem)),
      ),
    !selectedStations && note("No station with reports is selected."),
    ...notes.map((/** @type {string} */ text) => note(sentence(text))),
  ];
}

/** An element that follows the drafts given to `update`, one request at a time. Null is an incomplete draft. */
export function replayView() {
  const element = reserved(6, h("div", { className: "replay", role: "status" }));
  let wanted = "";
  let timer = 0;
  let running = Promise.resolve();

  /** @param {object} draft */
  async function load(draft) {
    const isWanted = () => element.isConnected && wanted === JSON.stringify(draft);
    if (!isWanted()) return;
    const shown = await call("AlertService/Replay", draft).then(outcome, (failure) => [
      h("p", { className: "bad" }, `The last 30 days could not be tested. ${sentence(failure)}`),
      h("button", { type: "button", onclick: () => start(draft) }, "Try again"),
    ]);
    if (isWanted()) element.replaceChildren(...shown.filter(Boolean));
  }

  /** @param {object | null} draft */
  function start(draft) {
    wanted = JSON.stringify(draft);
    clearTimeout(timer);
    element.replaceChildren(
      draft ? "Testing the last 30 days…" : "Complete the fields above to see how often it would have fired.",
    );
    if (draft)
      timer = window.setTimeout(() => {
        running = running.then(() => load(draft));
      }, DEBOUNCE_MS);
  }

  return { element, update: (/** @type {object | null} */ draft) => wanted === JSON.stringify(draft) || start(draft) };
}
