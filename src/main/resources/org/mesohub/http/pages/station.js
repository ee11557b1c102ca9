/** The panel of a station: meteogram, what was corrected, and the same data elsewhere. */

import uPlot from "./uplot.js";
import { askPartial, showPartial, fetched, token, url } from "./ask.js";
import { count, h, interval, number, span, unit, utc, variable } from "./words.js";

const HOURS = { 24: "24 h", 72: "3 d", 168: "7 d", 720: "30 d" };

/** What tells two columns of a series apart. */
const QUANTITY = ["variable", "interval", "level", "sensor"];

/** From top to bottom; of several ways to say the same the first that the station has. */
const PANELS = [
  { title: "Temperature", lines: [["air_temperature", "--warm"], ["dew_point_temperature", "--cool"]] },
  { title: "Wind", zero: true, arrows: true, lines: [["wind_speed", "--wind"], ["wind_speed_of_gust", "--gust"]] },
  { title: "Pressure", first: true, lines: [["air_pressure_at_mean_sea_level", "--ink"], ["altimeter_setting", "--ink"], ["surface_air_pressure", "--ink"]] },
  { title: "Precipitation", zero: true, bars: true, first: true, lines: [["lwe_thickness_of_precipitation_amount", "--cool"], ["precipitation_since_local_midnight", "--cool"], ["precipitation_since_0000_utc", "--cool"]] },
  { title: "Relative humidity", lines: [["relative_humidity", "--cool"]] },
  { title: "Solar radiation", zero: true, first: true, lines: [["surface_downwelling_shortwave_flux_in_air", "--sun"], ["surface_direct_downwelling_shortwave_flux_in_air", "--sun"], ["surface_diffuse_downwelling_shortwave_flux_in_air", "--sun"]] },
];

const sync = uPlot.sync("station");
let plots = [];
let shown = "";
let asked = null;

addEventListener("resize", () => plots.forEach((plot) => plot.setSize({ width: plot.root.parentElement.clientWidth, height: plot.height })));
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => plots.forEach((plot) => plot.redraw()));

export async function showStation(panel, state, go) {
  const key = JSON.stringify([state.station, state.to, state.hours, state.units]);
  if (key === shown && panel.childElementCount) return;
  shown = key;
  asked?.abort();
  const mine = (asked = new AbortController());
  const [network, id] = [state.station.slice(0, state.station.indexOf("/")), state.station.slice(state.station.indexOf("/") + 1)];
  const body = h("div", { className: "body", "aria-busy": "true" });
  const close = h("button", { className: "close", type: "button", ariaLabel: "Close", onclick: () => go({ station: "" }) }, "×");
  panel.replaceChildren(
    h("header", {}, h("h1", {}, id), h("p", {}, [state.title, state.network || `Network ${network}`].filter(Boolean).join(", ")), close),
    h("div", { className: "switch", role: "group", "aria-label": "Time shown" }, ...Object.entries(HOURS).map(([hours, text]) =>
      h("button", { type: "button", ariaPressed: String(hours === state.hours), onclick: () => go({ hours }) }, text))),
    body,
  );
  const params = { station: state.station, to: state.to, hours: state.hours, units: state.units };
  try {
    const series = await askPartial("pages/series", params, mine.signal);
    showPartial("station", series.peers);
    draw(body, series, state);
    body.append(doubts(series), corrections(series), elsewhere(network, id, params));
  } catch (failure) {
    if (failure.name === "AbortError") return;
    body.replaceChildren(h("p", { className: "bad", role: "alert" }, failure.message));
  }
  body.removeAttribute("aria-busy");
}

