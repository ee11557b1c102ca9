/**
 * The live part of the Cluster page: the diagram, and a log of what happens while the page is open.
 *
 * Queries are counted at the leader, once a second. Stale reads at a follower, lists, background work, peers' queries and calls of the 2018
 * contract are not shown.
 */

import { diagram } from "./diagram.js";
import { requestEvents, stateEvents } from "./events.js";
import { h } from "../common/words.js";

/** @import { ClusterEvent, State } from "./events.js" */

const HIGHLIGHT_MS = 5_000;

/** For each of the two logs, so that queries never displace a failure. */
const LINES_MAX = 4;

/** @type {(log: HTMLElement, events: ClusterEvent[]) => void} */
function append(log, events) {
  const time = new Date().toISOString().slice(11, 19);
  for (const { kind, text } of events)
    log.prepend(h("p", { className: kind }, h("time", {}, time), h("span", {}, text)));
  [...log.children].slice(LINES_MAX).forEach((line) => line.remove());
}

export class LiveView {
  #picture = h("div", { id: "diagram" });
  #requests = h("div", { id: "request-log", role: "log", "aria-label": "Queries", "aria-live": "off" }); // too frequent to announce
  #changes = h("div", { id: "change-log", role: "log", "aria-label": "Changes" });
  #note = h("p", { className: "fine", hidden: true }, "Shown only to readers of all networks.");

  /** @type {State | undefined} */
  #state;

  /** @type {State | undefined} */
  #leader;

  /** @type {(ClusterEvent & {until: number})[]} */
  #recent = [];

  element = h(
    "div",
    { className: "live" },
    this.#picture,
    h(
      "div",
      {},
      h("h2", {}, "Queries ", h("small", {}, "of clients, at the leader; UTC")),
      this.#note,
      this.#requests,
      h("h2", {}, "Changes"),
      this.#changes,
    ),
  );

  /** @param {State} state of the node that serves the page */
  showState(state) {
    const events = stateEvents(this.#state ?? state, state);
    this.#state = state;
    this.#note.hidden = Boolean(state.requests);
    this.#requests.hidden = !state.requests;
    this.#picture.classList.remove("stale");
    this.#show(this.#changes, events);
  }

  /** @param {State} leader the state of the leader, which runs the queries of all members */
  showRequests(leader) {
    this.#show(this.#requests, requestEvents(this.#leader ?? leader, leader));
    this.#leader = leader;
  }

  /** Greys out the diagram until the next state. */
  markStale() {
    this.#picture.classList.add("stale");
    this.#recent = [];
    this.#show(this.#changes, []);
  }

  /**
   * @param {HTMLElement} log
   * @param {ClusterEvent[]} events
   */
  #show(log, events) {
    const now = performance.now();
    append(log, events);
    this.#recent = [
      ...this.#recent.filter(({ until }) => until > now),
      ...events.map((event) => ({ ...event, until: now + HIGHLIGHT_MS })),
    ];
    if (!this.#state) return;
    const drawn = diagram(this.#state, this.#recent, Math.max(280, this.#picture.clientWidth));
    if (!drawn.isEqualNode(this.#picture.firstChild)) this.#picture.replaceChildren(drawn); // replacing restarts animations
  }
}
