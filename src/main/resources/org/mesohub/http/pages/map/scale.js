/**
 * Colour scales. A fixed scale gives a value the same colour whatever the data and the units. Colours are interpolated in OKLab
 * (Ottosson, 2020). Neighbouring stops differ in lightness, so that they stay distinct with colour-blindness.
 */

import { SPEEDS } from "../common/units.js";

/**
 * @typedef {object} FixedScale
 * @property {RegExp} variables
 * @property {Record<string, number | number[]>} units UCUM code → factor, or factor and zero, that converts to the unit of the stops
 * @property {string} stops values in ascending order, each with its colour; a repeated value is a step
 * @property {boolean} [freezes] whether 0 is the freezing point
 *
 * @typedef {object} Scale
 * @property {boolean} fixed false if it is stretched over the data
 * @property {string[]} colours as `rgb(1 2 3)`
 * @property {(value: number) => number} index position of a value's colour
 * @property {number[]} ticks round values that span the data
 * @property {number | null} freezing
 */

const RAIN =
  "0 #cfcabf, 1e-9 #cfcabf, 1e-9 #c4ecf2, 1 #8fd0e6, 2 #62b0dc, 5 #3786c8, 10 #2458a8, 20 #2b2a80, 30 #701f7d, 50 #b23a6b, 100 #ea7f45, 200 #f9d656";

/** @type {FixedScale[]} The first that matches both variable and unit applies. */
const FIXED = [
  {
    variables: /temperature(_minimum|_maximum|_midrange)?$|^today_(min|max)$/i,
    units: { Cel: 1, "[degF]": [5 / 9, 32], K: [1, 273.15] },
    stops:
      "-50 #fff1e0, -40 #f2a9b8, -35 #d9739f, -30 #a8418a, -25 #6b1a68, -20 #2e0d5e, -15 #5230ad, -10 #7f62e0, -5 #ab9af7, 0 #ddd6ff," +
      "0 #0e4360, 5 #1f8fa3, 10 #72cbbb, 15 #f3f08a, 20 #f5b93a, 25 #e67a22, 30 #c43a1c, 35 #85122a, 40 #42081f, 45 #6e4a62, 50 #b391a8",
    freezes: true,
  },
  {
    variables: /^relative_humidity|^cloud_area_fraction$/,
    units: { "%": 1 },
    stops: "0 #4a2a08, 20 #9a6120, 40 #dbb26a, 50 #efe3b0, 60 #b5dcc0, 70 #6dbdb8, 80 #3593ad, 90 #22609c, 100 #222a70",
  },
  {
    variables: /^(peak_)?wind_speed(_of_gust|_maximum|_vector_mean)?$/,
    units: SPEEDS,
    stops:
      "0 #d6e6ee, 2 #9ccbe0, 4 #5fa5d1, 6 #3577b8, 9 #2c4490, 12 #5c1d70, 16 #a32c5e, 20 #dc5a38, 25 #f5a032, 33 #f7e85c",
  },
  {
    variables: /^(east|north)ward_wind$/,
    units: SPEEDS,
    stops: "-20 #14265c, -8 #2f6db5, -3 #86b9de, 0 #e6e4dc, 3 #eab26a, 8 #c2641c, 20 #57230a",
  },
  {
    variables: /_from_direction$/,
    units: { deg: 1 },
    stops: "0 #2b2350, 90 #4f8fcf, 180 #e9e4d4, 270 #c9702e, 360 #2b2350",
  },
  {
    variables: /^air_pressure_at_mean_sea_level$|^altimeter_setting$/,
    units: { hPa: 1, "[in_i'Hg]": 33.8639 },
    stops:
      "950 #e8c4ee, 970 #a05cc0, 985 #35186e, 995 #2a56ad, 1005 #6fb0dc, 1013 #e9ecd8, 1020 #efb653, 1028 #c9661f, 1036 #852611, 1050 #38100a",
  },
  {
    variables: /^today_rain$|^lwe_thickness_of_precipitation_amount$|^precipitation_since_/,
    units: { mm: 1, "[in_i]": 25.4 },
    stops: RAIN,
  },
  { variables: /^rain_last_/, units: { mm: 1, "[in_i]": 25.4 }, stops: RAIN },
  { variables: /^lwe_precipitation_rate$/, units: { "mm/h": 1, "[in_i]/h": 25.4 }, stops: RAIN },
  {
    variables: /^surface_snow_thickness$|^thickness_of_snowfall_amount$/,
    units: { cm: 1, mm: 0.1, "[in_i]": 2.54 },
    stops: RAIN,
  },
  {
    variables: /shortwave_flux_in_air$/,
    units: { "W/m2": 1 },
    stops: "0 #232a4d, 100 #5b3a80, 250 #a1477a, 450 #dc6a4c, 700 #f7a833, 1100 #f9ef7a",
  },
  {
    variables: /^visibility_in_air$/,
    units: { km: 1, "[mi_i]": 1.609344 },
    stops: "0 #4a0d3f, 1 #a82c4a, 3 #e2762e, 5 #f0c85a, 10 #cfe6dc, 20 #7fb8dc, 50 #3672b8",
  },
];

