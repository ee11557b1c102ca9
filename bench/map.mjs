// How soon a browser shows the map with land and stations: when it was just started, and again when it has the files.
// node bench/map.mjs TIMES URL...   The URLs take turns, each with a new profile. CHROMIUM names the browser, TRACE a folder for traces,
// REST_MS how long a browser rests before. LINK=50,20 emulates a round trip of 50 ms and 20 Mbit/s. For the URL of a station's page,
// it measures how soon the weather is shown.
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const REST_MS = Number(process.env.REST_MS ?? 3000); // a browser that was just started has much to do with itself

/** In the page: land is the only thing filled by "evenodd"; the frame in which it and the stations are drawn counts, when it is over. */
const WATCH = `
  let land = false;
  const fill = CanvasRenderingContext2D.prototype.fill;
  CanvasRenderingContext2D.prototype.fill = function (...how) {
    land ||= how.includes("evenodd");
    fill.apply(this, how);
  };
  window.shown = new Promise((done) => {
    const look = () => {
      const ready = location.hash.startsWith("#/station?")
        ? document.querySelector(".weather")
        : land && document.querySelector("#legend")?.textContent.includes(" stations");
      if (ready) requestAnimationFrame(() => done(performance.now()));
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });`;
const TOLD = `shown.then((ms) => {
  const files = [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")];
  return { ms, kB: files.reduce((sum, one) => sum + one.transferSize, 0) / 1000, requests: files.filter((one) => one.transferSize).length };
})`;

/** A browser that was just started, spoken to over a pipe. */
function start(profile) {
  const browser = spawn(process.env.CHROMIUM ?? "chromium", [
    "--headless", ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []), "--disable-gpu", "--no-first-run", "--disable-background-networking", "--disable-component-update",
    "--disable-sync", "--window-size=1280,800", "--remote-debugging-pipe", `--user-data-dir=${profile}`, "about:blank",
  ], { stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"] });
  const waiting = new Map();
  const events = new Map();
  let calls = 0;
  let text = "";
  browser.stdio[4].setEncoding("utf8").on("data", (part) => {
    const messages = (text + part).split("\0");
    text = messages.pop();
    for (const { id, method, params, result, error } of messages.map((one) => JSON.parse(one))) {
      if (method) events.get(method)?.(params);
      else if (error) waiting.get(id)[1](new Error(error.message));
      else waiting.get(id)[0](result);
    }
  });
  const call = (method, params = {}, sessionId = undefined) => new Promise((...both) => {
    waiting.set(++calls, both);
    browser.stdio[3].write(`${JSON.stringify({ id: calls, method, params, sessionId })}\0`);
  });
  const ended = new Promise((done) => browser.on("exit", done));
  return { call, on: (event, action) => events.set(event, action), close: () => Promise.all([call("Browser.close").catch(() => {}), ended]) };
}

async function measure(url, trace) {
  const profile = mkdtempSync(join(tmpdir(), "map-"));
  const browser = start(profile);
  const { targetInfos } = await browser.call("Target.getTargets");
  const { targetId } = targetInfos.find((one) => one.type === "page");
  const { sessionId } = await browser.call("Target.attachToTarget", { targetId, flatten: true });
  const page = (method, params) => browser.call(method, params, sessionId);
  const open = (address) => Promise.all([new Promise((done) => browser.on("Page.frameNavigated", done)), page("Page.navigate", { url: address })]);
  await page("Page.enable");
  if (process.env.LINK) {
    const [latency, megabits] = process.env.LINK.split(",").map(Number);
    await page("Network.enable");
    await page("Network.emulateNetworkConditions", { offline: false, latency, downloadThroughput: megabits * 125_000, uploadThroughput: megabits * 125_000 });
  }
  await page("Page.addScriptToEvaluateOnNewDocument", { source: WATCH });
  await new Promise((done) => setTimeout(done, REST_MS));
  const seen = [];
  if (trace) {
    browser.on("Tracing.dataCollected", ({ value }) => seen.push(...value));
    await browser.call("Tracing.start", { transferMode: "ReportEvents", traceConfig: { includedCategories: ["devtools.timeline", "v8.execute", "blink.user_timing", "loading", "disabled-by-default-devtools.timeline", "disabled-by-default-v8.cpu_profiler"] } });
  }
  const runs = [];
  for (const times of ["new", "again"]) {
    await open(url);
    const { result, exceptionDetails } = await page("Runtime.evaluate", { expression: TOLD, awaitPromise: true, returnByValue: true });
    if (exceptionDetails) throw new Error(`${times}: ${exceptionDetails.text}`);
    runs.push(result.value);
    await open("about:blank");
  }
  if (trace) {
    const whole = new Promise((done) => browser.on("Tracing.tracingComplete", done));
    await browser.call("Tracing.end");
    await whole;
    writeFileSync(trace, JSON.stringify(seen));
  }
  await browser.close();
  rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  return runs;
}

const [times, ...urls] = process.argv.slice(2);
const all = urls.map(() => [[], []]);
for (let n = 0; n < Number(times); n++) {
  for (const [i, url] of urls.entries()) {
    const runs = await measure(url, process.env.TRACE && join(process.env.TRACE, `${i}-${n}.json`));
    runs.forEach((run, kind) => all[i][kind].push(run));
  }
}
for (const [i, url] of urls.entries()) {
  console.log(url);
  for (const [kind, name] of ["new browser", "with the files"].entries()) {
    const sorted = all[i][kind].sort((a, b) => a.ms - b.ms);
    const [least, median, most] = [sorted[0], sorted[Math.floor(sorted.length / 2)], sorted.at(-1)];
    console.log(`  ${name}: median ${Math.round(median.ms)} ms, ${Math.round(least.ms)} to ${Math.round(most.ms)}; ${Math.round(median.kB)} kB in ${median.requests} answers`);
  }
}
