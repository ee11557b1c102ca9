/** Degree days, chill hours, ET0 and rain, accumulated by /indices against their normals. */

import { Refused } from "../common/ask.js";
import { chart, periodPoints } from "../plot/chart.js";
import { colourAt, figureTable, memoized } from "./lines.js";
import { periodColumns } from "../plot/columns.js";
import { nameOf } from "../common/names.js";
import { GAUGES } from "./rain.js";
import { now } from "../common/clock.js";
import { sentence } from "../common/notices.js";
import { wholeDays } from "../common/range.js";
import { ANY_MISSING, records, request, withoutNormal } from "../common/statistics.js";
import { DAY, addDays, localDate, normalYears, parseTime, startOfDay } from "../common/time.js";
import { isEnglish } from "../common/units.js";
import { emptyState, note, quantity } from "../common/widgets.js";

/** @typedef {import("../common/search.js").Station} Station */
/** @typedef {import("../station/view.js").Context} Context */
/** @typedef {import("../common/statistics.js").Period} Period */
/**
 * @typedef {object} Season
 * @property {Period[]} days with the running `total`, `normal` and `departure`; a day's coverage is 1 if it is complete, else 0
 * @property {string} column the name of the index, with its base
 * @property {string} [need] what the station lacks for this total
 */

const TEMPERATURES = ["air_temperature", "air_temperature_maximum"];
const RADIATION = [
  "surface_downwelling_shortwave_flux_in_air",
  "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air",
  "duration_of_sunshine",
];

/** @type {Map<string, {index: string, label: string, inputs: string[], hasBase?: boolean, hasCap?: boolean, unit?: string}>} By the `variable` of the address. */
export const TOTALS = new Map([
  ["total:rain", { index: "RR", label: "Accumulated precipitation", inputs: GAUGES }],
  ["total:gdd", { index: "GDD", label: "Growing degree days", inputs: TEMPERATURES, hasBase: true, hasCap: true }],
  ["total:hdd", { index: "HDD", label: "Heating degree days", inputs: TEMPERATURES, hasBase: true }],
  ["total:cdd", { index: "CDDcold", label: "Cooling degree days", inputs: TEMPERATURES, hasBase: true }],
  ["total:chill", { index: "Chill", label: "Chill hours", inputs: ["air_temperature"], unit: "h" }],
  ["total:et0", { index: "ET0", label: "Evapotranspiration (ET0)", inputs: RADIATION }],
]);

export const TOTAL_DAYS_MIN = 7;

/**
 * The whole days of a total. Unless the address names them, they end yesterday at the latest, and begin with the year or the record.
 * @type {(requested: Context["range"], context: Pick<Context, "state" | "stations" | "zone">) => Context["range"]}
 */
export function seasonRange(requested, { state, stations, zone }) {
  if (state.from) return wholeDays(requested, zone);
  const to = Math.min(requested.to, startOfDay(localDate(now() / 1000, zone), zone) - 1);
  const days = Math.ceil(Number(state.hours) / 24);
  if (days >= TOTAL_DAYS_MIN) return wholeDays({ from: to, to }, zone, days);
  const from = Math.max(
    startOfDay(`${localDate(to, zone).slice(0, 4)}-01-01`, zone),
    (stations[0].first ?? -Infinity) + DAY - 1,
  );
  return wholeDays({ from: Math.min(from, to), to }, zone);
}

/** @type {(text: string, units: string) => string} A temperature of the address, such as `10C`, in the units shown; empty for none. */
function inUnits(text, units) {
  const [, value, scale] = /^(-?[\d.]+)([CF])$/.exec(text) ?? [];
  if (!scale) return "";
  if ((scale === "F") === isEnglish(units)) return text;
  return scale === "C"
    ? `${Number((Number(value) * 1.8 + 32).toFixed(2))}F`
    : `${Number(((Number(value) - 32) / 1.8).toFixed(2))}C`;
}

