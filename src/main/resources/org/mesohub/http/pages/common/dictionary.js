/** The node's dictionary of variables and table of notices, which it fills in when it serves this file. */

const { labels, symbols, systems, conversions, codes } = JSON.parse("$DICTIONARY");

/** @type {Map<string, string>} Everyday labels by the id of the variable. */
export const LABELS = new Map(Object.entries(labels));

/** @type {Map<string, string>} Symbols by UCUM code, where they differ. */
export const SYMBOLS = new Map(Object.entries(symbols));

/** @type {Record<string, {units: Record<string, string>, request: string}>} By unit system: each variable's unit, and how to request these. */
export const SYSTEMS = systems;

/** @type {Record<string, Record<string, number[]>>} The factor and the offset, by the UCUM codes of the source and of the target. */
export const CONVERSIONS = conversions;

/** @type {Map<string, string[]>} The pattern and the remedy of a notice, by its code. */
export const CODES = new Map(Object.entries(codes));
