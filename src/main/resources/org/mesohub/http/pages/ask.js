/** Requests to the node that serves this page, with the tokens of this tab. */

/** @typedef {Record<string, string | number | boolean | null | undefined>} Params */

const KEY = "mesohub-token";

/** @type {(id: string) => HTMLElement} */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** The token for reads; empty for none. */
export const token = () => sessionStorage.getItem(KEY) ?? "";

/** An error response with the node's message. Status 0: the node did not respond. */
export class Refused extends Error {
  /**
   * @param {number} status
   * @param {string} text
   */
  constructor(status, text) {
    super(text);
    this.status = status;
  }
}

/**
 * A message of the node as a sentence.
 * @type {(text: string) => string}
 */
export const sentence = (text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?]$/.test(text) ? "" : "."}`;

export const unreachable = () => new Refused(0, "This node does not respond. Is it running?");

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

/** @type {(secret: string) => Record<string, string>} */
export const authorization = (secret) => (secret ? { authorization: `Bearer ${secret}` } : /** @type {Record<string, string>} */ ({}));

/**
 * The error of a response that is not OK.
 * @param {Response} response
 */
export async function refusal(response) {
  const text = await response.text();
  let message = `${response.status} ${response.statusText}`;
  try { message = JSON.parse(text).error ?? message; } catch {
    if (response.headers.get("content-type")?.startsWith("text/plain")) message = /message="(.*)";/s.exec(text)?.[1] ?? text;
  }
  return new Refused(response.status, message);
}

/**
 * The right that another token could supply; null if the failure has another cause, such as a network outside the token's scope.
 * @param {Refused} refused
 * @param {string} needed the right that the request is known to need
 */
export function missingRight({ status, message }, needed) {
  if (status === 401) return needed;
  return status === 403 ? /(?:lacks the right to|needs the right) '?(\w+)/.exec(message)?.[1] ?? null : null;
}

/** @type {Promise<void> | null} One dialog serves all reads that wait for a token. */
let login = null;

/**
 * Asks for the token for reads, and keeps it.
 * @param {string} problem why the previous one failed; empty if there was none
 * @param {boolean} [required] whether nothing can be read without one; else cancelling only drops a token that failed
 */
export const logIn = (problem, required = false) => (login ??= askToken("read", problem, required).then((entered) => {
  sessionStorage.setItem(KEY, entered ?? (problem ? "" : token()));
  login = null;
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
    const response = await fetch(url(path, params), { headers: authorization(sent), signal }).catch((failure) => {
      throw signal?.aborted ? failure : unreachable();
    });
    if (response.ok) return response;
    const refused = await refusal(response);
    if (missingRight(refused, "read") !== "read") throw refused;
    if (sent !== token()) continue;
    await logIn(sent ? "This token is invalid or has no read access." : "", !sent);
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

/** @type {Map<string, string[]>} The warnings about each view, such as the age of a copy. */
const warnings = new Map();

/**
 * Records which clusters are missing from a view and their warnings, and updates the banner.
 * @param {string} view id of the element that shows the data
 * @param {{cluster: string, state: string, text?: string}[]} peers
 */
export function showPartial(view, peers = []) {
  warnings.set(view, peers.flatMap(({ text = "" }) => (text.startsWith("warning: ") ? [sentence(text)] : [])));
  missing.set(view, peers.filter((peer) => !["OK", "DUPLICATE"].includes(peer.state)).map((peer) => peer.cluster));
  updateBanner();
}

/** Names the clusters that are missing from the visible views. */
export function updateBanner() {
  const visible = [...missing].filter(([view]) => !element(view).closest("[hidden]"));
  const clusters = [...new Set(visible.flatMap(([, names]) => names))];
  const incomplete = clusters.length ? `Incomplete data: ${clusters.length > 1 ? "clusters" : "cluster"} ${clusters.join(", ")} did not return a complete response. Stations and observations may be missing.` : "";
  const text = [incomplete, ...new Set(visible.flatMap(([view]) => warnings.get(view) ?? []))].join(" ").trim();
  const banner = element("partial");
  if (banner.textContent !== text) banner.textContent = text; // screen readers announce every change
  banner.hidden = !text;
}

/** @type {Promise<unknown>} Resolves when the token dialog is free. */
let dialogFree = Promise.resolve();

/**
 * Shows the token dialog.
 * @param {string} right
 * @param {string} problem why the previous token failed; empty if there was none
 * @param {boolean} [required] whether it cannot be cancelled
 * @returns {Promise<string | null>} null if cancelled
 */
export function askToken(right, problem, required = false) {
  const entered = dialogFree.then(() => new Promise((resolve) => {
    const dialog = /** @type {HTMLDialogElement} */ (element("token"));
    const input = /** @type {HTMLInputElement} */ (element("token-text"));
    const [heading, advice, form] = ["h2", "p", "form"].map((name) => /** @type {HTMLElement} */ (dialog.querySelector(name)));
    const isRead = right === "read";
    heading.textContent = isRead ? "This node requires a token" : `This needs a token with the right “${right}”`;
    advice.textContent = `Ask the node's operator for a token with ${isRead ? "read access" : "that right"}. It is kept until this tab is closed.`;
    element("token-wrong").textContent = problem;
    const cancel = Object.assign(document.createElement("input"), { type: "button", id: "token-cancel", value: "Cancel", onclick: () => dialog.close() });
    if (!required) form.append(cancel);
    /** @type {string | null} */
    let submitted = null;
    input.value = "";
    input.pattern = "[ -~]+"; // anything else cannot be sent in a header
    form.onsubmit = () => { submitted = input.value.trim(); };
    dialog.oncancel = (event) => { if (required) event.preventDefault(); };
    dialog.onclose = () => {
      cancel.remove();
      input.value = "";
      resolve(submitted);
    };
    dialog.showModal();
  }));
  dialogFree = entered;
  return entered;
}
