/** The forms for partners and nodes: invitations, and what is shared. */

import { Refused } from "../common/ask.js";
import { FieldError, copyable, formDialog } from "../common/form.js";
import { networkBoxes, paragraphs, result } from "./access.js";
import { partnerOf } from "../common/session.js";
import { h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {{network: string} & Record<string, any>} Share a NetworkShare */
/** @typedef {{cluster: string, shares?: Share[], expiresUs?: string}} Partner */
/** @typedef {import("../common/form.js").Field} Field */

const GRANTS = Object.entries({
  anonymous: "show to the public",
  copy: "keep a copy",
  forward: "pass on",
  indoor: "read indoor sensors",
  privateParts: "hold private parts in their copy",
});

/** @type {Record<string, string>} */
const HINTS = {
  indoor: "Only their signed-in users get them.",
  privateParts:
    "Notes, attributes and withheld columns, so that you can reclaim them. Their readers never get them, but whoever runs their server can read its files.",
};
const RESTART_WAIT_MS = 90_000;
const RETRY_MS = 1000;

/** @type {(share: Share) => string} What it allows besides reading, in parentheses. */
export function grantsText(share) {
  const granted = [...GRANTS, ["joint", "contribute"]].filter(([grant]) => share[grant]).map(([, text]) => text);
  return granted.length ? ` (may ${granted.join(", ")})` : "";
}

/** @type {(networks: string[], shares?: Share[]) => Field[]} */
function shareFields(networks, shares = []) {
  const shared = shares.map(({ network }) => network);
  const all = [...new Set([...networks, ...shared])];
  /** @type {Field[]} */
  const grants = GRANTS.map(([grant, text]) => ({
    ...networkBoxes(grant, `They may also ${text}`, all),
    value: shared.filter((network, i) => shares[i][grant]),
    hint: HINTS[grant],
    when: ({ more }) => more,
  }));
  return all.length
    ? [
        { ...networkBoxes("networks", "Networks that they may read", all), value: shared },
        {
          name: "more",
          label: "Allow more than reading",
          type: "checkbox",
          value: shares.some((share) => GRANTS.some(([grant]) => share[grant])),
        },
        ...grants,
      ]
    : [];
}

/**
 * Throws FieldError for a grant of a network that is not shared, unless the share that had it is being ended.
 * @type {(values: import("../common/form.js").Values, before?: Share[]) => Share[]}
 */
function sharesOf(values, before = []) {
  /** @type {string[]} */
  const networks = values.networks ?? [];
  for (const [grant] of GRANTS) {
    const stray = values[grant]?.find(
      (/** @type {string} */ network) =>
        !networks.includes(network) && !before.some((old) => old.network === network && old[grant]),
    );
    if (stray) throw new FieldError(grant, `they may not read ${stray}; tick it above too, or untick it here`);
  }
  return networks.map((network) => ({
    network,
    ...Object.fromEntries(GRANTS.map(([grant]) => [grant, Boolean(values[grant]?.includes(network))])),
  }));
}

/** @type {Field} */
const ADDRESS = {
  name: "address",
  label: "Address",
  hint: "Where they reach this server, such as https://weather.example.org. Empty: the server's own address.",
  value: /^(localhost$|127\.|\[::1])/.test(location.hostname) ? "" : location.origin,
  sentAs: "addresses",
};

/** @type {(issued: {token: string, text: string}, ...next: unknown[]) => HTMLElement} */
const invitation = (issued, ...next) =>
  result(copyable("Invitation", issued.token), h("p", {}, "It is shown only once. ", ...next), paragraphs(issued));

/** @type {(networks: string[], unnamed: boolean) => Promise<boolean>} */
export const invitePartner = (networks, unnamed) =>
  formDialog("Invite a partner", {
    fields: [
      {
        name: "own",
        label: "Your cluster's name",
        required: true,
        hint: "One word. Partners see it after your networks' names.",
        when: () => unnamed,
        sentAs: "name",
      },
      {
        name: "cluster",
        label: "Partner's name",
        required: true,
        hint: "One word. If their People page shows a name, use that.",
      },
      ...shareFields(networks),
      ADDRESS,
    ],
    submit: "Create invitation",
    async onSubmit(values) {
      const { own, cluster, address } = values;
      const shares = sharesOf(values);
      if (own) await call("SettingsService/NameCluster", { name: own });
      const issued = await call("SettingsService/InvitePeer", {
        cluster,
        shares,
        addresses: address ? [address] : [],
      });
      return invitation(issued, "Their administrator enters it under People, Accept an invitation.");
    },
  });

/** @param {string[]} networks */
export const acceptInvitation = (networks) =>
  formDialog("Accept an invitation", {
    fields: [
      { name: "token", label: "Invitation", type: "textarea", required: true, properties: { spellcheck: false } },
      ...shareFields(networks),
    ],
    submit: "Accept",
    onSubmit: async (values) =>
      result(paragraphs(await call("SettingsService/JoinPeer", { token: values.token, shares: sharesOf(values) }))),
  });

/** @type {(partner: Partner, networks: string[]) => Promise<boolean>} */
export function changeSharing({ cluster, shares: offered = [] }, networks) {
  let shares = offered;
  return formDialog(`Share with ${cluster}`, {
    fields: shareFields(
      networks.filter((network) => partnerOf(network) !== cluster),
      shares,
    ),
    submit: "Save",
    async onSubmit(values) {
      const wanted = sharesOf(values, offered);
      const ended = shares.map(({ network }) => network).filter((network) => !values.networks.includes(network));
      const changed = wanted.filter(
        (one) =>
          !shares.some(
            (old) => old.network === one.network && GRANTS.every(([grant]) => Boolean(old[grant]) === one[grant]),
          ),
      );
      const notes = [];
      if (ended.length) {
        notes.push(...paragraphs(await call("SettingsService/Unshare", { cluster, networks: ended })).slice(1));
        shares = shares.filter(({ network }) => !ended.includes(network)); // the next call may fail, and the form be sent again
      }
      if (changed.length)
        notes.push(...paragraphs(await call("SettingsService/Share", { cluster, shares: changed })).slice(1));
      return notes.length > 0 && result(h("p", {}, "Saved."), notes);
    },
  });
}

/** @param {Partner} partner */
export const removePartner = ({ cluster }) =>
  formDialog(`Remove ${cluster}`, {
    fields: [h("p", {}, "Neither of you can then read the other's networks. Sharing again takes a new invitation.")],
    submit: "Remove",
    onSubmit: async () => result(paragraphs(await call("FederationService/RemovePeer", { cluster }))),
  });

/**
 * A single node first restarts as a cluster of one, and is then asked again.
 * @param {object} request
 */
async function nodeInvitation(request) {
  const invite = () => call("SettingsService/InviteNode", request);
  const first = await invite();
  if (first.token) return first;
  for (const deadline = Date.now() + RESTART_WAIT_MS; Date.now() < deadline;) {
    await new Promise((resolve) => {
      setTimeout(resolve, RETRY_MS);
    });
    try {
      const issued = await invite();
      if (issued.token) return issued;
      break;
    } catch (failure) {
      if (!(failure instanceof Refused && (failure.status === 0 || failure.status > 500))) throw failure;
    }
  }
  throw new Error("The node did not restart as a member of a cluster. Its log has the cause.");
}

export const inviteNode = () =>
  formDialog("Invite a node", {
    fields: [
      h(
        "p",
        {},
        "A node gets all data and keys, so invite only a server of your own. If this is the only node, it restarts first, which takes up to a minute.",
      ),
      {
        name: "host",
        label: "Host",
        hint: "Optional, for the first invitation: the name or IP address at which other nodes reach this one.",
      },
    ],
    submit: "Create invitation",
    onSubmit: async (values) =>
      invitation(
        await nodeInvitation(values),
        "Start the new server with it, as ",
        h("a", { href: "help/operations/cluster#from-one-node-to-three", target: "_blank" }, "the manual"),
        " describes.",
      ),
  });
