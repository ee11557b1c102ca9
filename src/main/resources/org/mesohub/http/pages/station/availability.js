/** A calendar of each day's coverage over the whole record. */

import { calendar } from "../plot/calendar.js";
import { periodColumns } from "../plot/columns.js";
import { COVERAGE_MIN, coverageOf, isPrecipitation, statistics } from "../common/statistics.js";
import { DAY, addDays, localDate, parseTime } from "../common/time.js";
import { colourKey, emptyState, figures, note, optionList, percent } from "../common/widgets.js";
import { VARIABLES, count, h, variable } from "../common/words.js";

/** @typedef {import("../common/statistics.js").Period} Period */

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
  if (!id) return { elements: [emptyState("This station has none of the variables that the calendar shows.")] };

  const periods = await statistics(station, context, { var: id, stat: "count" });
  // Of several sensors, the one that covers a day best comes last and stays.
  const days = new Map(periods.sort((a, b) => a.coverage - b.coverage).map((day) => [day.period, day]));
  const [first, last] = [localDate(range.from, zone), localDate(range.to, zone)];
  const dates = Array.from({ length: (parseTime(last) - parseTime(first)) / DAY + 1 }, (_, i) => addDays(first, i));
  const years = new Set([...days.keys()].map((date) => date.slice(0, 4)));
  const emptyYears = Number(last.slice(0, 4)) - Number(first.slice(0, 4)) + 1 - years.size;

  const choice = h(
    "select",
    { onchange: () => go({ coverage: choice.value }) },
    optionList(Object.fromEntries(offered.map((one) => [one, variable(one)]))),
  );
  choice.value = id;
  const squares = dates.map((date) => {
    const day = days.get(date);
    const colour = LEVELS.find(({ from }) => day && day.coverage >= from)?.colour ?? NO_DATA;
    return {
      date,
      colour,
      hasData: Boolean(day),
      text: day ? `${percent(day.coverage)}, ${count(day.stat.count)} values` : "no data",
    };
  });
  const { figure, coverage } = periodColumns(station, [...days.values()], context);
  const columns = [coverage(variable(id)), figure(`${variable(id)}, number of values`, "", ({ stat }) => stat.count)];
  const elements = [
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
    calendar(squares, (date) => go({ tab: "", from: date, to: date })),
    note("Select a day to open its meteogram.", emptyYears > 0 && `Years without data are left out: ${emptyYears}.`),
  ];
  return { elements, sheet: { rows: "day", columns } };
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
