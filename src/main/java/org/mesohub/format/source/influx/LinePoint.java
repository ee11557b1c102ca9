package org.mesohub.format.source.influx;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.mesohub.format.text.FieldText;

/**
 * One line: {@code measurement[,tag=value...] field=value[,field=value...] [time]}.
 *
 * @param time as written; empty for none
 */
record LinePoint(
    String measurement,
    SortedMap<String, String> tags,
    SortedMap<String, Value> fields,
    String time) {
  static final Pattern NUMBER =
      Pattern.compile("-?(?:[0-9]++\\.?+[0-9]*+|\\.[0-9]++)(?:[eE][-+]?[0-9]{1,3})?");
  private static final Pattern INTEGER = Pattern.compile("-?[0-9]++i|[0-9]++u");
  private static final Pattern TIME = Pattern.compile("(?:-?[0-9]++)?");

  /** A field's value: a string without its quotes, or a number; true is 1 and false is 0. */
  record Value(String text, boolean isString) {}

  /** Why a line is rejected. */
  static final class Invalid extends Exception {
    private static final long serialVersionUID = 1;

    /** Whether the text ends within a string, which the next line may continue. */
    final boolean isInString;

    Invalid(String reason) {
      this(reason, false);
    }

    Invalid(String reason, boolean isInString) {
      super(reason, null, false, false);
      this.isInString = isInString;
    }
  }

  /**
   * @param line without blanks around it
   */
  static LinePoint parse(String line) throws Invalid {
    return new Parser(line).point();
  }

  private static final class Parser {
    private final String line;
    private int at;

    Parser(String line) {
      this.line = line;
    }

    LinePoint point() throws Invalid {
      String measurement = name(", ");
      if (measurement.isEmpty()) {
        throw new Invalid("the line does not begin with a measurement");
      }
      var tags = new TreeMap<String, String>();
      while (skip(',')) {
        String key = key("tag");
        String value = name(", ");
        if (value.isEmpty() || tags.put(key, value) != null) {
          throw new Invalid("tag " + FieldText.quote(key) + " is empty or given twice");
        }
      }
      while (line.startsWith(" ", at)) {
        at++;
      }
      var fields = new TreeMap<String, Value>();
      do {
        String key = key("field");
        if (fields.put(key, skip('"') ? string(key) : number(key)) != null) {
          throw new Invalid("field " + FieldText.quote(key) + " is given twice");
        }
      } while (skip(','));
      String time = line.substring(at).strip();
      if (!TIME.matcher(time).matches() || !(time.isEmpty() || skip(' '))) {
        throw new Invalid("timestamp " + FieldText.quote(time) + " is not a whole number");
      }
      return new LinePoint(measurement, tags, fields, time);
    }

    private boolean skip(char expected) {
      boolean found = at < line.length() && line.charAt(at) == expected;
      at += found ? 1 : 0;
      return found;
    }

    private String key(String kind) throws Invalid {
      String key = name(",= ");
      if (key.isEmpty() || !skip('=')) {
        throw new Invalid(
            "expected a %s as NAME=VALUE at character %s, as in 'weather,station=A temp_C=3.5'"
                .formatted(kind, at - key.length() + 1));
      }
      return key;
    }

    private String name(String ends) {
      return until(ends, ",= ");
    }

    /** The text before one of some characters; a backslash escapes only the given ones. */
    private String until(String ends, String escaped) {
      var text = new StringBuilder();
      for (; at < line.length() && ends.indexOf(line.charAt(at)) < 0; at++) {
        if (line.charAt(at) == '\\'
            && at + 1 < line.length()
            && escaped.indexOf(line.charAt(at + 1)) >= 0) {
          at++;
        }
        text.append(line.charAt(at));
      }
      return text.toString();
    }

    private Value string(String key) throws Invalid {
      String text = until("\"", "\"\\");
      if (!skip('"')) {
        throw new Invalid("field " + FieldText.quote(key) + " lacks its closing quote", true);
      }
      return new Value(text, true);
    }

    private Value number(String key) throws Invalid {
      String text = until(", ", "");
      if (NUMBER.matcher(text).matches()) {
        return new Value(text, false);
      }
      if (INTEGER.matcher(text).matches()) {
        return new Value(text.substring(0, text.length() - 1), false);
      }
      return switch (text) {
        case "t", "T", "true", "True", "TRUE" -> new Value("1", false);
        case "f", "F", "false", "False", "FALSE" -> new Value("0", false);
        default ->
            throw new Invalid(
                "field %s has the value %s, which is no number, boolean or quoted string"
                    .formatted(FieldText.quote(key), FieldText.quote(text)));
      };
    }
  }

  /** The text of a field; empty if the point lacks it. */
  String text(String field) {
    Value value = fields.get(field);
    return value == null ? "" : value.text();
  }
}
