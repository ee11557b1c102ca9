/** The dialog that gives a value which is missing, bad or wrong. */

import { PUBLIC } from "../common/edits.js";
import { dateField, editDialog, micros } from "./fields.js";
import { formatTarget } from "../plot/marks.js";
import { measurandsOf } from "../plot/period-dialog.js";
import { addDays, parseLocal, startOfDay, stationZone } from "../common/time.js";
import { unit } from "../common/words.js";

/** @typedef {import("../plot/marks.js").Measurand} Measurand */

/** @type {(one: Measurand) => Measurand[]} A day has a high and a low beside its mean temperature. */
const withExtremes = (one) =>
  one.variable === "air_temperature"
    ? [
        one,
        { ...one, variable: "air_temperature_maximum", label: `${one.label}, highest` },
        { ...one, variable: "air_temperature_minimum", label: `${one.label}, lowest` },
      ]
    : [one];

/** @type {(key: string, context: import("./view.js").Context) => Promise<boolean>} */
export async function estimateDialog(key, context) {
  const [station] = context.stations;
  const zone = stationZone(station);
  const measurands = (await measurandsOf(context)).flatMap(withExtremes);
  if (!measurands.length)
    throw new Error("The station has no measured values at the end of this range. Choose another range.");
  return editDialog("Estimate", station, {
    about:
      "Charts, totals and reports use the estimate, and mark what rests on it. The stored value stays, and you can withdraw the estimate under History.",
    fields: [
      {
        name: "variable",
        label: "Variable",
        options: measurands.map((one, i) => [String(i), `${one.label} (${unit(one.unit)})`]),
      },
      dateField("Date", zone),
      {
        name: "time",
        label: "Time (optional)",
        type: "time",
        hint: "Without one, the value is that of the whole day.",
      },
      { name: "value", label: "Value", type: "number", required: true, properties: { step: "any" } },
      { name: "reason", label: "Reason", required: true },
      PUBLIC,
    ],
    submit: "Save",
    edits({ variable, date, time, value }) {
      const of = measurands[Number(variable)];
      const estimate = { variable: formatTarget({ ...of, ...of.gauge }), value, unit: of.unit };
      return [
        time
          ? { fromUs: micros(parseLocal(`${date}T${time}`, zone)), estimate }
          : { fromUs: micros(startOfDay(date, zone)), toUs: micros(startOfDay(addDays(date, 1), zone)), estimate },
      ];
    },
  });
}
