import assert from "node:assert/strict";
import test from "node:test";
import { mergeAlerts, sensorItems } from "./attention/sensors.js";

const event = (sensor, day) => ({
  sensor,
  check: "spike",
  variables: [sensor],
  text: `${sensor} on day ${day}`,
  from: `1970-01-0${day}T00:00:00Z`,
  to: `1970-01-0${day}T01:00:00Z`,
});

test("the findings of a sensor are one entry, which spans and dismisses them all", () => {
  const events = [event("temperature", 3), event("humidity", 2), event("temperature", 1)];
  const items = sensorItems({ events, findings: events.map(({ text }) => text) });
  assert.deepEqual(
    items.map(({ text, earlier }) => [text, earlier]),
    [
      ["temperature on day 3", 1],
      ["humidity on day 2", 0],
    ],
  );
  assert.deepEqual([items[0].from, items[0].to, items[0].dismissals.length], [0, 2 * 86400 + 3600, 2]);
});

test("a flagged sensor is handled, and a finding without a sensor stays", () => {
  const faults = [{ sensor: "humidity", cause: "Flagged bad", is_flagged: true, finding: "Flagged bad: humidity" }];
  const items = sensorItems({ events: [], faults, findings: ["Flagged bad: humidity", "Its clock is ahead"] });
  assert.deepEqual(
    items.map(({ text, handled }) => [text, handled]),
    [
      ["Flagged bad: humidity", true],
      ["Its clock is ahead", undefined],
    ],
  );
});

test("an alert of silence joins the entry of its own station only", () => {
  const at = (station) => ({ network: "farm", station });
  const alert = (station) => ({
    kind: "alert",
    rule: { name: "quiet", when: "silent" },
    row: at(station),
    text: station,
  });
  const items = mergeAlerts([alert("A"), alert("B"), { kind: "silent", row: at("A"), text: "Silent" }]);
  assert.deepEqual(
    items.map(({ text }) => text),
    ["B", "Silent; the alert “quiet” is firing"],
  );
});
