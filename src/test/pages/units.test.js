import assert from "node:assert/strict";
import test from "node:test";
import { UNIT_CHOICES, converted, unitOf } from "./common/units.js";
import { reading } from "./common/words.js";

function shown(value, code, id, units, difference = false) {
  const result = converted({ value, code, id, difference }, units);
  return reading(result.value, result.code);
}

test("the choices are named by their units", () => {
  assert.deepEqual(Object.values(UNIT_CHOICES), ["°C, m/s", "°C, km/h", "°F, mph", "°F, kt", "°F, mph, inHg"]);
});

test("US units have inches of mercury for every pressure", () => {
  assert.equal(unitOf("surface_air_pressure", "us"), "[in_i'Hg]");
  assert.equal(shown(1013.25, "hPa", "air_pressure_at_mean_sea_level", "us"), "29.92");
  assert.equal(unitOf("surface_air_pressure", "english"), "hPa");
});

test("a difference of temperature has no offset", () => {
  assert.equal(shown(-40, "Cel", "air_temperature", "us"), "−40");
  assert.equal(shown(10, "Cel", "air_temperature", "us"), "50");
  assert.equal(shown(10, "Cel", "air_temperature", "us", true), "18");
});

test("wind and rain follow the choice", () => {
  assert.deepEqual(
    ["metric-kmh", "us", "english"].map((units) => shown(10, "m/s", "wind_speed", units)),
    ["36", "22.4", "19.4"],
  );
  assert.equal(shown(30, "mm", "lwe_thickness_of_precipitation_amount", "us"), "1.18");
});

test("a variable outside the dictionary has no unit of its own", () => {
  assert.equal(unitOf("constructor", "us"), "");
  assert.equal(converted({ value: 1, code: "V", id: "bridge", difference: false }, "us"), null);
});
