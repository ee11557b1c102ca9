/** The address of the Charts page. */

import { USUAL } from "../begin.js";
import { UTC, parseLocal } from "../common/time.js";

const PARAMETERS = [
  "stations",
  "variable",
  "sensor",
  "base",
  "cap",
  "hours",
  "from",
  "to",
  "time",
  "zone",
  "mark",
  "neighbours",
];

export const STATIONS_MAX = 8;

/** @type {(state: Record<string, string>) => string} */
export function chartsAddress(state) {
  const named = PARAMETERS.filter(
    (name) => state[name] && state[name] !== /** @type {Record<string, string>} */ (USUAL)[name],
  );
  return `#/charts?${new URLSearchParams(named.map((name) => [name, state[name]]))}`.replace(
    /%2F|%2C|%3A/g,
    decodeURIComponent,
  );
}

/** @type {(stations: {key: string}[]) => string} */
export const keyList = (stations) => [...new Set(stations.map(({ key }) => key))].join();

/** @type {(stations: import("../common/search.js").Station[], state: Record<string, string>) => string} The map's variable is kept only if it is stored. */
export const chartsOf = (stations, state) =>
  chartsAddress({
    ...state,
    stations: keyList(stations),
    variable: stations.some(({ variables }) => variables.includes(state.variable)) ? state.variable : "",
  });

/** @type {(list?: string) => string[]} The keys or bare ids of a list. The id in a key may contain commas. */
export const keysIn = (list = "") => [
  ...new Set(list.split(list.includes("/") ? /,(?=[^,]*\/)/ : ",").filter(Boolean)),
];

/** @type {(mark?: string) => import("../common/range.js").Range | undefined} `FROM/TO`; without `TO` the period is open. */
export function markedPeriod(mark = "") {
  const [from, to = Infinity] = mark
    .split("/")
    .filter(Boolean)
    .map((text) => parseLocal(text.replace(/\.\d+/, ""), UTC));
  return from <= to ? { from, to } : undefined;
}
