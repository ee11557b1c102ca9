/** Calendars of a square for each day, which open a day by the pointer or the keyboard. */

import { DAY, MONTHS, addDays, parseTime } from "../common/time.js";
import { h } from "../common/words.js";

/** @typedef {{date: string, colour: string, text: string, hasData: boolean}} Day `colour` is a CSS variable. */

const CELL = 10;
const LEFT = 38;
const TOP = 13;

/** @type {Record<string, number>} Days by key. */
const STEPS = { ArrowUp: -1, ArrowDown: 1, ArrowLeft: -7, ArrowRight: 7 };

/**
 * One year, with a column for each week from Monday.
 * @type {(year: string, days: Day[]) => SVGElement}
 */
function yearPicture(year, days) {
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
      "aria-label": `${year}: data on ${days.filter(({ hasData }) => hasData).length} of ${days.length} days`,
    },
    h("text", { class: "year", y: TOP + CELL }, year),
    MONTHS.map((name, i) =>
      h("text", { x: position(`${year}-${String(i + 1).padStart(2, "0")}`).x, y: TOP - 4 }, name),
    ),
    days.map(({ date, colour, text, hasData }) =>
      h(
        "rect",
        { ...position(date), width: CELL - 1, height: CELL - 1, fill: `var(${colour})`, "data-date": hasData && date },
        h("title", {}, `${date}: ${text}`),
      ),
    ),
  );
}

/**
 * The years that have data, the latest first.
 * @type {(days: Day[], onOpen: (date: string) => void) => HTMLElement}
 */
export function calendar(days, onOpen) {
  const dates = days.filter(({ hasData }) => hasData).map(({ date }) => date);
  const years = [...new Set(dates.map((date) => date.slice(0, 4)))];
  const status = h("p", { className: "fine", role: "status" });
  let chosen = "";

  /** @param {string} date */
  function choose(date) {
    chosen = date;
    pictures.querySelector(".chosen")?.classList.remove("chosen");
    const square = pictures.querySelector(`[data-date="${date}"]`);
    square?.classList.add("chosen");
    square?.scrollIntoView({ block: "nearest", inline: "nearest" });
    status.textContent = square?.textContent;
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    const step = STEPS[event.key];
    if (event.key === "Enter" && chosen) onOpen(chosen);
    if (!step || !chosen) return;
    event.preventDefault();
    const aim = addDays(chosen, step);
    choose((step > 0 ? dates.find((date) => date >= aim) : dates.findLast((date) => date <= aim)) ?? chosen);
  }

  const pictures = h(
    "div",
    {
      className: "calendar",
      tabIndex: 0,
      role: "application",
      ariaLabel: "Calendar: arrow keys choose a day, Enter opens it",
      onkeydown,
      onfocus: () => pictures.matches(":focus-visible") && choose(chosen || (dates.at(-1) ?? "")),
      onclick: (/** @type {{target: SVGElement}} */ { target }) => target.dataset.date && onOpen(target.dataset.date),
    },
    years.reverse().map((year) =>
      yearPicture(
        year,
        days.filter(({ date }) => date.startsWith(year)),
      ),
    ),
  );
  return h("div", {}, pictures, status);
}
