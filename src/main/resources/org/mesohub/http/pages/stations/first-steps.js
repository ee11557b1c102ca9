/** What the map and the list of stations say when they have no station to show. */

import { logIn } from "../common/ask.js";
import { may, networks, signedIn } from "../common/session.js";
import { errorMessage } from "../common/widgets.js";
import { h } from "../common/words.js";

/** @type {(href: string, text: string) => HTMLElement} */
const link = (href, text) => h("a", { href }, text);

/** @returns {Promise<HTMLElement>} */
export async function firstSteps() {
  const { principal } = await signedIn;
  const isAnonymous = !principal && !may("admin");
  return h(
    "div",
    { className: "first-steps" },
    h("strong", {}, may("put") ? "No stations yet" : "No stations that you may see"),
    may("put") && h("p", {}, link("#/upload", "Upload a file"), " of observations, or a list of stations."),
    may("curate") &&
      h("p", {}, "Or press Add station on the ", link("#/stations", "Stations page"), ", and connect its console."),
    isAnonymous && h("p", {}, h("button", { type: "button", onclick: () => logIn() }, "Sign in")),
    !may("put") && !may("curate") && h("p", {}, "Ask an administrator for access, or to add stations."),
    h("p", {}, h("a", { href: "help/guides/browser", target: "_blank" }, "Read the guide"), "."),
  );
}

/** @returns {Promise<HTMLElement>} */
export const emptyMap = () =>
  networks().then(
    (ids) =>
      ids.length
        ? h(
            "div",
            { className: "first-steps" },
            h("strong", {}, "No station to show on the map"),
            h(
              "p",
              {},
              "A station needs a position to appear here. ",
              link("#/stations", "See all stations"),
              may("curate") ? ", and edit one to enter it." : ".",
            ),
            may("put") && h("p", {}, link("#/upload", "Upload a list of stations"), " to give many their positions."),
          )
        : firstSteps(),
    errorMessage,
  );
