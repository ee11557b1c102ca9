/** The forms that give and revoke access. A role is a name for a set of rights. */

import { FieldError, copyable, formDialog } from "../common/form.js";
import { plain, sentence } from "../common/notices.js";
import { keepToken, restart } from "../common/token.js";
import { h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {{principal: string, rights?: string[], networks?: string[], groups?: string[], expiresUs?: string, id?: string, createdUs?: string, createdBy?: string, configured?: boolean}} Token */

/** @type {Record<string, {rights: string[], does: string}>} */
const ROLES = {
  Viewer: { rights: ["read"], does: "sees and downloads data" },
  Uploader: { rights: ["read", "put"], does: "also uploads" },
  Manager: { rights: ["read", "put", "delete", "curate"], does: "also edits, flags and deletes" },
  Administrator: { rights: ["read", "put", "delete", "curate", "admin"], does: "everything, in all networks" },
};

/** @type {Record<string, string>} */
const VERBS = {
  read: "read",
  put: "upload",
  delete: "delete",
  curate: "edit and flag",
  admin: "administer",
  peer: "connect as a cluster",
};

/** @param {Token} token */
export function roleOf({ rights = [] }) {
  const role = Object.keys(ROLES).find((name) => String([...ROLES[name].rights].sort()) === String([...rights].sort()));
  return role ?? (rights.length ? `May ${rights.map((right) => VERBS[right] ?? right).join(", ")}` : "Suspended");
}

/** @type {(change: {text: string, typedNotices?: import("../common/notices.js").Notice[]}) => HTMLElement[]} The node's result, a paragraph for each line. */
export const paragraphs = ({ text, typedNotices }) =>
  (typedNotices?.length ? typedNotices : text.split("\n").filter(Boolean).map(plain)).map((line) =>
    h("p", {}, sentence(line)),
  );

/** @type {(...children: unknown[]) => HTMLElement} */
export const result = (...children) => h("div", { className: "form" }, ...children);

/** @type {import("../common/form.js").Field} */
const NAME = {
  name: "principal",
  label: "Name",
  required: true,
  hint: "Letters, digits, dots and dashes, such as anna.peeters",
};

/**
 * Checkboxes of networks.
 * @type {(name: string, label: string, networks: string[]) => import("../common/form.js").Field}
 */
export const networkBoxes = (name, label, networks) => ({
  name,
  label,
  type: "checkboxes",
  options: networks.map((id) => [id, id]),
});

/** @param {string[]} networks */
export function giveAccess(networks) {
  const isLimitable = (/** @type {import("../common/form.js").Values} */ { role }) => role !== "Administrator";
  const when = (/** @type {import("../common/form.js").Values} */ values) => isLimitable(values) && !values.all;
  return formDialog("Give access", {
    fields: [
      NAME,
      {
        name: "role",
        label: "Role",
        options: Object.entries(ROLES).map(([role, { does }]) => [role, `${role}: ${does}`]),
      },
      { ...networkBoxes("networks", "Networks", networks), when },
      {
        name: "added",
        label: "New network",
        hint: "Optional: one that has no stations yet.",
        when: (values) => when(values) && values.role !== "Viewer",
      },
      { name: "all", label: "All networks, including future ones", type: "checkbox", when: isLimitable },
    ],
    submit: "Create token",
    async onSubmit({ principal, role, networks: ticked, added }) {
      const chosen = ticked && [...ticked, added].filter(Boolean);
      if (chosen?.length === 0) throw new FieldError("networks", "choose at least one, or all networks");
      const issued = await call("SettingsService/CreateToken", {
        principal,
        rights: ROLES[role].rights,
        networks: chosen,
      });
      return result(
        h("p", {}, `Send both to ${principal} privately. The token is shown only once.`),
        copyable("Address", location.origin + location.pathname),
        copyable("Token", issued.token),
        paragraphs(issued).slice(1),
      );
    },
  });
}

/** The first token ends all access without one, so this browser signs in with it at once. */
export async function firstAdministrator() {
  const created = await formDialog("Become the administrator", {
    fields: [
      h(
        "p",
        {},
        "From then on, everyone needs a token. ",
        "So do scripts and loggers that send data, and clusters that were not invited: they stop until they have one.",
      ),
      NAME,
    ],
    submit: "Create token",
    async onSubmit({ principal }) {
      const { token } = await call("SettingsService/CreateToken", { principal, rights: ROLES.Administrator.rights });
      keepToken(token);
      return result(
        h(
          "p",
          {},
          `You are signed in as ${principal}. `,
          h("b", {}, "Save this token now,"),
          " such as in a password manager. It is shown only once, and you cannot sign in again without it.",
        ),
        copyable("Token", token),
      );
    },
  });
  if (created) restart();
}

/** @typedef {{id: string, network: string, station: string, createdBy?: string}} ConsoleKey */

/** @type {(token: Token, isOwn: boolean, others: number, keys: ConsoleKey[]) => Promise<boolean>} `others` counts the further tokens of its principal. */
export function revoke({ id, principal }, isOwn, others, keys) {
  const options = keys
    .filter((key) => key.createdBy === principal)
    .map((key) => [key.id, `${key.network}/${key.station}, console ${key.id}`]);
  const ended = new Set();
  return formDialog(`Revoke the token of ${principal}`, {
    fields: [
      h(
        "p",
        {},
        "It stops working within seconds. Uploads and edits that were made with it stay.",
        options.length > 0 && " A console key that is not ticked keeps working.",
        others > 0 && ` The other ${others > 1 ? `${others} tokens` : "token"} of ${principal} will still work.`,
        isOwn && " If you signed in with it, you will be signed out.",
      ),
      {
        name: "keys",
        label: "Also end these console keys",
        type: "checkboxes",
        options,
        // The keys end first, and revoking one's own token can still be refused after that.
        value: isOwn ? [] : options.map(([key]) => key),
        when: () => options.length > 0,
      },
    ],
    submit: "Revoke",
    async onSubmit(values) {
      for (const key of values.keys ?? []) {
        if (!ended.has(key)) await call("ConsoleService/Revoke", { id: key });
        ended.add(key);
      }
      const notes = paragraphs(await call("SettingsService/RevokeToken", { name: id }));
      return notes.length > 1 && result(notes);
    },
  });
}

/** @type {(key: ConsoleKey) => Promise<boolean>} */
export const revokeKey = ({ id, network, station }) =>
  formDialog(`End the key of console ${id}`, {
    fields: [h("p", {}, `The console can then send no more data to ${network}/${station}. Its stored rows stay.`)],
    submit: "End key",
    async onSubmit() {
      await call("ConsoleService/Revoke", { id });
    },
  });
