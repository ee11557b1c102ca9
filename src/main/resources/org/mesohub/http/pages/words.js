/** Names, numbers and times as people read them, and the one way in which elements are made. */

export const VARIABLES = {
  air_temperature: "Temperature",
  dew_point_temperature: "Dew point",
  relative_humidity: "Relative humidity",
  wind_speed: "Wind",
  wind_speed_of_gust: "Gusts",
  air_pressure_at_mean_sea_level: "Sea-level pressure",
  altimeter_setting: "Altimeter setting",
  surface_air_pressure: "Station pressure",
  lwe_thickness_of_precipitation_amount: "Precipitation",
  surface_downwelling_shortwave_flux_in_air: "Solar radiation",
  visibility_in_air: "Visibility",
  soil_temperature: "Soil temperature",
};

/** Other variables whose ids read badly. */
const RELATED = {
  today_rain: "Today's rain",
  today_min: "Today's minimum",
  today_max: "Today's maximum",
  wet_bulb_temperature: "Wet-bulb temperature",
  heat_index_of_air_temperature: "Heat index",
  wind_chill_of_air_temperature: "Wind chill",
  apparent_air_temperature: "Apparent temperature",
  water_vapor_saturation_deficit_in_air: "Vapour-pressure deficit",
  lwe_precipitation_rate: "Precipitation rate",
  surface_snow_thickness: "Snow depth",
  lwe_thickness_of_surface_snow_amount: "Snow water equivalent",
  thickness_of_snowfall_amount: "Snowfall",
  volume_fraction_of_water_in_soil: "Soil moisture",
  cloud_area_fraction: "Cloud cover",
  wind_from_direction: "Wind direction",
  precipitation_since_0000_utc: "Precipitation since 00 UTC",
  surface_direct_downwelling_shortwave_flux_in_air: "Direct solar radiation",
  surface_diffuse_downwelling_shortwave_flux_in_air: "Diffuse solar radiation",
};

const UNITS = {
  Cel: "°C", "[degF]": "°F", K: "K", "m/s": "m/s", "[kn_i]": "kt", hPa: "hPa", "[in_i'Hg]": "inHg", mm: "mm", "[in_i]": "in",
  "W/m2": "W/m²", "[in_i]/h": "in/h", "[mi_i]": "mi", "[ft_i]": "ft", deg: "°", km: "km", m: "m", "%": "%",
};

export const unit = (code) => UNITS[code] ?? code;
export const variable = (id) => VARIABLES[id] ?? RELATED[id] ?? id.replaceAll("_", " ").replace(/^./, (c) => c.toUpperCase());

/** "24 h" for 86400; empty for an instant. */
export const interval = (seconds) => (!seconds ? "" : seconds % 3600 ? `${seconds / 60} min` : `${seconds / 3600} h`);

// Not by Intl: browsers take 50 ms to make the first NumberFormat.
const grouped = (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ",");
export const count = (value) => grouped(String(Math.round(value)));

/** Smaller values are residues of floating-point arithmetic. */
const NEGLIGIBLE = 1e-12;

/** The node's code for a trace of precipitation or snow, and the units in which it occurs. */
const TRACE = 0.0001;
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
