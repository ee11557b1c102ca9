/** The controls of the station panel. They outlive its content, and so keep the keyboard focus. */

import { searchBox } from "./search.js";
import { UTC, isDate, localDate, stationZone } from "./time.js";
import { chip, optionList, press, replaceContent, toggleGroup } from "./widgets.js";
import { h } from "./words.js";

const RANGES = [["24", "24 h"], ["72", "3 d"], ["168", "7 d"], ["720", "30 d"], ["8760", "1 y"], ["all", "All"]];

/**
 * @param {string[][]} views value and label
 * @param {import("./station.js").Navigate} go
 */
export function stationControls(views, go) {
  const tabs = toggleGroup("View", views, "", (tab) => go({ tab }));
  tabs.classList.add("tabs");
  const ranges = toggleGroup("Time shown", RANGES, "", (hours) => go({ hours, from: "", to: "" }));
  const onDate = () => isDate(from.value) && isDate(to.value) && go({ from: from.value, to: to.value });
  /** @type {HTMLInputElement[]} */
  const [from, to] = ["First day", "Last day"].map((ariaLabel) => h("input", { type: "date", ariaLabel, onchange: onDate }));
  const zones = h("select", { ariaLabel: "Time zone", onchange: () => go({ zone: zones.value }) });
  const search = searchBox("compare", "Compare with…", ({ key }) => go({ compare: key }));
  const compared = h("span");
  return {
    elements: [tabs, h("div", { className: "row" }, ranges, search, compared), h("div", { className: "row" }, from, "–", to, zones)],

    /**
     * @param {import("./station.js").Context} context
     * @param {import("./station.js").View} view
     */
    update({ state, stations, range, zone }, { id, daysMin = 0, wholeRecord = false }) {
      press(tabs, id);
      const hours = Number(state.hours) < daysMin * 24 ? String(daysMin * 24) : state.hours;
      press(ranges, wholeRecord ? "all" : state.from ? "" : hours);
      for (const button of ranges.querySelectorAll("button")) button.disabled = Number(button.value) < (wholeRecord ? Infinity : daysMin * 24);
      from.disabled = to.disabled = wholeRecord;
      if (![from, to].some((input) => input === document.activeElement)) [from.value, to.value] = [localDate(range.from, zone), localDate(range.to, zone)];
      const local = stationZone(stations[0]);
      const options = optionList({ ...(local !== UTC && { "": local.label }), ...(state.zone && { [state.zone]: zone.label }), UTC: "UTC" });
      // A refresh must not close the open list.
      if (options.map(({ textContent }) => textContent).join("") !== zones.textContent) zones.replaceChildren(...options);
      zones.value = state.zone || (zone === UTC ? "UTC" : "");
      search.hidden = stations.length > 1;
      compared.hidden = !search.hidden;
      replaceContent(compared, stations.slice(1).map(({ key }) => chip(key, () => go({ compare: "" }))));
    },
  };
}
