/** A calendar of each day's coverage over the whole record. */

import { COVERAGE_MIN, coverageOf, isPrecipitation, statistics } from "../common/statistics.js";
import { DAY, MONTHS, addDays, localDate, parseTime } from "../common/time.js";
import { colourKey, emptyState, figures, note, optionList, percent } from "../common/widgets.js";
import { VARIABLES, count, h, variable } from "../common/words.js";

/** @typedef {import("../common/statistics.js").Period} Period */

const CELL = 10;
const LEFT = 38;
const TOP = 13;
const NO_DATA = "--line";
const LEVELS = [
  { from: 0.95, colour: "--l4", label: "95% or more" },
  { from: COVERAGE_MIN, colour: "--l3", label: "80–95%" },
  { from: 0, colour: "--gap", label: "under 80%" },
];

/** @type {import("./view.js").StationView} */
export async function availability(station, context) {
  const { range, zone, go } = context;
  const offered = [...Object.keys(VARIABLES), "air_temperature_maximum"].filter(
    (id) => station.variables.includes(id) && !isPrecipitation(id),
  );
  if (station.variables.some(isPrecipitation)) offered.push("precipitation");
  const id = offered.find((one) => one === context.state.coverage) ?? offered[0];
  if (!id) return [emptyState("This station has none of the variables that the calendar shows.")];

  const periods = await statistics(station, context, { var: id, stat: "count" });
  // Of several sensors, the one that covers a day best comes last and stays.
  const days = new Map(periods.sort((a, b) => a.coverage - b.coverage).map((day) => [day.period, day]));
  const [first, last] = [localDate(range.from, zone), localDate(range.to, zone)];
  const dates = Array.from({ length: (parseTime(last) - parseTime(first)) / DAY + 1 }, (_, i) => addDays(first, i));
  const years = [...new Set([...days.keys()].map((date) => date.slice(0, 4)))].sort().reverse();
  const emptyYears = Number(last.slice(0, 4)) - Number(first.slice(0, 4)) + 1 - years.length;

  const choice = h(
    "select",
    { onchange: () => go({ coverage: choice.value }) },
    optionList(Object.fromEntries(offered.map((one) => [one, variable(one)]))),
  );
  choice.value = id;
  /** @param {Event} event */
  const openDay = ({ target }) => {
    const date = target instanceof SVGElement && target.dataset.date;
    if (date) go({ tab: "", from: date, to: date });
  };
  return [
    figures([
      ["Days with data", count(days.size), `of ${count(dates.length)}`],
      longestGap(dates, days),
      ["Coverage", percent(coverageOf([...days.values()], range))],
    ]),
    h(
      "div",
      { className: "row" },
      h("label", {}, "Variable ", choice),
      colourKey([...LEVELS.map(({ colour, label }) => [colour, label]), [NO_DATA, "none"]]),
    ),
    h(
      "div",
      { className: "availability", onclick: openDay },
      years.map((year) =>
        calendar(
          year,
          dates.filter((date) => date.startsWith(year)),
          days,
        ),
      ),
    ),
    note("Select a day to open its meteogram.", emptyYears > 0 && `Years without data are left out: ${emptyYears}.`),
  ];
}

/** @type {(dates: string[], days: Map<string, Period>) => string[]} */
function longestGap(dates, days) {
  let [length, longest, start] = [0, 0, ""];
  dates.forEach((date, i) => {
    length = days.has(date) ? 0 : length + 1;
    if (length > longest) [longest, start] = [length, dates[i + 1 - length]];
  });
  return longest ? ["Longest gap", `${count(longest)} d`, `from ${start}`] : ["Longest gap", "No whole day"];
}

/**
 * One year, with a column for each week from Monday.
 * @type {(year: string, dates: string[], days: Map<string, Period>) => SVGElement}
 */
function calendar(year, dates, days) {
  const monday = parseTime(year) - ((new Date(year).getUTCDay() + 6) % 7) * DAY;
  const position = (/** @type {string} */ date) => {
    const index = (parseTime(date) - monday) / DAY;
    return { x: LEFT + CELL * Math.floor(index / 7), y: TOP + CELL * (index % 7) };
  };
  return h(
    "svg",
    {
      viewBox: `0 0 ${LEFT + 54 * CELL} ${TOP + 7 * CELL}`,
      role: "img",
      "aria-label": `${year}: data on ${dates.filter((date) => days.has(date)).length} of ${dates.length} days`,
    },
    h("text", { class: "year", y: TOP + CELL }, year),
    MONTHS.map((name, i) =>
      h("text", { x: position(`${year}-${String(i + 1).padStart(2, "0")}`).x, y: TOP - 4 }, name),
    ),
    dates.map((date) => {
      const day = days.get(date);
      const colour = LEVELS.find(({ from }) => day && day.coverage >= from)?.colour ?? NO_DATA;
      return h(
        "rect",
        { ...position(date), width: CELL - 1, height: CELL - 1, fill: `var(${colour})`, "data-date": day && date },
        h("title", {}, `${date}: ${day ? `${percent(day.coverage)}, ${count(day.stat.count)} values` : "no data"}`),
      );
    }),
  );
}
