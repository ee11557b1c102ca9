/** Failed requests, and what the reader is told of them. */

/** @typedef {import("./notices.js").Notice} Notice */

const UNAVAILABLE = "The server cannot do this at present. Try again in a minute.";

/** @type {Record<number, string>} By HTTP status. Without a code, the node's own words for these are meant for its operator. */
const SENTENCES = {
  0: "There is no connection to the server. Check your connection, and try again.",
  401: "This needs a sign-in. Sign in, and try again.",
  403: "Your access does not include this. Ask an administrator.",
  429: "The server is too busy for this, or has no room. Try again later, or tell its operator.",
  500: "The server failed to do this. Tell its operator.",
  502: UNAVAILABLE,
  503: UNAVAILABLE,
  504: "The server did not finish this in time. If you made a change, check whether it took effect before you try again.",
};

/** An error response. Status 0: the node did not respond. */
export class Refused extends Error {
  /**
   * @param {number} status
   * @param {string} text the node's message
   * @param {Notice} [notice] the message as data
   */
  constructor(status, text, notice) {
    const replacement = notice && notice.code !== "text" ? undefined : SENTENCES[status];
    super(replacement ?? text);
    this.status = status;
    this.notice = replacement ? undefined : notice;
    /** The node's message, if the reader is told something else. */
    this.detail = replacement ? text : "";
  }
}

export const unreachable = () => new Refused(0, "");

/** @type {(status: number, text: string) => Refused} One that the page itself has worded. */
export const refusedByPage = (status, text) => new Refused(status, text, { code: "page", statement: text });

/** @type {(failure: unknown) => boolean} Whether the browser raised it, as for a response that is cut off. */
export const isOfBrowser = (failure) => failure instanceof Error && failure.name !== "Error";

/** @type {(failure: unknown) => string} What an operator needs to know of a failure besides its sentence; mostly empty. */
export function technicalDetail(failure) {
  if (failure instanceof Refused) return failure.detail;
  return isOfBrowser(failure) ? String(failure) : "";
}
