/** The request for the overview, which the map and the Stations page share. */

import { ask } from "./ask.js";

/**
 * The overview of all clusters, or of this one if that is refused, as it is when the peers have too many stations.
 * @type {(params: import("./ask.js").Params, signal?: AbortSignal) => Promise<any>}
 */
export const askOverview = (params, signal) => ask("overview.json", { ...params, scope: "all" }, signal).catch((failure) => {
  if (failure.status !== 413) throw failure;
  return ask("overview.json", params, signal);
});
