/**
 * The People page: tokens, partners, who can read what, and deliveries.
 *
 * "Who can read what" applies the leader's tokens, anonymous access, policies and shares. It cannot list the users of other clusters, or
 * copies that were made earlier.
 */

import { titleOf } from "../common/site.js";
import { ask, fetched, showPartial } from "../common/ask.js";
import { now, setClock } from "../common/clock.js";
import { formDialog } from "../common/form.js";
import { whileLate } from "../common/late.js";
import { firstAdministrator, giveAccess, paragraphs, result, revoke, revokeKey, roleOf } from "./access.js";
import { chooseShown, publish, unpublish } from "./publish.js";
import { acceptInvitation, changeSharing, grantsText, inviteNode, invitePartner, removePartner } from "./partners.js";
import { sentence } from "../common/notices.js";
import { optional } from "../common/read-warnings.js";
import { may, partnerOf, refreshSession } from "../common/session.js";
import { siteTime } from "../common/time.js";
import { errorMessage, forOperator, note, replaceContent } from "../common/widgets.js";
import { h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("./access.js").Token} Token */
/** @typedef {import("./partners.js").Partner} Partner */
/** @typedef {import("./partners.js").Share} Share */
/** @typedef {{cluster: string, current?: boolean, hasRemovedThisCluster?: boolean, received?: Share[]}} Peer */
/** @typedef {{network: string, anonymous?: boolean, published?: boolean, indoorWithheld?: boolean, principals?: string[], clusters?: {cluster: string, share: Share}[]}} Readers */

const POLL_MS = 3_000;

const content = h("div");
let loads = 0;

/** @type {(micros?: string) => string} */
const time = (micros) => siteTime(Number(micros) / 1e6);

/** @type {(text: string, dialog: () => Promise<unknown>, className?: string) => HTMLElement} A form that was cancelled may have made one of its calls. */
const button = (text, dialog, className) =>
  h("button", { type: "button", className, onclick: () => dialog().then(load) }, text);

/** @type {(title: string, buttons: unknown[], ...children: unknown[]) => HTMLElement} */
const section = (title, buttons, ...children) =>
  h(
    "section",
    {},
    h("div", { className: "titled" }, h("h2", {}, title), h("div", { className: "buttons" }, buttons)),
    ...children,
  );

/** @type {(name: string, lines: (string | HTMLElement)[], detail: string, ...buttons: unknown[]) => HTMLElement} */
const entry = (name, lines, detail, ...buttons) =>
  h(
    "li",
    {},
    h(
      "div",
      {},
      h("strong", {}, name),
      lines.map((line) => (typeof line === "string" ? h("p", {}, line) : line)),
      h("p", { className: "fine" }, detail),
    ),
    h("div", { className: "buttons" }, buttons),
  );

/** @type {(token: Token) => string[]} */
const limitsOf = ({ groups = [], expiresUs }) => [...groups, ...(expiresUs ? [`until ${time(expiresUs)}`] : [])];

/** @type {(tokens: Token[], user: string, networks: string[], keys: import("./access.js").ConsoleKey[]) => HTMLElement} */
function accessSection(tokens, user, networks, keys) {
  if (!user) {
    return section(
      "Access",
      [button("Become the administrator", firstAdministrator, "primary")],
      h(
        "p",
        {},
        "Nobody has to sign in: whoever reaches this server can read, change and delete everything. Become its administrator to decide who may.",
      ),
    );
  }
  const items = [...tokens]
    .sort((a, b) => a.principal.localeCompare(b.principal))
    .map((token) => {
      const { principal, configured } = token;
      const others = tokens.filter((other) => other.principal === principal).length - 1;
      return entry(
        principal === user ? `${principal} (you)` : principal,
        [[roleOf(token), token.networks?.join(", ") || "all networks", ...limitsOf(token)].join(" · ")],
        configured
          ? "Set in the server's configuration file, and revoked only there"
          : `Created ${time(token.createdUs)} by ${token.createdBy}`,
        !configured && button("Revoke", () => revoke(token, principal === user, others, keys)),
      );
    });
  const remaining = keys
    .filter((key) => !tokens.some((token) => token.principal === key.createdBy))
    .map((key) =>
      entry(
        `Console ${key.id}`,
        [`Can still send data to ${key.network}/${key.station}`],
        key.createdBy
          ? `Its key was created by ${key.createdBy}, who has no token`
          : "Its key was created without a token",
        button("End key", () => revokeKey(key)),
      ),
    );
  return section(
    "Access",
    [button("Give access", () => giveAccess(networks), "primary")],
    h("ul", { className: "entries" }, items, remaining),
  );
}