/** @type {(station: Station, params: Record<string, string>, context: Context) => Promise<Season>} */
async function season(station, params, context) {
  const { zone } = context;
  const years = station.basePeriod ?? "";
  const json = await request(
    "indices.json",
    { ...params, station: station.key, "base-period": years, departure: years && "true" },
    context,
  );
  const column = json.table.columnNames[json.table.columnNames.indexOf("period") + 1];
  // A station west of the first one may still be in the last day.
  const rows = records(json).filter(({ end }) => parseTime(end) <= now() / 1000);
  const completeDays = rows.map(({ coverage }, i) => Math.round(coverage * (i + 1)));
  const days = rows.map((row, i) => ({
    period: row.period,
    variable: column,
    unit: "",
    basis: row.basis,
    coverage: completeDays[i] - (completeDays[i - 1] ?? 0),
    start: startOfDay(row.period, zone),
    end: startOfDay(addDays(row.period, 1), zone),
    stat: { total: row[column], normal: row[`${column}_normal`], departure: row[`${column}_departure`] },
  }));
  return { days, column };
}

/** @type {(season: Season) => Period | undefined} */
const lastKnown = ({ days }) => days.findLast(({ stat }) => stat.total != null);

/** @type {(failure: unknown) => Season} A station that lacks an input must not hide the others. Throws any other failure. */
function withoutInput(failure) {
  const notice = failure instanceof Refused ? failure.notice : undefined;
  if (!notice || !["index_lacks_variable", "index_lacks_site"].includes(notice.code)) throw failure;
  // The node names the index by its code.
  const named = notice.arguments?.map((one) => (one.name === "index" ? { ...one, text: "this total" } : one));
  return { days: [], column: "", need: sentence({ ...notice, arguments: named }) };
}

/** @type {(days: Period[]) => string} The runs of incomplete days. */
const missingDates = (days) =>
  days
    .flatMap(({ period, coverage }, i) => {
      if (coverage) return [];
      if (days[i - 1]?.coverage !== 0) return [`, ${period}`];
      return days[i + 1]?.coverage === 0 ? [] : [` to ${period}`];
    })
    .join("")
    .slice(2);

/** @type {(season: Season, station: Station, unit: string, last: string) => import("./lines.js").Row["cells"]} */
function keyFigures(one, station, unit, last) {
  if (one.need) return one.need;
  const day = lastKnown(one);
  if (!day)
    return /no_(elevation|position)/.test(one.days.at(-1)?.basis ?? "")
      ? "Needs the station's position and elevation"
      : "No day has enough data";
  const { total, normal, departure } = day.stat;
  const missing = one.days.filter(({ coverage }) => !coverage).length;
  return [
    [
      quantity(total, unit),
      [missing && "incomplete", day.period < last && `to ${day.period}`].filter(Boolean).join(", "),
    ],
    [`${missing} of ${one.days.length}`],
    [quantity(normal, unit), normal == null ? withoutNormal(station) : normalYears(day.basis ?? "")],
    [(departure > 0 ? "+" : "") + quantity(departure, unit), missing && departure != null ? "incomplete" : ""],
  ];
}

/** @type {(days: Period[]) => Period[]} Those that are complete, or have added to the total. */
const countedDays = (days) =>
  days.filter(({ coverage, stat }, i) => coverage || stat.total > (days[i - 1]?.stat.total ?? 0));

/** @type {(season: Season, station: Station, label: string, unit: string, context: Context) => import("../plot/sheet.js").Column[]} */
function columnsOf({ days }, station, label, unit, context) {
  const counted = new Set(countedDays(days));
  const { figure } = periodColumns(station, days, context);
  const total = figure(label, unit, (day) => (counted.has(day) ? day.stat.total : undefined));
  for (const { period, coverage } of days)
    if (!coverage) total.cells.set(period, { ...total.cells.get(period), marks: ["incomplete day"] });
  return [total, figure(`${label}, normal`, unit, ({ stat }) => stat.normal)].filter(({ cells }) =>
    [...cells.values()].some(({ value }) => value != null),
  );
}

/** @type {(season: Season, position: number, context: Context) => import("../plot/chart.js").Trace[]} */
function tracesOf({ days }, position, { stations, range }) {
  const common = {
    label: nameOf(stations[position], stations),
    colour: colourAt(position),
    style: /** @type {const} */ ("line"),
  };
  const label = common.label + (days.every(({ coverage }) => coverage) ? "" : " (incomplete)");
  return [
    { ...common, label, points: periodPoints(countedDays(days), ({ stat }) => stat.total, range) },
    {
      ...common,
      label: `${common.label}, normal`,
      dashed: true,
      points: periodPoints(days, ({ stat }) => stat.normal, range),
    },
  ].filter(({ points }) => points.some(([, value]) => value !== null));
}

