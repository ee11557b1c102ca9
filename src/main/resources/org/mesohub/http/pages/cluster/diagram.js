/** Draws the members and peers of a cluster as SVG, one unit to a pixel, so that text keeps its size. */

import { isDown } from "./events.js";
import { h } from "../common/words.js";

/**
 * @import { ClusterEvent, Member, Peer, State } from "./events.js"
 * @typedef {{x: number, y: number}} Point
 */

const RADIUS = 38;
const PEER = { width: 140, height: 54, step: 100 };
const PEERS_MAX = 6;

/** Below this width, peers are drawn under the cluster instead of beside it. */
const WIDE = 600;

/** @type {(text: string, length: number) => string} */
const shortened = (text, length) => (text.length > length ? `${text.slice(0, length - 4)}…${text.slice(-3)}` : text);

/** @type {(x: number, y: number, text: string, style?: string) => Element} */
const label = (x, y, text, style) => h("text", { x, y, class: style }, text);

/** @type {(state: State, member: Member) => string} */
function role(state, member) {
  if (!member.reachable) return "down";
  if (member.id === state.leader) return "leader";
  return member.leaving ? "leaving" : member.voter ? "follower" : "non-voter";
}

/** @type {(peer: Peer) => string} */
const health = (peer) => (isDown(peer) ? "down" : peer.current ? "up" : "awaiting digest");

/** @type {(peer: Peer) => string} */
const link = (peer) =>
  ({ in: "tunnel, dials in", out: "dialled from here", contract: "2018 contract" })[peer.dial] ?? "direct";

/** @type {(state: State) => string} */
function tolerance({ members, leader, tolerated }) {
  if (!members) return "standalone";
  if (!leader) return "no leader";
  if (tolerated === undefined) return "";
  return `survives ${tolerated || "no"} failure${tolerated > 1 ? "s" : ""}`;
}

/** @type {(state: State) => Member[]} */
const membersOf = (state) => state.members ?? [{ id: state.node, reachable: true, voter: true, leaving: false }];

/**
 * The frame of the cluster, with its members on a ring and lines from the leader to the others.
 * @param {State} state
 * @param {Set<string>} recent the kinds of the events to highlight
 * @param {number} width
 */
function cluster(state, recent, width) {
  const members = membersOf(state);
  const ring = members.length < 2 ? 0 : Math.max(80, 17 * members.length);
  const places = members.map((member, i) => {
    const angle = (2 * Math.PI * i) / members.length;
    return {
      member,
      x: width / 2 + Math.min(1.2 * ring, width / 2 - RADIUS - 8) * Math.sin(angle),
      y: 54 + RADIUS + ring * (1 - Math.cos(angle)),
    };
  });
  const height = Math.max(0, ...places.map(({ y }) => y)) + RADIUS + 62;
  const leader = places.find(({ member }) => role(state, member) === "leader");
  const lamps = [
    ["cache", "cache", "cache hit"],
    ...(state.peers.length ? [["home", "Bloom filters", "kept at home"]] : []),
  ];
  const parts = [
    h("rect", { class: "frame", x: 1, y: 1, width: width - 2, height: height - 2, rx: 14 }),
    label(16, 28, /^[0-9a-f-]{36}$/.test(state.cluster) ? "This cluster" : shortened(state.cluster, 14), "name start"),
    label(
      width - 16,
      28,
      tolerance(state),
      `end ${!state.members ? "" : state.leader && Number(state.tolerated) > 0 ? "safe" : "unsafe"}`,
    ),
    ...places.map(
      ({ member, x, y }) =>
        leader &&
        h("path", { class: member.reachable ? "wire" : "wire down", d: `M${leader.x} ${leader.y}L${x} ${y}` }),
    ),
    ...places.map(({ member, x, y }) =>
      h(
        "g",
        { class: `member ${role(state, member)}` },
        h("title", {}, member.id),
        member === leader?.member &&
          recent.has("leader") &&
          h("circle", { class: "halo", cx: x, cy: y, r: RADIUS + 6 }),
        h("circle", { cx: x, cy: y, r: RADIUS }),
        label(x, y - 1, shortened(member.id, 8), "name"),
        label(x, y + 15, role(state, member)),
      ),
    ),
    ...lamps.map(([kind, idle, lit], i) => {
      const x = width / 2 + 124 * (i - (lamps.length - 1) / 2);
      return h(
        "g",
        { class: `lamp ${kind}${recent.has(kind) ? " lit" : ""}` },
        h("rect", { x: x - 56, y: height - 42, width: 112, height: 26, rx: 13 }),
        label(x, height - 25, recent.has(kind) ? lit : idle),
      );
    }),
  ];
  return { parts, height };
}

