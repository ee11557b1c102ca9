/** Requests to the node that serves this page, with the user's token. */

import { sentence } from "./notices.js";
import { noticesIn, showWarnings } from "./read-warnings.js";
import { Refused, unreachable } from "./refused.js";
import { keepToken, keepUploadToken, restart, signOut, takeNotice, token } from "./token.js";

/** @typedef {Record<string, string | number | boolean | null | undefined>} Params */

/** @type {(id: string) => HTMLElement} */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

export { Refused, token, unreachable };

/**
 * The URL of a path of this node, without the empty parameters.
 * @param {string} path
 * @param {Params} [params]
 */
export function url(path, params = {}) {
  const made = new URL(path, document.baseURI);
  made.hash = "";
  for (const [name, value] of Object.entries(params)) {
    if (value !== "" && value !== null && value !== undefined) made.searchParams.set(name, String(value));
  }
  return made;
}

/** @type {(secret: string) => Record<string, string>} Without a token, it keeps the node from having the browser ask for a password. */
export const authorization = (secret) => ({
  [secret ? "authorization" : "x-requested-with"]: secret ? `Bearer ${secret}` : "fetch",
});

/**
 * The error of a response that is not OK.
 * @param {Response} response
 */
async function refusal(response) {
  const text = await response.text();
  let message = `The server, or a proxy before it, refused the request (HTTP status ${response.status}).`;
  let notice = noticesIn(response).find(({ severity }) => severity === "ERROR");
  try {
    const body = JSON.parse(text);
    message = body.error ?? message;
    notice = body.notice ?? notice;
  } catch {
    if (response.headers.get("content-type")?.startsWith("text/plain"))
      message = /message="(.*)";/s.exec(text)?.[1] ?? text;
  }
  return new Refused(response.status, message, notice);
}

/**
 * Makes one request. Throws Refused, or the reason for which it was aborted.
 * @type {(address: URL, options?: RequestInit) => Promise<Response>}
 */
export async function send(address, options = {}) {
  const response = await fetch(address, options).catch((failure) => {
    if (failure.name === "TimeoutError") throw new Refused(504, "");
    throw failure.name === "AbortError" ? failure : unreachable();
  });
  if (!response.ok) throw await refusal(response);
  return response;
}

/** @type {(path: string, body: object, signal?: AbortSignal) => Promise<Response>} POSTs JSON with the user's token. */
export const post = (path, body, signal) =>
  send(url(path), {
    method: "POST",
    headers: { ...authorization(token()), "content-type": "application/json" },
    body: JSON.stringify(body),
    signal,
  });

/** Whether the node has served this tab, which must then reload for another user. */
let hasRead = false;

/** @type {Promise<void> | null} One dialog serves all reads that wait for a token. */
let login = null;

/** @type {(secret: string) => Promise<Refused | null>} Why a token cannot sign in; null if it can. */
const tokenRefusal = (secret) =>
  send(url("pages/session"), { headers: authorization(secret) }).then(
    () => null,
    (refused) => refused,
  );

/** @type {Record<number, string>} By HTTP status. */
const TOKEN_PROBLEMS = {
  401: "This token is not valid. Check it, or ask an administrator for a new one.",
  403: "This token has no read access, which the pages need. Ask an administrator for another.",
};

/** Signs out if the node no longer accepts the token. */
export async function checkToken() {
  const refused = await tokenRefusal(token());
  if (refused && refused.status in TOKEN_PROBLEMS)
    signOut("You were signed out because your token is no longer valid. Ask an administrator for a new one.");
}

/**
 * Shows the sign-in dialog, and resolves when it closes.
 * @param {string} [notice]
 * @param {boolean} [required] whether nothing can be read without a token
 */
export const logIn = (notice = "", required = false) =>
  (login ??= new Promise((resolve) => {
    const dialog = /** @type {HTMLDialogElement} */ (element("token"));
    const input = /** @type {HTMLInputElement} */ (element("token-text"));
    const problem = element("token-wrong");
    problem.textContent = notice;
    Object.assign(element("token-cancel"), { hidden: required, onclick: () => dialog.close() });
    dialog.onsubmit = async (event) => {
      event.preventDefault();
      const secret = input.value.trim();
      const refused = await tokenRefusal(secret);
      if (refused?.status === 403 && !required && !token() && dialog.open) keepUploadToken(secret);
      problem.textContent = refused ? (TOKEN_PROBLEMS[refused.status] ?? sentence(refused)) : "";
      if (refused || !dialog.open) return;
      keepToken(secret);
      if (hasRead) restart();
    };
    dialog.oncancel = (event) => {
      if (required) event.preventDefault();
    };
    const leave = () => required || dialog.close();
    addEventListener("hashchange", leave);
    dialog.onclose = () => {
      removeEventListener("hashchange", leave);
      input.value = "";
      login = null;
      resolve();
    };
    dialog.showModal();
  }));

/**
 * GETs a path, and asks for a token where one is needed. Throws Refused.
 * @param {string} path
 * @param {Params} [params]
 * @param {AbortSignal} [signal]
 * @returns {Promise<Response>}
 */
export async function fetched(path, params, signal) {
  for (;;) {
    const sent = token();
    const { hash } = location;
    try {
      const response = await send(url(path, params), { headers: authorization(sent), signal });
      hasRead = true;
      showWarnings(response, hash, signal);
      return response;
    } catch (failure) {
      if (!(failure instanceof Refused)) throw failure;
      if (sent !== token()) continue;
      if (sent && failure.status in TOKEN_PROBLEMS) await checkToken();
      if (sent || failure.status !== 401) throw failure;
    }
    await logIn(takeNotice(), true);
  }
}

/** @type {(path: string, params?: Params, signal?: AbortSignal) => Promise<any>} */
export const ask = async (path, params, signal) => (await fetched(path, params, signal)).json();

/**
 * Requests data that may lack rows of other clusters; the caller passes its `peers` to `showPartial`.
 * @param {string} path
 * @param {Params} [params]
 * @param {AbortSignal} [signal]
 */
export const askPartial = (path, params, signal) => ask(path, { ...params, partial: "allow" }, signal);

/** @type {Map<string, string[]>} The clusters that are missing from each view. */
const missing = new Map();

/** @type {(peers?: {cluster: string, state?: string}[]) => string[]} The clusters whose rows a response lacks. */
export const missingClusters = (peers = []) => [
  ...new Set(peers.filter(({ state = "OK" }) => !["OK", "DUPLICATE"].includes(state)).map(({ cluster }) => cluster)),
];

/**
 * Records which clusters are missing from a view, and updates the banner.
 * @param {string} view id of the element that shows the data
 * @param {{cluster: string, state: string}[]} peers
 */
export function showPartial(view, peers = []) {
  missing.set(view, missingClusters(peers));
  updateBanner();
}

/** Names the clusters that are missing from the visible views. */
export function updateBanner() {
  const visible = [...missing].filter(([view]) => !element(view).closest("[hidden]"));
  const clusters = [...new Set(visible.flatMap(([, names]) => names))];
  const text = clusters.length
    ? `Incomplete data: ${clusters.length > 1 ? "clusters" : "cluster"} ${clusters.join(", ")} did not return a complete response. Stations and observations may be missing.`
    : "";
  const banner = element("partial");
  if (banner.textContent !== text) banner.textContent = text; // screen readers announce every change
  banner.hidden = !text;
}
