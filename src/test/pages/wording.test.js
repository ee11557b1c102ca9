import assert from "node:assert/strict";
import test from "node:test";
import { conditionText, placeText } from "./alerts/words.js";
import { csv } from "./common/csv.js";
import { columnText } from "./common/notices.js";
import { normalYears } from "./common/time.js";
import { TRACE, counted, number, reading, span } from "./common/words.js";

test("only zero reads 0", () => {
  assert.deepEqual(
    [0, 0.04, -0.004, 1e-15].map((value) => reading(value, "mm")),
    ["0", "0.04", "−0.004", "0"],
  );
  assert.deepEqual([reading(TRACE, "mm"), reading(null, "mm"), reading(NaN, "mm")], ["T", "–", "–"]);
});

test("numbers round half away from zero, and a pressure has no separator", () => {
  assert.deepEqual(
    [reading(-2.25, "Cel"), reading(1013.25, "hPa"), number(101325), number(0.0123)],
    ["−2.3", "1013.3", "101,325", "0.012"],
  );
  assert.deepEqual([counted(1, "row"), counted("1200", "row")], ["1 row", "1,200 rows"]);
});

test("a span has at most two parts", () => {
  assert.deepEqual([0, 59, 5400, 36_900, 93_600].map(span), ["0 s", "59 s", "1 h 30 min", "10 h", "1 d 2 h"]);
});

test("a column is named by its label, level, sensor and unit", () => {
  assert.equal(columnText("soil_temperature[Cel]@-0.1"), "soil temperature (0.1 m deep, °C)");
  assert.equal(columnText("wind_speed[m/s]@10#1"), "wind speed (at 10 m, sensor 2, m/s)");
  assert.equal(columnText("Panel_T[?]"), "Panel_T");
});

test("an alert reads as one phrase", () => {
  const terms = { label: "precipitation", comparison: "GT", threshold: "1.18", unit: "[in_i]", windowS: "3600" };
  assert.equal(conditionText({ terms }), "Precipitation above 1.18 in within 1 hour");
  const silent = { when: "silent", definition: {} };
  assert.equal(`${conditionText(silent)} ${placeText(silent)}`, "No reports at any of your stations");
});

test("a CSV file quotes texts, and keeps them from running as formulas", () => {
  assert.equal(csv([["=1+1", 'a "b", c', -1.5, null]]), `\uFEFF'=1+1,"a ""b"", c",-1.5,\r\n`);
});

test("a normal names the years and months that it leaves out", () => {
  assert.deepEqual(
    ["", " RR_normal_without_2021+2023-06"].map((word) => normalYears(`precipitation base_2021-2024${word}`)),
    ["2021–2024", "2021–2024 without 2021, Jun 2023"],
  );
});