function draw(body, series, state) {
  plots.forEach((plot) => plot.destroy());
  plots = [];
  if (!series.time.length) {
    body.replaceChildren(h("p", { className: "empty" }, `No data from this station in the ${span(state.hours * 3600)} before ${utc(Date.parse(state.to) / 1000)} UTC. Try a longer period.`));
    return;
  }
  const to = Date.parse(state.to) / 1000;
  for (const panel of PANELS) {
    const lines = panel.lines.flatMap(([id, colour]) => {
      const column = best(series.columns, id);
      return column ? [{ column, colour }] : [];
    }).slice(0, panel.first ? 1 : 9);
    if (lines.length) plots.push(plot(body, panel, lines, series, [to - state.hours * 3600, to]));
  }
}

/** The column of a variable with the most values; a daily mean only if there is no other. */
function best(columns, id) {
  const many = (column) => column.values.reduce((sum, value) => sum + (value !== null), 0);
  const daily = (column) => Number(column.interval >= 86400 && id !== "lwe_thickness_of_precipitation_amount");
  return columns.filter((column) => column.variable === id).sort((a, b) => daily(a) - daily(b) || many(b) - many(a) || a.interval - b.interval)[0];
}

function plot(body, panel, lines, series, range) {
  const colour = (name) => getComputedStyle(body).getPropertyValue(name);
  const name = ({ column }) => [variable(column.variable), interval(column.interval)].filter(Boolean).join(", ");
  const height = panel.title === "Temperature" || panel.arrows ? 170 : 125;
  const directions = panel.arrows && best(series.columns, "wind_from_direction")?.values;
  const axis = { stroke: () => colour("--muted"), grid: { stroke: () => colour("--line"), width: 1 }, ticks: { show: false }, font: "11px system-ui, sans-serif" };
  const box = h("section", { className: "plot" }, h("h2", {}, panel.title, h("small", {}, ` ${unit(lines[0].column.unit)}`)));
  body.append(box);
  const values = lines.map(({ column }) => column.values);
  const made = new uPlot(
    {
      width: box.clientWidth, height, tzDate: (seconds) => uPlot.tzDate(new Date(seconds * 1000), "UTC"),
      padding: [directions ? 16 : 6, 8, 0, 0],
      cursor: { sync: { key: sync.key }, points: { size: 6 }, y: false, drag: { x: true, y: false } },
      scales: { x: { min: range[0], max: range[1], range }, y: { range: (u, low, high) => within(panel, low, high) } },
      axes: [
        { ...axis, size: 26, gap: 4, space: 60, values: hours },
        { ...axis, size: 46, space: 28 },
      ],
      series: [
        { label: "UTC", value: (u, at) => (at ? utc(at) : "–") },
        ...lines.map((line) => ({
          label: name(line), stroke: () => colour(line.colour), width: 1.7,
          fill: panel.bars ? () => colour(line.colour) : undefined,
          paths: panel.bars ? uPlot.paths.bars({ size: [0.7, 14] }) : undefined,
          points: { show: line.column.values.filter((value) => value !== null).length < 60 && !panel.bars, size: 4 },
          value: (u, value) => `${number(value)} ${unit(line.column.unit)}`,
          gaps: panel.bars ? undefined : silence(line.column.values, series),
        })),
        ...(directions ? [{ label: "From", show: true, scale: "none", stroke: "transparent", width: 0, points: { show: false }, value: (u, value) => (value === null ? "–" : `${Math.round(value)}°`) }] : []),
      ],
      hooks: { draw: [(u) => marks(u, lines, series, colour), (u) => directions && arrows(u, series.time, directions, colour("--muted"))] },
    },
    [series.time, ...values, ...(directions ? [directions] : [])],
    box,
  );
  return made;
}

/** The day where it begins, else the hour. */
function hours(u, splits) {
  const step = splits[1] - splits[0];
  return splits.map((at) => {
    const text = new Date(at * 1000).toISOString();
    const day = `${Number(text.slice(8, 10))} ${new Date(at * 1000).toLocaleString("en", { month: "short", timeZone: "UTC" })}`;
    return step >= 86400 || at % 86400 === 0 ? day : text.slice(11, 16);
  });
}

