/** The page of the cluster: who is in it, who it asks, what it holds, and how data come in. */

import { ask, askPartial, showPartial } from "../common/ask.js";
import { LiveView } from "./live.js";
import { calendar } from "../plot/calendar.js";
import { mapOfDay } from "../common/day-link.js";
import { markArrived, markLate } from "../common/late.js";
import { signedIn } from "../common/session.js";
import { addDays } from "../common/time.js";
import { errorMessage, forOperator, replaceContent } from "../common/widgets.js";
import { bytes, count, counted, h, span, utc } from "../common/words.js";

const STATE_MS = 1_000;
const HOLDINGS_MS = 60_000;
const HOLDINGS_RETRY_MS = 15_000; // the request lists all stations, also at the peers
const SLOW_MS = 2_000; // after a failure, and for readers who see no queries and may have a rate limit
const DAY = 86400;
let visit = null; // the one that goes on; what is left of an earlier one ends when it wakes

const isLimited = async () => (await signedIn).networks.length > 0;

export function hideCluster() {
  visit = null;
}

export async function showCluster(page) {
  if (visit) return;
  const mine = (visit = Symbol());
  const parts = Object.fromEntries(["notice", "summary", "stations", "damage", "live", "members", "peers", "days", "networks", "rejects"].map((name) => [name, h("section", { id: `part-${name}` })]));
  parts.stations.append(h("p", {}, "The ", h("a", { href: "#/stations" }, "Stations page"), " shows which stations are late, silent or suspect."));
  page.replaceChildren(...Object.values(parts));
  markLate(parts.summary);
  const live = new LiveView();
  let state, leader;
  const leads = () => !state.members || state.leader === state.node;

  /** Repeats a step, which returns its pause. Each has its own loop, so that one that waits for a leader delays no other. */
  async function poll(step, onFailure, retryMs = SLOW_MS) {
    while (visit === mine) {
      const pause = await step().catch((failure) => {
        onFailure(failure);
        return retryMs;
      });
      await new Promise((done) => setTimeout(done, pause));
    }
  }

  poll(async () => {
    state = await ask("pages/cluster");
    parts.notice.replaceChildren();
    if (!parts.live.firstChild) parts.live.append(live.element);
    live.showState(state);
    if (leads()) live.showRequests((leader = state));
    update(parts.summary, summary(state, await isLimited()));
    markArrived(parts.summary);
    update(parts.damage, damage(state.damage));
    update(parts.members, members(state));
    update(parts.peers, peers(leader?.node === state.leader ? leader : state));
    return state.requests ? STATE_MS : SLOW_MS;
  }, (failure) => {
    live.markStale();
    const others = (state?.members ?? []).filter((member) => member.id !== state.node).map((member) => member.address);
    update(parts.notice, [errorMessage(failure), ...(others.length ? [h("p", {}, `Other members: ${others.join(", ")}.`)] : [])]);
    markArrived(parts.summary);
  });
  poll(async () => {
    if (state?.requests && !leads()) live.showRequests((leader = await ask("pages/leader")));
    return state ? STATE_MS : STATE_MS / 10;
  }, () => { leader = undefined; }); // the diagram shows that there is no leader
  poll(() => holdings(parts).then(() => HOLDINGS_MS), (failure) => update(parts.networks, [errorMessage(failure)]), HOLDINGS_RETRY_MS);
}

/** Replaces the content of a section if it differs, and keeps the focus and the scroll position of its table. */
function update(part, children) {
  if (children.length === part.children.length && children.every((child, i) => child.isEqualNode(part.children[i]))) return;
  const left = part.querySelector(".scroll")?.scrollLeft ?? 0;
  replaceContent(part, children);
  part.querySelector(".scroll")?.scrollTo({ left });
}

async function holdings(parts) {
  const all = await askPartial("pages/holdings");
  showPartial("cluster-page", all.peers);
  if (!parts.days.contains(document.activeElement)) update(parts.days, daysPart(all.days, await isLimited()));
  const warning = all.warning ? [h("p", { className: "bad" }, all.warning)] : [];
  parts.networks.replaceChildren(...networks(all), ...warning);
  parts.rejects.replaceChildren(...rejects(all.rejects));
}

const fact = (value, text) => h("div", {}, h("dd", {}, value), h("dt", {}, text));
const badge = (good, text) => h("span", { className: `badge ${good ? "good" : "bad"}` }, text);

