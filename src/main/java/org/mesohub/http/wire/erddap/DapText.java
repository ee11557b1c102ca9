package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Percent;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * The parts of a query as ERDDAP takes it: separated by {@code &} outside of quotes. Some clients
 * encode the whole, separators included, so a query without any {@code &} is decoded before it is
 * split, others after. Clients made of {@code openapi.json} send it as the parameter {@code query}.
 */
public final class DapText {
  private static final String TOKEN = "token=";
  private static final String NAMED = "query=";

  /** Variables, which come first: what has an operator or a parenthesis is no list of them. */
  private static final Pattern VARIABLES = Pattern.compile("[^=<>!(]*");

  private DapText() {}

  /**
   * Decoded parts, at least one, without a token that stands first.
   *
   * @param query as the URL has it, null for none
   */
  public static List<String> parts(@Nullable String query) {
    if (query == null || query.isEmpty()) {
      return List.of("");
    }
    if (query.startsWith(TOKEN)) {
      var parts = new ArrayList<>(parts(query.replaceFirst("[^&]*&?", "")));
      if (!isVariables(parts.get(0))) {
        parts.add(0, "");
      }
      return parts;
    }
    if (query.startsWith(NAMED)) {
      int end = query.indexOf('&') < 0 ? query.length() : query.indexOf('&');
      var parts = new ArrayList<>(split(Percent.decode(query.substring(NAMED.length(), end))));
      if (end < query.length()) {
        split(query.substring(end + 1)).forEach(part -> parts.add(Percent.decode(part)));
      }
      return parts;
    }
    return query.indexOf('&') < 0
        ? split(Percent.decode(query))
        : split(query).stream().map(Percent::decode).toList();
  }

  /** Whether the first part of a query lists variables. */
  static boolean isVariables(String part) {
    return VARIABLES.matcher(part).matches();
  }

  private static List<String> split(String text) {
    var parts = new ArrayList<String>();
    boolean quoted = false;
    int start = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\\') {
        i++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (c == '&' && !quoted) {
        parts.add(text.substring(start, i));
        start = i + 1;
      }
    }
    if (quoted) {
      throw new InvalidQueryException("A closing doublequote is missing.");
    }
    parts.add(text.substring(start));
    return parts;
  }

  /**
   * The token that a query names, empty without one. Looks at nothing else, since lists of datasets
   * have queries of another form than tables.
   *
   * @param query as the URL has it, null for none
   */
  public static String token(@Nullable String query) {
    String text = query == null ? "" : query;
    boolean whole = text.indexOf('&') < 0;
    for (String part : (whole ? Percent.decode(text) : text).split("&", -1)) {
      if (part.startsWith(TOKEN)) {
        String value = part.substring(TOKEN.length());
        return whole ? value : Percent.decode(value);
      }
    }
    return "";
  }

  /**
   * The value of an option, {@code .name=value}; empty when it is not given.
   *
   * @param name with its point
   */
  public static String option(List<String> parts, String name) {
    String value = "";
    for (String part : parts.subList(1, parts.size())) {
      if (part.startsWith(name + "=")) {
        value = unquoted(part.substring(name.length() + 1).strip());
      }
    }
    return value;
  }

  /** The text meant by a value that may stand in quotes. */
  static String unquoted(String value) {
    if (value.length() < 2 || !value.startsWith("\"") || !value.endsWith("\"")) {
      return value;
    }
    var text = new StringBuilder();
    for (int i = 1; i < value.length() - 1; i++) {
      char c = value.charAt(i);
      if (c == '\\' && i + 1 < value.length() - 1) {
        c = value.charAt(++i);
      }
      text.append(c);
    }
    return text.toString();
  }
}
