// Reads the responses of bench/archive.sh as rows of keys and values, and compares them.

/** @typedef {(text: string) => unknown[][]} Reader */

/**
 * @typedef {object} Comparison
 * @property {number} keys number of leading columns that identify a row
 * @property {((stored: number) => number)[]} values conversion of each further column of the SQL to Mesohub's unit
 * @property {Reader} [read] of Mesohub's response; by default CSV without a heading
 */

/** Mesohub rounds a converted value to four decimals. */
const TOLERANCE = 0.00006;

/** @param {string} text */
const csv = (text) => text.replaceAll('"', "").split("\n").filter(Boolean).map((line) => line.split(","));

/**
 * Some columns of CSV with a heading.
 * @param {...string} names
 * @returns {Reader}
 */
export const columns = (...names) => (text) => {
  const [heading = [], ...lines] = csv(text);
  const picks = names.map((name) => heading.indexOf(name));
  return lines.map((cells) => picks.map((pick) => cells[pick]));
};

/**
 * A response of the Mesonet API.
 * @param {string} variable
 * @param {(values: any, times: string[]) => unknown[][]} rows those of a station's sensor that is not derived, without its id
 * @returns {Reader}
 */
export const mesonetRows = (variable, rows) => (text) =>
  (JSON.parse(text).STATION ?? []).flatMap((/** @type {any} */ station) => {
    const sensors = station.SENSOR_VARIABLES?.[variable] ?? {};
    const all = station.STATISTICS ?? station.OBSERVATIONS;
    const values = all?.[Object.keys(sensors).find((key) => !sensors[key].derived_from) ?? variable];
    return values ? rows(values, all.date_time).map((row) => [station.STID, ...row]) : [];
  });

/**
 * Station, time and value from CoverageJSON.
 * @param {string} variable
 * @returns {Reader}
 */
export const coverageRows = (variable) => (text) =>
  (text ? JSON.parse(text).coverages : []).flatMap((/** @type {any} */ coverage) =>
    coverage.domain.axes.t.values.map((/** @type {string} */ time, /** @type {number} */ i) => [
      coverage["mesohub:location"].split(":")[1],
      time,
      coverage.ranges[variable]?.values[i],
    ]),
  );

/** One spelling of a key: times are written in full, months and hours as numbers. */
function canonical(/** @type {unknown} */ cell) {
  const text = String(cell);
  if (/^\d\d(:00)?$/.test(text)) return String(Number.parseInt(text));
  if (!/^\d{4}(-\d\d|$)/.test(text)) return text;
  const time = text.replace("T", " ").replace("Z", "");
  return time + "0000-01-01 00:00:00".slice(time.length);
}

/**
 * A response as sorted rows, with values in Mesohub's units. Rows without any value are left out.
 * @param {string} system
 * @param {string} text
 * @param {Comparison} comparison
 */
export function table(system, text, { keys, values: conversions, read = csv }) {
  const own = system === "mesohub";
  return (own ? read : csv)(text)
    .map((cells) => ({
      key: cells.slice(0, keys).map(canonical).join(),
      values: conversions.map((convert, i) => (own ? Number : convert)(Number.parseFloat(String(cells[keys + i])))),
    }))
    .filter(({ values }) => values.some(Number.isFinite))
    .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)));
}

/**
 * The first row in which two tables differ, if any.
 * @param {ReturnType<typeof table>} expected
 * @param {ReturnType<typeof table>} actual
 */
export function difference(expected, actual) {
  for (let row = 0; row < Math.max(expected.length, actual.length); row++) {
    const [a, b] = [expected[row], actual[row]];
    if (a?.key !== b?.key || !a.values.every((value, i) => Object.is(value, b.values[i]) || Math.abs(value - b.values[i]) <= TOLERANCE)) {
      return [b, a].map((one) => (one ? `${one.key},${one.values}` : "no row")).join(" instead of ");
    }
  }
  return undefined;
}