/** Some air around the values, and nothing below zero where there is nothing. */
function within(panel, low, high) {
  if (low === null) return [0, 1];
  const air = Math.max((high - low) * 0.1, panel.bars ? 0.5 : 1);
  return panel.zero ? [0, high + air] : [low - air, high + air];
}

/** A line is not drawn across a time without values: three times as long as usual, and an hour at least. */
function silence(values, { time, spacing }) {
  const at = time.map((_, i) => i).filter((i) => values[i] !== null);
  const steps = at.slice(1).map((i, n) => time[i] - time[at[n]]).sort((a, b) => a - b);
  const longest = Math.max(3700, spacing, 3 * (steps[Math.floor(steps.length / 2)] ?? 0));
  return (u) => {
    const gaps = [];
    for (let n = 1; n < at.length; n++) {
      if (time[at[n]] - time[at[n - 1]] > longest) gaps.push([u.valToPos(time[at[n - 1]], "x", true), u.valToPos(time[at[n]], "x", true)]);
    }
    return gaps;
  };
}

/** Rings where a value was corrected, at what it was; crosses where the source doubts it. */
function marks(u, lines, series, colour) {
  const c = u.ctx;
  const ratio = devicePixelRatio || 1;
  c.save();
  c.beginPath();
  c.rect(u.bbox.left, u.bbox.top, u.bbox.width, u.bbox.height);
  c.clip();
  c.lineWidth = 1.4 * ratio;
  for (const { column } of lines) {
    c.strokeStyle = colour("--bad");
    for (const one of series.corrections) {
      if (!QUANTITY.every((part) => one[part] === column[part]) || typeof one.was !== "number") continue;
      c.beginPath();
      c.arc(u.valToPos(one.time, "x", true), u.valToPos(one.was, "y", true), 3.5 * ratio, 0, 7);
      c.stroke();
    }
    for (const i of column.refused) {
      if (column.values[i] === null) continue;
      const [x, y, r] = [u.valToPos(series.time[i], "x", true), u.valToPos(column.values[i], "y", true), 4 * ratio];
      c.beginPath();
      c.moveTo(x - r, y - r); c.lineTo(x + r, y + r);
      c.moveTo(x - r, y + r); c.lineTo(x + r, y - r);
      c.stroke();
    }
  }
  c.restore();
}

/** Where the wind blows to, in a row above the plot. */
function arrows(u, time, directions, colour) {
  const c = u.ctx;
  const ratio = devicePixelRatio || 1;
  c.save();
  c.strokeStyle = colour;
  c.lineWidth = 1.2;
  let last = -Infinity;
  directions.forEach((from, i) => {
    const x = u.valToPos(time[i], "x", true);
    if (from === null || x - last < 16 * ratio || x < u.bbox.left || x > u.bbox.left + u.bbox.width) return;
    last = x;
    c.save();
    c.translate(x, u.bbox.top - 8 * ratio);
    c.rotate((from * Math.PI) / 180);
    c.scale(ratio, ratio);
    c.beginPath();
    c.moveTo(0, -6); c.lineTo(0, 6); c.moveTo(-2.8, 2.6); c.lineTo(0, 6); c.lineTo(2.8, 2.6);
    c.stroke();
    c.restore();
  });
  c.restore();
}

/** What the crosses mean, where there are any, and what is not shown. */
function doubts({ columns, impossible }) {
  const many = columns.reduce((sum, { refused }) => sum + refused.length, 0);
  const missing = Object.values(impossible).reduce((sum, one) => sum + one, 0);
  const of = Object.keys(impossible).map((id) => variable(id).toLowerCase()).join(", ");
  const texts = [
    many && `Crosses are values that their source flagged as suspect: ${count(many)} in this period.`,
    missing && `${count(missing)} ${missing === 1 ? "value that failed a quality check is" : "values that failed a quality check are"} omitted: ${of}.`,
  ];
  return texts.some(Boolean) ? h("p", { className: "fine" }, texts.filter(Boolean).join(" ")) : "";
}

