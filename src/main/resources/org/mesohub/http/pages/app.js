/** Shows the page that the URL's fragment names: #/map?variable=..., #/stations, #/station?station=..., and so on. */

import { updateBanner } from "./ask.js";
import { address } from "./begin.js";
import { denial } from "./header.js";
import { showMap, hideMap } from "./stations.js";
import { UNIT_CHOICES } from "./units.js";

/**
 * @typedef {object} Page
 * @property {(element: HTMLElement, shown: Record<string, string>) => unknown} show also called when the address or the units change
 * @property {() => void} [hide] stops its timers and requests
 */

/** @type {Record<string, () => Page | Promise<Page>>} Loaders by name; the element of a page has the id NAME-page, and its section in the guide the id NAME. */
const PAGES = {
  map: () => ({ show: (element, shown) => showMap(shown), hide: hideMap }),
  attention: () => import("./attention.js"),
  stations: () => import("./overview.js"),
  station: () => import("./station-page.js"),
  report: () => import("./report.js"),
  charts: () => import("./charts.js"),
  upload: () => import("./upload.js"),
  history: () => import("./history.js"),
  alerts: () => import("./alerts.js"),
  data: () => import("./data.js").then(({ showData }) => ({ show: (element, { units }) => showData(element, units) })),
  people: () => import("./people.js"),
  cluster: () => import("./cluster.js").then(({ showCluster, hideCluster }) => ({ show: showCluster, hide: hideCluster })),
};

const units = /** @type {HTMLSelectElement} */ (document.getElementById("units"));
units.append(...Object.entries(UNIT_CHOICES).map(([value, text]) => new Option(text, value)));
units.value = address().shown.units;

/** @type {{name: string, page: Page} | null} */
let current = null;
let visits = 0;

/** @param {string} name */
const elementOf = (name) => /** @type {HTMLElement} */ (document.getElementById(`${name}-page`));

async function show() {
  const { page: name, shown } = address();
  const visit = ++visits;
  for (const id of Object.keys(PAGES)) elementOf(id).hidden ||= id !== name;
  /** @type {HTMLElement} */ (units.parentElement).hidden = ["data", "upload", "history"].includes(name);
  /** @type {HTMLAnchorElement} */ (document.getElementById("help")).href = `help/guides/browser#${name}`;
  for (const link of document.querySelectorAll("nav a")) {
    if (link.getAttribute("href") === `#/${name}`) link.setAttribute("aria-current", "page");
    else link.removeAttribute("aria-current");
  }
  if (current?.name !== name) {
    current?.page.hide?.();
    current = null;
    document.title = "Mesohub";
    const page = await denial(name) ?? await PAGES[name]();
    if (visit !== visits) return;
    current = { name, page };
  }
  elementOf(name).hidden = false; // only now, since it has the controls of the last visit until it is drawn again
  updateBanner();
  current.page.show(elementOf(name), { ...shown, units: units.value }); // another tab may have chosen other units
}

units.addEventListener("change", () => {
  localStorage.setItem("mesohub-units", units.value);
  show();
});
addEventListener("hashchange", show);
show();
