/** Questions to the node that serves this page, with the token of this tab. */

const KEY = "mesohub-token";
let asking = null;

export const token = () => sessionStorage.getItem(KEY) ?? "";

/** A refusal in the node's own words. */
export class Refused extends Error {
  constructor(status, text) {
    super(text);
    this.status = status;
  }
}

/** URL of a path of this node; parameters that are empty are left out. */
export function url(path, params = {}) {
  const made = new URL(path, document.baseURI);
  made.hash = "";
  for (const [name, value] of Object.entries(params)) {
    if (value !== "" && value !== null && value !== undefined) made.searchParams.set(name, value);
  }
  return made;
}

/** The answer, after asking for a token where one is needed. */
export async function fetched(path, params, signal) {
  const sent = token();
  const headers = sent ? { authorization: `Bearer ${sent}` } : {};
  let answer;
  try {
    answer = await fetch(url(path, params), { headers, signal });
  } catch (failure) {
    if (failure.name === "AbortError") throw failure;
    throw new Refused(0, "This node does not respond. Is it running?");
  }
  if (answer.status === 401 || answer.status === 403) {
    await login(sent !== "" && sent === token());
    return fetched(path, params, signal);
  }
  if (!answer.ok) {
    const text = await answer.text();
    let told = `${answer.status} ${answer.statusText}`;
    try { told = JSON.parse(text).error ?? told; } catch {
      if (answer.headers.get("content-type")?.startsWith("text/plain")) told = /message="(.*)";/s.exec(text)?.[1] ?? text;
    }
    throw new Refused(answer.status, told);
  }
  return answer;
}

export const ask = async (path, params, signal) => (await fetched(path, params, signal)).json();

/**
 * Requests data that may lack rows of other clusters; the caller passes its `peers` to `showPartial`.
 * @param {string} path
 * @param {Record<string, string>} [params]
 * @param {AbortSignal} [signal]
 */
export const askPartial = (path, params, signal) => ask(path, { ...params, partial: "allow" }, signal);

/** @type {Map<string, string[]>} The clusters that are missing from each view. */
const missing = new Map();

/**
 * Records which clusters are missing from a view, and updates the banner.
 * @param {string} view id of the element that shows the data
 * @param {{cluster: string, state: string}[]} peers
 */
export function showPartial(view, peers = []) {
  missing.set(view, peers.filter((peer) => !["OK", "DUPLICATE"].includes(peer.state)).map((peer) => peer.cluster));
  updateBanner();
}

/** Names the clusters that are missing from the visible views. */
export function updateBanner() {
  const visible = [...missing].filter(([view]) => !document.getElementById(view).closest("[hidden]"));
  const clusters = [...new Set(visible.flatMap(([, names]) => names))];
  const text = clusters.length ? `Incomplete data: ${clusters.length > 1 ? "clusters" : "cluster"} ${clusters.join(", ")} did not return a complete response. Stations and observations may be missing.` : "";
  const banner = document.getElementById("partial");
  if (banner.textContent !== text) banner.textContent = text; // screen readers announce every change
  banner.hidden = !text;
}

/** One dialog for however many questions wait. */
function login(wrong) {
  asking ??= new Promise((done) => {
    const dialog = document.getElementById("token");
    const text = document.getElementById("token-text");
    document.getElementById("token-wrong").textContent = wrong ? "This token is invalid or has no read access." : "";
    text.value = "";
    dialog.oncancel = (event) => event.preventDefault();
    dialog.onclose = () => {
      sessionStorage.setItem(KEY, text.value.trim());
      asking = null;
      done();
    };
    dialog.showModal();
  });
  return asking;
}
