package org.mesohub.api.config;

import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;

/**
 * One thing wrong in a configuration file.
 *
 * @param line 1-based line, 0 when it concerns no line
 * @param key dotted path such as {@code security.tokens[0].rights}, empty for the file as a whole
 * @param message the value found and what was expected
 */
public record ConfigProblem(int line, String key, String message) {
  @Override
  public String toString() {
    return (line > 0 ? "line " + line + ": " : "") + (key.isEmpty() ? "" : key + ": ") + message;
  }

  /** The problem of a key that was a field of a request. An item of a list counts as the list. */
  public Notice notice() {
    return ChangeCode.INVALID_VALUE
        .of(message)
        .at(key.replaceFirst("\\[\\d+]$", "").replaceFirst(".*\\.", ""));
  }
}
