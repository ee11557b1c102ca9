/** Forms that keep their input after an error, and name the field that caused it. */

import { showDialog } from "./dialog.js";
import { noticeText, sentence } from "./notices.js";
import { Refused, technicalDetail } from "./refused.js";
import { forOperator } from "./widgets.js";
import { h } from "./words.js";

/**
 * The input by field name: trimmed text, a boolean for a checkbox, a list for `checkboxes`. Hidden fields are absent.
 * @typedef {Record<string, any>} Values
 */
/**
 * @typedef {object} Field
 * @property {string} name
 * @property {string} label
 * @property {string} [type] of an input, or `textarea` or `checkboxes`; without one, a field with options is a select
 * @property {string[][]} [options] value and text; suggestions for the type `text`
 * @property {string | number | boolean | string[] | null} [value]
 * @property {boolean} [required]
 * @property {string} [hint]
 * @property {object} [properties] of the control, such as `min`
 * @property {(values: Values) => unknown} [when] whether it is shown
 * @property {string} [sentAs] the field of the request that it fills, as notices name it; by default its name
 */
/**
 * @typedef {object} FormSpec
 * @property {(Field | HTMLElement)[]} fields an element is shown as it is
 * @property {string} submit the text of the main button
 * @property {string} [confirm] the label of the button after a check
 * @property {(values: Values) => Promise<unknown[]>} [check] warnings as notices or texts, such as those of a dry run; the user then confirms
 * @property {(values: Values) => unknown} onSubmit may be async, and throws what the user should read
 * @property {Record<string, (values: Values) => Promise<string>>} [actions] further buttons by text; their results are shown
 * @property {(values: Values) => unknown} [onChange] also called at first
 * @property {() => void} [onCancel]
 */

/** An error in the input of one field. */
export class FieldError extends Error {
  /**
   * @param {string} field its name
   * @param {string} text
   */
  constructor(field, text) {
    super(text);
    this.field = field;
  }
}

/** A quicker request needs no sign of progress. */
const PATIENCE_MS = 700;

let lastId = 0;

/**
 * @param {Field} field
 * @returns {{field: Field, element: HTMLElement, control: HTMLInputElement, read: () => any}}
 */
function fieldRow(field) {
  const { name, label, type, options, value, required, properties } = field;
  const id = `field-${++lastId}`;
  const hint = field.hint ? h("small", { id: `${id}-hint`, className: "fine" }, field.hint) : null;
  if (type === "checkboxes") {
    const boxes = (options ?? []).map(([option, text]) =>
      h(
        "label",
        { className: "check" },
        h("input", { type: "checkbox", name, value: option, checked: Array.isArray(value) && value.includes(option) }),
        text,
      ),
    );
    const group = h(
      "fieldset",
      { className: "field", tabIndex: -1 },
      h("legend", {}, label),
      h("div", { className: "checks" }, boxes),
      hint,
    );
    return {
      field,
      element: group,
      control: group,
      read: () => [...group.querySelectorAll(":checked")].map((box) => box.value),
    };
  }
  const common = { id, name, required, "aria-describedby": hint?.id, ...properties };
  if (type === "checkbox") {
    const box = h("input", { ...common, type, checked: Boolean(value) });
    return {
      field,
      element: h("div", { className: "field" }, h("label", { className: "check" }, box, label), hint),
      control: box,
      read: () => box.checked,
    };
  }
  const choices = options?.map(([option, text]) => h("option", { value: option }, text));
  const control =
    choices && !type
      ? h("select", common, choices)
      : type === "textarea"
        ? h("textarea", common)
        : h("input", { type, step: type === "number" && "any", ...common });
  const suggestions = choices && type ? h("datalist", { id: `${id}-list` }, choices) : null;
  if (suggestions) control.setAttribute("list", suggestions.id);
  if (value != null) control.value = value;
  return {
    field,
    element: h("div", { className: "field" }, h("label", { htmlFor: id }, label), control, suggestions, hint),
    control,
    read: () => control.value.trim(),
  };
}

/**
 * @param {FormSpec} spec
 * @returns {HTMLFormElement}
 */
