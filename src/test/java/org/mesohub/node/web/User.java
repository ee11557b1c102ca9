package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import java.nio.file.Path;
import java.util.List;

/**
 * Uses the pages by their visible labels alone. While a dialog is open, only it is in reach. Every
 * action waits until its control is there.
 *
 * @param region texts that the enclosing row, list item or section contains
 */
record User(Browser browser, String device, List<String> region) implements AutoCloseable {
  private static final String FOUND = "[data-found]";
  private static final String SCRIPT =
      """
      (() => {
        const text = (e) => e.innerText.replace(/\\s+/g, ' ').trim();
        const all = (root, selector) => [...root.querySelectorAll(selector)].filter((e) => e.checkVisibility());
        const region = %s;
        let root = all(document, 'dialog[open]').at(-1) ?? document.body;
        if (region.length) {
          const matches = all(root, 'tr, li, section, fieldset, figure, form, .card, .plot').filter((e) => region.every((part) => text(e).includes(part)));
          root = matches.find((e) => !matches.some((inner) => inner !== e && e.contains(inner)));
          if (!root) throw new Error('nothing shows ' + region);
        }
        const caption = (label) => {
          const copy = label.cloneNode(true);
          for (const inner of copy.querySelectorAll('select, datalist, textarea, small')) inner.remove();
          return text(copy);
        };
        const button = (name) => all(root, 'a, button, summary').find((e) => text(e) === name && !e.disabled);
        const control = (name) => all(root, 'label').find((e) => caption(e) === name)?.control
          ?? all(root, 'input').find((e) => e.placeholder === name);
        const mark = (e) => {
          for (const old of document.querySelectorAll('[data-found]')) delete old.dataset.found;
          e.dataset.found = '';
          return e;
        };
        const set = (e, value) => {
          e.value = value;
          for (const type of ['input', 'change']) e.dispatchEvent(new Event(type, { bubbles: true }));
        };
        return %s;
      })()
      """;

  /** Limits the reach to the smallest row, list item or section that shows all the texts. */
  User in(String... texts) {
    return new User(browser, device, List.of(texts));
  }

  /** Presses a button or link, or toggles a checkbox. */
  User press(String label) throws Exception {
    browser.clickElement(script("button(%1$s) ?? control(%1$s)", label));
    return this;
  }

  /** Chooses an action from the menu of a station's page. */
  User manage(String action) throws Exception {
    return press("Manage").press(action);
  }

  /** Opens in this tab a link that would open another. */
  User follow(String label) throws Exception {
    browser.open(await("button(%s).href", label));
    return this;
  }

  /** Replaces the text of a field. Dates are {@code 2022-12-01} or {@code 2022-12-01T06:00}. */
  User fill(String label, String text) throws Exception {
    if (text.isEmpty() || await("control(%s).type", label).matches("date.*|month|time")) {
      await("set(control(%s), %s)", label, text);
    } else {
      browser.clickElement(script("control(%s)", label));
      await("control(%s).select()", label);
      browser.type(text);
    }
    return this;
  }

  /** Chooses the first option whose text is, or else begins with, the given one. */
  User choose(String label, String option) throws Exception {
    await(
        "((e, all = [...e.options]) => set(e, (all.find((o) => o.text === %2$s)"
            + " ?? all.find((o) => o.text.startsWith(%2$s))).value))(control(%1$s))",
        label, option);
    return this;
  }

  User chooseFile(String label, Path file) throws Exception {
    await("mark(control(%s))", label);
    browser.chooseFile(FOUND, file);
    return this;
  }

  /** What a field shows. */
  String valueOf(String label) throws Exception {
    return await("((e) => e.selectedOptions?.[0].text ?? e.value)(control(%s))", label);
  }

  /** Whether a button or link is offered at this moment. */
  boolean isOffered(String label) throws Exception {
    return Boolean.parseBoolean(await("Boolean(button(%s))", label));
  }

  String text() throws Exception {
    return await("text(root)");
  }

  /** Waits until all the texts are shown. */
  User sees(String... texts) throws Exception {
    browser.eventually(() -> assertThat(text()).contains(texts));
    return this;
  }

  /** Waits until a text is no longer shown. */
  User seesNo(String gone) throws Exception {
    browser.eventually(() -> assertThat(text()).doesNotContain(gone));
    return this;
  }

  /** Checks the wording and the accessibility of the page, and names its screenshot. */
  User look(String name) throws Exception {
    browser.screenshot("manager-" + device + "-" + name);
    assertThat(Legibility.problems(browser)).as(name).isEmpty();
    browser.assertAccessible();
    return this;
  }

  private String await(String expression, String... texts) throws Exception {
    return browser.eventually(() -> browser.value(script(expression, texts)));
  }

  private String script(String expression, String... texts) {
    Object[] literals = List.of(texts).stream().map(Json::encode).toArray();
    String wanted = expression.formatted(literals);
    // The comment names the step in a failure's message.
    return "\n// " + wanted + "\n" + SCRIPT.formatted(Json.encode(region), wanted);
  }

  @Override
  public void close() throws Exception {
    List<String> complaints = browser.complaints();
    browser.close();
    assertThat(complaints).as("errors of scripts").allMatch(text -> text.contains("status of 4"));
  }
}
