/** Modal dialogs. */

import { h } from "./words.js";

/**
 * Shows a dialog until it is closed or the address changes, as by Back on a phone.
 * @param {string} title
 * @param {(close: (result?: string) => void) => HTMLElement} content
 * @param {string} [className]
 * @returns {Promise<string>} what it was closed with; empty for nothing
 */
export function showDialog(title, content, className = "") {
  /** @type {HTMLDialogElement} */
  const dialog = h("dialog", { className: `form-dialog ${className}`, ariaLabel: title }, h("h2", {}, title));
  dialog.append(content((result) => dialog.close(result)));
  // A request that was sent cannot be cancelled, and a secret is shown only once.
  const isBusy = () => dialog.querySelector("form[aria-busy]") !== null;
  const leave = () => isBusy() || dialog.querySelector(".copyable") || dialog.close();
  dialog.oncancel = (event) => {
    if (isBusy()) event.preventDefault();
  };
  addEventListener("hashchange", leave);
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      removeEventListener("hashchange", leave);
      dialog.remove(); // with any secret that it shows
      resolve(dialog.returnValue);
    };
  });
}
