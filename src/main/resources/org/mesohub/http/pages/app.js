/** Which page is shown, as the part of the URL behind # says: #/map?variable=...&station=..., #/cluster, #/data. */

import { updateBanner } from "./ask.js";
import { address } from "./begin.js";
import { showMap, hideMap } from "./stations.js";

const pages = { map: document.getElementById("map-page"), cluster: document.getElementById("cluster-page"), data: document.getElementById("data-page") };
const units = document.getElementById("units");
units.value = address().shown.units;
let cluster = null; // its script, once somebody has asked for that page

async function show() {
  const { page: name, shown } = address();
  for (const [id, page] of Object.entries(pages)) page.hidden = id !== name;
  units.parentElement.hidden = name === "data"; // the form has its own
  updateBanner();
  for (const link of document.querySelectorAll("nav a")) {
    if (link.hash === `#/${name}`) link.setAttribute("aria-current", "page");
    else link.removeAttribute("aria-current");
  }
  if (name !== "cluster") cluster?.hideCluster();
  if (name !== "map") hideMap();
  if (name === "map") showMap({ ...shown, units: units.value }); // another tab may have chosen others
  else if (name === "data") (await import("./data.js")).showData(pages.data, units.value);
  else {
    cluster ??= await import("./cluster.js");
    if (!pages.cluster.hidden) cluster.showCluster(pages.cluster); // the visitor may have gone on
  }
}

units.addEventListener("change", () => {
  localStorage.setItem("mesohub-units", units.value);
  show();
});
addEventListener("hashchange", show);
show();
