package org.mesohub.format.table.layout.stationlist;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.CommonTimeSyntax;
import org.mesohub.format.table.time.DateOrder;
import org.mesohub.format.table.time.PatternTimeSyntax;
import org.mesohub.format.table.time.TimeSample;
import org.mesohub.format.table.time.TimeSyntax;
import org.mesohub.format.table.time.ZoneNames;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.PutCode;

/**
 * Reads the periods of validity of a station list. A period ends where its {@code to} begins, as in
 * a query, unless the list shows that it includes that date: more of its periods end on the day,
 * month or year before the next begins than on that on which it begins.
 */
final class ListPeriods {
  private static final Pattern OPEN =
      Pattern.compile(
          "(?i)|\\.\\.|present|now|open|current|ongoing|today|-?9999.*|0000-00-00.*|.*[./]9999");
  private static final Pattern YEAR_OR_MONTH =
      Pattern.compile("([0-9]{4})(?:\\.0|-(0[1-9]|1[0-2]))?");

  /**
   * @param unit of a year, month or date; null for a time
   * @param offset null for a local time
   */
  private record Bound(
      LocalDateTime shown, @Nullable ChronoUnit unit, @Nullable ZoneOffset offset) {
    Bound end() {
      return unit == null ? this : new Bound(shown.plus(1, unit), null, offset);
    }
  }

  private final Table table;
  private final TableContext context;
  private final int from;
  private final int to;
  private final TimeSyntax syntax;
  private final ClockTime parsed = new ClockTime();
  private final @Nullable ZoneId zone;

  /** Positive if the list includes the dates of {@code to}; 0 if it does not show that. */
  private final int inclusion;

  private boolean reportedZone;
  private boolean reportedEnd;

  /** Why the last period was invalid. */
  String fault = "";

  /**
   * @param from -1 for none, like {@code to}
   */
  ListPeriods(Table table, int from, int to, Collection<Integer> keys) {
    this.table = table;
    this.context = table.context();
    this.from = from;
    this.to = to;
    this.syntax = syntax();
    this.zone = zone();
    this.inclusion = inclusion(row -> keys.stream().map(row::cell).toList());
    context.sink().applied(ReadOption.TIME_FORMAT);
    context.sink().applied(ReadOption.ZONE);
  }

  /** Whether the sample of a column has times, or nothing but open ends. */
  static boolean mayHoldTimes(Table table, int index) {
    List<String> cells = table.values(index).stream().filter(cell -> !isOpen(cell)).toList();
    return cells.isEmpty()
        || cells.stream().anyMatch(cell -> cell.chars().anyMatch(Character::isDigit));
  }

  private static boolean isOpen(String cell) {
    return OPEN.matcher(cell).matches() || CellKinds.isMissingWord(cell);
  }

  private TimeSyntax syntax() {
    String format = context.settings().timeFormat();
    if (!format.isEmpty()) {
      return PatternTimeSyntax.of(format, context.yearMax());
    }
    List<String> texts =
        table.rows().stream()
            .flatMap(row -> IntStream.of(from, to).mapToObj(row::cell))
            .filter(cell -> !isOpen(cell) && !YEAR_OR_MONTH.matcher(cell).matches())
            .toList();
    var sample = new TimeSample(texts, context.yearMax(), false);
    Set<DateOrder> orders = sample.needsOrder() ? sample.orders() : Set.of();
    if (sample.needsOrder() && orders.size() != 1) {
      table.sample().requireLonger();
      if (sample.ordersDiffer() || orders.isEmpty()) {
        throw FormatException.asking(
            "the dates, such as '%s', do not show one order of day and month; nothing was stored: pass %s"
                .formatted(
                    sample.example(),
                    sample.patterns().values().stream()
                        .map(pattern -> "--time-format " + pattern)
                        .collect(Collectors.joining(" or "))),
            TimeField.orderQuestion(sample, orders));
      }
    }
    DateOrder order = orders.isEmpty() ? null : orders.iterator().next();
    if (order != null && orders.size() == 1 && !sample.isCustomary(order)) {
      context.note(
          "dates such as '%s' are read as %s".formatted(sample.example(), order.description()));
    }
    return new CommonTimeSyntax(order, context.yearMax(), false);
  }

  private @Nullable ZoneId zone() {
    ZoneId stated = KeyHeadings.zone(table.heading(from < 0 ? to : from));
    ZoneId given = context.settings().zone();
    if (stated != null && given != null && !stated.getRules().equals(given.getRules())) {
      throw new FormatException(
          "the zone %s was given, but the list's heading states %s; nothing was stored: put it without --zone"
              .formatted(given, stated),
          PutCode.ZONE_CONTRADICTED.of(given, stated));
    }
    return stated == null ? given : stated;
  }

