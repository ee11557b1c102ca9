/** The node's clock, by which the pages judge ages: that of a viewer may be wrong. */

let offset = 0;

/** Milliseconds since 1970; by the viewer's clock until `setClock` is called. */
export const now = () => Date.now() + offset;

/**
 * Adopts the date of a response, if it has one, as those of `pages/field` and `pages/stations` do.
 * @param {Response} response
 * @returns {Response} the same
 */
export function setClock(response) {
  const date = Date.parse(response.headers.get("date") ?? "");
  if (Number.isFinite(date)) offset = date - Date.now();
  return response;
}
