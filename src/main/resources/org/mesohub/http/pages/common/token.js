/** The user's token, which all tabs share. It is not a cookie, so requests of other origins never carry it. */

/** A proxy may serve several nodes under one origin. */
const KEY = `mesohub-token:${location.pathname}`;
const UPLOAD_KEY = `mesohub-upload-token:${location.pathname}`;
const NOTICE_KEY = "mesohub-signed-out";

/** embed.html has no sign-in, and must not use that of the other pages. */
export const hasSignIn = document.getElementById("token") !== null;

const stored = () => (hasSignIn && localStorage.getItem(KEY)) || "";

// The link of a node's first start. A browser sends no fragment to a server; it must not stay in the history either.
const LINK = /^#token=([!-~]+)$/;
const linked = hasSignIn && LINK.exec(location.hash);
if (linked) {
  localStorage.setItem(KEY, linked[1]);
  history.replaceState(null, "", location.pathname + location.search);
}
addEventListener("hashchange", (event) => {
  if (!hasSignIn || !LINK.test(location.hash)) return;
  event.stopImmediatePropagation();
  location.reload();
});

let held = stored();

/** Empty for none. */
export const token = () => held;

/**
 * Signs in, and leaves this tab as it is; the other tabs reload.
 * @param {string} secret
 */
export function keepToken(secret) {
  held = secret;
  localStorage.setItem(KEY, secret);
  /** @type {HTMLDialogElement} */ (document.getElementById("token")).close();
}

/** A token without read access, with which an anonymous reader uploads in this tab; empty for none. */
export const uploadToken = () => (hasSignIn && !held && sessionStorage.getItem(UPLOAD_KEY)) || "";

/** @param {string} secret */
export function keepUploadToken(secret) {
  sessionStorage.setItem(UPLOAD_KEY, secret);
  restart();
}

/** Discards all that this tab shows and holds in memory. */
export function restart() {
  document.body.hidden = true;
  if (held || stored()) sessionStorage.removeItem(UPLOAD_KEY);
  if (held && !stored()) history.replaceState(null, "", location.pathname); // the address names stations
  location.reload();
}

/** @param {string} [notice] shown after the reload */
export function signOut(notice = "") {
  sessionStorage.removeItem(UPLOAD_KEY);
  if (stored() === held) {
    // else another tab has just signed in
    localStorage.removeItem(KEY);
    sessionStorage.setItem(NOTICE_KEY, notice);
  }
  restart();
}

/** Why the user was signed out; returned once. */
export function takeNotice() {
  const notice = sessionStorage.getItem(NOTICE_KEY) ?? "";
  sessionStorage.removeItem(NOTICE_KEY);
  return notice;
}

// A page that the Back button restores has missed the storage events.
for (const type of ["storage", "pageshow"]) addEventListener(type, () => stored() === held || restart());
