/** Who is signed in, and what they may do. The page reloads when the user changes. */

import { ask, askPartial } from "./ask.js";
import { optional } from "./read-warnings.js";
import { hasSignIn, uploadToken } from "./token.js";

/**
 * @typedef {object} Session
 * @property {string} principal empty without a token
 * @property {string[]} rights all of them on a node without tokens
 * @property {string[]} networks those to which the rights are limited; empty for all
 * @property {boolean} ofGroup whether the token reads only a group of stations
 * @property {string[]} partners the clusters whose networks are named NETWORK@CLUSTER
 */

const RETRY_MS = 2000;

/** @type {Session} */
const session = { principal: "", rights: [], networks: [], ofGroup: false, partners: [] };

/** @type {() => Promise<Session>} */
async function load() {
  for (;;) {
    const loaded = await optional("Your rights", ask("pages/session"), null);
    if (loaded) return loaded;
    await new Promise((resolve) => {
      setTimeout(resolve, RETRY_MS);
    });
  }
}

/** Follows a change of partners. */
export const refreshSession = () => load().then((loaded) => Object.assign(session, loaded));

/** Resolves once the node has said what the user may do; never rejects. */
export const signedIn = hasSignIn ? refreshSession() : Promise.resolve(session);

/** @type {(network: string) => string} The partner that owns a network; empty for an own one. */
export const partnerOf = (network) => session.partners.find((partner) => network.endsWith(`@${partner}`)) ?? "";

/**
 * Whether the user has a right; false until `signedIn` resolves.
 * @param {string} right read, put, delete, curate or admin
 * @param {string} [network] without one: for any network
 */
export function may(right, network) {
  if (right === "put" && !network && uploadToken()) return true; // the node checks its rights and networks
  if (!session.rights.includes(right)) return false;
  return (
    !network ||
    ((!session.networks.length || session.networks.includes(network)) && (right === "read" || !partnerOf(network)))
  );
}

/** Whether the reader has no token and no right but to read. Such a reader is shown the weather, and not the state of the equipment. */
export const isVisitor = () => !session.principal && !may("curate");

/**
 * The sorted ids of the networks for which the user has a right. Those to read include the partners'. Throws Refused.
 * @param {string} [right]
 * @returns {Promise<string[]>}
 */
export async function networks(right = "read") {
  const [listed] = await Promise.all([askPartial("pages/network-ids"), signedIn]);
  return listed.networks.filter((/** @type {string} */ id) => may(right, id));
}
