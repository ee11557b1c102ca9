/** The head of the station panel: metadata and latest values. */

import { latestReport } from "./range.js";
import { COMPASS, SECTOR_DEGREES } from "./rose.js";
import { sitedAt } from "./search.js";
import { PRECIPITATION, columnLabel, companion, mainColumn, numericRows, reports } from "./series.js";
import { DAY, UTC, localDate, localTime, stationZone } from "./time.js";
import { figures, note, quantity } from "./widgets.js";
import { count, h, span } from "./words.js";

const METRES_PER_FOOT = 0.3048;

/** Of each group, the first variable that the station reports. */
const LATEST = [
  ["air_temperature", "air_temperature_maximum"], ["dew_point_temperature", "relative_humidity"], ["wind_speed"],
  ["air_pressure_at_mean_sea_level", "altimeter_setting", "surface_air_pressure"], [PRECIPITATION, "precipitation_since_local_midnight", "precipitation_since_0000_utc"],
];

/** @type {(station: import("./search.js").Station, context: import("./station.js").Context) => HTMLElement} */
export function metadata(station, { range, units, zone }) {
  const { latitude, longitude, elevation, first, last } = sitedAt(station, range.to);
  // The first row brings a position, but is no move.
  const moves = station.sitings?.slice(1).filter(({ from }) => from > (first ?? -Infinity)) ?? [];
  const changes = moves.map(({ from }) => localDate(from, zone));
  const local = stationZone(station);
  const degrees = (/** @type {number} */ value, /** @type {string} */ sides) => `${Math.abs(value).toFixed(3)}° ${sides[Number(value < 0)]}`;
  const facts = [
    latitude === null || longitude === null ? "No position" : `${degrees(latitude, "NS")}, ${degrees(longitude, "EW")}`,
    elevation !== null && `Elevation ${units === "english" ? `${count(elevation / METRES_PER_FOOT)} ft` : `${count(elevation)} m`}`,
    changes.length > 0 && `Site changed ${changes.join(", ")}; shown as at the end of the range`,
    first === null || last === null ? "No record known" : `Record ${localDate(first, zone)} to ${localDate(last, zone)}`,
    local === UTC ? "Time zone unknown" : `Now ${localTime(Date.now() / 1000, local).slice(11)}, ${local.label}`,
  ];
  return h("ul", { className: "metadata" }, facts.map((fact) => fact && h("li", {}, fact)));
}

/**
 * The last value of each main variable in the last day of the record, whatever range is shown.
 * @type {import("./station.js").StationView}
 */
export async function latestValues(station, context) {
  const to = latestReport(station);
  const series = await reports(station, { ...context, range: { from: to - DAY, to } });
  const values = LATEST.flatMap((ids) => ids.flatMap((id) => mainColumn(series, id) ?? []).slice(0, 1)).map((column) => {
    const [row] = numericRows(column).slice(-1);
    const age = Date.now() / 1000 - series.time[row];
    return [columnLabel(column), describe(series, column, row), (age < 60 ? "just now" : `${span(age - (age % 60))} ago`) + (column.refused.includes(row) ? ", suspect" : "")];
  });
  return [values.length ? figures(values) : note("No current values.")];
}

/** @type {(series: import("./series.js").Series, column: import("./series.js").Column, row: number) => string} */
function describe(series, column, row) {
  const value = Number(column.values[row]);
  const text = quantity(value, column.unit);
  if (column.variable === PRECIPITATION && value > 0 && text.startsWith("0 ")) return "Trace";
  if (column.variable !== "wind_speed") return text;
  if (value === 0) return "Calm";
  const direction = companion(series, column, "wind_from_direction")?.values[row];
  return typeof direction === "number" ? `${COMPASS[Math.round(direction / SECTOR_DEGREES) % COMPASS.length]} ${text}` : text;
}
