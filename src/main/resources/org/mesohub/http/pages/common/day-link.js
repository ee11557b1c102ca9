/** Finds a map that shows something of a day. */

import { Refused, ask } from "./ask.js";
import { records } from "./statistics.js";
import { HOUR, addDays, iso, parseTime } from "./time.js";

/** In order of preference. Every dataset has these columns. */
const VARIABLES = [
  "air_temperature",
  "wind_speed",
  "relative_humidity",
  "altimeter_setting",
  "lwe_thickness_of_precipitation_amount_1d",
];

/** @type {(date: string, columns: string[], rest: string) => Promise<Record<string, any>[]>} */
async function table(date, columns, rest) {
  try {
    return records(
      await ask(
        `erddap/tabledap/observations.json?${columns}&time>=${date}&time<${addDays(date, 1)}&.qc=remove&.partial=allow&${rest}`,
      ),
    );
  } catch (failure) {
    if (failure instanceof Refused && failure.status === 404) return [];
    throw failure;
  }
}

/**
 * The map's parameters for the hour with the most values; if no map has any, for a station that reported.
 * @param {string} date in UTC
 * @returns {Promise<Record<string, string>>}
 */
export async function mapOfDay(date) {
  const hours = await table(date, ["time", ...VARIABLES], 'latitude>=-90&orderByCount("time/1hour")');
  for (const column of VARIABLES) {
    const [busiest] = hours.filter((hour) => hour[column] > 0).sort((a, b) => b[column] - a[column]);
    if (busiest) return { variable: column.replace(/_1d$/, ""), time: iso(parseTime(busiest.time) + HOUR - 1) };
  }
  const [row] = await table(date, ["network", "station", "time"], 'orderByMax("time")');
  return row ? { station: `${row.network}/${row.station}`, time: row.time } : { time: `${date}T12:00Z` };
}
