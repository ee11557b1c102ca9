package org.mesohub.format.source.contract;

import java.text.ParseException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses one flat document in JSON, MongoDB extended JSON or Python 2 {@code repr} syntax. Values
 * stay text, so numbers keep their digits.
 */
final class DocumentParser {
  private static final int CHARS_MAX = 4_096;

  /** Enough for {@code {"time": {"$date": {"$numberLong": "0"}}}}. */
  private static final int DEPTH_MAX = 2;

  private static final Pattern OPENING_QUOTE = Pattern.compile("[ub]?['\"]");

  /** A number, a word such as {@code None}, or a call such as {@code ObjectId('5ab0')}. */
  private static final Pattern BARE = Pattern.compile("[\\w.+$-]++(?:\\([^(){}]*+\\))?");

  private static final Pattern PYTHON_LONG = Pattern.compile("-?\\d+L");
  private static final Pattern MILLIS = Pattern.compile("-?\\d{1,15}");
  private static final Pattern HEX_ESCAPE = Pattern.compile("x\\p{XDigit}{2}|u\\p{XDigit}{4}");

  private final String text;
  private final int end;
  private int at;

  DocumentParser(String text, int from) {
    this.text = text;
    this.at = from;
    this.end = Math.min(text.length(), from + CHARS_MAX);
  }

  /** The index after what has been parsed. */
  int position() {
    return at;
  }

  Map<String, String> parse() throws ParseException {
    expect('{');
    return members(0);
  }

  private Map<String, String> members(int depth) throws ParseException {
    var members = new LinkedHashMap<String, String>();
    while (!accept('}')) {
      String key = scalar();
      expect(':');
      String value = depth < DEPTH_MAX && accept('{') ? unwrap(members(depth + 1)) : scalar();
      if (members.put(key, value) != null) {
        throw error("has a key twice");
      }
      if (!accept(',')) {
        expect('}');
        break;
      }
    }
    return members;
  }

  /** The value inside a MongoDB type wrapper such as {@code $oid} or {@code $date}. */
  private static String unwrap(Map<String, String> wrapper) {
    if (wrapper.size() != 1 || !wrapper.keySet().iterator().next().startsWith("$")) {
      return wrapper.toString();
    }
    String value = wrapper.values().iterator().next();
    return wrapper.containsKey("$date") && MILLIS.matcher(value).matches()
        ? Instant.ofEpochMilli(Long.parseLong(value)).toString()
        : value;
  }

  private String scalar() throws ParseException {
    skipBlanks();
    if (!take(OPENING_QUOTE).isEmpty()) {
      return string(text.charAt(at - 1));
    }
    String bare = take(BARE);
    if (bare.isEmpty()) {
      throw error("lacks a key or a value");
    }
    return PYTHON_LONG.matcher(bare).matches() ? bare.substring(0, bare.length() - 1) : bare;
  }

  private String string(char quote) throws ParseException {
    var value = new StringBuilder();
    for (char c = next(); c != quote; c = next()) {
      value.append(c == '\\' ? escape() : c);
    }
    return value.toString();
  }

  private char escape() throws ParseException {
    String hex = take(HEX_ESCAPE);
    if (!hex.isEmpty()) {
      return (char) HexFormat.fromHexDigits(hex.substring(1));
    }
    int index = "\\'\"/bfnrt".indexOf(next());
    if (index < 0) {
      throw error("has an unknown escape sequence");
    }
    return "\\'\"/\b\f\n\r\t".charAt(index);
  }

  private char next() throws ParseException {
    if (at == end || text.charAt(at) == '\n') {
      throw error("has an unclosed string");
    }
    return text.charAt(at++);
  }

  /** Consumes and returns a match at the current position; empty if there is none. */
  private String take(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(at, end);
    if (!matcher.lookingAt()) {
      return "";
    }
    at = matcher.end();
    return matcher.group();
  }

  private boolean accept(char c) {
    skipBlanks();
    if (at == end || text.charAt(at) != c) {
      return false;
    }
    at++;
    return true;
  }

  private void expect(char c) throws ParseException {
    if (!accept(c)) {
      throw error("lacks a '" + c + "'");
    }
  }

  private void skipBlanks() {
    while (at < end && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  private ParseException error(String problem) {
    boolean tooLong = at == end && end < text.length();
    return new ParseException(
        "document " + (tooLong ? "is longer than " + CHARS_MAX + " characters" : problem), at);
  }
}
