/** Alert rules in everyday words. The types are messages of alerts.proto, which omit empty fields. */

import { capital } from "../common/notices.js";
import { counted, h, unit } from "../common/words.js";

/** @typedef {Record<string, any>} Rule an AlertRule */
/** @typedef {Record<string, any>} Definition an AlertDefinition */

/** @type {Record<string, {sign: string, text: string}>} */
export const COMPARISONS = {
  GT: { sign: ">", text: "above" },
  GE: { sign: ">=", text: "at least" },
  LT: { sign: "<", text: "below" },
  LE: { sign: "<=", text: "at most" },
};

/** @type {Record<string, string>} */
const STATE_TESTS = { silent: "No reports", suspect: "A suspect sensor", undelivered: "A failure" };

/** @type {(seconds: number) => string} Not rounded. */
export function duration(seconds) {
  if (seconds > 86400 && seconds % 86400 === 0) return counted(seconds / 86400, "day");
  if (seconds % 3600 === 0) return counted(seconds / 3600, "hour");
  return seconds % 60 ? counted(seconds, "second") : counted(seconds / 60, "minute");
}

/** @type {(rule: Rule) => string} Such as "Precipitation above 30 mm within 1 hour". */
export function conditionText({ when, forS, terms = {} }) {
  const test = terms.comparison
    ? [
        capital(terms.label.replaceAll("_", " ")),
        COMPARISONS[terms.comparison].text,
        terms.threshold.replace(/^-/, "−"),
        unit(terms.unit),
      ]
    : [STATE_TESTS[when] ?? when];
  return [
    ...test,
    terms.windowS && `within ${duration(Number(terms.windowS))}`,
    forS && `for ${duration(Number(forS))}`,
  ]
    .filter(Boolean)
    .join(" ");
}

/** @type {(rule: Rule) => string} */
export function placeText({ when, definition, terms = {} }) {
  if (when === "undelivered") return "of any delivery";
  const { networks, stations, groups } = definition ?? terms;
  const named = [
    stations && `at ${stations.join(", ")}`,
    networks && `in ${networks.join(", ")}`,
    groups && `at stations with ${groups.join(", ")}`,
  ]
    .filter(Boolean)
    .join(" ");
  return named || (definition || terms.selectsAll ? "at any of your stations" : "at selected stations");
}

/** @type {(rule: Rule) => string} */
export const destinationText = ({ destinations = [] }) =>
  destinations.map((/** @type {{name: string}} */ { name }) => name).join(", ");

/** @type {(station: {network: string, station: string, name?: string}) => HTMLElement} */
export const stationLink = ({ network, station, name }) =>
  h(
    "a",
    { href: `#/station?${new URLSearchParams({ station: `${network}/${station}` })}` },
    `${network}/${station}`,
    name && ` (${name})`,
  );
