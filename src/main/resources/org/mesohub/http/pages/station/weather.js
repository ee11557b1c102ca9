/** A station's present weather as tiles, for its page, its panel on the map and its embedded page. */

import { now } from "../common/clock.js";
import { latestReport } from "../common/range.js";
import {
  PRECIPITATION,
  columnLabel,
  companion,
  gapSeconds,
  mainColumn,
  numericRows,
  seriesParams,
} from "../common/series.js";
import { isPrecipitation } from "../common/statistics.js";
import { DAY, HOUR, UTC, localDate, localTime, namedZone, startOfDay } from "../common/time.js";
import { figures, note, quantity } from "../common/widgets.js";
import { COMPASS, SECTOR_DEGREES, span, variable } from "../common/words.js";
import { MARK_NAMES } from "../plot/marks.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../common/series.js").Series} Series */
/** @typedef {import("../common/series.js").Column} Column */
/** @typedef {import("../common/time.js").Zone} Zone */
/** @typedef {import("./summary.js").Health} Health */
/** @typedef {{reported: Series, derived: Series | null}} Latest The day up to a station's last report. */

/** These are defined only in heat or in cold, and are shown only then. */
const FELT = ["heat_index_of_air_temperature", "wind_chill_of_air_temperature"];

/** An airport reports these only in a gusty hour, so an earlier one is not shown. */
const GUSTS = ["wind_speed_of_gust", "peak_wind_speed"];

/** A tile for each group, with the first of its variables that the station has. */
const TILES = [
  ["air_temperature", "air_temperature_maximum"],
  ...FELT.map((id) => [id]),
  ["relative_humidity"],
  ["dew_point_temperature"],
  ["wind_speed"],
  GUSTS,
  ["air_pressure_at_mean_sea_level", "altimeter_setting", "surface_air_pressure"],
];

const DERIVED = ["relative_humidity", "dew_point_temperature", ...FELT];

/** @type {(station: Station, units: string, get: import("./find.js").Get) => Promise<Latest>} */
export async function latestOf(station, units, get) {
  const last = latestReport(station);
  const params = seriesParams(station, { from: last - DAY, to: last }, units);
  const ids = DERIVED.filter((id) => station.derived?.includes(id));
  const [reported, derived] = await Promise.all([
    get("pages/series", params),
    ids.length ? get("pages/series", { ...params, derived: ids.join() }) : null,
  ]);
  return { reported, derived };
}

/** @param {number} time */
export function ageText(time) {
  const age = now() / 1000 - time;
  if (age < -60) return "dated in the future";
  return age < 60 ? "just now" : `${span(age - (age % 60))} ago`;
}

/** @type {(series: Series, column: Column, row: number) => string} */
function describe(series, column, row) {
  const value = Number(column.values[row]);
  const text = quantity(value, column.unit);
  if (column.variable !== "wind_speed") return text;
  if (value === 0) return "Calm";
  const direction = companion(series, column, "wind_from_direction")?.values[row];
  return typeof direction === "number"
    ? `${COMPASS[Math.round(direction / SECTOR_DEGREES) % COMPASS.length]} ${text}`
    : text;
}

/**
 * A value is old if its station is late or silent, or if a gap follows it.
 * @type {(series: Series, column: Column, health: Health | null) => string[]}
 */
function tile(series, column, health) {
  const row = numericRows(column).at(-1);
  if (row === undefined) return [columnLabel(column), "–", "flagged bad", "old"];
  const time = series.time[row];
  const overdue = ["late", "silent"].includes(health?.state ?? "");
  const old =
    overdue ||
    now() / 1000 - time > Math.max(gapSeconds(series, column), 3 * column.interval, 3 * (health?.interval ?? 0));
  const marks = new Set([
    ...MARK_NAMES.filter((mark) => column[mark]?.includes(row)),
    column.bad?.some((later) => later > row) && "newer ones flagged bad",
  ]);
  return [
    columnLabel(column),
    describe(series, column, row),
    [`${old ? "old: " : ""}${ageText(time)}`, ...marks].filter(Boolean).join(", "),
    old ? "old" : "",
  ];
}

/** @type {(ids: string[], latest: Latest, health: Health | null) => string[][]} None or one. */
function firstTile(ids, { reported, derived }, health) {
  const temperature = mainColumn(reported, "air_temperature");
  const newest = reported.time[(temperature && numericRows(temperature).at(-1)) ?? -1];
  return ids
    .flatMap((id) =>
      [reported, derived].flatMap((series) => {
        const column = series && mainColumn(series, id);
        if (!column) return [];
        const age = newest - series.time[numericRows(column).at(-1) ?? -1];
        if (FELT.includes(id) ? age !== 0 : GUSTS.includes(id) && age >= HOUR) return [];
        return [tile(series, column, health)];
      }),
    )
    .slice(0, 1);
}

/**
 * When the overview's day began; null if that is midnight in the zone shown.
 * @type {(health: Health, zone: Zone) => string | null}
 */
export function otherDayStart({ zone: id }, zone) {
  const own = namedZone(id) ?? UTC;
  const present = now() / 1000;
  const start = startOfDay(localDate(present, own), own);
  const [date, clock] = localTime(start, zone).split(" ");
  return clock === "00:00" ? null : `${clock}${date === localDate(present, zone) ? "" : " yesterday"} (00:00 ${id})`;
}

/** @type {(series: Series, health: Health) => boolean} Whether some of today's rain is flagged bad. */
function lacksRain({ time, columns }, { zone: id }) {
  const own = namedZone(id) ?? UTC;
  const start = startOfDay(localDate(now() / 1000, own), own);
  return columns.some(({ variable: name, bad = [] }) => isPrecipitation(name) && bad.some((row) => time[row] > start));
}

/** @type {(series: Series, health: Health, zone: Zone) => string[][]} */
function todaysTiles(series, health, zone) {
  const { today_min: low, today_max: high, today_rain: rain, state, units } = health;
  const since = (/** @type {boolean} */ hasGap) =>
    `${hasGap || state === "silent" ? "incomplete, " : ""}since ${otherDayStart(health, zone) ?? "00:00"}`;
  return [
    (low ?? high) !== null && [
      "Today's low / high",
      `${quantity(low, units.today_min)} / ${quantity(high, units.today_max)}`,
      since(false),
      "today-extremes",
    ],
    rain !== null && [
      variable("today_rain"),
      quantity(rain, units.today_rain),
      since(lacksRain(series, health)),
      "today-rain",
    ],
  ].filter((figure) => figure !== false);
}

/**
 * The last value of each main variable, and today's figures. The last amount of rain stands in for a day without a total.
 * @type {(latest: Latest, health: Health | null, zone: Zone, more?: string[][]) => HTMLElement}
 */
export function weatherTiles(latest, health, zone, more = []) {
  const values = [...TILES, ...(health?.today_rain == null ? [[PRECIPITATION]] : [])].flatMap((ids) =>
    firstTile(ids, latest, health),
  );
  const all = [...values, ...(health ? todaysTiles(latest.reported, health, zone) : []), ...more];
  if (!all.length) return note("No current values.");
  const tiles = figures(all);
  tiles.classList.add("weather");
  return tiles;
}
