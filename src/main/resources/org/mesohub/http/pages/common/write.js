/** Requests that change data. */

import { Refused, authorization, checkToken, logIn, refusal, token, unreachable, url } from "./ask.js";

/**
 * Runs a request with the user's token. Throws Refused.
 * @template T
 * @param {(headers: Record<string, string>) => Promise<T>} send throws Refused
 * @param {string} [other] a token to send instead
 * @returns {Promise<T>}
 */
export async function authorized(send, other) {
  if (window.top !== window)
    throw new Refused(403, "Data cannot be changed from inside a frame. Open this page in a tab of its own.");
  try {
    return await send(authorization(other || token()));
  } catch (failure) {
    if (failure instanceof Refused && failure.status === 401) await (token() ? checkToken() : logIn());
    throw failure;
  }
}

/**
 * Makes a unary call as JSON. Throws Refused.
 * @param {string} method such as StationService/Edit
 * @param {object} request
 * @returns {Promise<any>} the response message
 */
export function call(method, request) {
  return authorized(async (credentials) => {
    const headers = { ...credentials, "content-type": "application/json" };
    const response = await fetch(url(`mesohub.v1.${method}`), {
      method: "POST",
      headers,
      body: JSON.stringify(request),
    }).catch(() => {
      throw unreachable();
    });
    if (!response.ok) throw await refusal(response);
    return response.json();
  });
}