function table(headings, rows) {
  const cell = (value, i) => h("td", { className: headings[i].startsWith("#") ? "n" : "" }, value);
  return h("div", { className: "scroll", tabIndex: 0 }, h("table", {},
    h("thead", {}, h("tr", {}, ...headings.map((text) => h("th", { scope: "col", className: text.startsWith("#") ? "n" : "" }, text.replace("#", ""))))),
    h("tbody", {}, ...rows.map((row) => h("tr", {}, ...row.map(cell))))));
}

/** @type {(millis: number | undefined) => HTMLElement[]} Nothing for a reader of only some networks. */
function lastBackup(millis) {
  if (millis === undefined) return [];
  return [fact(millis ? `${span(Math.max(0, Math.round((Date.now() - millis) / 1000)))} ago` : "never", "last backup")];
}

function summary(state, limited) {
  return [
    h("h1", { title: state.cluster }, /^[0-9a-f-]{36}$/.test(state.cluster) ? "This cluster" : state.cluster, " ", h("small", {}, `served by ${state.node}, Mesohub ${state.version}`)),
    h("dl", { className: "facts" }, fact(count(state.rows), "rows"), fact(count(state.days), "days"), fact(bytes(state.chunkBytes), "before replication"), fact(bytes(state.diskBytes), "on this node's disk"), fact(count(state.commit), "commits"), fact(span(state.uptime), "uptime"), ...lastBackup(state.lastBackupMs)),
    limited && h("p", { className: "fine" }, "These totals are of the whole cluster. The days and networks below are only those that you may read."),
  ].filter(Boolean);
}

function damage(lost) {
  if (!lost || lost.missing + lost.corrupt === 0) return [];
  const rows = lost.days.map((day) => [h("strong", {}, day.day.replaceAll("-", "\u2011")), count(day.missing), count(day.corrupt), day.networks.join(", ")]);
  return [
    h("h2", {}, "Lost chunks"),
    h("p", { className: "bad" }, `${count(lost.missing)} chunks are missing and ${count(lost.corrupt)} corrupt: ${lost.affected} cannot be read.`),
    h("p", {}, "Refill them with ", h("code", {}, "mesohub repair --from BACKUP_DIR"), ", or run ", h("code", {}, "mesohub repair --drop-damaged"), " and put the source files again."),
    rows.length ? table(["Day", "#Missing", "#Corrupt", "Networks"], rows) : null,
    lost.dayCount > rows.length ? h("p", { className: "fine" }, `${count(lost.dayCount - rows.length)} more days are affected.`) : null,
  ].filter(Boolean);
}

function members(state) {
  if (!state.members) return [h("h2", {}, "Members"), h("p", {}, "This node is standalone: there is one copy of the data. Three nodes keep working when one fails.")];
  const missing = state.underReplicated > 0 ? h("p", { className: "bad" }, `${count(state.underReplicated)} chunks are under-replicated; they are copied as soon as enough members are up.`) : null;
  const rows = state.members.map((member) => [
    h("strong", {}, member.id),
    member.reachable ? badge(true, member.leaving ? "leaving" : member.id === state.leader ? "leader" : member.voter ? "follower" : "non-voter") : badge(false, "unreachable"),
    member.address,
    member.lag > 0 ? count(member.lag) : member.lag === 0 ? "0" : "–",
    member.id === state.node ? "–" : span(member.contactMillis / 1000),
    bytes(member.chunkBytes),
    room(member),
    span(member.uptime),
  ]);
  return [h("h2", {}, "Members"), h("p", { className: "fine" }, state.leader ? `${state.leader} is the leader in term ${state.term}.` : "No leader is known: nothing can be stored until a majority is up."), missing, table(["Node", "State", "Address", "#Entries behind", "#Since last contact", "#Stored", "Free space", "#Uptime"], rows)].filter(Boolean);
}

function room(member) {
  if (member.capacityBytes <= 0) return bytes(member.freeBytes);
  const share = 1 - member.freeBytes / member.capacityBytes;
  return h("span", { className: "room" }, h("meter", { min: 0, max: 1, high: 0.8, optimum: 0, value: Math.min(1, Math.max(0, share)), title: `${Math.round(100 * share)} % full` }), ` ${bytes(member.freeBytes)}`);
}

