/** The request for the overview, which the map and the Stations page share. */

import { ask } from "./ask.js";
import { capital, noticeText } from "./notices.js";

/**
 * The overview of all clusters, or of this one if that is refused, as it is when the peers have too many stations.
 * @type {(params: import("./ask.js").Params, signal?: AbortSignal) => Promise<any>}
 */
export const askOverview = (params, signal) =>
  ask("overview.json", { ...params, scope: "all" }, signal)
    .catch((failure) => {
      if (failure.status !== 413) throw failure;
      return ask("overview.json", params, signal);
    })
    .then((overview) => withFindingsIn(overview, String(params.units || "metric")));

/** @type {(overview: any, units: string) => any} Words the events, which are the last of a station's findings, in the reader's units. */
export function withFindingsIn(overview, units) {
  for (const { findings, events = [] } of overview.stations) {
    for (const event of events) event.text = capital(noticeText(event.notice ?? event.text, { units }));
    findings?.splice(
      findings.length - events.length,
      events.length,
      ...events.map((/** @type {{text: string}} */ { text }) => text),
    );
  }
  return overview;
}
