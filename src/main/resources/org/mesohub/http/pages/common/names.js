/** The names of the stations of a view. */

/** @typedef {import("./search.js").Station} Station */

/** @type {(station: Station, all: Station[]) => string} Its name, made unique among the stations. */
export function nameOf(station, all) {
  const short = (/** @type {Station} */ { name, id }) => name || id;
  const isShared = all.some((other) => other.key !== station.key && short(other) === short(station));
  return isShared ? `${station.name} ${station.key}`.trim() : short(station);
}
