/** The controls of the station panel. They outlive its content, and so keep the keyboard focus. */

import { chartsOf } from "../charts/address.js";
import { searchBox } from "../common/search.js";
import { UTC, isDate, localDate, stationZone } from "../common/time.js";
import { chip, optionList, press, replaceContent, toggleGroup } from "../common/widgets.js";
import { h } from "../common/words.js";

const RANGES = [
  ["24", "24 h"],
  ["72", "3 d"],
  ["168", "7 d"],
  ["720", "30 d"],
  ["8760", "1 y"],
  ["all", "All"],
];

/**
 * The controls of the range and its zone.
 * @param {import("./view.js").Navigate} go
 */
export function periodControls(go) {
  const ranges = toggleGroup("Time shown", RANGES, "", (hours) => go({ hours, from: "", to: "" }));
  const onDate = () => isDate(from.value) && isDate(to.value) && go({ from: from.value, to: to.value });
  /** @type {HTMLInputElement[]} */
  const [from, to] = ["First day", "Last day"].map((ariaLabel) =>
    h("input", { type: "date", ariaLabel, onchange: onDate }),
  );
  const zones = h("select", { ariaLabel: "Time zone", onchange: () => go({ zone: zones.value }) });
  return {
    ranges,
    from,
    to,
    zones,

    /** @type {(context: import("./view.js").Context, pressed: string, isOffered: (hours: string) => boolean) => void} */
    update({ state, stations, range, zone }, pressed, isOffered) {
      press(ranges, pressed);
      for (const button of ranges.querySelectorAll("button")) button.disabled = !isOffered(button.value);
      if (![from, to].some((input) => input === document.activeElement))
        [from.value, to.value] = [localDate(range.from, zone), localDate(range.to, zone)];
      const local = stationZone(stations[0]);
      const options = optionList({
        ...(local !== UTC && { "": local.label }),
        ...(state.zone && { [state.zone]: zone.label }),
        UTC: "UTC",
      });
      // A refresh must not close the open list.
      if (options.map(({ textContent }) => textContent).join("") !== zones.textContent)
        zones.replaceChildren(...options);
      zones.value = state.zone || (zone === UTC ? "UTC" : "");
    },
  };
}

/**
 * @param {string[][]} views value and label
 * @param {import("./view.js").Navigate} go
 */
export function stationControls(views, go) {
  const tabs = toggleGroup("View", views, "", (tab) => go({ tab }));
  tabs.classList.add("tabs");
  const period = periodControls(go);
  const charts = h("a", {}, "Open in Charts");
  /** @type {import("./view.js").Context | undefined} */
  let shown;
  /** @param {import("../common/search.js").Station} added a third station leads to the Charts page */
  function compare(added) {
    if (shown && shown.stations.length > 1) location.hash = chartsOf([...shown.stations, added], shown.state);
    else go({ compare: added.key });
  }
  const search = searchBox("compare", "Compare with…", compare);
  const compared = h("span");
  return {
    elements: [
      tabs,
      h("div", { className: "row" }, period.ranges, compared, search, charts),
      h("div", { className: "row" }, period.from, "–", period.to, period.zones),
    ],

    /**
     * @param {import("./view.js").Context} context
     * @param {import("./view.js").View} view
     */
    update(context, { id, daysMin = 0, wholeRecord = false }) {
      const { state, stations } = (shown = context);
      press(tabs, id);
      const hours = Number(state.hours) < daysMin * 24 ? String(daysMin * 24) : state.hours;
      period.update(
        context,
        wholeRecord ? "all" : state.from ? "" : hours,
        (value) => value === "all" || (!wholeRecord && Number(value) >= daysMin * 24),
      );
      period.from.disabled = period.to.disabled = wholeRecord;
      charts.href = chartsOf(stations, state);
      compared.hidden = stations.length < 2;
      replaceContent(
        compared,
        stations.slice(1).map(({ key }) => chip(key, () => go({ compare: "" }))),
      );
    },
  };
}