/** For variables without a fixed scale. */
const PLAIN = ["#3c1f68", "#3b528b", "#21908d", "#5dc863", "#e8d923"];

/** Colours from one stop to the next. */
const SHADES = 10;

/** @type {(hex: string) => number[]} */
function toLab(hex) {
  const [r, g, b] = [1, 3, 5]
    .map((i) => parseInt(hex.slice(i, i + 2), 16) / 255)
    .map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
  const l = Math.cbrt(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b);
  const m = Math.cbrt(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b);
  const s = Math.cbrt(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b);
  return [
    0.2104542553 * l + 0.793617785 * m - 0.0040720468 * s,
    1.9779984951 * l - 2.428592205 * m + 0.4505937099 * s,
    0.0259040371 * l + 0.7827717662 * m - 0.808675766 * s,
  ];
}

/** @type {(lab: number[]) => string} */
function toCss([L, a, b]) {
  const l = (L + 0.3963377774 * a + 0.2158037573 * b) ** 3;
  const m = (L - 0.1055613458 * a - 0.0638541728 * b) ** 3;
  const s = (L - 0.0894841775 * a - 1.291485548 * b) ** 3;
  const rgb = [
    4.0767416621 * l - 3.3077115913 * m + 0.2309699292 * s,
    -1.2684380046 * l + 2.6097574011 * m - 0.3413193965 * s,
    -0.0041960863 * l - 0.7034186147 * m + 1.707614701 * s,
  ];
  return `rgb(${rgb.map((c) => Math.round(255 * Math.min(1, Math.max(0, c <= 0.0031308 ? 12.92 * c : 1.055 * c ** (1 / 2.4) - 0.055)))).join(" ")})`;
}

/**
 * A number of the form 1, 2 or 5 times a power of ten, near a width.
 * @param {number} width
 */
export function nice(width) {
  const power = 10 ** Math.floor(Math.log10(width));
  const part = width / power;
  return (part < 1.5 ? 1 : part < 3.5 ? 2 : part < 7.5 ? 5 : 10) * power;
}

/** @type {(low: number, high: number) => number[]} */
function ticksOver(low, high) {
  const step = nice((high - low) / 5);
  const first = Math.floor(low / step);
  return Array.from({ length: Math.ceil(high / step) - first + 1 }, (_, i) =>
    Number(((first + i) * step).toPrecision(12)),
  );
}

/**
 * Values beyond the stops take the outermost colours.
 * @param {number[]} stops
 * @param {string[]} hexes
 * @param {(value: number) => number} convert to the unit of the stops
 */
function ramp(stops, hexes, convert) {
  const labs = hexes.map(toLab);
  const colours = labs
    .slice(1)
    .flatMap((to, i) =>
      Array.from({ length: SHADES }, (_, n) => toCss(labs[i].map((c, j) => c + (n / SHADES) * (to[j] - c)))),
    );
  colours.push(toCss(labs[labs.length - 1]));
  /** @param {number} value */
  function index(value) {
    const x = convert(value);
    const next = stops.findIndex((stop) => stop > x);
    if (next <= 0) return next === 0 ? 0 : colours.length - 1;
    // The tolerance keeps a converted round value on its side of a boundary.
    return (
      (next - 1) * SHADES +
      Math.min(SHADES - 1, Math.floor((SHADES * (x - stops[next - 1])) / (stops[next] - stops[next - 1]) + 0.02))
    );
  }
  return { colours, index };
}

/**
 * The scale of a variable. Its ticks leave out the outer percent of the values, but include the freezing point.
 * @param {string} variable
 * @param {string} unit UCUM code of the values
 * @param {number[]} values at least one
 * @returns {Scale}
 */
export function scale(variable, unit, values) {
  const sorted = Float64Array.from(values).sort();
  let [low, high] = [0.01, 0.99].map((share) => sorted[Math.floor(share * sorted.length)]);
  const fixed = FIXED.find(({ variables, units }) => variables.test(variable) && Object.hasOwn(units, unit));
  const [factor, zero = 0] = [fixed?.units[unit] ?? 1].flat();
  if (fixed?.freezes) [low, high] = [Math.min(low, zero - 1 / factor), Math.max(high, zero + 1 / factor)];
  const width = fixed ? 1 / factor : high > low ? 0 : Math.abs(high) / 10 || 1;
  if (high - low < width) [low, high] = [low >= 0 ? Math.max(0, low - width) : low - width, high + width];
  const ticks = ticksOver(low, high);
  if (!fixed) {
    const [first, last] = [ticks[0], ticks[ticks.length - 1]];
    return {
      fixed: false,
      ticks,
      freezing: null,
      ...ramp(
        PLAIN.map((_, i) => i / (PLAIN.length - 1)),
        PLAIN,
        (value) => (value - first) / (last - first),
      ),
    };
  }
  const stops = fixed.stops.split(",").map((stop) => stop.trim().split(" "));
  return {
    fixed: true,
    ticks,
    freezing: fixed.freezes ? zero : null,
    ...ramp(
      stops.map(([at]) => Number(at)),
      stops.map(([, hex]) => hex),
      (value) => (value - zero) * factor,
    ),
  };
}