/** @type {(shares?: Share[]) => string} */
const sharesText = (shares = []) => shares.map((share) => share.network + grantsText(share)).join(", ") || "nothing";

/** @type {(peer?: Peer) => string} */
function connection(peer) {
  if (peer?.hasRemovedThisCluster) return "They have ended the partnership. Remove them, or ask for a new invitation.";
  return peer?.current ? "Connected" : "Not connected";
}

/** @type {(partner: Partner, peer: Peer | undefined, networks: string[]) => HTMLElement} */
function partnerEntry(partner, peer, networks) {
  const { cluster, shares, expiresUs } = partner;
  const buttons = [
    networks.length > 0 && button("Change sharing", () => changeSharing(partner, networks)),
    button("Remove", () => removePartner(partner)),
  ];
  if (Number(expiresUs)) {
    const state = Number(expiresUs) / 1000 > now() ? "Invited; can accept until" : "The invitation expired";
    return entry(cluster, [`You offer: ${sharesText(shares)}`], `${state} ${time(expiresUs)}`, ...buttons);
  }
  const received = peer?.current || peer?.received?.length ? sharesText(peer.received) : "unknown";
  return entry(cluster, [`You share: ${sharesText(shares)}`, `They share: ${received}`], connection(peer), ...buttons);
}

/** @type {(access: {partners?: Partner[], unnamed?: boolean}, status: {cluster: string, peers?: Peer[]}, networks: string[]) => HTMLElement} */
function partnerSection({ partners = [], unnamed = false }, { cluster, peers = [] }, networks) {
  const others = peers.filter((peer) => !partners.some((partner) => partner.cluster === peer.cluster));
  return section(
    "Partners",
    [
      button("Invite a partner", () => invitePartner(networks, unnamed)),
      button("Accept an invitation", () => acceptInvitation(networks)),
    ],
    note(
      "A partner runs its own Mesohub, and reads only the networks that you share.",
      !unnamed && `Your cluster's name is ${cluster}.`,
    ),
    h(
      "ul",
      { className: "entries" },
      partners.map((partner) =>
        partnerEntry(
          partner,
          peers.find((peer) => peer.cluster === partner.cluster),
          networks,
        ),
      ),
      others.map((peer) =>
        entry(
          peer.cluster,
          ["Not a partner: the server's operator set up this cluster, and what it may read."],
          connection(peer),
        ),
      ),
    ),
  );
}

/** @type {(networks: Readers[] | undefined, partners: Partner[] | undefined, peers: Peer[]) => HTMLElement} */
function readerSection(networks = [], partners = [], peers) {
  const shared = partners.flatMap(({ shares = [] }) => shares.map(({ network }) => network));
  const received = peers.flatMap((peer) => peer.received ?? []);
  const mayPublish = (/** @type {string} */ name) =>
    !partnerOf(name) || received.some((one) => one.network === name && one.anonymous);
  const rows = networks.map(({ network, anonymous, published, indoorWithheld, principals = [], clusters = [] }) =>
    h(
      "tr",
      {},
      h("th", { scope: "row" }, network),
      h(
        "td",
        { "data-label": "People" },
        anonymous
          ? [
              h("b", {}, "Everyone, without signing in"),
              !partnerOf(network) &&
                h("p", {}, indoorWithheld ? "Indoor sensors are withheld." : "Indoor sensors are public too."),
            ]
          : principals.join(", "),
      ),
      h(
        "td",
        { "data-label": "Other clusters" },
        clusters.length
          ? clusters.map(({ cluster, share }) => h("p", {}, cluster + grantsText(share)))
          : anonymous
            ? "–"
            : "None",
      ),
      h(
        "td",
        {},
        published && button("Make private", () => unpublish(network)),
        !anonymous && mayPublish(network) && button("Make public", () => publish(network)),
        (anonymous || shared.includes(network)) && button("What others see", () => chooseShown(network)),
      ),
    ),
  );
  const headings = ["Network", "People", "Other clusters", "Change"].map((text) => h("th", { scope: "col" }, text));
  return section(
    "Who can read what",
    [],
    rows.length
      ? h("table", { className: "readers" }, h("thead", {}, h("tr", {}, headings)), h("tbody", {}, rows))
      : note("There are no networks yet."),
  );
}

/**
 * @typedef {object} DeliveryStatus
 * @property {{name: string, every: string, report?: boolean, selection: {networks: string[]}, destination?: {url?: string}}} delivery
 * @property {string} state
 * @property {string} [lastSuccessUs]
 * @property {string} [backlog]
 * @property {boolean} [backlogIsLarger]
 * @property {string} [failure]
 * @property {string} [failingSinceUs]
 * @property {import("../common/notices.js").Notice[]} [typedNotices]
 */

