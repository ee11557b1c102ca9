/** The year's rain so far against its normal. */

import { now } from "../common/clock.js";
import { latestReport } from "../common/range.js";
import { ANY_MISSING, isPrecipitation, records } from "../common/statistics.js";
import { addDays, localDate, normalYears, parseTime, DAY } from "../common/time.js";
import { isEnglish } from "../common/units.js";
import { quantity } from "../common/widgets.js";
import { counted } from "../common/words.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../common/time.js").Zone} Zone */

/** @type {(station: Station, zone: Zone) => string} The last finished day on which it may have reported. */
const lastDay = (station, zone) =>
  [localDate(latestReport(station), zone), addDays(localDate(now() / 1000, zone), -1)].sort()[0];

/** @type {(station: Station, zone: Zone) => string[][]} What holds the place of `seasonTiles`. */
export const awaitedSeason = (station, zone) =>
  station.variables.some(isPrecipitation) ? [[`Rain in ${lastDay(station, zone).slice(0, 4)}`, "…", "", "season"]] : [];

/**
 * One tile, or none for a station without a gauge.
 * @type {(station: Station, zone: Zone, units: string, get: import("./find.js").Get) => Promise<string[][]>}
 */
export async function seasonTiles(station, zone, units, get) {
  const [[label] = []] = awaitedSeason(station, zone);
  if (!label) return [];
  const last = lastDay(station, zone);
  const [from, to] = [`${last.slice(0, 4)}-01-01`, addDays(last, 1)];
  const years = station.basePeriod;
  const params = {
    station: station.key,
    index: "RR",
    every: "all",
    "max-missing": ANY_MISSING,
    from,
    to,
    zone: zone.id,
    units,
    partial: "deny",
  };
  const [row] = records(
    await get("indices.json", years ? { ...params, "base-period": years, departure: "true" } : params),
  );
  if (row?.RR == null) return [[label, "–", "no complete day", "season"]];
  const unit = isEnglish(units) ? "[in_i]" : "mm";
  const missing = Math.round(((1 - row.coverage) * (parseTime(to) - parseTime(from))) / DAY);
  const details = [
    `to ${last}`,
    missing > 0 && `${counted(missing, "day")} missing`,
    row.RR_normal == null ? "no normal" : `normal ${quantity(row.RR_normal, unit)} (${normalYears(row.basis)})`,
  ];
  return [[label, quantity(row.RR, unit), details.filter(Boolean).join(", "), "season"]];
}
