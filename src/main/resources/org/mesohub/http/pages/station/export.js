/** The meteogram's data for other programs. */

import { tableRows } from "./csv.js";
import { csv } from "../common/csv.js";
import { statisticsUrl, tableUrl } from "../common/download-url.js";
import { aggregation } from "../plot/meteogram.js";
import { resolution } from "../common/range.js";
import { codeBlock, downloadButton, snippets } from "../common/snippets.js";
import { imageUrl } from "./share.js";
import { selection } from "../common/statistics.js";
import { iso, localDate } from "../common/time.js";
import { displayUnits } from "../common/units.js";
import { press, toggleGroup } from "../common/widgets.js";
import { h } from "../common/words.js";

/** The choice outlives a refresh. */
let program = "curl";

/** @type {(context: import("./view.js").Context) => HTMLElement} */
export function exportSection(context) {
  const { state, stations, range, units, zone } = context;
  const [station] = stations;
  const every = resolution(range);
  const address = every
    ? statisticsUrl("csv", { ...selection(station, context), ...aggregation(station, every) })
    : tableUrl(
        "csv",
        [station],
        [],
        [`time>=${iso(range.from)}`, `time<=${iso(range.to)}`, ".qc=remove", `.units=${displayUnits(units)}`],
      );
  const texts = snippets(address, "csv", !every);
  if (!every) texts.Image = imageUrl(context, !state.from && !state.time);

  if (!(program in texts)) program = "curl";
  const code = h("div", {}, codeBlock(texts[program]));
  const choice = toggleGroup(
    "Program",
    Object.keys(texts).map((name) => [name, name]),
    program,
    (name) => {
      program = name;
      press(choice, name);
      code.replaceChildren(codeBlock(texts[name]));
    },
  );
  const form = new URLSearchParams([
    ...stations.map(({ key }) => ["station", key]),
    ["from", localDate(range.from, zone)],
    ["to", localDate(range.to, zone)],
    ["units", units],
  ]);
  if (state.zone) form.set("zone", zone.id);
  const makeFile = async () => new Blob([csv(await tableRows(station, context))], { type: "text/csv" });
  const file = downloadButton("CSV file", makeFile, `${station.network}-${station.id}.csv`);
  return h(
    "section",
    { className: "elsewhere" },
    h("h2", {}, `Export ${stations.length > 1 ? station.id : "this data"}`),
    h("div", { className: "files" }, file, h("a", { href: `#/data?${form}` }, "Excel and other formats")),
    h("details", {}, h("summary", {}, "Code for programmers"), choice, code),
  );
}
