import assert from "node:assert/strict";
import test from "node:test";
import { noticeText } from "./common/notices.js";
import { Refused, technicalDetail } from "./common/refused.js";
import { UTC } from "./common/time.js";
import { TRACE } from "./common/words.js";
import { fileTable } from "./plot/sheet.js";

const column = (label, unit, ...cells) => ({ station: "", label, unit, cells: new Map(cells) });

test("a file keeps the digits of small values, and a trace", () => {
  const days = ["2024-01-03", "2024-01-02", "2024-01-01"];
  const of = (...values) => values.map((value, i) => [days[i], { value }]);
  const columns = [column("Rain", "mm", ...of(TRACE, 1e-15)), column("Moisture", "", ...of(0.325, 0.00001234, 1 / 3))];
  assert.deepEqual(fileTable({ rows: "day", columns }, UTC), {
    headings: ["Day (UTC)", "Rain (mm)", "Moisture"],
    times: [0],
    rows: [
      ["2024-01-01", null, 0.3333],
      ["2024-01-02", 0, 0.00001234],
      ["2024-01-03", "T", 0.325],
    ],
  });
});

test("a failure without a code is worded by its status, and the operator keeps the node's words", () => {
  const said = (failure) => [noticeText(failure), technicalDetail(failure)];
  const leaderless = "no leader; nothing was stored";
  assert.deepEqual(said(new Refused(503, leaderless, { code: "text", statement: leaderless })), [
    "The server cannot do this at present. Try again in a minute.",
    leaderless,
  ]);
  assert.deepEqual(said(new Refused(503, "x", { code: "later", statement: "lab is down" })), ["lab is down", ""]);
  assert.deepEqual(said(new Refused(400, "the name is too long")), ["the name is too long", ""]);
  assert.match(noticeText(new TypeError("x is undefined")), /^The response was cut off/);
});
