/** The forms that make a network public, after showing what that reveals, and private again. */

import { formDialog } from "../common/form.js";
import { errorMessage } from "../common/widgets.js";
import { h, variable } from "../common/words.js";
import { call } from "../common/write.js";
import { paragraphs, result } from "./access.js";

/** @typedef {{id: string, indoor?: boolean}} Variable */
/** @typedef {{alreadyPublic?: boolean, indoorWithheld?: boolean, variables?: Variable[], stations?: string, positions?: string, incomplete?: boolean}} Publication */

/** @type {(title: string, text: string) => HTMLElement} */
const fact = (title, text) => h("p", {}, h("b", {}, `${title}: `), text);

/** @type {(variables: Variable[]) => string} */
const labels = (variables) => variables.map(({ id }) => variable(id)).join(", ") || "none so far";

/**
 * For a network that is public already, it offers only the choice about indoor sensors.
 * @param {string} network
 * @returns {Promise<boolean>} whether the form was submitted
 */
export async function publish(network) {
  /** @type {Publication} */
  let preview;
  try {
    preview = await call("SettingsService/PreviewPublication", { network });
  } catch (failure) {
    const fields = [errorMessage(failure)];
    const retry = await formDialog(`What visitors see of ${network}`, { fields, submit: "Try again", onSubmit() {} });
    return retry && publish(network);
  }
  const { alreadyPublic, variables = [], stations = "0", positions = "0" } = preview;
  return formDialog(alreadyPublic ? `What visitors see of ${network}` : `Make ${network} public`, {
    fields: [
      h("p", {}, "Everyone who reaches this server can see and download these, with all past and future observations."),
      fact("Stations", `${stations}, with their names, notes and history; ${positions} with an exact position`),
      fact("Values", labels(variables.filter(({ indoor }) => !indoor))),
      ...(preview.incomplete ? [h("p", {}, "These lists are incomplete, because a cluster does not respond.")] : []),
      {
        name: "indoor",
        label: "Indoor sensors",
        options: [
          ["INDOOR_WITHHOLD", "Withhold them"],
          ["INDOOR_SHOW", "Make them public too"],
        ],
        value: preview.indoorWithheld ? "INDOOR_WITHHOLD" : "INDOOR_SHOW",
        hint: `They can reveal when nobody is at home. In this network: ${labels(variables.filter(({ indoor }) => indoor))}.`,
      },
    ],
    submit: alreadyPublic ? "Save" : "Make public",
    async onSubmit({ indoor }) {
      const notes = paragraphs(await call("SettingsService/Publish", { network, indoor }));
      return result(notes);
    },
  });
}

/** @param {string} network */
export const unpublish = (network) =>
  formDialog(`Make ${network} private`, {
    fields: [h("p", {}, "Reading it needs a token again. Its images and embedded pages on other sites stop working.")],
    submit: "Make private",
    async onSubmit() {
      const notes = paragraphs(await call("SettingsService/Publish", { network, stop: true }));
      return notes.length > 1 && result(notes);
    },
  });
