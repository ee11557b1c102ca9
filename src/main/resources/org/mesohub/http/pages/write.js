/** Requests that change data. Their tokens are kept by right, apart from the one for reads. */

import { Refused, askToken, authorization, missingRight, refusal, token, unreachable, url } from "./ask.js";

/** @type {Record<string, string>} The right to ask for when the node names none. */
const RIGHTS = { "StationService/Edit": "curate", "ObservationService/Revert": "delete", "ObservationService/Delete": "delete" };

/** The user closed the token dialog; nothing was changed. */
export class Cancelled extends Refused {
  /** @param {string} right */
  constructor(right) {
    super(401, `Nothing was changed: this needs a token with the right “${right}”.`);
  }
}

/**
 * Runs a request, and repeats it with another token while the node wants one. Throws Refused.
 * @template T
 * @param {string} right
 * @param {(headers: Record<string, string>) => Promise<T>} send throws Refused
 * @returns {Promise<T>}
 */
export async function authorized(right, send) {
  if (window.top !== window) throw new Refused(403, "Data cannot be changed from inside a frame. Open this page in a tab of its own.");
  const key = `mesohub-token-${right}`;
  let secret = sessionStorage.getItem(key) ?? token();
  for (let entered = false; ; entered = true) {
    try {
      if (entered) sessionStorage.setItem(key, secret);
      return await send(authorization(secret));
    } catch (failure) {
      if (!(failure instanceof Refused) || ![401, 403].includes(failure.status)) throw failure;
      sessionStorage.removeItem(key); // so that the next attempt can use one with a wider scope
      const missing = missingRight(failure, right);
      if (!missing) throw failure;
      const problem = failure.status === 401 ? "This token is invalid." : `This token lacks the right “${missing}”.`;
      const next = await askToken(missing, entered ? problem : "");
      if (next === null) throw new Cancelled(missing);
      secret = next;
    }
  }
}

/**
 * Makes a unary call as JSON. Throws Refused.
 * @param {string} method such as StationService/Edit
 * @param {object} request
 * @param {string} [right] if the request needs another one than the method usually does
 * @returns {Promise<any>} the response message
 */
export function call(method, request, right = RIGHTS[method] ?? "put") {
  return authorized(right, async (headers) => {
    const response = await fetch(url(`mesohub.v1.${method}`), { method: "POST", headers: { ...headers, "content-type": "application/json" }, body: JSON.stringify(request) })
      .catch(() => { throw unreachable(); });
    if (!response.ok) throw await refusal(response);
    return response.json();
  });
}