function corrections({ corrections: all }) {
  if (!all.length) return h("p", { className: "fine" }, "No value shown here has been corrected since it was stored.");
  const value = (one) => (typeof one === "number" ? number(one) : one ?? "missing");
  const rows = all.slice(-100).reverse().map((one) => h("tr", {}, h("td", {}, utc(one.time)), h("td", {}, variable(one.variable)), h("td", { className: "n" }, value(one.was)), h("td", { className: "n" }, value(one.now)), h("td", {}, `${utc(one.since)} ${one.source}`)));
  return h("details", {}, h("summary", {}, `${all.length} corrected ${all.length === 1 ? "value" : "values"}`),
    h("div", { className: "scroll" }, h("table", {}, h("thead", {}, h("tr", {}, ...["Time, UTC", "Variable", "Was", "Is", "Since"].map((text) => h("th", {}, text)))), h("tbody", {}, ...rows))));
}

/** A text in a constraint of a table. */
const quoted = (value) => `"${value.replace(/["\\]/g, "\\$&")}"`;

/** Part of a query that ends neither there nor in a shell's quotes. */
const encoded = (part) => encodeURI(part).replace(/[#&+']/g, (one) => `%${one.charCodeAt(0).toString(16)}`);

/** Follows a link to a file with the token of this tab, which browsers do not send by themselves. */
async function save(event, refused) {
  const { href, download } = event.currentTarget;
  if (token() === "") return;
  event.preventDefault();
  try {
    const made = URL.createObjectURL(await (await fetched(href)).blob());
    h("a", { href: made, download }).click();
    setTimeout(() => URL.revokeObjectURL(made), 60_000);
  } catch (failure) {
    refused(failure);
  }
}

/** The same rows for other programs, by addresses that stay. */
function elsewhere(network, id, { station, to, hours, units }) {
  const from = new Date(Date.parse(to) - hours * 3_600_000).toISOString().slice(0, 19);
  const constraints = [`network=${quoted(network)}`, `station=${quoted(id)}`, `time>=${from}Z`, `time<=${new Date(Date.parse(to)).toISOString().slice(0, 19)}Z`, ".qc=remove"];
  const csv = `${url("erddap/tabledap/observations.csvp")}?${constraints.map((one) => `&${encoded(one)}`).join("")}`;
  const png = `${url("plot.png", { station, to, hours, units })}`;
  const secret = token() !== "";
  const texts = {
    curl: `curl ${secret ? '-H "Authorization: Bearer $TOKEN" ' : ""}'${csv}'`,
    pandas: `import pandas as pd\ndf = pd.read_csv('${csv}',\n                 parse_dates=['time (UTC)']${secret ? ",\n                 storage_options={'Authorization': 'Bearer ' + TOKEN}" : ""})`,
    R: `df <- read.csv(${secret ? `url('${csv}',\n  headers = c(Authorization = paste('Bearer', TOKEN)))` : `'${csv}'`}, check.names = FALSE)`,
    Image: png,
  };
  const text = h("pre", { tabIndex: 0 });
  const copy = h("button", { type: "button", onclick: () => navigator.clipboard?.writeText(text.textContent).then(() => { copy.textContent = "Copied"; setTimeout(() => { copy.textContent = "Copy"; }, 1500); }) }, "Copy");
  const buttons = Object.keys(texts).map((name) => h("button", { type: "button", onclick: () => choose(name) }, name));
  const choose = (name) => {
    text.textContent = texts[name];
    buttons.forEach((button) => { button.ariaPressed = String(button.textContent === name); });
  };
  choose("curl");
  const file = h("a", { href: csv, download: `${network}-${id}.csv`, onclick: (event) => save(event, (failure) => { text.textContent = failure.message; }) }, "CSV file");
  return h("section", { className: "elsewhere" }, h("h2", {}, "Export this data"), h("div", { className: "switch" }, ...buttons, file), text, copy);
}
