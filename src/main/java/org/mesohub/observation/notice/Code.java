package org.mesohub.observation.notice;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/**
 * A kind of {@link Notice}. The codes of one subject are the constants of an enum, which {@link
 * Codes} lists. Programs act on a released code and the names of its arguments, so those stay; its
 * wording may change.
 */
public interface Code {
  String name();

  Template template();

  /** The code as clients see it, such as {@code unknown_station}. */
  default String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Creates a notice.
   *
   * @param values one for each of {@link Template#names}, as {@link Argument#of} takes them
   */
  default Notice of(Object... values) {
    List<String> names = template().names();
    if (values.length != names.size()) {
      throw new IllegalArgumentException(
          "notice %s takes %s, but got %d values".formatted(id(), names, values.length));
    }
    var arguments = new LinkedHashMap<String, Argument>();
    for (int i = 0; i < values.length; i++) {
      arguments.put(names.get(i), Argument.of(values[i]));
    }
    return new Notice(this, template().severity(), "", arguments);
  }
}
