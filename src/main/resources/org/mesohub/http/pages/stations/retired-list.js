/** The retired stations, which the overview leaves out. They are listed only on demand. */

import { listStations } from "../common/edits.js";
import { errorMessage, note } from "../common/widgets.js";
import { count, h } from "../common/words.js";

const SHOWN_MAX = 200;

export function retiredList() {
  const list = h("div");
  /** @type {HTMLDetailsElement} */
  const element = h(
    "details",
    { id: "stations-retired", hidden: true, ontoggle: load },
    h("summary", {}, "Retired stations"),
    list,
  );
  let filter = {};
  let pending = new AbortController();

  async function load() {
    pending.abort();
    list.replaceChildren(note("Loading…"));
    if (!element.open) return;
    const { signal } = (pending = new AbortController());
    try {
      const { stations, missing } = await listStations(filter, signal);
      const retired = stations.filter(({ status }) => status?.toUpperCase() === "INACTIVE");
      list.replaceChildren(
        h(
          "ul",
          {},
          retired
            .slice(0, SHOWN_MAX)
            .map(({ station: { network, id }, name }) =>
              h(
                "li",
                {},
                h("a", { href: `#/station?${new URLSearchParams({ station: `${network}/${id}` })}` }, name || id),
                ` ${network}/${id}`,
              ),
            ),
        ),
        note(
          !retired.length && "None found.",
          retired.length > SHOWN_MAX &&
            `${count(retired.length - SHOWN_MAX)} more are not shown; search for a name or id.`,
          missing.length > 0 && `The stations of ${missing.join(", ")} could not be listed.`,
        ),
      );
    } catch (failure) {
      if (!signal.aborted) list.replaceChildren(errorMessage(failure));
    }
  }

  return {
    element,

    /** @type {(view: {search: string, network: string}, total: number) => void} Opens if a search finds no other station. */
    update({ search, network }, total) {
      const wanted = { name: search, networks: network ? [network] : [] };
      if (!element.hidden && JSON.stringify(wanted) === JSON.stringify(filter)) return;
      [filter, element.hidden] = [wanted, false];
      if (element.open) load();
      else element.open = Boolean(search) && !total;
    },
  };
}
