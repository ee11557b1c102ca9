/** Ways to take a URL elsewhere: code for other programs, and a download link. */

import { fetched, token } from "./ask.js";
import { errorMessage } from "./widgets.js";
import { h } from "./words.js";

/**
 * Code that reads a table, by program. Ids stay text, so that leading zeros survive.
 * @param {string} address
 * @param {string} format csv, xlsx, parquet or ndjson
 * @param {boolean} raw whether it has reports rather than statistics
 * @returns {Record<string, string>}
 */
export function snippets(address, format, raw) {
  const secured = token() !== "";
  const ids = "dtype={'network': str, 'station': str}";
  /** @type {Record<string, string[]>} */
  const readers = {
    csv: [
      `read_csv(url, ${ids}, parse_dates=${raw ? "['time (UTC)']" : "['start', 'end']"}`,
      "read.csv(path, check.names = FALSE, colClasses = c(network = 'character', station = 'character'))",
    ],
    xlsx: [`read_excel(url, ${ids}`, "readxl::read_excel(path, guess_max = 1048576)"],
    parquet: ["read_parquet(url", "arrow::read_parquet(path)"],
    ndjson: [`read_json(url, lines=True, ${ids}`, "jsonlite::stream_in(file(path))"],
  };
  const [pandas, r] = readers[format];
  return {
    curl: `curl --fail ${secured ? '-H "Authorization: Bearer $TOKEN" ' : ""}-o mesohub.${format} '${address}'`,
    pandas: `import pandas as pd\nurl = '${address}'\ndf = pd.${pandas}${secured ? ", storage_options={'Authorization': 'Bearer ' + TOKEN}" : ""})`,
    R: `url <- '${address}'\ndownload.file(url, path <- tempfile(), mode = 'wb'${secured ? ", headers = c(Authorization = paste('Bearer', TOKEN))" : ""})\ndf <- ${r}`,
  };
}

/** @type {(text: string) => HTMLElement} */
export function codeBlock(text) {
  const code = h("pre", { tabIndex: 0 }, text);
  const button = h("button", { type: "button", onclick: copy }, "Copy");
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = "Copied";
      setTimeout(() => {
        button.textContent = "Copy";
      }, 1500);
    } catch {
      getSelection()?.selectAllChildren(code); // plain HTTP has no clipboard
    }
  }
  return h("div", { className: "code" }, code, button);
}

/** @type {(content: Blob, download: string) => void} */
function saveBlob(content, download) {
  const file = URL.createObjectURL(content);
  h("a", { href: file, download }).click();
  setTimeout(() => URL.revokeObjectURL(file), 60_000);
}

/** @type {(href: string) => Promise<Blob>} */
const fetchBlob = async (href) => (await fetched(href)).blob();

/** @type {(href: string, download: string) => Promise<void>} Saves a file under a name once all of it has arrived. */
export const saveFile = async (href, download) => saveBlob(await fetchBlob(href), download);

/**
 * A link that fetches its file, so that the token is sent, errors are shown and a truncated file is never saved.
 * @type {(text: string, href: string, download: string) => HTMLElement}
 */
export const downloadLink = (text, href, download) =>
  saving(h("a", { href, download }, text), () => fetchBlob(href), download);

/** @type {(text: string, make: () => Promise<Blob>, download: string) => HTMLElement} For a file that the page makes. */
export const downloadButton = (text, make, download) => saving(h("button", { type: "button" }, text), make, download);

/** @type {(link: HTMLElement, make: () => Promise<Blob>, download: string) => HTMLElement} */
function saving(link, make, download) {
  link.onclick = save;
  const status = h("div", { role: "status", className: "fine" });
  /** @param {Event} event */
  async function save(event) {
    event.preventDefault();
    if (link.ariaBusy) return;
    link.ariaBusy = "true";
    status.replaceChildren("Downloading…");
    try {
      saveBlob(await make(), download);
      status.replaceChildren();
    } catch (failure) {
      status.replaceChildren("No file was saved.", errorMessage(failure));
    }
    link.ariaBusy = null;
  }
  return h("div", { className: "download" }, link, status);
}
