/** Requests that change data. */

import { authorization, checkToken, logIn, post, token } from "./ask.js";
import { Refused, refusedByPage } from "./refused.js";

/**
 * Runs a request with the user's token. Throws Refused.
 * @template T
 * @param {(headers: Record<string, string>) => Promise<T>} send throws Refused
 * @param {string} [other] a token to send instead
 * @returns {Promise<T>}
 */
export async function authorized(send, other) {
  if (window.top !== window)
    throw refusedByPage(403, "Data cannot be changed from inside a frame. Open this page in a tab of its own.");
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
export const call = (method, request) => authorized(async () => (await post(`mesohub.v1.${method}`, request)).json());
