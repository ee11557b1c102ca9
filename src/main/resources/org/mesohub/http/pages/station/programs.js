/** The meteogram's data for other programs. */

import { selectionParams, statisticsUrl, tableUrl } from "../common/download-url.js";
import { fixedRange } from "../plot/export.js";
import { aggregation } from "../plot/meteogram.js";
import { resolution } from "../common/range.js";
import { codeBlock, snippets } from "../common/snippets.js";
import { imageUrl } from "./share.js";
import { selection } from "../common/statistics.js";
import { iso } from "../common/time.js";
import { displayUnits } from "../common/units.js";
import { press, toggleGroup } from "../common/widgets.js";
import { h } from "../common/words.js";

/** The choice outlives a refresh. */
let program = "curl";

/** @type {(context: import("./view.js").Context) => HTMLElement} */
export function forPrograms(context) {
  const { state, stations, range, units, zone } = context;
  const variables = stations.flatMap((station) => station.variables);
  const every = resolution(range);
  const address = every
    ? statisticsUrl("csv", {
        ...selection(stations[0], context),
        ...selectionParams(stations),
        ...aggregation({ variables }, every),
      })
    : tableUrl(
        "csv",
        stations,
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
    ...Object.entries({ ...fixedRange(context), zone: zone.id, units }),
  ]);
  return h(
    "details",
    {},
    h("summary", {}, "Code for programmers"),
    choice,
    code,
    h("p", { className: "note" }, h("a", { href: `#/data?${form}` }, "Parquet and other formats")),
  );
}
