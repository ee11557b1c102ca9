/** The dialogs of the Stations page. Each throws Refused if it cannot open. */

import { listStations, warningsOf } from "../common/edits.js";
import { FieldError, formDialog } from "../common/form.js";
import { noticeText } from "../common/notices.js";
import { may, networks } from "../common/session.js";
import { isFarFrom, siteFields, siteOf, zoneField, zoneOf, zoneWarnings } from "../station/fields.js";
import { count, h } from "../common/words.js";
import { call } from "../common/write.js";

/** @typedef {import("../common/form.js").Values} Values */

/** The node accepts JSON requests of up to 64 KiB. */
const REQUEST_BYTES_MAX = 60_000;

/**
 * Adds a station, and opens its page.
 * @param {string} proposed a network, or empty
 */
export async function addStationDialog(proposed) {
  const known = await networks("curate");
  const spelling = (/** @type {string} */ text) =>
    known.find((id) => id === text) ?? known.find((id) => id.toLowerCase() === text.toLowerCase()) ?? text;

  /** @param {Values} values */
  async function plan(values) {
    const slashed = ["network", "id"].find((name) => values[name].includes("/"));
    if (slashed) throw new FieldError(slashed, "enter it without a slash");
    const fields = Object.entries({ name: values.name || values.id, ...siteOf(values), timeZone: zoneOf(values).id });
    const edits = [
      {
        network: spelling(values.network),
        station: values.id,
        describe: Object.fromEntries(fields.filter(([, value]) => value)),
      },
    ];
    const warnings = warningsOf(await call("StationService/Edit", { edits, dryRun: true }));
    const others = warnings.filter(({ code }) => code !== "station_is_new");
    if (others.length === warnings.length)
      throw new FieldError("id", `a station of this network has or had the id '${values.id}'; choose another`);
    return { edits, warnings: others };
  }

  return formDialog("Add station", {
    fields: [
      {
        name: "network",
        label: "Network",
        type: "text",
        required: true,
        options: known.map((id) => [id, id]),
        value: known.find((id) => id === proposed || known.length === 1),
        hint: "A group of stations. Choose one, or type a new name.",
        properties: { autocapitalize: "off" },
      },
      {
        name: "id",
        label: "Station id",
        required: true,
        sentAs: "station",
        hint: "Short, as in its files.",
        properties: { autocapitalize: "off" },
      },
      { name: "name", label: "Name" },
      ...siteFields({}),
      zoneField(),
    ],
    submit: "Add station",
    check: async (values) => [...(await plan(values)).warnings, ...zoneWarnings(values)],
    async onSubmit(values) {
      const {
        edits: [added],
      } = await call("StationService/Edit", { edits: (await plan(values)).edits });
      location.hash = `#/station?${new URLSearchParams({ station: `${added.network}/${added.station}` })}`;
    },
  });
}

/**
 * Gives a time zone to the stations of a network that have none.
 * @param {string} proposed a network, or empty
 */
export async function timeZoneDialog(proposed) {
  const lacking = async (/** @type {string} */ network) =>
    (await listStations({ networks: network ? [network] : [], scope: "SCOPE_LOCAL" })).stations.filter(
      ({ station, timeZone }) => !timeZone && may("curate", station.network),
    );
  const stations = (/** @type {number} */ n) => `${count(n)} ${n === 1 ? "station" : "stations"}`;
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const {
    station: { network },
  } of await lacking(proposed))
    counts.set(network, (counts.get(network) ?? 0) + 1);
  if (!counts.size)
    throw new Error(
      "All of this cluster's stations that you may change have a time zone. To correct one, use Edit on its page.",
    );
  return formDialog("Set time zone", {
    fields: [
      h(
        "p",
        {},
        "Daily highs, lows and totals then follow this zone, also for the past. Stations that have a time zone keep it.",
      ),
      {
        name: "network",
        label: "Network",
        options: [...counts].map(([id, n]) => [id, `${id} (${stations(n)} without a zone)`]),
      },
      zoneField(),
    ],
    submit: "Set time zone",
    async check(values) {
      const zone = zoneOf(values);
      const far = (await lacking(values.network)).filter(({ longitude }) => isFarFrom(zone, longitude));
      return far.length
        ? [
            `The time zone ${zone.label} is unusual at the position of ${stations(far.length)}, such as ${far[0].station.id}.`,
          ]
        : [];
    },
    async onSubmit(values) {
      const describe = { timeZone: zoneOf(values).id, keepHistory: true };
      const edits = (await lacking(values.network)).map(({ station }) => ({
        network: station.network,
        station: station.id,
        describe,
      }));
      const editBytes = edits.reduce(
        (most, edit) => Math.max(most, new TextEncoder().encode(JSON.stringify(edit)).length + 1),
        1,
      );
      const batch = Math.floor(REQUEST_BYTES_MAX / editBytes);
      for (let done = 0; done < edits.length; done += batch) {
        await call("StationService/Edit", { edits: edits.slice(done, done + batch) }).catch((failure) => {
          throw done
            ? new Error(
                `Only ${count(done)} of ${stations(edits.length)} were changed; try again for the rest: ${noticeText(failure)}`,
              )
            : failure;
        });
      }
      return h("p", {}, `The time zone of ${stations(edits.length)} of ${values.network} is now ${describe.timeZone}.`);
    },
  });
}
