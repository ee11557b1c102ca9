package org.mesohub.node.web;

import io.vertx.core.json.Json;
import java.util.List;

/** Finds what keeps people from reading a page: a program's words, overflow, and broken words. */
final class Legibility {
  /** Ids, unit codes, flags and errors that are meant for programs. */
  private static final String JARGON =
      String.join(
          "|",
          "[Ll]we.thickness|[Dd]ownwelling|\\bwrt\\b|\\bCel\\b|\\d Pa\\b|\\[(degF|in_i|kn_i|mi_i)",
          "(air|soil|dew_point)_temperature|wind_(speed|from)|relative_humidity|/\\d+s\\b|\\bm?\\d+p\\d+m\\b",
          "(?<![\\w-])--[a-z]|\\b(undefined|NaN|null|nRows)\\b|\\[object|\\b[A-Z]\\w+(Error|Exception)\\b",
          "UNREACHABLE|UNAVAILABLE|Connection refused|Failed to fetch|Bad Gateway|JSON input|Failed checks|GDD\\d");

  private static final String SCRIPT =
      """
      (() => {
        const problems = [];
        const name = (e) => e.cloneNode().outerHTML.slice(0, 80);
        const root = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
        const shown = (selector) => [root, ...root.querySelectorAll(selector)].filter((e) => e.checkVisibility());
        const labels = shown('[aria-label], [title]').map((e) => `${e.ariaLabel ?? ''} ${e.getAttribute('title') ?? ''}`);
        for (const line of [...root.innerText.split('\\n'), ...labels]) {
          if (new RegExp(%s).test(line)) problems.push(`words of a program: ${line.slice(0, 300)}`);
        }
        for (const e of [document.documentElement, ...shown('main:not(#map-page), .form-fields, .body, .card, body > header')]) {
          if (e.scrollWidth > e.clientWidth + 1) problems.push(`${e.scrollWidth - e.clientWidth} px too wide: ${name(e)}`);
        }
        const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
        const range = new Range();
        while (texts.nextNode()) {
          const text = texts.currentNode;
          if (text.parentElement.closest('pre, code, .address, .values, svg, .technical') || !text.parentElement.checkVisibility()) continue;
          for (const word of text.data.matchAll(/(?<!\\S)\\p{L}{2,16}(?=[.,:;…]?(\\s|$))/gu)) {
            range.setStart(text, word.index);
            range.setEnd(text, word.index + word[0].length);
            const lines = new Set([...range.getClientRects()].filter((box) => box.width).map((box) => Math.round(box.top)));
            if (lines.size > 1) problems.push(`broken word '${word[0]}' in ${name(text.parentElement)}`);
          }
        }
        return [...new Set(problems)].join('\\n');
      })()
      """
          .formatted(Json.encode(JARGON));

  private Legibility() {}

  /** The problems of the open dialog, or else of the page. */
  static List<String> problems(Browser browser) throws Exception {
    return browser.value(SCRIPT).lines().toList();
  }
}