/** @type {(name: string) => Promise<unknown>} */
const tryDelivery = (name) =>
  formDialog(`Try ${name}`, {
    fields: [h("p", {}, "The recipient gets one file now: what is waiting, or else the latest data.")],
    submit: "Send",
    onSubmit: async () => result(paragraphs(await call("SettingsService/TestDelivery", { name }))),
  });

/** @type {(status: DeliveryStatus) => HTMLElement} */
function deliveryEntry(status) {
  const { delivery, state, lastSuccessUs, backlog = "0", backlogIsLarger, failure, failingSinceUs } = status;
  const { name, every, report, selection, destination } = delivery;
  const content = report ? "Reports" : "Rows";
  const since = Number(failingSinceUs) ? ` since ${time(failingSinceUs)}` : "";
  return entry(
    name,
    [
      `${content} of ${selection.networks.join(", ")}, every ${every}, to ${destination?.url ?? "no destination"}`,
      `${content} waiting: ${backlogIsLarger ? "at least " : ""}${Number(backlog).toLocaleString("en")}`,
      ...(failure ? [`Stopped${since}: its files cannot be made or sent.`, forOperator(failure)] : []),
      ...(status.typedNotices ?? []).map((notice) => sentence(notice)),
    ],
    Number(lastSuccessUs) ? `Last sent ${time(lastSuccessUs)}` : "Nothing was sent yet",
    state !== "paused" && button("Try now", () => tryDelivery(name)),
  );
}

async function sections() {
  const [listed, { tokens = [] }, status, { deliveries = [] }] = await Promise.all([
    fetched("pages/network-ids", { partial: "allow" }).then((response) => setClock(response).json()),
    call("SettingsService/ListTokens", {}),
    call("FederationService/Peers", {}),
    call("SettingsService/ListDeliveries", {}),
  ]);
  const { networks } = listed;
  const [access, { principal }] = await Promise.all([
    call("SettingsService/ListAccess", { networks }),
    refreshSession(),
  ]);
  const { consoles = [] } = principal && may("put") ? await call("ConsoleService/List", {}) : { consoles: [] };
  showPartial("people-page", listed.peers);
  return [
    accessSection(tokens, principal, networks, consoles),
    partnerSection(access, status, networks),
    readerSection(access.networks, access.partners, status.peers ?? []),
    section(
      "Deliveries",
      [],
      h(
        "p",
        { className: "fine note" },
        "A delivery sends rows or reports to a recipient on a schedule. The server's operator ",
        h("a", { href: "help/operations/deliveries", target: "_blank" }, "sets it up"),
        ".",
      ),
      h("ul", { className: "entries" }, deliveries.map(deliveryEntry)),
    ),
    section(
      "Nodes",
      [button("Invite a node", inviteNode)],
      note("A node is another server of your own. With three, one can fail without an outage."),
    ),
  ];
}

/** The states of the other clusters. Unlike the calls of this page, its request leaves no audit record. */
async function peerStates() {
  /** @type {{peers: import("../cluster/events.js").Peer[]} | null} */
  const state = await optional("The states of the partners", ask("pages/cluster"), null);
  return state && JSON.stringify(state.peers.map(({ cluster, current, trouble }) => [cluster, current, trouble]));
}

/** @type {(turn: number, known: string | null) => void} Loads the page again when a partner joins, fails or returns. */
function watchPeers(turn, known) {
  setTimeout(async () => {
    // A dialog returns the focus to its button, which must therefore stay.
    const isIdle = () => turn === loads && !document.hidden && !document.querySelector("dialog[open]");
    const states = isIdle() ? await peerStates() : null;
    if (states && states !== known && isIdle()) load();
    else if (turn === loads) watchPeers(turn, known);
  }, POLL_MS);
}

async function draw() {
  const turn = ++loads;
  const states = await peerStates();
  const loaded = await sections().catch((failure) => [
    errorMessage(failure),
    h("button", { type: "button", onclick: load }, "Try again"),
  ]);
  if (turn !== loads) return;
  replaceContent(content, loaded);
  watchPeers(turn, states);
}

function load() {
  if (!content.closest("[hidden]")) whileLate(content, draw());
}

/** @param {HTMLElement} page */
export function show(page) {
  document.title = titleOf("People");
  content.replaceChildren();
  page.replaceChildren(h("div", { className: "titled" }, h("h1", {}, "People")), content);
  load();
}

export function hide() {
  loads++;
}
