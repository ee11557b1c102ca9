/** Derives events from successive states of a cluster. */

import { count } from "../common/words.js";

/**
 * @typedef {{id: string, reachable: boolean, voter: boolean, leaving: boolean}} Member
 * @typedef {{cluster: string, dial: string, current: boolean, paused: boolean, trouble: string}} Peer
 * @typedef {{routed: Record<string, number>, cacheHits: number}} Requests counts since a node started; the route "" needed no peer
 * @typedef {{kind: "forward" | "home" | "cache" | "leader" | "down" | "up", text: string, peer?: string}} ClusterEvent
 */

/**
 * @typedef {object} State one node's response to pages/cluster
 * @property {string} cluster
 * @property {string} node
 * @property {string} leader empty if none is known
 * @property {number} term
 * @property {number} uptime
 * @property {Member[]} [members] absent on a standalone node
 * @property {number} [tolerated] how many more members may fail
 * @property {Peer[]} peers
 * @property {Requests} [requests] absent for a reader who may not see all networks
 */

/** @type {(peer: Peer) => boolean} */
export const isDown = (peer) => Boolean(peer.trouble) || peer.paused;

/** @type {(n: number) => string} */
const queries = (n) => (n === 1 ? "A query" : `${count(n)} queries`);

/**
 * Changes of the leader, and members and peers that have failed or returned.
 * @param {State} before
 * @param {State} now
 */
export function stateEvents(before, now) {
  /** @type {(state: State) => Map<string, boolean>} */
  const health = (state) =>
    new Map([
      ...(state.members ?? []).map((member) => /** @type {const} */ ([`Member ${member.id}`, member.reachable])),
      ...state.peers.map((peer) => /** @type {const} */ ([`Peer ${peer.cluster}`, !isDown(peer)])),
    ]);
  const was = health(before);
  /** @type {ClusterEvent[]} */
  const events = [...health(now)]
    .filter(([name, up]) => was.get(name) === !up)
    .map(([name, up]) => ({ kind: up ? "up" : "down", text: `${name} is ${up ? "up" : "down"}.` }));
  if (now.members && now.leader !== before.leader) {
    events.push(
      now.leader
        ? { kind: "leader", text: `${now.leader} is now the leader, in term ${now.term}.` }
        : { kind: "down", text: "No leader is known." },
    );
  }
  return events;
}

/**
 * The requests between two states; none unless they are of the same process, whose counters they are.
 * @param {State} before
 * @param {State} now
 */
export function requestEvents(before, now) {
  /** @type {ClusterEvent[]} */
  const events = [];
  if (!before.requests || !now.requests || before.node !== now.node || now.uptime < before.uptime) return events;
  const earlier = new Map(Object.entries(before.requests.routed));
  for (const [route, total] of Object.entries(now.requests.routed).sort()) {
    const added = total - (earlier.get(route) ?? 0);
    const peer = now.peers.find((one) => one.cluster === route);
    if (added <= 0) continue;
    if (peer && isDown(peer)) events.push({ kind: "down", text: `${queries(added)} needed ${route}, which is down.` });
    else if (peer)
      events.push({
        kind: "forward",
        peer: route,
        text: `${queries(added)} forwarded to ${route}${peer.dial === "in" ? ", through its tunnel" : ""}.`,
      });
    else if (!route && now.peers.length)
      events.push({
        kind: "home",
        text: `${queries(added)} kept at home: by their Bloom filters, no peer has rows to add.`,
      });
  }
  const hits = now.requests.cacheHits - before.requests.cacheHits;
  if (hits > 0) events.push({ kind: "cache", text: `${queries(hits)} served from the cache.` });
  return events;
}