function peers(state) {
  if (!state.peers.length) return [h("h2", {}, "Other clusters"), h("p", {}, "None. An administrator can invite one on the People page, and queries then include the networks that it shares.")];
  const rows = state.peers.map((peer) => [
    h("strong", {}, peer.cluster),
    peer.trouble ? h("div", {}, badge(false, "down"), forOperator(peer.trouble)) : peer.paused ? badge(false, "paused: it did not respond") : badge(peer.current, peer.current ? "current" : "waiting for its digest"),
    peer.dial === "in" ? `dials in, ${peer.links} open` : peer.endpoint || peer.endpoints.join(", "),
    peer.contactMillis < 0 ? "never" : span(peer.contactMillis / 1000),
    peer.networks === undefined ? "–" : peer.networks === 0 ? "nothing" : `${counted(peer.networks, "network")}, ${new Date(peer.firstDay * DAY * 1000).toISOString().slice(0, 10)} to ${new Date(peer.lastDay * DAY * 1000).toISOString().slice(0, 10)}`,
    count(peer.asked), count(peer.avoided), count(peer.failed), count(peer.rows),
  ]);
  return [h("h2", {}, "Other clusters"), h("p", { className: "fine" }, `As seen by ${state.node}. The counts include its background work.`), table(["Cluster", "State", "Address", "#Digest age", "Holds", "#Queried", "#Skipped", "#Failed", "#Rows received"], rows)];
}

/** The rows of each day, in whole years. */
function daysPart(days, limited) {
  if (!days.length) return [h("h2", {}, "Days"), h("p", {}, limited ? "This cluster stores no rows of your networks." : "Nothing is stored yet.")];
  const most = Math.max(...days.map(([, rows]) => rows));
  const level = (rows) => 1 + Math.min(4, Math.floor((5 * Math.log1p(rows)) / (Math.log1p(most) + 1e-9)));
  const held = new Map(days.map(([day, rows, networks]) => [utc(day * DAY).slice(0, 10), [rows, networks]]));
  const years = [...new Set([...held.keys()].map((date) => date.slice(0, 4)))].sort();
  const dates = years.flatMap((year) => Array.from({ length: 366 }, (_, i) => addDays(`${year}-01-01`, i)).filter((date) => date.startsWith(year)));
  const squares = dates.map((date) => {
    const [rows, networks] = held.get(date) ?? [0, 0];
    return { date, hasData: rows > 0, colour: rows ? `--l${level(rows)}` : "--line", text: rows ? `${count(rows)} rows, ${counted(networks, "network")}` : "nothing" };
  });
  return [h("h2", {}, "Days"), h("p", { className: "fine" }, `Rows on each UTC day, up to ${count(most)}. Select a day to open its map.`), calendar(squares, openDay)];
}

function networks({ networks: all, stations, time }) {
  if (!all.length) return [];
  const slowest = Math.max(1, ...all.map((network) => network.median).filter((median) => median < DAY)); // later ones came from an archive
  const rows = all.slice(0, 60).map((network) => [
    network.name ? `${network.name} (${network.id})` : `Network ${network.id}`,
    count(network.stations),
    utc(network.last),
    h("span", { className: "room" }, network.median < DAY ? h("meter", { min: 0, max: slowest, value: Math.max(0, network.median) }) : null, ` ${span(network.median)}`),
    span(network.slow),
  ]);
  return [h("h2", {}, "Arrival by network"), h("p", { className: "fine" }, `Delay from observation to arrival, for the latest row of each of ${count(stations)} stations. The latest map is of ${utc(time)} UTC.`), h("div", { className: "scroll tall", tabIndex: 0 }, table(["Network", "#Stations", "Latest row, UTC", "Median delay", "#95th percentile"], rows)), all.length > 60 ? h("p", { className: "fine" }, `and ${all.length - 60} smaller ones`) : null].filter(Boolean);
}

function rejects(all) {
  if (!all.length) return [h("h2", {}, "Rejected rows"), h("p", {}, "None.")];
  return [h("h2", {}, "Rejected rows"), h("p", { className: "fine" }, "The latest rows that could not be stored, with the reason."),
    h("div", { className: "scroll tall", tabIndex: 0 }, table(["Source", "#Line", "Reason", "Row"], all.map((one) => [one.source, count(one.line), one.reason, h("code", {}, one.text)])))];
}

async function openDay(day) {
  document.body.classList.add("busy");
  const params = await mapOfDay(day).catch(() => ({ time: `${day}T12:00Z` })); // the map reports a node that fails
  document.body.classList.remove("busy");
  if (location.hash.startsWith("#/cluster")) location.hash = `#/map?${new URLSearchParams(params)}`;
}
