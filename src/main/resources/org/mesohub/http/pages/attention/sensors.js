/** One entry of the Attention page for each sensor, however many findings and alerts it has. */

import { parseTime } from "../common/time.js";

/** @typedef {import("./items.js").Item} Item */
/** @typedef {import("../stations/table.js").Row} Row */
/** @typedef {{sensor: string, cause: string, is_flagged: boolean, finding: string}} Fault Why the current values of a sensor are unusable. */

/** @type {(events: any[], fault: Fault | undefined, row: Row) => Item} The events are newest first. */
function ofEvents(events, fault, row) {
  const dismissals = events.map(({ from, to, checks, check, variables }) => ({
    from: parseTime(from),
    to: parseTime(to),
    dismissal: { checks: checks ?? [check], variables },
  }));
  return {
    ...events[0],
    kind: "suspect",
    row,
    text: [events[0].text, fault?.cause].filter(Boolean).join(". "),
    earlier: events.length - 1,
    from: Math.min(...dismissals.map(({ from }) => from)),
    to: Math.max(...dismissals.map(({ to }) => to)),
    ongoing: events.some(({ ongoing }) => ongoing),
    variables: [...new Set(events.flatMap(({ variables }) => variables))],
    flags: events.flatMap(({ flags = [] }) => flags).sort((a, b) => a.from_us - b.from_us),
    dismissals,
  };
}

/** @type {(row: Row) => Item[]} A finding that names no sensor has its own entry, and flagged sensors share one. */
export function sensorItems(row) {
  /** @type {{events: any[], faults?: Fault[], findings?: string[] | null}} */
  const { events, faults = [], findings } = /** @type {any} */ (row);
  const sensorOf = (/** @type {any} */ event) => event.sensor ?? event.variables[0];
  const flagged = faults.filter(
    (fault) => fault.is_flagged && !events.some((event) => sensorOf(event) === fault.sensor),
  );
  const sensors = new Set([
    ...events.map(sensorOf),
    ...faults.filter((fault) => !flagged.includes(fault)).map(({ sensor }) => sensor),
  ]);
  const others = (findings ?? [])
    .slice(0, (findings?.length ?? 0) - events.length)
    .filter((text) => !faults.some(({ finding }) => finding === text));
  return [
    ...[...sensors].map((sensor) => {
      const own = events.filter((event) => sensorOf(event) === sensor);
      const fault = faults.find((one) => one.sensor === sensor);
      return own.length
        ? ofEvents(own, fault, row)
        : { kind: "suspect", row, sensor, text: `${fault?.cause}: ${sensor}` };
    }),
    ...[...new Set(flagged.map(({ finding }) => finding))].map((text) => ({
      kind: "suspect",
      row,
      text,
      handled: true,
    })),
    ...others.map((text) => ({ kind: "suspect", row, text })),
  ];
}

/** @type {(items: Item[]) => Item[]} An alert that reports a silence or a suspect sensor is named in the entry of its cause. */
export function mergeAlerts(items) {
  const causes = items.filter(({ kind }) => kind !== "alert");
  return items.filter(({ rule, row }) => {
    const own = causes.filter(
      (one) => one.kind === rule?.when && one.row.network === row.network && one.row.station === row.station,
    );
    const cause = own.find(({ handled }) => !handled) ?? own[0];
    if (cause) cause.text += `; the alert “${rule?.name}” is firing`;
    return !cause;
  });
}
