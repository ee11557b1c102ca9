/**
 * Content that arrives late must not move a control that the user can see. It gets a place of a fixed height (`reserved`), or the
 * controls in and after its place are withheld until it has arrived (`whileLate`). The rules are in late.css.
 */

/** @type {WeakMap<Element, Promise<unknown>>} The newest work for each place. */
const awaited = new WeakMap();

/**
 * Gives an element a fixed height, in which longer content scrolls.
 * @type {(lines: number, element: HTMLElement) => HTMLElement}
 */
export function reserved(lines, element) {
  element.classList.add("reserved");
  element.style.setProperty("--lines", String(lines));
  element.tabIndex = 0;
  return element;
}

/**
 * Withholds the controls in and after a place until `markArrived`.
 * @param {Element} place
 */
export function markLate(place) {
  awaited.delete(place);
  place.toggleAttribute("data-late", true);
}

/** @param {Element} place */
export function markArrived(place) {
  place.removeAttribute("data-late");
}

/**
 * Withholds the controls in and after a place until some work, or newer work for that place, succeeds or fails.
 * @template T
 * @param {Element} place
 * @param {Promise<T>} work includes the drawing
 * @returns {Promise<T>} the work
 */
export function whileLate(place, work) {
  markLate(place);
  awaited.set(place, work);
  const end = () => {
    if (awaited.get(place) === work) markArrived(place);
  };
  work.then(end, end);
  return work;
}
