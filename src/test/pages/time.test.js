import assert from "node:assert/strict";
import test from "node:test";
import {
  DAY,
  HOUR,
  UTC,
  addDays,
  chosenZone,
  iso,
  localTime,
  namedZone,
  parseLocal,
  parseTime,
  periodText,
  startOfDay,
  stationZone,
} from "./common/time.js";
import { site } from "./common/site.js";

const DENVER = namedZone("America/Denver");

test("a local time is shown by the offset of its date", () => {
  assert.equal(localTime(parseTime("2024-01-15T12:00:00Z"), DENVER), "2024-01-15 05:00");
  assert.equal(localTime(parseTime("2024-07-15T12:00:00Z"), DENVER), "2024-07-15 06:00");
  assert.equal(localTime(parseTime("2024-07-15T20:00:00Z"), namedZone("Asia/Kathmandu")), "2024-07-16 01:45");
  assert.equal(localTime(-1, UTC), "1969-12-31 23:59");
});

test("a repeated time is the first, and a skipped one lies after the change", () => {
  assert.equal(iso(parseLocal("2024-11-03T01:30", DENVER)), "2024-11-03T07:30:00Z");
  assert.equal(iso(parseLocal("2024-03-10T02:30", DENVER)), "2024-03-10T09:30:00Z");
});

test("a stated offset prevails, also where a URL has made its plus a space", () => {
  assert.equal(iso(parseLocal("2024-11-03T01:30-07:00", DENVER)), "2024-11-03T08:30:00Z");
  assert.equal(iso(parseLocal("2024-11-03T01:30 02:00", DENVER)), "2024-11-02T23:30:00Z");
  assert.ok(Number.isNaN(parseLocal("3 November", DENVER)));
});

test("a day has 23 or 25 hours at a clock change, and may begin after midnight", () => {
  const hours = (date, zone) => (startOfDay(addDays(date, 1), zone) - startOfDay(date, zone)) / HOUR;
  assert.deepEqual(
    ["2024-03-10", "2024-02-29", "2024-11-03"].map((date) => hours(date, DENVER)),
    [23, 24, 25],
  );
  const saoPaulo = namedZone("America/Sao_Paulo");
  assert.equal(localTime(startOfDay("2018-11-04", saoPaulo), saoPaulo), "2018-11-04 01:00");
});

test("a period names its open ends, and the offset of an ambiguous time", () => {
  assert.equal(periodText({ from: -Infinity, to: Infinity }, UTC), "All times");
  assert.equal(periodText({ from: -Infinity, to: DAY }, UTC), "Until 1970-01-02 00:00");
  assert.equal(
    periodText({ from: parseTime("2024-11-03T08:30:00Z"), to: Infinity }, DENVER),
    "From 2024-11-03 01:30 (UTC−07:00) on",
  );
});

test("a station has the zone that the node has chosen, whatever the site's", (context) => {
  context.after(() => delete site.zone);
  site.zone = "Europe/Brussels";
  const stations = [{ dayZone: "-07:00", solar: true }, { dayZone: "America/Denver" }, { dayZone: "UTC" }];
  assert.deepEqual(
    stations.map((station) => stationZone(station).label),
    ["UTC−7 (solar)", "America/Denver", "UTC"],
  );
});

test("an unknown zone in an address is refused", () => {
  assert.throws(() => chosenZone("Denver", {}), /'Denver' is not a time zone/);
});
