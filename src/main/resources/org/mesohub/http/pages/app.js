/** Shows the page that the URL's fragment names: #/map?variable=..., #/stations, #/station?station=..., and so on. */

import { address, adoptUnits, preload, previewed } from "./begin.js";
import { updateBanner } from "./common/ask.js";
import { denial } from "./common/header.js";
import { offlinePage } from "./common/offline.js";
import { chooseUnits, siteName } from "./common/site.js";
import { UNIT_CHOICES } from "./common/units.js";

/**
 * @typedef {object} Page
 * @property {(element: HTMLElement, shown: Record<string, string>) => unknown} show also called when the address or the units change
 * @property {() => void} [hide] stops its timers and requests
 */

/** @type {Record<string, () => Promise<Page>>} Loaders by name; the element of a page has the id NAME-page, and its section in the guide the id NAME. */
const PAGES = {
  map: () =>
    import("./map/page.js").then(({ showMap, hideMap }) => ({
      show: (element, shown) => showMap(shown),
      hide: hideMap,
    })),
  attention: () => import("./attention/page.js"),
  stations: () => import("./stations/page.js"),
  station: () => import("./station/page.js"),
  report: () => import("./report/page.js"),
  charts: () => import("./charts/page.js"),
  upload: () => import("./upload/page.js"),
  history: () => import("./history/page.js"),
  alerts: () => import("./alerts/page.js"),
  data: () =>
    import("./data/page.js").then(({ showData }) => ({ show: (element, { units }) => showData(element, units) })),
  people: () => import("./people/page.js"),
  site: () => import("./site/page.js"),
  cluster: () =>
    import("./cluster/page.js").then(({ showCluster, hideCluster }) => ({ show: showCluster, hide: hideCluster })),
};

const units = /** @type {HTMLSelectElement} */ (document.getElementById("units"));
units.append(...Object.entries(UNIT_CHOICES).map(([value, text]) => new Option(text, value)));
units.value = address().shown.units;

/** @type {{name: string, page: Page} | null} */
let current = null;
let visits = 0;

/** @param {string} name */
const elementOf = (name) => /** @type {HTMLElement} */ (document.getElementById(`${name}-page`));

/** @type {(name: string) => Promise<Page>} */
async function load(name) {
  if (name === "station") await previewed;
  preload(`${name}/page.js`);
  return PAGES[name]().catch((failure) => {
    if (!(failure instanceof TypeError)) throw failure;
    return offlinePage();
  });
}

async function show() {
  const linked = location.hash;
  adoptUnits();
  const { page: name, shown } = address();
  if (location.hash !== linked) units.value = shown.units;
  const visit = ++visits;
  for (const id of Object.keys(PAGES)) elementOf(id).hidden ||= id !== name;
  /** @type {HTMLElement} */ (units.parentElement).hidden = ["data", "upload", "history", "site"].includes(name);
  /** @type {HTMLAnchorElement} */ (document.getElementById("help")).href = `help/guides/browser#${name}`;
  for (const link of document.querySelectorAll("nav a")) {
    if (link.getAttribute("href") === `#/${name}`) link.setAttribute("aria-current", "page");
    else link.removeAttribute("aria-current");
  }
  if (current?.name !== name) {
    current?.page.hide?.();
    current = null;
    document.title = siteName;
    const page = (await denial(name)) ?? (await load(name));
    if (visit !== visits) return;
    current = { name, page };
  }
  elementOf(name).hidden = false; // only now, since it has the controls of the last visit until it is drawn again
  updateBanner();
  current.page.show(elementOf(name), { ...shown, units: units.value }); // another tab may have chosen other units
}

units.addEventListener("change", () => {
  chooseUnits(units.value);
  show();
});
addEventListener("hashchange", show);
show();