/** @type {(season: Season, name: string) => HTMLElement} */
function stationNote(one, name) {
  const day = lastKnown(one);
  const missing = day && missingDates(one.days);
  const [, height] = /wind_at_([\d.p]+)m_assumed/.exec(day?.basis ?? "") ?? [];
  return note(
    missing ? `${name} lacks all or part of ${missing}, so its total may be too low.` : "",
    height && `The wind of ${name} is assumed to be measured at ${height.replace("p", ".")} m.`,
  );
}

/** @type {(total: NonNullable<ReturnType<typeof TOTALS.get>>, context: Context) => import("./lines.js").View} */
export function totalsView({ index, label, inputs, hasBase, hasCap, unit: ownUnit }, context) {
  const { range, zone, units, state } = context;
  const first = localDate(range.from, zone);
  const [last] = [localDate(range.to, zone), addDays(localDate(now() / 1000, zone), -1)].sort();
  const restart = `${Number(first.slice(0, 4)) + 1}${first.slice(4).replace("-02-29", "-02-28")}`;
  const chosenBase = hasBase ? inUnits(state.base, units) : "";
  const cap = hasCap && chosenBase ? inUnits(state.cap, units) : "";
  const problem =
    (Number.parseFloat(cap) <= Number.parseFloat(chosenBase) &&
      "The cap must be above the base. Change one of them.") ||
    (last < first && "Totals count whole days, and none of these is over. Choose an earlier first day.") ||
    (last >= restart && "Totals run for at most a year. Choose a later first day, or an earlier last day.");
  const params = {
    index: index + chosenBase + (cap && `-${cap}`),
    every: "day",
    accumulate: "true",
    "max-missing": ANY_MISSING,
    from: first,
    to: addDays(last, 1),
    zone: state.zone ? zone.id : "",
    units,
  };
  const load = memoized((station) => season(station, params, context).catch(withoutInput));

  async function render() {
    if (problem) return { elements: [emptyState(problem)], base: chosenBase.slice(0, -1), cap: cap.slice(0, -1) };
    const { stations } = context;
    const all = await Promise.all(stations.map(load));
    const column = all.find((one) => one.column)?.column ?? "";
    const [, base, scale] = /(-?[\d.]+)([CF])$/.exec(hasBase ? chosenBase || column : "") ?? [];
    const unit = hasBase ? `°${scale}·d` : (ownUnit ?? (isEnglish(units) ? "[in_i]" : "mm"));
    const traces = all.flatMap((one, i) => tracesOf(one, i, context));
    const terms = [hasBase && `base ${base} °${scale}`, cap && `cap ${cap.slice(0, -1)} °${scale}`].filter(Boolean);
    const remark = [...terms, `${first} to ${last}`].join(", ");
    const title = [`${label} since ${first}`, ...terms].join(", ");
    const columns = all.flatMap((one, i) => columnsOf(one, stations[i], title, unit, context));
    const series = all.filter(lastKnown).map(({ days }) => days);
    const spec = { title: label, unit, remark, traces, series, height: 300, fromZero: true, measurands: [], spans: [] };
    const drawn = { from: range.from, to: startOfDay(addDays(last, 1), zone) - 1 };
    const rows = all.map((one, i) => ({
      station: stations[i],
      colour: colourAt(i),
      cells: keyFigures(one, stations[i], unit, last),
    }));
    const elements = [
      ...(traces.length ? [chart(spec, { ...context, range: drawn, select: undefined })] : []),
      figureTable(["Total", "Missing days", "Normal", "Departure"], rows, context),
      ...all.map((one, i) => stationNote(one, nameOf(stations[i], stations))),
      note(
        hasBase ? "Degree days compare (high + low) / 2 with the base." : "",
        cap && "Each low and high is first limited to the range from the base to the cap.",
        index === "Chill" && `Chill hours are those from ${isEnglish(units) ? "32 to 45 °F" : "0 to 7.2 °C"}.`,
        index === "ET0" && "ET0 is that of grass (FAO-56), and needs temperature, humidity, wind and solar radiation.",
        `Totals count whole days${state.zone ? "" : " in each station's own time"}, without values that are flagged bad. Orange on the axis: missing days.`,
        traces.some(({ dashed }) => dashed) &&
          "A normal (dashed) is the station's own mean of these dates in the years named, omitting months with gaps.",
      ),
    ];
    return { elements, sheet: { rows: state.zone ? "day" : "ownDay", columns }, base, cap: cap.slice(0, -1) };
  }

  return { inputs, hasValues: async (station) => !problem && Boolean(lastKnown(await load(station))), render };
}
