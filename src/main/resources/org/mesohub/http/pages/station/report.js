/** Links to the climate reports of a station. */

import { token, url } from "../common/ask.js";
import { now } from "../common/clock.js";
import { downloadLink } from "../common/snippets.js";
import { addDays, localDate } from "../common/time.js";
import { h } from "../common/words.js";

/** @typedef {import("./view.js").Context} Context */

const MONTH = /^\d{4}-(0[1-9]|1[0-2])$/;

/** @type {(context: Context, kind: "month" | "year", period: string) => HTMLElement[]} */
function links({ stations: [station], state, units }, kind, period) {
  const options = {
    station: station.key,
    [kind]: period,
    zone: state.zone,
    "base-period": station.basePeriod,
  };
  const href = (/** @type {string} */ format) => String(url(`report.${format}`, { ...options, units }));
  const file = `${station.network}-${station.id}-${period}`;
  const text = `Report of ${period}`;
  // A plain link carries no token.
  const page = token() ? `#/report${url("", { ...options, units }).search}` : href("html");
  return [
    h("a", { href: page, target: "_blank" }, text),
    downloadLink(`${period} as xlsx`, href("xlsx"), `${file}.xlsx`),
  ];
}

/**
 * A choice of month, at first the last complete one within the station's record, with the reports of that month and of its year.
 * @type {(context: Context) => HTMLElement}
 */
export function reportLinks(context) {
  const {
    stations: [station],
    zone,
  } = context;
  const monthOf = (/** @type {number | null} */ instant) => localDate(instant ?? now() / 1000, zone).slice(0, 7);
  const [min, max] = [monthOf(station.first), monthOf(station.last)];
  const complete = addDays(`${monthOf(null)}-01`, -1).slice(0, 7);
  const offered = h("span");
  const show = (/** @type {string} */ month) => {
    if (MONTH.test(month))
      offered.replaceChildren(...links(context, "month", month), ...links(context, "year", month.slice(0, 4)));
  };
  const value = [min, complete, max].sort()[1];
  show(value);
  // Firefox and Safari show a text field.
  const input = h("input", {
    type: "month",
    min,
    max,
    value,
    pattern: MONTH.source,
    title: `A month such as ${value}`,
    oninput: () => show(input.value),
    onchange: () => input.reportValidity(),
  });
  return h("div", { className: "periods" }, h("label", {}, "Month ", input), offered);
}
