/** The node's clock, by which the pages judge ages: that of a viewer may be wrong. */

import { fetched } from "./ask.js";

let offset = 0;

/** Milliseconds since 1970; by the viewer's clock until the first `fetchDated` returns. */
export const now = () => Date.now() + offset;

/**
 * As `fetched`, and sets the clock by the response's date.
 * @type {(path: string, params: import("./ask.js").Params, signal?: AbortSignal) => Promise<Response>}
 */
export async function fetchDated(path, params, signal) {
  const response = await fetched(path, params, signal);
  const date = Date.parse(response.headers.get("date") ?? "");
  if (Number.isFinite(date)) offset = date - Date.now();
  return response;
}
