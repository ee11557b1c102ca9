/** What to type into a console. */

import { url } from "../common/ask.js";
import { copyable } from "../common/form.js";
import { h } from "../common/words.js";

/** @typedef {{host?: string, number: number, loopback?: boolean}} Port */
/** @typedef {{host: string, port: string, warning: string}} Target */

/** @type {Record<string, {name: string, steps: string, fields: (key: string, target: Target) => string[][]}>} */
export const DEVICES = {
  ecowitt: {
    name: "Ecowitt, Fine Offset, Froggit",
    steps:
      "In the console's app, open Customized, under Weather Services or DIY Upload Servers. Enable it, choose the protocol Ecowitt, and enter:",
    fields: (key, { host, port }) => [
      ["Server", host],
      ["Port", port],
      ["Path", `/data/report/${key}`],
    ],
  },
  ambient: {
    name: "Ambient Weather",
    steps: "In the console's app, open Customized. Enable it, choose the protocol Ambient Weather, and enter:",
    fields: (key, { host, port }) => [
      ["Server", host],
      ["Port", port],
      ["Path", `/data/report/${key}?`],
    ],
  },
  wunderground: {
    name: "Other, with the Weather Underground protocol",
    steps:
      "In the console's settings for a custom server, choose the protocol Wunderground. Enter any station ID, and:",
    fields: (key, { host, port }) => [
      ["Server", host],
      ["Port", port],
      ["Path", "/weatherstation/?"],
      ["Station key", key],
    ],
  },
  weewx: {
    name: "weewx",
    steps: "In weewx.conf, under [[Wunderground]], set enable = true, any station, and these two. Then restart weewx.",
    fields: (key, { host, port }) => [
      ["server_url", `http://${host}:${port}/weatherstation/`],
      ["password", key],
    ],
  },
};

export const OPEN_A_PORT =
  "Ask the server's operator to open a port for consoles (senders.listen), which needs no restart.";

/**
 * The address for a console, preferring one that other devices reach; null if the node has none without TLS.
 * @param {{listener?: Port, publicPort?: Port}} ports
 * @param {URL} page where the browser has found the node, perhaps through a proxy
 * @returns {Target | null}
 */
export function targetOf({ listener, publicPort }, page = url(".")) {
  const isLocal = /^((.*\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?])$/.test(page.hostname);
  /** @type {(Target & {closed?: boolean})[]} */
  const targets = [];
  /** @type {(bound: Port, port: string, closed?: boolean) => void} */
  const add = (bound, port, closed) => {
    const own = bound.host?.includes(":") ? `[${bound.host}]` : bound.host;
    const warning = closed
      ? `Only programs on the server's own computer can reach this address, so a console cannot. ${OPEN_A_PORT}`
      : isLocal && !own
        ? `${page.hostname} works only on this computer. In its place, enter the server's address in your network.`
        : "";
    targets.push({ host: ((isLocal || closed) && own) || page.hostname, port, warning, closed });
  };
  if (listener) add(listener, String(listener.number), listener.loopback);
  if (publicPort && page.protocol === "http:" && page.pathname === "/")
    add(publicPort, page.port || "80", publicPort.loopback && isLocal);
  return targets.find(({ closed }) => !closed) ?? targets[0] ?? null;
}

/** @type {(device: string, key: string, target: Target) => HTMLElement[]} */
export const settings = (device, key, target) => [
  h("p", {}, DEVICES[device].steps),
  ...DEVICES[device].fields(key, target).map(([label, text]) => copyable(label, text)),
];
