// Durations, and the figures that bench/archive.sh makes of them.

/** @type {(values: number[], fraction: number) => number} */
export const quantile = (values, fraction) => values.toSorted((a, b) => a - b)[Math.floor(values.length * fraction)];

export const median = (/** @type {number[]} */ values) => quantile(values, 0.5);

export const geometricMean = (/** @type {number[]} */ values) => Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);

/**
 * In milliseconds.
 * @param {() => Promise<unknown>} run
 */
export async function duration(run) {
  const start = performance.now();
  await run();
  return performance.now() - start;
}

/**
 * The median duration of each run when they take turns for some time.
 * @param {(() => Promise<unknown>)[]} runs
 * @param {number} seconds
 */
export async function cycle(runs, seconds) {
  const durations = runs.map(() => /** @type {number[]} */ ([]));
  for (const end = performance.now() + 1000 * seconds; performance.now() < end; ) {
    for (const [index, run] of runs.entries()) durations[index].push(await duration(run));
  }
  return durations.map(median);
}
