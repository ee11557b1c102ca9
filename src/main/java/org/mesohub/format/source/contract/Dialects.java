package org.mesohub.format.source.contract;

import java.text.ParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates a message from a 2018 cluster into lines of the contract. Nothing but separators and
 * the known phrases for "no rows" is dropped: all other text is returned or reported.
 *
 * <p>The dialects are CSV, with or without a last line end, blanks after commas and a trailing
 * comma; fixed-width MesoWest records; tab-separated rows with times as Java's {@code
 * Date.toString} writes them; JSON objects and Python 2 dicts with the contract's column names in
 * any case; and {@code SERVERRESPONSE} followed by a MongoDB document.
 */
public final class Dialects {
  private static final Pattern NO_ROWS =
      Pattern.compile("(?i)(?:no results?(?: found)?|no data in any cluster)[.!]*+|\\[\\s*+]|");

  private static final Pattern DOCUMENT_START =
      Pattern.compile("[\\s\\[,]{0,64}+(?:SERVERRESPONSE[\\s:\\[]{0,64}+)?(?=\\{)");

  private static final Pattern AFTER_DOCUMENT = Pattern.compile("(?:\\s*+[,\\]]){0,2}");

  private static final List<String> COLUMNS =
      List.of(
          "STN TIMESTAMP MNET SLAT SLON SELV TMPF SKNT DRCT GUST PMSL ALTI DWPF RELH WTHR P24I"
              .split(" "));

  private static final Map<String, String> MONGO_KEYS =
      Map.of(
          "STATION",
          "STN",
          "WEATHERDATE",
          "TIMESTAMP",
          "LATITUDE",
          "SLAT",
          "LONGITUDE",
          "SLON",
          "ELEVATION",
          "SELV",
          "TEMPERATURE",
          "TMPF",
          "ALTITUDE",
          "ALTI");

  private static final int STATION_ROW_FIELDS = 11;
  private static final int TIME_FIELD = 1;

  /** What a decoder puts in place of bytes that are not UTF-8. */
  private static final char REPLACEMENT = 0xFFFD;

  private final String message;
  private final BiConsumer<String, String> unreadable;
  private final StringBuilder rows = new StringBuilder();

  private Dialects(String message, BiConsumer<String, String> unreadable) {
    this.message = message;
    this.unreadable = unreadable;
  }

  /** Whether a text is blank or says only that there are no rows. */
  public static boolean meansNoRows(String text) {
    return NO_ROWS.matcher(text.strip()).matches();
  }

  /**
   * The lines of a message, each with a line feed. Their values are not validated.
   *
   * @param unreadable receives the reason and the text of each part that cannot be translated
   */
  public static String translate(String message, BiConsumer<String, String> unreadable) {
    var dialects = new Dialects(message, unreadable);
    Matcher start = DOCUMENT_START.matcher(message);
    int at = message.startsWith("\uFEFF") ? 1 : 0;
    while (at < message.length()) {
      at =
          start.region(at, message.length()).lookingAt()
              ? dialects.document(start.end())
              : dialects.line(at);
    }
    return dialects.rows.toString();
  }

  /** Translates the document at an index and returns the index after it. */
  private int document(int from) {
    var parser = new DocumentParser(message, from);
    Map<String, String> members;
    try {
      members = parser.parse();
    } catch (ParseException e) {
      int end = lineEnd(from);
      unreadable.accept(String.valueOf(e.getMessage()), message.substring(from, end));
      return end;
    }
    members(members, message.substring(from, parser.position()));
    Matcher after = AFTER_DOCUMENT.matcher(message).region(parser.position(), message.length());
    return after.lookingAt() ? after.end() : parser.position();
  }

  private void members(Map<String, String> members, String text) {
    var values = new HashMap<String, String>();
    var unknown = new ArrayList<String>();
    members.forEach((key, value) -> {
      String upper = key.toUpperCase(Locale.ROOT);
      String column = MONGO_KEYS.getOrDefault(upper, upper);
      if (COLUMNS.contains(column)) {
        values.put(column, value);
      } else if (!key.startsWith("_")) {
        unknown.add(key);
      }
    });
    if (!values.containsKey("STN") || !values.containsKey("TIMESTAMP")) {
      unreadable.accept("document has no station or no time", text);
    } else if (!unknown.isEmpty() && values.size() < COLUMNS.size()) {
      // The key may be another name for a column that would otherwise appear to be absent.
      unreadable.accept("document has the unknown key '%.40s'".formatted(unknown.get(0)), text);
    } else {
      fields(COLUMNS.stream().map(column -> values.getOrDefault(column, "None")).toList());
    }
  }

  /** Translates the line at an index and returns the index after it. */
  private int line(int from) {
    int end = lineEnd(from);
    String line = message.substring(from, end);
    String[] tabbed = line.split("\t", -1);
    if (meansNoRows(line)) {
      return end + 1;
    }
    boolean quoted = line.indexOf('"') >= 0;
    if (tabbed.length >= STATION_ROW_FIELDS && !tabbed[0].endsWith(",") && !quoted) {
      fields(Arrays.asList(tabbed));
    } else if (line.indexOf(',') >= 0 && !quoted) {
      fields(Arrays.asList(line.split(",", -1)));
    } else {
      emit(line); // blanks matter in fixed-width records and inside quotes
    }
    return end + 1;
  }

  private int lineEnd(int from) {
    int end = from;
    while (end < message.length() && message.charAt(end) != '\n' && message.charAt(end) != '\r') {
      end++;
    }
    return end;
  }

  private void fields(List<String> given) {
    var fields = new ArrayList<>(given);
    fields.replaceAll(String::strip);
    int last = fields.size() - 1;
    if ((last == COLUMNS.size() || last == STATION_ROW_FIELDS) && fields.get(last).isEmpty()) {
      fields.remove(last);
    }
    fields.set(TIME_FIELD, JavaDate.toIso(fields.get(TIME_FIELD)));
    emit(fields.stream().map(Dialects::quote).collect(Collectors.joining(",")));
  }

  private void emit(String row) {
    if (row.indexOf(REPLACEMENT) >= 0) {
      unreadable.accept("text is not UTF-8", row);
    } else if (row.indexOf('\n') >= 0) {
      unreadable.accept("a value contains a line break", row);
    } else {
      rows.append(row).append('\n');
    }
  }

  private static String quote(String value) {
    return value.indexOf(',') < 0 && value.indexOf('"') < 0
        ? value
        : "\"" + value.replace("\"", "\"\"") + "\"";
  }
}