/**
 * A peer and its link.
 * @param {Peer} peer
 * @param {Point} at the middle of its left edge
 * @param {string} path from the cluster to there
 * @param {boolean} queried
 */
function peerBox(peer, { x, y }, path, queried) {
  const middle = x + PEER.width / 2;
  return h(
    "g",
    { class: `peer ${isDown(peer) ? "down" : queried ? "forward lit" : ""}` },
    h("title", {}, peer.cluster),
    peer.dial === "in" && h("path", { class: "tunnel", d: path }),
    h("path", { class: "wire", d: path }),
    label(x - 8, y - 12, link(peer), "end"),
    h("rect", { x, y: y - PEER.height / 2, width: PEER.width, height: PEER.height, rx: 10 }),
    label(middle, y - 3, shortened(peer.cluster, 14), "name"),
    label(middle, y + 14, queried && !isDown(peer) ? "query forwarded" : health(peer)),
  );
}

/**
 * @param {State} state
 * @param {ClusterEvent[]} recent the events to highlight
 * @param {number} width in pixels
 * @returns {Element}
 */
export function diagram(state, recent, width) {
  const queried = new Set(recent.map((event) => event.peer));
  const notable = (/** @type {Peer} */ peer) => Number(queried.has(peer.cluster)) + 2 * Number(isDown(peer));
  const chosen = [...state.peers].sort((a, b) => notable(b) - notable(a)).slice(0, PEERS_MAX);
  const peers = state.peers.filter((peer) => chosen.includes(peer));
  const beside = width >= WIDE && peers.length > 0;
  const frameWidth = beside ? width - PEER.width - 170 : width;
  const frame = cluster(state, new Set(recent.map((event) => event.kind)), frameWidth);
  const step = beside && peers.length * PEER.step <= frame.height ? PEER.step : PEER.height + 16;
  const top = beside ? Math.max(0, frame.height - step * peers.length) / 2 : frame.height + 10;
  const x = width - PEER.width - 1;
  const boxes = peers.map((peer, i) => {
    const y = top + step * (i + 0.5);
    const port = top > 0 ? y : (frame.height * (i + 1)) / (peers.length + 1);
    const trunk = 14 + (28 * (peers.length - 1 - i)) / peers.length;
    const start = beside
      ? `M${frameWidth} ${port}c25 0 25 ${y - port} 50 ${y - port}`
      : `M${trunk} ${frame.height}V${y - 14}q0 14 14 14`;
    return peerBox(peer, { x, y }, `${start}H${x}`, queried.has(peer.cluster));
  });
  const omitted = state.peers.length - peers.length;
  const height = Math.max(frame.height, top + step * peers.length + (omitted ? 20 : 0));
  const description = [
    ...membersOf(state).map((member) => `${member.id}: ${role(state, member)}`),
    tolerance(state),
    ...peers.map((peer) => `peer ${peer.cluster}: ${health(peer)}, ${link(peer)}`),
  ];
  return h(
    "svg",
    { viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": description.filter(Boolean).join("; ") },
    frame.parts,
    boxes,
    omitted > 0 && label(width, height - 5, `${omitted} more in the table below`, "end"),
  );
}
