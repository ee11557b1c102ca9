/** Applies the user's corrections to the columns that the node understood, and writes the result as a mapping. */

/** @typedef {import("./request.js").Column} Column */
/** @typedef {import("./request.js").Source} Source */
/** @typedef {import("./request.js").Table} Table */

/** @typedef {{role?: string, target?: Column}} Correction with neither, the column is not stored */

/** The unit of a target that the user must still choose. */
export const OPEN = "?";

/** @type {(column: Column) => string} */
export const targetText = ({ variable, unit, level, sensor, intervalS, kind }) =>
  `${variable}[${unit}]${level && `@${level}`}${sensor ? `#${sensor}` : ""}${intervalS ? `/${intervalS}s` : ""}${kind === "DECIMAL" ? "" : `!${kind.toLowerCase()}`}`;

/** @type {(column: Column) => string} */
const quantity = (column) => targetText({ ...column, unit: "" });

/**
 * The columns with their corrections. A corrected one whose target is taken becomes a further sensor.
 * @param {Table} table
 * @param {Map<string, Correction>} corrections by reference
 * @returns {Source[]}
 */
export function corrected({ columns }, corrections) {
  const taken = new Set(
    columns.flatMap(({ reference, target }) => (target && !corrections.has(reference) ? [quantity(target)] : [])),
  );
  return columns.map((column) => {
    const correction = corrections.get(column.reference);
    if (!correction) return column;
    const { role = "" } = correction;
    if (!correction.target)
      return { ...column, role, part: role === column.role ? column.part : Infinity, target: undefined, doubt: "" };
    const target = { ...correction.target };
    while (taken.has(quantity(target))) target.sensor++;
    taken.add(quantity(target));
    return { ...column, role, target };
  });
}

/**
 * The corrected columns with the period that the node gives to the values of daily and monthly rows.
 * @param {Source[]} columns
 * @param {Table} understood with the corrections
 * @returns {Source[]}
 */
export const withPeriods = (columns, understood) =>
  columns.map((column, i) =>
    column.target && !column.target.intervalS && column.target.unit !== OPEN
      ? { ...column, target: { ...column.target, intervalS: understood.columns[i].target?.intervalS ?? 0 } }
      : column,
  );

/** @type {(columns: Source[]) => Source[]} */
export const withOpenUnit = (columns) => columns.filter(({ target }) => target?.unit === OPEN);

/**
 * What a mapping of the columns would lack, besides units.
 * @param {Source[]} columns
 */
export function gaps(columns) {
  return [
    ...(columns.some(({ role }) => role === "time") ? [] : ["Choose the column or columns that hold the time."]),
    ...(columns.some(({ role, target }) => target || role === "value")
      ? []
      : ["Choose the variable of at least one column."]),
  ];
}

/** @type {(columns: Source[], role: string) => string} */
const references = (columns, role) =>
  columns
    .filter((column) => column.role === role)
    .sort((a, b) => (a.part === b.part ? 0 : a.part - b.part))
    .map(({ reference }) => reference)
    .join(" + ");

/**
 * The mapping that states the corrections; the node detects the other columns. An open unit stays a question.
 * @param {Table} table
 * @param {Map<string, Correction>} corrections
 */
export function mappingText(table, corrections) {
  const columns = corrected(table, corrections);
  const roles = [...new Set(columns.map(({ role }) => role).filter(Boolean))];
  const changed = columns.filter(({ reference, role }) => !role && corrections.has(reference));
  const ignored = changed.filter(({ target }) => !target).map(({ reference }) => reference);
  return [
    ...table.settings,
    ...roles.map((role) => `${role} = ${references(columns, role)}`),
    ...changed.flatMap(({ reference, target }) =>
      target && target.unit !== OPEN ? [`${targetText(target)} = ${reference}`] : [],
    ),
    ...(ignored.length ? [`ignore : ${ignored.join(" | ")}`] : []),
  ]
    .map((line) => `${line}\n`)
    .join("");
}