export function form({
  fields,
  submit,
  confirm = `${submit} anyway`,
  check,
  onSubmit,
  actions = {},
  onChange,
  onCancel,
}) {
  const parts = fields.map((field) => (field instanceof HTMLElement ? field : fieldRow(field)));
  const rows = parts.flatMap((part) => (part instanceof HTMLElement ? [] : [part]));
  const visible = () => rows.filter((row) => !row.element.hidden);
  const values = (from = visible()) => Object.fromEntries(from.map(({ field, read }) => [field.name, read()]));
  const error = h("div", { className: "bad", role: "alert" });
  const status = h("p", { role: "status" });
  const main = h("button", { className: "primary" }, submit);
  let confirmed = ""; // the input whose warnings were shown

  function update() {
    const all = values(rows);
    for (const row of rows) row.element.hidden = !(row.field.when ?? Boolean)(all);
    main.textContent = submit;
    confirmed = "";
    onChange?.(values());
  }

  function validate() {
    for (const { field, control, read } of visible()) {
      if (field.required && !control.validity.badInput && String(read() || "") === "")
        throw new FieldError(field.name, "this is required");
      if (!control.checkValidity()) throw new FieldError(field.name, control.validationMessage);
    }
  }

  /** @param {unknown} failure */
  function showError(failure) {
    const refused = failure instanceof Refused ? failure.notice?.field : "";
    const row = visible().find(({ field }) =>
      failure instanceof FieldError ? failure.field === field.name : refused === (field.sentAs ?? field.name),
    );
    error.textContent = sentence(row ? `${row.field.label}: ${noticeText(failure)}` : failure);
    error.append(forOperator(technicalDetail(failure)));
    row?.control.setAttribute("aria-invalid", "true");
    row?.control.focus();
  }

  /** @param {(values: Values) => Promise<string>} action */
  async function run(action) {
    if (element.ariaBusy) return;
    element.ariaBusy = "true";
    error.textContent = status.textContent = "";
    for (const { control } of rows) control.ariaInvalid = null;
    const progress = setTimeout(() => status.replaceChildren("Waiting for the server…"), PATIENCE_MS);
    try {
      validate();
      status.textContent = await action(values());
    } catch (failure) {
      status.textContent = "";
      showError(failure);
    } finally {
      clearTimeout(progress);
      element.ariaBusy = null;
    }
  }

  /** @param {Values} input */
  async function save(input) {
    const warnings = check && confirmed !== JSON.stringify(input) ? await check(input) : [];
    if (warnings.length) {
      confirmed = JSON.stringify(input);
      main.textContent = confirm;
    } else await onSubmit(input);
    return warnings.map((warning) => sentence(warning)).join("\n");
  }

  const buttons = h(
    "div",
    { className: "buttons" },
    main,
    Object.entries(actions).map(([text, action]) => h("button", { type: "button", onclick: () => run(action) }, text)),
    onCancel && h("button", { type: "button", onclick: onCancel }, "Cancel"),
  );
  /** @type {HTMLFormElement} */
  const element = h(
    "form",
    { className: "form", noValidate: true, autocomplete: "off", oninput: update },
    h(
      "div",
      { className: "form-fields" },
      parts.map((part) => (part instanceof HTMLElement ? part : part.element)),
    ),
    h("footer", {}, buttons, error, status),
  );
  element.onsubmit = (event) => {
    event.preventDefault();
    run(save);
  };
  update();
  return element;
}

/**
 * Shows a form in a modal dialog. If `onSubmit` returns an element, that replaces the form until the user presses Done.
 * @param {string} title
 * @param {FormSpec} spec
 * @returns {Promise<boolean>} when the dialog closes: whether the form was submitted
 */
export async function formDialog(title, spec) {
  let submitted = false;
  await showDialog(title, (close) => {
    const body = form({
      ...spec,
      onCancel: () => body.ariaBusy || close(), // a request that was sent cannot be cancelled
      async onSubmit(values) {
        const result = await spec.onSubmit(values);
        submitted = true;
        if (result instanceof HTMLElement) {
          const done = h("button", { type: "button", className: "primary", onclick: () => close() }, "Done");
          body.replaceWith(
            h("div", { className: "form" }, h("div", { className: "form-fields" }, result), h("footer", {}, done)),
          );
          done.focus();
        } else close();
      },
    });
    return body;
  });
  return submitted;
}

/**
 * Text to copy, such as a secret.
 * @type {(label: string, text: string) => HTMLElement}
 */
export function copyable(label, text) {
  const id = `field-${++lastId}`;
  const input = h("input", { id, readOnly: true, value: text, spellcheck: false, autocomplete: "off" });
  const copy = h("button", { type: "button", ariaLabel: `Copy ${label}` }, "Copy");
  copy.onclick = () => {
    input.select();
    if (document.execCommand("copy")) copy.textContent = "Copied"; // navigator.clipboard needs HTTPS
  };
  return h(
    "div",
    { className: "field" },
    h("label", { htmlFor: id }, label),
    h("div", { className: "copyable" }, input, copy),
  );
}
