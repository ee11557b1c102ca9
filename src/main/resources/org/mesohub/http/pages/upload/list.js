/** Asks how to read a table without times as a list of stations. */

import { formDialog } from "../common/form.js";
import { columnOption } from "./columns.js";

/** By the left side of their line in a mapping. */
const PARTS = {
  station: "Station id",
  name: "Name",
  network: "Network",
  latitude: "Latitude",
  longitude: "Longitude",
  "surface_altitude[m]": "Elevation in metres",
  "surface_altitude[[ft_i]]": "Elevation in feet",
  timezone: "Time zone",
};

/**
 * @param {import("./request.js").Source[]} columns
 * @param {string} earlier the mapping of an earlier answer, or empty
 * @param {(mapping: string) => void} onAnswer
 */
export function stationListDialog(columns, earlier, onAnswer) {
  /** @type {(name: string) => string} */
  const chosen = (name) =>
    columns.find(({ reference, role, target }) =>
      earlier
        ? earlier.split("\n").includes(`${name} = ${reference}`)
        : [role, target?.variable.toLowerCase(), `${target?.variable}[${target?.unit}]`].includes(name),
    )?.reference ?? "";
  const options = [["", "No column"], ...columns.map(columnOption)];
  formDialog("Which column has what?", {
    fields: Object.entries(PARTS).map(([name, label]) => ({
      name,
      label,
      options,
      value: chosen(name),
      required: name === "station",
    })),
    submit: "Continue",
    onSubmit: (values) =>
      onAnswer(
        Object.entries(values)
          .filter(([, reference]) => reference)
          .map((line) => line.join(" = "))
          .join("\n"),
      ),
  });
}
