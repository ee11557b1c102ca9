/** The table of the Stations page as a file. */

import { csv } from "../common/csv.js";
import { askOverview } from "../common/overview-request.js";
import { STATES } from "../common/states.js";
import { COLUMNS, findingTexts } from "./table.js";
import { UTC, localTime, parseTime, siteZone } from "../common/time.js";
import { reading, unit, variable } from "../common/words.js";

/** @type {(params: import("../common/ask.js").Params) => Promise<Blob>} Of all stations that some parameters of the overview select. */
export async function stationsFile(params) {
  /** @type {{units: Record<string, string>, stations: import("./table.js").Row[]}} */
  const { units, stations } = await askOverview(params);
  const zones = [...new Set([siteZone(), UTC])];
  const values = Object.keys(COLUMNS)
    .filter((name) => COLUMNS[name].digits !== undefined)
    .flatMap((name) => (name === "wind_speed" ? [name, "wind_from_direction"] : name));
  const headings = [
    ...["Network", "Station", "Name", "State"],
    ...zones.map(({ label }) => `Last report (${label})`),
    ...values.map((name) => (COLUMNS[name]?.label ?? variable(name)) + (units[name] ? ` (${unit(units[name])})` : "")),
    ...["Unit of the battery", "Findings"],
  ];
  const rows = stations.map((row) => [
    ...[row.network, row.station, row.name, STATES[row.state].label],
    ...zones.map((zone) => row.time && localTime(parseTime(row.time), zone)),
    ...values.map((name) => (reading(row[name], units[name] ?? "") === "T" ? "T" : row[name])),
    ...[row.battery_unit, findingTexts(row)?.join("; ")],
  ]);
  return new Blob([csv([headings, ...rows])], { type: "text/csv" });
}
