package org.mesohub.format.detect;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.table.CellRow;
import org.mesohub.format.table.DelimitedReader;
import org.mesohub.format.table.layout.TableLayouts;

/**
 * Rewrites the NOAA-style monthly summaries of weewx, WeatherLink and Cumulus, line for line, as a
 * plain table with whole dates and clear headings.
 */
final class ClimateSummaryReader extends LineReader {
  private static final int HEAD_BYTES = 2_048;
  private static final String TITLE = "CLIMATOLOGICAL SUMMARY FOR ";
  private static final Pattern MONTH =
      Pattern.compile(TITLE + " *(\\p{L}+|\\d\\d?)[ .,/]+(\\d{4})");
  private static final Pattern YEAR =
      Pattern.compile(TITLE + " *(?:YEAR )?\\d{4}\\s|ANNUAL CLIMATOLOGICAL SUMMARY");
  private static final Pattern HEADING =
      Pattern.compile("DAY\\h+TEMP\\h+HIGH\\h+TIME\\h+LOW\\h+TIME\\h");
  private static final Pattern WORD = Pattern.compile("\\S+");

  private final DelimitedReader table;
  private final CellRow row = new CellRow();
  private String month = "";
  private String units = "";
  private List<String> above = List.of("", "");

  /** Empty outside the rows of days. An empty heading drops its column. */
  private final List<String> headings = new ArrayList<>();

  private boolean hasDays;

  private ClimateSummaryReader(DelimitedReader table, RowSink sink) {
    super(sink);
    this.table = table;
  }

  /** Null for any other text; throws for a yearly summary without a mapping. */
  static @Nullable LineReader of(byte[] b, ReaderOptions options, RowSink sink) {
    String head =
        new String(b, 0, Math.min(b.length, HEAD_BYTES), StandardCharsets.UTF_8)
            .replace('\u00A0', ' ')
            .toUpperCase(Locale.ROOT);
    if (!head.contains("CLIMATOLOGICAL SUMMARY") || !head.contains("-----")) {
      return null;
    }
    if (YEAR.matcher(head).find() && options.hints().mapping().isEmpty()) {
      throw new FormatException(
          "this is a yearly climatological summary, whose stacked tables cannot be read; nothing was stored: put the monthly summaries instead");
    }
    return HEADING.matcher(head).find()
        ? new ClimateSummaryReader(
            TableLayouts.reader(
                options,
                sink,
                first -> new FormatException("the monthly summary has no day with values")),
            sink)
        : null;
  }

  @Override
  public String format() {
    return table.format();
  }

  @Override
  public void finish() {
    table.finish();
  }

  @Override
  public void line(byte[] b, int off, int len, long line) {
    String text = new String(b, off, len, StandardCharsets.UTF_8).replace('\u00A0', ' ');
    row.clear();
    rewritten(text, line).forEach(row::text);
    table.cells(row, line);
    above = text.isBlank() ? above : List.of(above.get(1), text);
  }

  @Override
  public void tooLong(byte[] b, int off, int len, long line) {
    throw fault(line, "is too long");
  }

  private List<String> rewritten(String text, long line) {
    String upper = text.toUpperCase(Locale.ROOT).strip();
    if (upper.contains(TITLE)) {
      Matcher title = MONTH.matcher(upper);
      month = title.find() ? title.group(2) + "-" + title.group(1) : "";
      units = "";
      headings.clear();
    } else if (HEADING.matcher(upper).lookingAt()) {
      if (month.isEmpty()) {
        throw fault(line, "has no title with a month and a year above it");
      }
      hasDays = false;
      headings.clear();
      WORD.matcher(text).results().forEach(word -> headings.add(heading(word)));
      return kept(headings);
    } else if (headings.isEmpty()) {
      units = upper.startsWith("TEMPERATURE") ? text : units;
    } else if (upper.startsWith("-----")) {
      if (hasDays) {
        headings.clear();
        month = "";
      }
    } else if (!upper.isEmpty()) {
      hasDays = true;
      return day(upper, line);
    }
    return List.of();
  }

  private List<String> day(String text, long line) {
    String[] cells = text.replaceAll("(?<=:\\d\\d)\\h?[AP]M?\\b", "").split("\\h+", -1);
    if (cells.length == 1) {
      return List.of();
    }
    // Between blanks an empty cell is invisible, so a short row may be shifted.
    if (cells.length != headings.size()) {
      throw fault(line, "has %d cells under %d headings".formatted(cells.length, headings.size()));
    }
    cells[0] = month + (cells[0].length() == 1 ? "-0" : "-") + cells[0];
    return kept(List.of(cells));
  }

  private String heading(MatchResult word) {
    String name = word.group().toUpperCase(Locale.ROOT);
    int index = headings.size();
    if (index > 0 && headings.get(index - 1).startsWith("Mean wind") && name.startsWith("HI")) {
      return "Wind gust" + unit("speed");
    }
    return switch (index < 5 ? name + index : name) {
      case "DAY0" -> "Date";
      case "TEMP1" -> "Mean temperature" + unit("temperature");
      case "HIGH2" -> "Maximum temperature" + unit("temperature");
      case "LOW4" -> "Minimum temperature" + unit("temperature");
      case "TIME3", "TIME" -> "";
      case "RAIN" -> "Rain" + unit("rain");
      case "SPEED" -> "Mean wind speed" + unit("speed");
      case "DIR" -> "Wind direction";
      default ->
          above.stream()
                  .flatMap(text -> WORD.matcher(text).results())
                  .filter(upper -> upper.start() < word.end() && upper.end() > word.start())
                  .map(upper -> upper.group() + " ")
                  .collect(Collectors.joining())
              + word.group();
    };
  }

  private String unit(String quantity) {
    Matcher unit = Pattern.compile("(?i)" + quantity + "\\h*(\\([^()]+\\))").matcher(units);
    return unit.find() ? " " + unit.group(1) : "";
  }

  private List<String> kept(List<String> cells) {
    return IntStream.range(0, cells.size())
        .filter(i -> !headings.get(i).isEmpty())
        .mapToObj(cells::get)
        .toList();
  }

  private static FormatException fault(long line, String fault) {
    return new FormatException(
        "line %d of the monthly summary %s; nothing was stored: correct the file"
            .formatted(line, fault));
  }
}
