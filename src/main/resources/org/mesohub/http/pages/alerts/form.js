/**
 * The dialog that adds or edits an alert rule.
 *
 * An edit keeps the rule's name, variable and unit, and the keys that the form does not show.
 */

import { newCondition, ownColumns, storedCondition } from "./condition.js";
import { replayView } from "./replay.js";
import { destinationText } from "./words.js";
import { FieldError, formDialog } from "../common/form.js";
import { noticeText } from "../common/notices.js";
import { searchBox } from "../common/search.js";
import { may, networks, signedIn } from "../common/session.js";
import { chip } from "../common/widgets.js";
import { h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("./words.js").Rule} Rule */
/** @typedef {import("./words.js").Definition} Definition */
/** @typedef {import("../common/form.js").Values} Values */
/** @typedef {{rules?: Rule[], hasMailServer?: boolean}} Listing */

const SERVICES = {
  json: "Your own program",
  slack: "Slack",
  discord: "Discord",
  teams: "Microsoft Teams",
  googlechat: "Google Chat",
  ntfy: "ntfy (phone)",
  alertmanager: "Alertmanager",
};
const SAME_AS = "rule:";

/** @type {(stored: Definition, listing: Listing) => import("../common/form.js").Field[]} */
function destinationFields(stored, { rules = [], hasMailServer }) {
  const own = may("admin")
    ? [
        ["mail", "Mail"],
        ["webhook", "Webhook (chat or phone)"],
        ["mail webhook", "Mail and webhook"],
      ]
    : [];
  const shared = rules
    .filter(({ name, terms }) => terms?.hasOwnDestinations && name !== stored.name)
    .map((rule) => [SAME_AS + rule.name, `Same as ${rule.name}: ${destinationText(rule)}`]);
  const direct = [stored.mail && "mail", stored.keepWebhook && "webhook"].filter(Boolean).join(" ");
  const uses =
    (/** @type {string} */ channel) =>
    (/** @type {Values} */ { to }) =>
      to.split(" ").includes(channel);
  const borrower = rules.find(
    ({ name, terms, destinations }) => destinations && !terms?.hasOwnDestinations && name !== stored.name,
  );
  const hint = [
    borrower && !may("admin") && `Alerts that use the addresses of another, as ${borrower.name} does, are not offered.`,
    !may("admin") &&
      "For a new mail address or webhook, ask an administrator to enter it in an alert that covers your network. You can then choose it here.",
    !hasMailServer && "Mail is not set up on this server.",
  ]
    .filter(Boolean)
    .join(" ");
  return [
    {
      name: "to",
      label: "Send to",
      options: [["page", "Only the Attention page"], ...shared, ...own],
      required: true,
      hint,
      sentAs: "notify",
      value: stored.notify ? SAME_AS + stored.notify : stored.noMessages || !stored.name ? "page" : direct,
    },
    {
      name: "mail",
      label: "Mail addresses",
      value: stored.mail?.join(", "),
      required: true,
      hint: "Separate several with commas.",
      when: uses("mail"),
    },
    {
      name: "webhook",
      label: "Webhook address",
      type: "url",
      required: !stored.keepWebhook,
      when: uses("webhook"),
      hint: stored.keepWebhook
        ? "The stored address is secret. Leave this empty to keep it."
        : "It is secret, and is not shown again.",
    },
    {
      name: "body",
      label: "Service",
      options: Object.entries(SERVICES),
      value: stored.body ?? "json",
      when: uses("webhook"),
    },
  ];
}

/** @type {(values: Values) => Definition} Has every key of a destination, so that it replaces the stored one. */
const destination = ({ to, mail = "", webhook, body }) => ({
  noMessages: to === "page",
  notify: to.startsWith(SAME_AS) ? to.slice(SAME_AS.length) : "",
  mail: mail.split(/[\s,;]+/).filter(Boolean),
  keepWebhook: webhook === "",
  webhook,
  body,
});

/** @type {(chosen: Set<string>) => HTMLElement} Changes the set, and then signals input. */
function stationPicker(chosen) {
  const chips = h("div", { className: "buttons" });
  function draw() {
    chips.replaceChildren(
      ...[...chosen].map((key) =>
        chip(key, () => {
          chosen.delete(key);
          draw();
        }),
      ),
    );
    chips.dispatchEvent(new Event("input", { bubbles: true }));
  }
  draw();
  return h(
    "div",
    { className: "field" },
    searchBox("alert-station", "Add a station", ({ key }) => {
      chosen.add(key);
      draw();
    }),
    chips,
  );
}

