/** Tables as CSV for spreadsheets. */

/** Without it, Excel reads the file in the system's legacy encoding. */
const BYTE_ORDER_MARK = "\uFEFF";

/** @param {string | number | null | undefined} value */
function cell(value) {
  if (typeof value !== "string") return String(value ?? "");
  const inert = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value; // a spreadsheet would run it as a formula
  return /[",\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}

/** @type {(rows: (string | number | null | undefined)[][]) => string} A missing value is an empty cell. */
export const csv = (rows) => BYTE_ORDER_MARK + rows.map((row) => `${row.map(cell).join()}\r\n`).join("");
