/** Names, numbers and times as people read them, and the one way in which elements are made. */

import { LABELS, SYMBOLS } from "./dictionary.js";

export const unit = (code) => SYMBOLS.get(code) ?? code?.replace(/\bm2\b/, "m²");

/** Begins the variables of the sensors that are marked as private. */
export const PRIVATE_PREFIX = "private_";

/** @type {(id: string) => string} The everyday label of a variable or of its flags. */
export const variable = (id) => LABELS.get(id)
  ?? (id.startsWith(PRIVATE_PREFIX) ? LABELS.get(id.slice(PRIVATE_PREFIX.length))?.replace(/^.(?=[a-z])|^/, (c) => `Private ${c.toLowerCase()}`) : undefined)
  ?? (id.endsWith("_qc") ? `${variable(id.slice(0, -3))} flags` : id.replace(/^(channel|probe)(?=\d+_)/, "$& ").replaceAll("_", " ").replace(/^./, (c) => c.toUpperCase()));

/** The labels of the variables that lists offer first. */
export const VARIABLES = Object.fromEntries([
  "air_temperature", "dew_point_temperature", "relative_humidity", "wind_speed", "wind_speed_of_gust",
  "air_pressure_at_mean_sea_level", "altimeter_setting", "surface_air_pressure", "lwe_thickness_of_precipitation_amount",
  "surface_downwelling_shortwave_flux_in_air", "visibility_in_air", "soil_temperature",
].map((id) => [id, variable(id)]));

/** @type {(id: string) => number} Sorts the variables that lists offer first before the others. */
export const variableRank = (id) => [...Object.keys(VARIABLES), id].indexOf(id);

export const COMPASS = ["N", "NNE", "NE", "ENE", "E", "ESE", "SE", "SSE", "S", "SSW", "SW", "WSW", "W", "WNW", "NW", "NNW"];
export const SECTOR_DEGREES = 360 / COMPASS.length;

/** "24 h" for 86400; empty for an instant. */
export const interval = (seconds) => (!seconds ? "" : seconds % 3600 ? `${seconds / 60} min` : seconds > 86400 && seconds % 86400 === 0 ? `${seconds / 86400} d` : `${seconds / 3600} h`);

/** @type {(metres: string | number) => string} A height, or a depth if it is negative. */
export const levelText = (metres) => (Number(metres) < 0 ? `${String(metres).slice(1)} m deep` : `at ${metres} m`);

// Not by Intl: browsers take 50 ms to make the first NumberFormat.
const grouped = (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ",");
export const count = (value) => grouped(String(Math.round(value)));
/** @type {(n: number | string, noun: string) => string} */
export const counted = (n, noun) => `${count(Number(n))} ${noun}${Number(n) === 1 ? "" : "s"}`;

/** Smaller values are residues of floating-point arithmetic. */
const NEGLIGIBLE = 1e-12;

/** The node's code for a trace of precipitation or snow, and the units in which it occurs. */
export const TRACE = 0.0001;
const DEPTHS = ["mm", "cm", "[in_i]"];

/** Rounds half away from zero. A value that would become 0 keeps its first significant digit, and 1013 has no separator. */
function rounded(value, decimals) {
  if (value === null || value === undefined || Number.isNaN(value)) return "–";
  const size = Math.abs(value);
  if (size < NEGLIGIBLE) return "0";
  const digits = Math.round(size * 10 ** decimals) ? decimals : -Math.floor(Math.log10(size));
  const [whole, part = ""] = (Math.round(size * 10 ** digits) / 10 ** digits).toFixed(digits).split(".");
  return `${value < 0 ? "−" : ""}${whole.length > 4 ? grouped(whole) : whole}${`.${part}`.replace(/\.?0*$/, "")}`;
}

/** At most two decimals, but two significant digits, so that only 0 reads "0". */
export function number(value) {
  const size = Math.abs(value);
  return rounded(value, size >= NEGLIGIBLE && size < 0.1 ? 1 - Math.floor(Math.log10(size)) : 2);
}

/**
 * A measurement without its unit: "T" for a trace, and "0" only for 0.
 * @param {number | null | undefined} value
 * @param {string} code UCUM code of its unit
 * @param {number} [decimals] by default one, or two for inches
 */
export const reading = (value, code, decimals = code.startsWith("[in_i") ? 2 : 1) => (value === TRACE && DEPTHS.includes(code) ? "T" : rounded(value, decimals));

export function bytes(value) {
  if (value < 0) return "–";
  const names = ["B", "kB", "MB", "GB", "TB", "PB"];
  let at = 0;
  for (; value >= 1000 && at < names.length - 1; at++) value /= 1000;
  return `${value < 10 && at ? value.toFixed(1) : Math.round(value)} ${names[at]}`;
}

/** A span as its one or two largest parts. */
export function span(seconds) {
  if (seconds < 0) return "–";
  const parts = [["y", 31557600], ["d", 86400], ["h", 3600], ["min", 60], ["s", 1]];
  const at = parts.findIndex(([, length]) => seconds >= length);
  if (at < 0) return "0 s";
  const [name, length] = parts[at];
  const rest = parts[at + 1];
  const more = rest && seconds < 10 * length ? Math.floor((seconds % length) / rest[1]) : 0;
  return `${Math.floor(seconds / length)} ${name}${more ? ` ${more} ${rest[0]}` : ""}`;
}

/** 2018-03-16 22:30 of seconds since 1970. */
export const utc = (seconds) => new Date(seconds * 1000).toISOString().slice(0, 16).replace("T", " ");

/** An element: properties are set as such, those with a dash or of SVG as attributes. */
export function h(name, properties = {}, ...children) {
  const svg = ["svg", "rect", "text", "g", "title", "path", "circle"].includes(name);
  const made = svg ? document.createElementNS("http://www.w3.org/2000/svg", name) : document.createElement(name);
  for (const [key, value] of Object.entries(properties)) {
    if (value === null || value === undefined || value === false) continue;
    if (svg || key.includes("-") || key === "role" || key === "colspan") made.setAttribute(key, value === true ? "" : value);
    else made[key] = value;
  }
  made.append(...children.flat().filter((child) => child !== null && child !== undefined && child !== false));
  return made;
}