/** @type {(values: Values, refused: string[]) => Promise<string>} Set would replace a rule of the same name. */
async function freeName({ name, kind }, refused) {
  const { rules = [] } = await call("AlertService/List", {});
  const taken = new Set(rules.map((/** @type {Rule} */ rule) => rule.name).concat(refused));
  let free = name.replace(/\s+/g, " ") || kind;
  if (name && taken.has(free)) throw new FieldError("name", "another alert has this name; choose another");
  for (let n = 2; taken.has(free); n++) free = `${kind}-${n}`;
  return free;
}

/** @type {(draft: Definition) => Promise<string>} */
async function sendTest(draft) {
  /** @type {{results: {destination: string, failure?: string, notice?: import("../common/notices.js").Notice}[]}} */
  const { results } = await call("AlertService/TestDraft", draft);
  const text = results
    .map(
      (one) =>
        `The test ${one.failure ? `to ${one.destination} failed: ${noticeText(one.notice ?? one.failure)}` : `was sent to ${one.destination}`}.`,
    )
    .join("\n");
  if (results.some(({ failure }) => failure)) throw new Error(text);
  return text;
}

/**
 * Resolves to whether a rule was saved. Throws Refused.
 * @param {Listing} listing
 * @param {string} units
 * @param {Rule} [rule] the one to edit
 */
export async function alertDialog(listing, units, rule) {
  const stored = rule?.definition ?? {};
  const [readable, { principal, partners }] = await Promise.all([networks(), signedIn]);
  const condition = rule ? storedCondition(rule) : newCondition(units, await ownColumns(units));
  const stations = new Set(stored.stations);
  const picker = stationPicker(stations);
  const replay = replayView();
  const place = [stored.stations && "stations", stored.networks && "networks"].filter(Boolean).join(" ");
  const all = stored.groups ? `All stations with ${stored.groups.join(", ")}` : "All stations";
  const places = [
    ["", partners.length && stored.scope !== "all" ? `${all}, without partners'` : all],
    ["networks", "Some networks"],
    ["stations", "Some stations"],
  ];
  if (place.includes(" ")) places.push([place, "Some stations of some networks"]);

  /** @type {(values: Values) => Definition} */
  const tested = (values) => ({
    ...stored,
    ...condition.read(values),
    networks: values.networks,
    stations: picker.hidden ? [] : [...stations],
  });
  const lacksStation = () => !picker.hidden && !stations.size;

  /**
   * Sends the draft. A default name may belong to a rule that this user cannot see; the next one is then tried.
   * @type {(values: Values, send: (draft: Definition) => Promise<any>, refused?: string[]) => Promise<any>}
   */
  async function sendDraft(values, send, refused = []) {
    if (lacksStation()) throw new FieldError("place", "add at least one station");
    const draft = { ...tested(values), ...destination(values), name: stored.name ?? (await freeName(values, refused)) };
    return send(draft).catch((failure) => {
      if (rule || values.name || failure.notice?.code !== "alert_name_taken") throw failure;
      return sendDraft(values, send, [...refused, draft.name]);
    });
  }

  /** @type {(import("../common/form.js").Field | HTMLElement)[]} */
  const testedFields = [
    ...condition.fields,
    { name: "place", label: "Watch", options: places, value: place },
    {
      name: "networks",
      label: "Networks",
      type: "checkboxes",
      value: stored.networks,
      required: true,
      when: (values) => values.place.includes("networks"),
      options: [...new Set([...readable, ...(stored.networks ?? [])])].map((id) => [id, id]),
    },
  ];
  const name = {
    name: "name",
    label: "Name",
    hint: "Optional. Messages begin with it.",
    properties: { maxLength: 64 },
  };
  return formDialog(rule ? `Edit ${rule.name}` : "Add alert", {
    fields: [...testedFields, picker, replay.element, ...destinationFields(stored, listing), ...(rule ? [] : [name])],
    submit: "Save",
    onChange(values) {
      picker.hidden = !values.place.includes("stations");
      const incomplete = testedFields.some((field) => "required" in field && values[field.name]?.length === 0);
      replay.update(incomplete || lacksStation() ? null : tested(values));
    },
    check: (values) =>
      Promise.resolve(
        [
          values.mail && !listing.hasMailServer && "No mail is sent until the server's operator sets up mail",
          principal &&
            stored.author &&
            stored.author !== principal &&
            `This alert of ${stored.author} becomes yours, so only administrators can change it`,
        ].filter(Boolean),
      ),
    actions: { "Send a test": (values) => sendDraft(values, sendTest) },
    onSubmit: (values) => sendDraft(values, (draft) => call("AlertService/Set", draft)),
  });
}
