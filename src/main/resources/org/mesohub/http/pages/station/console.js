/**
 * The dialog that creates, lists and revokes the keys of a station's consoles.
 *
 * It offers the port of senders.listen, or else the page's own address if that is plain HTTP. It cannot know of a firewall, or of a proxy
 * that maps the listener to another port.
 */

import { firstReport, lastCommit, timeText } from "./console-report.js";
import { DEVICES, OPEN_A_PORT, settings, targetOf } from "./console-settings.js";
import { formDialog } from "../common/form.js";
import { whileLate } from "../common/late.js";
import { errorMessage, note } from "../common/widgets.js";
import { h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("./console-report.js").ConsoleInfo} ConsoleInfo */

const NO_PORT = `Consoles need an address without encryption, and this page has none to offer. ${OPEN_A_PORT}`;

/** @type {(text?: string) => HTMLElement | string} */
const warning = (text) => (text ? h("p", { className: "warning" }, text) : "");

/** @type {(info: ConsoleInfo, zone: import("../common/time.js").Zone, onRevoked: () => void) => Promise<HTMLElement>} */
async function keyEntry(info, zone, onRevoked) {
  const last = await lastCommit(info).then(
    (commit) =>
      h("p", {}, commit ? `Last report ${timeText(Number(commit.timeUs) / 1e6, zone)}` : "No recent report found"),
    errorMessage,
  );
  const revoke = () =>
    formDialog(`Revoke the key of console ${info.id}`, {
      fields: [h("p", {}, "The console with this key can then no longer send. Its past reports stay.")],
      submit: "Revoke key",
      onSubmit: () => call("ConsoleService/Revoke", { id: info.id }).then(onRevoked),
    });
  const created = h(
    "p",
    { className: "fine" },
    `Created ${timeText(Number(info.createdUs) / 1e6, zone)} by ${info.createdBy}`,
  );
  return h(
    "li",
    {},
    h("div", {}, h("b", {}, `Console ${info.id}`), last, created),
    h("button", { type: "button", onclick: revoke }, "Revoke"),
  );
}

/**
 * @param {string} key of the station, as NETWORK/ID
 * @param {import("./view.js").Context} context
 * @returns {Promise<boolean>} whether a key was created or revoked
 */
export async function consoleDialog(key, { stations: [{ network, id }], zone }) {
  const station = { network, station: id };
  const existing = h("div");
  let revoked = false;

  async function list() {
    try {
      const ports = await call("ConsoleService/Ports", {});
      const target = targetOf(ports);
      /** @type {{consoles?: ConsoleInfo[]}} */
      const { consoles = [] } = await call("ConsoleService/List", station);
      const entries = await Promise.all(
        consoles.map((info) =>
          keyEntry(info, zone, () => {
            revoked = true;
            whileLate(existing, list());
          }),
        ),
      );
      existing.replaceChildren(
        warning(target ? target.warning : NO_PORT),
        entries.length ? h("ul", { className: "entries" }, entries) : "",
        note(
          entries.length
            ? "The reports of all these consoles go to this one station."
            : "No key is stored for this station.",
          ports.listener && "Keys in the server's configuration file are not listed.",
        ),
      );
    } catch (failure) {
      existing.replaceChildren(errorMessage(failure));
    }
  }

  whileLate(existing, list());
  const created = await formDialog(`Connect a console to ${key}`, {
    fields: [
      { name: "device", label: "Console", options: Object.entries(DEVICES).map(([id, { name }]) => [id, name]) },
      existing,
    ],
    submit: "Create key",
    async onSubmit({ device }) {
      const target = targetOf(await call("ConsoleService/Ports", {}));
      if (!target) throw new Error(NO_PORT);
      const { token, console: info } = await call("ConsoleService/Create", station);
      return h(
        "div",
        { className: "form" },
        warning(target.warning),
        settings(device, token, target),
        note(
          "These settings contain the key, which is shown only once. It works until it is revoked, even if your own access ends.",
        ),
        firstReport(info, zone),
      );
    },
  });
  return created || revoked;
}
