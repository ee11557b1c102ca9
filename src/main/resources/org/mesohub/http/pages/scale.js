/**
 * Colour scales: equal steps of a value are equal steps to the eye. Each is a path through a few colours in OKLab (Ottosson, 2020),
 * walked at constant speed.
 */

const PATHS = {
  heat: ["#2b1c6b", "#3b4fb5", "#3f8fc9", "#6fbfae", "#c4cf77", "#efb04a", "#e06a32", "#a81e2d", "#5e0b25"],
  wet: ["#cfae6d", "#a9b97e", "#5fae93", "#2b8ca0", "#22609c", "#2b2f78"],
  strong: ["#9db8c4", "#5ba3b5", "#3c8a8f", "#6b9b4c", "#d8a838", "#d9622b", "#a3204f", "#561566"],
  plain: ["#3c1f68", "#3b528b", "#21908d", "#5dc863", "#e8d923"],
};

const OF = {
  air_temperature: "heat", dew_point_temperature: "heat", soil_temperature: "heat",
  relative_humidity: "wet", lwe_thickness_of_precipitation_amount: "wet",
  wind_speed: "strong", wind_speed_of_gust: "strong",
};

const STEPS = 64;

function toLab(hex) {
  const [r, g, b] = [1, 3, 5].map((i) => parseInt(hex.slice(i, i + 2), 16) / 255).map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
  const l = Math.cbrt(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b);
  const m = Math.cbrt(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b);
  const s = Math.cbrt(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b);
  return [
    0.2104542553 * l + 0.793617785 * m - 0.0040720468 * s,
    1.9779984951 * l - 2.428592205 * m + 0.4505937099 * s,
    0.0259040371 * l + 0.7827717662 * m - 0.808675766 * s,
  ];
}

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

/** The colours of a path, the same distance apart. */
function steps(path) {
  const points = path.map(toLab);
  const lengths = [0];
  for (let i = 1; i < points.length; i++) lengths.push(lengths[i - 1] + Math.hypot(...points[i].map((c, j) => c - points[i - 1][j])));
  return Array.from({ length: STEPS }, (_, n) => {
    const at = (n / (STEPS - 1)) * lengths.at(-1);
    const i = Math.min(points.length - 1, Math.max(1, lengths.findIndex((l) => l >= at - 1e-9)));
    const t = (at - lengths[i - 1]) / (lengths[i] - lengths[i - 1]);
    return toCss(points[i].map((c, j) => points[i - 1][j] + t * (c - points[i - 1][j])));
  });
}

/** A number of the form 1, 2 or 5 times a power of ten, near a width. */
export function nice(width) {
  const power = 10 ** Math.floor(Math.log10(width));
  const part = width / power;
  return (part < 1.5 ? 1 : part < 3.5 ? 2 : part < 7.5 ? 5 : 10) * power;
}

/** A scale over nearly all of some values: few that are far off must not make the others one colour. */
export function scale(variable, values) {
  const sorted = Float64Array.from(values.filter((v) => v !== null)).sort();
  if (sorted.length === 0) return null;
  const at = (share) => sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))];
  let [low, high] = [at(0.01), at(0.99)];
  if (high - low < 0.06) [low, high] = [low >= 0 && OF[variable] !== "heat" ? Math.max(0, low - 2) : low - 2, high + 2];
  const step = nice((high - low) / 6);
  low = Math.floor(low / step) * step;
  high = Math.ceil(high / step) * step;
  const colours = steps(PATHS[OF[variable] ?? "plain"]);
  return {
    low, high, step, colours,
    index: (value) => Math.min(STEPS - 1, Math.max(0, Math.floor(((value - low) / (high - low)) * STEPS))),
    ticks: Array.from({ length: Math.round((high - low) / step) + 1 }, (_, i) => Number((low + i * step).toPrecision(12))),
  };
}
