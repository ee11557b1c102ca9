package org.mesohub.http.wire.edr;

import java.util.Collection;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;

/**
 * Builds a small JSON object of strings, finite numbers, collections, maps and other such objects.
 * A member that is null or an empty string is omitted.
 */
final class Json {
  private final StringJoiner members = new StringJoiner(",");

  static Json of(String name, @Nullable Object value) {
    return new Json().and(name, value);
  }

  static Json link(String rel, String type, String href, String title) {
    return of("href", href).and("rel", rel).and("type", type).and("title", title);
  }

  Json and(String name, @Nullable Object value) {
    if (value != null && !value.equals("")) {
      members.add(JsonText.quote(name) + ":" + text(value));
    }
    return this;
  }

  /** The text up to the value of one more member; the caller writes that and closes the object. */
  String opening(String name) {
    return "{" + members + "," + JsonText.quote(name) + ":";
  }

  static String text(Object value) {
    if (value instanceof Collection<?> items) {
      return items.stream().map(Json::text).collect(Collectors.joining(",", "[", "]"));
    }
    if (value instanceof Map<?, ?> map) {
      var object = new Json();
      map.forEach((name, member) -> object.and(name.toString(), member));
      return object.toString();
    }
    return value instanceof String string ? JsonText.quote(string) : value.toString();
  }

  @Override
  public String toString() {
    return "{" + members + "}";
  }
}
