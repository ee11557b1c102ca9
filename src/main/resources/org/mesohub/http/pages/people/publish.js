/** The forms that choose what outsiders get of a network, and that make it public and private again. */

import { formDialog } from "../common/form.js";
import { errorMessage } from "../common/widgets.js";
import { h, variable } from "../common/words.js";
import { call } from "../common/write.js";
import { paragraphs, result } from "./access.js";

/** @typedef {{id: string, indoor?: boolean, unknown?: boolean, markedPrivate?: boolean, withheld?: boolean}} Variable */
/** @typedef {{name: string, withheld?: boolean}} Attribute */
/** @typedef {{indoorWithheld?: boolean, variables?: Variable[], attributes?: Attribute[], stations?: string, positions?: string, incomplete?: boolean}} Publication */
/** @typedef {{item: string, text: string, withheld?: boolean}} Choice `item` is its name in a request to Disclose. */
/** @typedef {import("../common/form.js").Values} Values */

/** @type {(title: string, text: string) => HTMLElement} */
const fact = (title, text) => h("p", {}, h("b", {}, `${title}: `), text);

/** @type {(publication: Publication) => Record<string, Choice[]>} By the name of their field. */
function choicesOf({ variables = [], attributes = [] }) {
  const among = (/** @type {(one: Variable) => unknown} */ test) =>
    variables
      .filter((one) => !one.markedPrivate && test(one))
      .map(({ id, withheld }) => ({ item: id, text: variable(id), withheld }));
  return {
    weather: among((one) => !one.indoor && !one.unknown),
    unknown: among((one) => one.unknown),
    indoor: among((one) => one.indoor),
    attributes: attributes.map(({ name, withheld }) => ({ item: `attribute:${name}`, text: name, withheld })),
  };
}

/** @type {(publication: Publication) => (import("../common/form.js").Field | HTMLElement)[]} */
function choiceFields(publication) {
  const { variables = [], stations = "0", positions = "0", indoorWithheld } = publication;
  const choices = choicesOf(publication);
  /** @type {(name: string, label: string, hint?: string) => import("../common/form.js").Field} */
  const boxes = (name, label, hint) => ({
    name,
    label,
    hint,
    type: "checkboxes",
    options: choices[name].map(({ item, text }) => [item, text]),
    value: choices[name].filter(({ withheld }) => !withheld).map(({ item }) => item),
    when: ({ allIndoor }) => choices[name].length > 0 && !(name === "indoor" && allIndoor),
  });
  const marked = variables.filter((one) => one.markedPrivate).map(({ id }) => variable(id));
  return [
    fact("Stations", `${stations}, with their names and history; ${positions} with an exact position`),
    fact("Always withheld", ["notes", "the reasons and authors of edits", ...marked].join(", ")),
    ...(publication.incomplete ? [h("p", {}, "These lists are incomplete, because a cluster does not respond.")] : []),
    boxes("weather", "Weather variables to show", "Those that appear later are shown too."),
    boxes("unknown", "Columns of unknown meaning to show", "Those that appear later are withheld."),
    boxes("indoor", "Indoor sensors to show", "They can reveal when nobody is at home."),
    {
      name: "allIndoor",
      label: "Show all indoor sensors, including future ones",
      type: "checkbox",
      value: !indoorWithheld,
    },
    boxes("attributes", "Attributes to show"),
  ];
}

/**
 * Stores the choices that differ from a publication. It withholds first, so that a failure shows nothing new.
 * @type {(network: string, before: Publication, values: Values) => Promise<void>}
 */
async function saveChoices(network, before, values) {
  const switches = Boolean(before.indoorWithheld) === values.allIndoor;
  const show = switches && values.allIndoor ? ["indoor"] : [];
  const withhold = switches && !values.allIndoor ? ["indoor"] : [];
  for (const [name, choices] of Object.entries(choicesOf(before))) {
    for (const { item, withheld } of name in values ? choices : []) {
      const ticked = values[name].includes(item);
      if (ticked === Boolean(withheld) || (name === "indoor" && switches)) (ticked ? show : withhold).push(item);
    }
  }
  if (withhold.length) await call("SettingsService/Disclose", { network, withhold });
  if (show.length) await call("SettingsService/Disclose", { network, show });
}

/**
 * Offers the choices of a network.
 * @param {string} network
 * @param {{title: string, method: string, text: string, submit: string, next?: () => Promise<unknown>}} form `method` lists the choices, and `next` follows their storing
 * @returns {Promise<boolean>} whether the form was submitted
 */
async function choiceDialog(network, form) {
  const { title, method, text, submit, next } = form;
  /** @type {Publication} */
  let before;
  try {
    before = await call(method, { network });
  } catch (failure) {
    const retry = await formDialog(title, { fields: [errorMessage(failure)], submit: "Try again", onSubmit() {} });
    return retry && choiceDialog(network, form);
  }
  let isSaved = true;
  return formDialog(title, {
    fields: [h("p", {}, text), ...choiceFields(before)],
    submit,
    async onSubmit(values) {
      if (!isSaved) before = await call(method, { network }); // a failed attempt may have stored some choices
      isSaved = false;
      await saveChoices(network, before, values);
      return next?.();
    },
  });
}

/** @param {string} network */
export const chooseShown = (network) =>
  choiceDialog(network, {
    title: `What others see of ${network}`,
    method: "SettingsService/Disclose",
    text: "Visitors and partners who may read this network get what is ticked, with all past and future observations.",
    submit: "Save",
  });

/** @param {string} network */
export const publish = (network) =>
  choiceDialog(network, {
    title: `Make ${network} public`,
    method: "SettingsService/PreviewPublication",
    text: "Everyone who reaches this server can see and download what is ticked, with all past and future observations. The same choices hold for partners.",
    submit: "Make public",
    next: async () => result(paragraphs(await call("SettingsService/Publish", { network }))),
  });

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
