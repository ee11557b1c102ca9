/** The page of data: the download forms, and what this node serves over HTTP, by its own description. */

import { ask, fetched, showPartial } from "../common/ask.js";
import { setClock } from "../common/clock.js";
import { downloadForm } from "./download.js";
import { whileLate } from "../common/late.js";
import { optional } from "../common/read-warnings.js";
import { errorMessage } from "../common/widgets.js";
import { h } from "../common/words.js";
import { workbookForm } from "./workbook.js";

const GROUPS = [["ERDDAP tables", "/erddap/"], ["The Mesonet API", "/v2/"], ["Everything else", "/"]];
const FEW = 5; // parameters that need no unfolding

export function showData(page, units) {
  const params = new URLSearchParams(location.hash.split("?")[1]);
  if (!params.has("units")) params.set("units", units);
  const reference = h("div");
  const workbook = h("div");
  const networks = listNetworks();
  whileLate(workbook, networks.then((ids) => workbookForm(ids, params)).catch(errorMessage).then((content) => workbook.replaceChildren(content)));
  page.replaceChildren(
    h("section", {}, h("h1", {}, "Download data"), h("h2", {}, "Workbook to hand out"), workbook),
    downloadForm(params, networks.catch(() => [])),
    h("details", { className: "reference" }, h("summary", {}, "All HTTP endpoints"), reference));
  showReference(reference);
}

/** @type {() => Promise<string[]>} */
async function listNetworks() {
  const { networks, peers } = await setClock(await fetched("pages/network-ids", { partial: "allow" })).json();
  showPartial("data-page", peers);
  return networks;
}

async function showReference(page) {
  const api = await optional("The list of HTTP endpoints", ask("openapi.json"), null);
  if (api) {
    const left = new Map(Object.entries(api.paths));
    const sections = GROUPS.map(([title, begin]) => {
      const rows = [...left].filter(([path]) => path.startsWith(begin));
      rows.forEach(([path]) => left.delete(path));
      return h("section", {}, h("h2", {}, title), h("div", { className: "scroll addresses" }, h("table", {}, h("tbody", {}, ...rows.flatMap(([path, calls]) => Object.entries(calls).map(([method, call]) => row(api, path, method, call)))))));
    });
    page.replaceChildren(h("section", {}, h("p", { className: "fine" }, api.info.description, " OpenAPI description: ", h("a", { href: "openapi.json" }, "openapi.json"), ".")), ...sections);
  }
}

function row(api, path, method, call) {
  const given = (call.parameters ?? []).map((one) => (one.$ref ? api.components.parameters[one.$ref.split("/").pop()] : one));
  const parameters = given.map((one) => h("div", { className: "fine" }, h("code", {}, one.name), ` ${one.description}`));
  const text = h("code", {}, method === "get" ? path : `${method.toUpperCase()} ${path}`);
  return h("tr", {},
    h("td", {}, method === "get" ? h("a", { href: call["x-example"] ? `${path.slice(1)}?${call["x-example"]}` : example(path, given) }, text) : text),
    h("td", {}, call.summary, given.length > FEW ? h("details", { className: "fine" }, h("summary", {}, `${given.length} parameters`), ...parameters) : parameters));
}

/** The address with the examples of what it needs. */
function example(path, given) {
  const filled = given.filter((one) => one.in === "path").reduce((made, one) => made.replace(`{${one.name}}`, one.example), path.slice(1));
  const query = given.filter((one) => one.in === "query" && one.example && (one.required || one.name === "query"));
  const asked = query.map((one) => (one.name === "query" ? encodeURI(one.example) : `${one.name}=${encodeURIComponent(one.example)}`)).join("&");
  return (filled || "./") + (asked && `?${asked}`);
}
