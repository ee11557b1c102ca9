/** The Units choice. Its values are unit systems, which the node accepts as `units`. */

import { CONVERSIONS, SYSTEMS } from "./dictionary.js";
import { unit } from "./words.js";

/** @type {Record<string, number>} Metres per second in each unit of wind speed. */
export const SPEEDS = { "m/s": 1, "km/h": 1 / 3.6, "[mi_i]/h": 0.44704, "[kn_i]": 1852 / 3600 };

/** @type {(units: string) => boolean} */
export const isEnglish = (units) => SYSTEMS[units]?.units.air_temperature === "[degF]";

/** @type {(id: string, units: string) => string} The UCUM code in which a variable is shown; empty outside the dictionary. */
export const unitOf = (id, units) => (Object.hasOwn(SYSTEMS[units].units, id) ? SYSTEMS[units].units[id] : "");

/** @type {(units: string) => string} The `units` of statistics and tables, which would otherwise have Pa and J/m². */
export const displayUnits = (units) => SYSTEMS[units].request;

/**
 * A value of a variable in the unit in which that is shown; null if it has that unit, or none that converts to it.
 * @type {(quantity: {value: number, code: string, id: string, difference: boolean}, units: string) => {value: number, code: string} | null}
 */
export function converted({ value, code, id, difference }, units) {
  const target = unitOf(id, units);
  const [factor, offset] = CONVERSIONS[code]?.[target] ?? [];
  return factor ? { value: value * factor + (difference ? 0 : offset), code: target } : null;
}

/** @type {Record<string, string>} Such as "°C, km/h", by value. */
export const UNIT_CHOICES = Object.fromEntries(
  Object.entries(SYSTEMS).map(([name, { units }]) => {
    const pressure = units.air_pressure_at_mean_sea_level;
    return [
      name,
      [units.air_temperature, units.wind_speed, ...(pressure === "hPa" ? [] : [pressure])].map(unit).join(", "),
    ];
  }),
);
