/** URLs of downloads. They are safe within single quotes in a shell, Python and R, and fail rather than lack a cluster. */

import { url } from "./ask.js";

/** @type {(text: string) => string} */
const encode = (text) => encodeURI(text).replace(/[#&+']/g, (character) => `%${character.charCodeAt(0).toString(16)}`);

/** @type {(text: string) => string} */
const quote = (text) => `"${text.replace(/["\\]/g, "\\$&")}"`;

/** @type {(column: string, values: string[]) => string} */
function oneOf(column, values) {
  const distinct = [...new Set(values)];
  if (distinct.length === 1) return `${column}=${quote(distinct[0])}`;
  return `${column}=~${quote(distinct.map((value) => value.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")).join("|"))}`;
}

/**
 * An ERDDAP table. It selects networks and ids separately, so it has every combination of them.
 * @param {string} format
 * @param {{network: string, id: string}[]} stations an empty id stands for a whole network
 * @param {string[]} columns none for all
 * @param {string[]} constraints
 */
export function tableUrl(format, stations, columns, constraints) {
  const ids = stations.every(({ id }) => id)
    ? [
        oneOf(
          "station",
          stations.map(({ id }) => id),
        ),
      ]
    : [];
  const parts = [
    columns.join(),
    oneOf(
      "network",
      stations.map(({ network }) => network),
    ),
    ...ids,
    ...constraints,
    ".partial=deny",
  ];
  const type = { csv: "csvp", ndjson: "jsonlKVP" }[format] ?? format;
  return `${url(`erddap/tabledap/observations.${type}`)}?${parts.map(encode).join("&")}`;
}

/** @type {(stations: {key: string, network: string, id: string}[]) => Record<string, string>} Selects stations, or one whole network. */
export const selectionParams = (stations) =>
  stations[0].id
    ? { network: "", station: stations.map(({ key }) => key).join() }
    : { network: stations[0].network, station: "" };

/** @type {(path: string, params: Record<string, string>) => string} */
export function fileUrl(path, params) {
  const query = Object.entries({ ...params, partial: "deny" })
    .filter(([, value]) => value)
    .map(([name, value]) => `${name}=${encode(value)}`);
  return `${url(path)}?${query.join("&")}`;
}

/** @type {(format: string, params: Record<string, string>) => string} */
export const statisticsUrl = (format, params) => fileUrl(`stats.${format}`, params);
