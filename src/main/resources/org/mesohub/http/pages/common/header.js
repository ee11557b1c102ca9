/** The header: the links that the user may follow, who is signed in, and the menu of narrow screens. */

import { site, siteName } from "./site.js";
import { checkToken, logIn } from "./ask.js";
import { markArrived } from "./late.js";
import { may, signedIn } from "./session.js";
import { signOut, takeNotice, token, uploadToken } from "./token.js";
import { h } from "./words.js";

/** How often a page that makes no other request looks for a revocation. */
const CHECK_MS = 60_000;

const [header, menu, user, rights] = ["body > header", "#menu", "#user", "#rights"].map(
  (selector) => /** @type {HTMLElement} */ (document.querySelector(selector)),
);

/** @type {(link: Element) => boolean} A link with data-right="put curate" needs one of these rights. */
const isAllowed = (link) =>
  String(link.getAttribute("data-right"))
    .split(" ")
    .some((right) => may(right));

/**
 * What stands in for a page that the user may not open; null if they may.
 * @param {string} name
 */
export async function denial(name) {
  const link = header.querySelector(`[href="#/${name}"][data-right]`);
  if (!link) return null;
  const { principal } = await signedIn;
  if (isAllowed(link)) return null;
  const reason = principal
    ? `The role of ${principal} does not include this page. Ask an administrator for access.`
    : "Sign in to use this page.";
  return {
    show: (/** @type {HTMLElement} */ page) =>
      page.replaceChildren(h("h1", {}, link.textContent), h("p", { className: "empty" }, reason)),
  };
}

header.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("a, button"))
    menu.ariaExpanded = String(target === menu && menu.ariaExpanded !== "true");
});

document.getElementById("site-name")?.append(siteName);
header.querySelector(".brand")?.classList.toggle("named", Boolean(site.name));
header.querySelector(".brand")?.classList.toggle("signed-in", Boolean(token())); // the user's name needs the room

signedIn.then(({ principal, networks, ofGroup }) => {
  // The readers of single public networks or of a group get neither alerts nor the cluster.
  const isLimited = ofGroup || (!principal && networks.length > 0);
  for (const link of header.querySelectorAll('[href="#/attention"], [href="#/alerts"]'))
    link.toggleAttribute("hidden", isLimited);
  header.querySelector('[href="#/cluster"]')?.toggleAttribute("hidden", !may("admin"));
  for (const link of header.querySelectorAll("[data-right]")) link.toggleAttribute("hidden", !isAllowed(link));
  markArrived(rights);
  if (principal) {
    user.append(
      h("b", { title: `Signed in as ${principal}` }, principal),
      h("button", { type: "button", onclick: () => signOut() }, "Sign out"),
    );
    setInterval(checkToken, CHECK_MS);
  } else if (uploadToken()) {
    user.append(h("button", { type: "button", onclick: () => signOut() }, "Sign out"));
  } else if (!may("admin")) {
    user.append(h("button", { type: "button", onclick: () => logIn() }, "Sign in"));
    const notice = takeNotice();
    if (notice) logIn(notice);
  }
});
