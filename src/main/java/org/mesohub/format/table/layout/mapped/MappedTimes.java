package org.mesohub.format.table.layout.mapped;

import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.source.campbell.TableInterval;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.layout.columns.StatedZones;
import org.mesohub.format.table.layout.columns.TimeColumns;
import org.mesohub.format.table.mapping.TimeConvention;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.notice.PutCode;

/** Plans the times and intervals of a mapped table. */
final class MappedTimes {
  private static final Pattern OFFSET =
      Pattern.compile("(?:GMT|UTC)? ?([-+]?)([0-9]{1,2})(?::([0-5][0-9])|([.,][0-9]{1,4}))?");

  private static final int HOUR_SECONDS = 3_600;
  private static final int DAY_SECONDS = 86_400;
  private static final int OFFSET_HOURS_MAX = 14;
  private static final int SPARSE_ROWS_MAX = 5;

  private final Table table;
  private final TimeConvention timing;
  final TimeField field;

  /**
   * @param defined the zone that a profile or a title line states
   */
  MappedTimes(Table table, TimeConvention timing, @Nullable ZoneId defined, int[] indexes) {
    this(table, timing, inZone(table, timing, defined, indexes));
  }

  MappedTimes(Table table, TimeConvention timing, TimeField field) {
    this.table = table;
    this.timing = timing;
    this.field = field;
    if (timing.isStandardTime()) {
      field.inStandardTime();
    }
    if (timing.isDaily()) {
      field.atEndOfDay(row -> true);
    }
    if (timing.midnightEndsDate()) {
      field.endDatesAtMidnight();
    }
    if (timing.formerZone() != null) {
      field.before(timing.formerUntilYear(), timing.formerZone());
    }
    if (timing.marksStart()) {
      int seconds = seconds();
      if (seconds == 0) {
        throw FormatException.asking(
            "the times mark the start of an interval whose length the table does not show; nothing was stored: pass --table-interval",
            Question.of(
                ReadOption.INTERVAL, "the times mark the start of an interval of unknown length"));
      }
      field.shift(seconds);
      table
          .context()
          .note(
              "each time marks the start of an interval, and is stored as its end, %d s later"
                  .formatted(seconds));
    }
  }

  private static TimeField inZone(
      Table table, TimeConvention timing, @Nullable ZoneId defined, int[] indexes) {
    TableContext context = table.context();
    ZoneId given = context.settings().zone();
    ZoneId stated =
        defined == null && given == null ? TimeColumns.statedZone(table, indexes) : defined;
    if (stated == null && given == null && timing.isDaily()) {
      stated = ZoneOffset.UTC;
    }
    if (given != null && stated != null && hasOffset(given, stated, context.yearMax() - 1)) {
      context.sink().applied(ReadOption.ZONE);
      given = null;
    }
    if (given != null
        && !timing.isStandardTime()
        && !given.getRules().isFixedOffset()
        && StatedZones.isStandardTime(table, indexes)) {
      context.warn(PutCode.DAYLIGHT_SAVING_ASSUMED.of(given));
    }
    return new TimeField(table, TimeField.Known.zone(stated), given, indexes);
  }

  /** Whether a zone has a fixed offset in winter or in summer. */
  private static boolean hasOffset(ZoneId zone, ZoneId fixed, int year) {
    return Stream.of(Month.JANUARY, Month.JULY)
        .map(month -> zone.getRules().getOffset(LocalDate.of(year, month, 15).atStartOfDay()))
        .anyMatch(fixed.normalized()::equals);
  }

  /** The zone of a title line: a name, an offset, or hours east of Greenwich. */
  static ZoneId zone(String text) {
    Matcher offset = OFFSET.matcher(text);
    if (offset.matches() && Integer.parseInt(offset.group(2)) <= OFFSET_HOURS_MAX) {
      double hours =
          Integer.parseInt(offset.group(2))
              + (offset.group(3) == null ? 0 : Integer.parseInt(offset.group(3)) / 60.0)
              + (offset.group(4) == null
                  ? 0
                  : Double.parseDouble(offset.group(4).replace(',', '.')));
      int seconds = 60 * (int) Math.round(hours * 60);
      return ZoneOffset.ofTotalSeconds(offset.group(1).equals("-") ? -seconds : seconds);
    }
    ZoneId named = TimeExpression.zone(text).orElse(null);
    if (named == null) {
      throw new FormatException(
          "the title's zone '%s' is not known; nothing was stored: correct it to an offset such as -07:00"
              .formatted(text));
    }
    return named;
  }

  /** The table's interval: the mapping's, the sender's, or the most frequent step; else 0. */
  int seconds() {
    int given = table.context().options().hints().settings().intervalSeconds();
    int seconds = timing.seconds() == 0 ? given : timing.seconds();
    if (given != 0 && given == seconds) {
      table.context().sink().applied(ReadOption.INTERVAL);
    }
    return seconds == 0 ? TableInterval.seconds("", field.sampledClockTimes()) : seconds;
  }

  /**
   * Refuses a table of one station that is more likely those of several, joined by its user. Warns
   * of one that may have longer periods than days.
   */
  void checkDates() {
    long[] dates = field.sampledClockTimes();
    long repeats = dates.length - Arrays.stream(dates).distinct().count();
    if (repeats > 1 && 3 * repeats > dates.length) {
      throw new FormatException(PutCode.DATES_REPEAT.of(repeats, dates.length));
    }
    if (dates.length > SPARSE_ROWS_MAX
        && timing.seconds() == DAY_SECONDS
        && IntStream.range(1, dates.length)
            .allMatch(i -> Math.abs(dates[i] - dates[i - 1]) > Day.MICROS)) {
      table.warn(
          "the rows are stored as daily values, but none of the first are on consecutive days; if they summarize longer periods, revert the put");
    }
  }

  /**
   * A value whose interval is in another column of its row: in hours, or in a daily table in days,
   * where an empty cell is one day.
   */
  static FieldReader byInterval(
      String heading, boolean isDaily, int index, int value, IntFunction<FieldReader> ofSeconds) {
    Map<String, FieldReader> fields = new HashMap<>();
    return new FieldReader() {
      @Override
      public void read(TableRow row, CellWriter out) {
        if (row.fields().isEmpty(value)) {
          return;
        }
        String cell = row.cell(index);
        String count = isDaily && cell.isEmpty() ? "1" : cell;
        FieldReader known = fields.get(count);
        if (known == null && !count.matches(isDaily ? "[1-9][0-9]{0,2}" : "[0-9]{1,3}")) {
          out.reject(heading + " is not a number of " + (isDaily ? "days" : "hours"));
          return;
        }
        if (known == null) {
          known = ofSeconds.apply(Integer.parseInt(count) * (isDaily ? DAY_SECONDS : HOUR_SECONDS));
          fields.put(count, known);
        }
        known.read(row, out);
      }

      @Override
      public void finish() {
        fields.values().forEach(FieldReader::finish);
      }
    };
  }
}