  private int inclusion(Function<TableRow, Object> station) {
    Set<Map.Entry<Object, LocalDateTime>> starts = new HashSet<>();
    for (TableRow row : table.rows()) {
      Bound start = parse(row.cell(from));
      if (start != null) {
        starts.add(Map.entry(station.apply(row), start.shown));
      }
    }
    int votes = 0;
    for (TableRow row : table.rows()) {
      Bound end = parse(row.cell(to));
      if (end == null || end.unit == null) {
        continue;
      }
      Object key = station.apply(row);
      if (starts.contains(Map.entry(key, end.shown)) && !end.equals(parse(row.cell(from)))) {
        votes--;
      } else if (starts.contains(Map.entry(key, end.end().shown))) {
        votes++;
      }
    }
    return votes;
  }

  private @Nullable Bound parse(String cell) {
    Matcher coarse = YEAR_OR_MONTH.matcher(cell);
    if (coarse.matches()) {
      int year = Integer.parseInt(coarse.group(1));
      String month = coarse.group(2);
      return new Bound(
          LocalDateTime.of(year, month == null ? 1 : Integer.parseInt(month), 1, 0, 0),
          month == null ? ChronoUnit.YEARS : ChronoUnit.MONTHS,
          null);
    }
    byte[] text = cell.getBytes(StandardCharsets.UTF_8);
    if (text.length == 0
        || !syntax.parse(text, 0, text.length, parsed)
        || parsed.offsetSeconds == ZoneNames.AMBIGUOUS) {
      return null;
    }
    LocalDateTime shown =
        LocalDateTime.ofInstant(
            Instant.EPOCH.plus(parsed.shownMicros, ChronoUnit.MICROS), ZoneOffset.UTC);
    boolean isLocal = parsed.offsetSeconds == ClockTime.NO_OFFSET;
    // Spreadsheets and data frames write a date with the time 00:00.
    boolean isDate = isLocal && shown.equals(shown.truncatedTo(ChronoUnit.DAYS));
    return new Bound(
        shown,
        isDate ? ChronoUnit.DAYS : null,
        isLocal ? null : ZoneOffset.ofTotalSeconds(parsed.offsetSeconds));
  }

  /** Null if it is invalid; see {@link #fault}. */
  @Nullable TimeRange read(TableRow row) {
    Long start = micros(row, from, TimeRange.TIME_MIN_MICROS);
    Long end = start == null ? null : micros(row, to, TimeRange.TIME_END_MICROS);
    if (start == null || end == null) {
      return null;
    }
    if (start >= end) {
      fault =
          "the period from %s to %s is empty; its end%s must be after its start"
              .formatted(
                  FieldText.quote(row.cell(from)),
                  FieldText.quote(row.cell(to)),
                  inclusion > 0 ? "" : " is excluded, and");
      return null;
    }
    return new TimeRange(start, end);
  }

  private @Nullable Long micros(TableRow row, int index, long open) {
    String cell = row.cell(index);
    if (isOpen(cell) || context.settings().missing().contains(cell)) {
      return open;
    }
    Bound bound = parse(cell);
    if (bound == null) {
      fault =
          "%s %s is not a year, a month such as 2024-07, or %s"
              .formatted(table.name(index), FieldText.quote(cell), syntax.expected());
      return null;
    }
    if (index == to && bound.unit != null) {
      bound = inclusion > 0 ? bound.end() : bound;
      reportEnd(cell, bound);
    }
    ZoneId local = bound.offset == null ? zone : bound.offset;
    if (local == null && !reportedZone) {
      reportedZone = true;
      context.warn(PutCode.PERIODS_READ_AS_UTC.of());
    }
    Instant instant = bound.shown.atZone(local == null ? ZoneOffset.UTC : local).toInstant();
    long micros = instant.getEpochSecond() * 1_000_000 + instant.getNano() / 1_000;
    return Math.clamp(micros, TimeRange.TIME_MIN_MICROS, TimeRange.TIME_END_MICROS);
  }

  private void reportEnd(String cell, Bound end) {
    if (reportedEnd) {
      return;
    }
    reportedEnd = true;
    String text =
        "a date in '%s' is %s: the period to %s ends on %s at 00:00"
            .formatted(
                table.name(to),
                inclusion > 0 ? "included, because the next period begins after it" : "excluded",
                FieldText.quote(cell),
                end.shown.toLocalDate());
    if (inclusion == 0) {
      context.warn(text + "; write the following date to include it");
    } else {
      context.note(text);
    }
  }
}
