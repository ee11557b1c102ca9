/** Links and HTML that show a station on other sites. None of them carries a token. */

import { send, token, url } from "../common/ask.js";
import { now } from "../common/clock.js";
import { daysIn } from "../common/range.js";
import { may, partnerOf } from "../common/session.js";
import { codeBlock } from "../common/snippets.js";
import { DAY, HOUR, iso, periodText } from "../common/time.js";
import { note, toggleGroup } from "../common/widgets.js";
import { h, span } from "../common/words.js";

/** @typedef {import("./view.js").Context} Context */

/** The longest ranges of an image and of the embedded page. */
const IMAGE_DAYS_MAX = 366;
const EMBEDDED_DAYS_MAX = 31;

/** @type {(context: Context, daysMax: number) => number} */
const liveHours = ({ state, range }, daysMax) =>
  Math.min(daysMax * 24, (!state.from && Number(state.hours)) || Math.ceil((range.to - range.from) / HOUR));

/**
 * The address of the meteogram as an image: of the hours before each request, or of the range shown.
 * @type {(context: Context, live: boolean) => string}
 */
export function imageUrl(context, live) {
  const {
    stations: [{ key }],
    range,
    zone,
    units,
  } = context;
  const period = live
    ? { hours: liveHours(context, IMAGE_DAYS_MAX) }
    : { from: iso(Math.max(range.from, range.to + 1 - IMAGE_DAYS_MAX * DAY)), to: iso(range.to + 1) };
  return String(url("plot.png", { station: key, ...period, zone: zone.id, units }));
}

/** @param {string} text */
const attribute = (text) =>
  text.replace(/[&"<>]/g, (character) => ({ "&": "&amp;", '"': "&quot;", "<": "&lt;", ">": "&gt;" })[character] ?? "");

/**
 * Whether the node refuses the station's data to a reader without a token.
 * @param {string} key
 */
export async function needsToken(key) {
  if (!token()) return false;
  return send(url("pages/series", { station: key, hours: 0.01, partial: "allow" }), { credentials: "omit" }).then(
    () => false,
    (failure) => {
      if (![401, 403].includes(failure.status)) throw failure;
      return true;
    },
  );
}

/** @param {string} network */
function publishAdvice(network) {
  if (partnerOf(network)) return [`It belongs to ${partnerOf(network)}.`];
  return may("admin")
    ? [h("br"), h("a", { href: "#/people" }, "Make it public under People")]
    : ["An administrator can make it public under People."];
}

/** @type {(title: string, address: string, html: string, ...more: (HTMLElement | false)[]) => HTMLElement} */
const offer = (title, address, html, ...more) =>
  h(
    "section",
    {},
    h("h3", {}, title),
    more,
    h("p", { className: "address" }, h("a", { href: address, target: "_blank" }, address)),
    codeBlock(html),
  );

/**
 * @param {Context} context
 * @param {{live: boolean, restricted: boolean, onLive: (live: boolean) => void}} options
 * @returns {HTMLElement[]}
 */
export function shareOffers(context, { live, restricted, onLive }) {
  const {
    stations: [station],
    state,
    range,
    zone,
    units,
  } = context;
  const name = attribute(station.name || station.id);
  const hours = liveHours(context, IMAGE_DAYS_MAX);
  const image = imageUrl(context, live);
  const page = String(
    url("pages/embed.html", {
      station: station.key,
      hours: liveHours(context, EMBEDDED_DAYS_MAX),
      zone: state.zone,
      units,
    }),
  );
  const warnings = [
    restricted && [
      `Visitors will not see these: the network ${station.network} is private. `,
      ...publishAdvice(station.network),
    ],
    /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname) &&
      `Links to ${location.hostname} work only on this computer. To share them, open this page by the node's public address.`,
  ];
  return [
    ...warnings.filter(Boolean).map((text) => h("p", { className: "warning" }, text)),
    offer(
      "Image",
      image,
      `<img src="${attribute(image)}" alt="Meteogram of ${name}" width="900" style="max-width: 100%">`,
      toggleGroup(
        "Period of the image",
        [
          ["live", "Live"],
          ["fixed", "Fixed period"],
        ],
        live ? "live" : "fixed",
        (value) => onLive(value === "live"),
      ),
      live
        ? note(
            `The ${hours <= 72 ? `${hours} h` : span(hours * HOUR)} before each visit, in ${zone.label}.`,
            (station.last ?? Infinity) < now() / 1000 - hours * HOUR && "It is empty now: the last report is older.",
          )
        : note(
            `Always ${periodText(range, zone)}, ${zone.label}.`,
            daysIn(range) > IMAGE_DAYS_MAX && `An image has only the last ${IMAGE_DAYS_MAX} days of it.`,
          ),
    ),
    offer(
      "Page to embed",
      page,
      `<iframe src="${attribute(page)}" title="Weather at ${name}" width="480" height="500" style="border: 0; max-width: 100%"></iframe>`,
      note(
        `The latest values with their age and a chart, in ${zone.label}. It is read-only, and refreshes each minute. Paste the code into your site.`,
      ),
      h("a", { href: page, target: "_blank" }, "Preview the page"),
    ),
  ];
}
