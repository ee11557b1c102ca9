package org.mesohub.format.table.layout.columns;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.HourCells;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.TimeJoiner;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.Synonyms;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.PatternTimeSyntax;
import org.mesohub.format.table.time.TimeFormats;
import org.mesohub.format.table.time.TimeSample;
import org.mesohub.format.table.time.TimeScanner;
import org.mesohub.format.table.time.ZoneNames;
import org.mesohub.observation.notice.PutCode;

/**
 * The columns that hold the time of a table's rows, found by their headings and cells.
 *
 * @param indexes empty if there is no time, or several that are equally likely
 * @param format the pattern of the joined cells; empty if it can be detected
 */
public record TimeColumns(List<Integer> indexes, String format) {
  static final TimeColumns NONE = new TimeColumns(List.of(), "");
  private static final int CELLS_MAX = 50;
  private static final long YEAR_2000 = 946_684_800;
  private static final int UNNAMED_COLUMNS_MAX = 64;

  private static final String EXCEL_NO_DATE = "1899-12-30 ";
  private static final Pattern DASHED_CLOCK = Pattern.compile("[0-2][0-9]-[0-5][0-9]-[0-5][0-9]");
  private static final Pattern AM_PM = Pattern.compile("[ap]|(?i)[ap]\\.?m\\.?");
  private static final Pattern HALF_IS_KNOWN =
      Pattern.compile("[ T](?:1[3-9]|2[0-3]):|[0-9] ?[AaPp][Mm]$");
  private static final Pattern HAS_TIME_OF_DAY = Pattern.compile("[0-9][ T]+[0-9]|:");
  private static final Pattern EXCEL_DAYS = Pattern.compile("[1-6][0-9]{4}[.,][0-9]+");
  private static final Pattern BARE_CLOCK = Pattern.compile("[0-9]{1,4}");

  private static final Pattern ZONED_CLOCK = Pattern.compile("[0-9]{4} ?(?:UTC|GMT|Z)");
  private static final Pattern HAS_CLOCK = Pattern.compile("[0-9][:h][0-9]|^[0-9.,]{9,}$|^.{12}");
  private static final Pattern OTHER_EVENT =
      Pattern.compile("max|min(?!ute|g)|extrem|high|low|peak|gust|sun|moon");

  private enum Kind {
    TIMESTAMP,
    DATE,
    CLOCK,
    /** Headed as the time, but in an unknown form. */
    UNREADABLE,
    OTHER
  }

  public static TimeColumns find(Table table) {
    List<Kind> kinds = kinds(table, false);
    TimeColumns found = find(table, kinds);
    return found.indexes.isEmpty() || kinds.get(found.first()) == Kind.UNREADABLE
        ? find(table, kinds(table, true))
        : found;
  }

  private static TimeColumns find(Table table, List<Kind> kinds) {
    TimeColumns found = completed(table, dateAndClock(table, kinds)).orWithOffset(table, kinds);
    // Two columns that are equally likely may show the same times.
    if (found.indexes.isEmpty() && Collections.frequency(kinds, Kind.TIMESTAMP) == 2) {
      for (int i : List.of(kinds.indexOf(Kind.TIMESTAMP), kinds.lastIndexOf(Kind.TIMESTAMP))) {
        TimeColumns exact = of(i).orWithOffset(table, kinds);
        if (!exact.indexes.contains(i)) {
          return exact;
        }
      }
    }
    return found;
  }

  private static List<Kind> kinds(Table table, boolean withHints) {
    return IntStream.range(0, table.width())
        .mapToObj(i -> kind(table, i, isNamed(table.heading(i), withHints)))
        .toList();
  }

  private static boolean isNamed(Heading heading, boolean withHints) {
    return KeyHeadings.isTime(heading) || (withHints && KeyHeadings.isPart(heading, "time-hint"));
  }

  /** What may be the time where {@link #find} has none, the likeliest first. */
  @Internal
  public static List<TimeColumns> candidates(Table table) {
    List<Kind> kinds = kinds(table, true);
    List<TimeColumns> found = new ArrayList<>();
    for (int i = 0; i < Math.min(table.width(), UNNAMED_COLUMNS_MAX); i++) {
      Kind kind = kind(table, i, true);
      int clock = kinds.subList(i, kinds.size()).indexOf(Kind.CLOCK);
      if (kind == Kind.DATE && clock > 0 && (table.hasHeading() || clock == 1)) {
        found.add(of(i, i + clock));
      } else if (kind == Kind.DATE) {
        found.add(new TimeColumns(new TimeParts(table).withClock(List.of(i)), ""));
      } else if (kind == Kind.TIMESTAMP
              && (kinds.get(i) == kind
                  || !table.isMostly(i, EXCEL_DAYS.asMatchPredicate())
                  || i == 0)
          || (i == 0
              && !new TimeFormats(table.values(0), table.context().yearMax())
                  .fitting()
                  .isEmpty())) {
        found.add(of(i));
      }
    }
    found.add(new TimeParts(table).byCells());
    return found.stream()
        .filter(time -> !time.indexes.isEmpty())
        .map(time -> completed(table, time))
        .filter(time -> time.distinct(table) > 1 || kinds.get(time.first()) != Kind.OTHER)
        .sorted(likeliestFirst(table))
        .toList();
  }

  private static Comparator<TimeColumns> likeliestFirst(Table table) {
    boolean hasZone = table.context().settings().zone() != null;
    int yearMax = table.context().yearMax();
    return Comparator.comparing((TimeColumns time) -> !isClockOfRow(table, time.first()))
        .thenComparing(time -> KeyHeadings.hasWord(table.heading(time.first()), "record-time"))
        .thenComparing(time -> -time.distinct(table))
        .thenComparing(time -> !PeriodBounds.startsDays(table, time))
        .thenComparing(time -> !table.heading(time.first()).words().contains("end"))
        .thenComparing(time ->
            hasZone
                == table.isMostly(time.first(), cell -> TimeSample.instant(cell, yearMax) != null));
  }

  private int first() {
    return indexes.getFirst();
  }

  /** The joined cells of the sampled rows. */
  Stream<String> texts(Table table) {
    return table.rows().stream().map(new TimeJoiner(table, positions(), formatIn(table))::text);
  }

  /** The format that the sender gave, or else the detected one. */
  String formatIn(Table table) {
    String given = table.context().settings().timeFormat();
    return given.isEmpty() ? format : given;
  }

  /** The format of dates whose order only the sample as a whole shows; else empty. */
  @Internal
  public String settledFormat(Table table) {
    int yearMax = table.context().yearMax();
    if (!new TimeSample(texts(table).limit(1).toList(), yearMax, false).needsOrder()) {
      return "";
    }
    var sample = new TimeSample(texts(table).toList(), yearMax, false);
    var orders = List.copyOf(sample.orders());
    if (orders.size() != 1 || sample.isCustomary(orders.get(0))) {
      return "";
    }
    String pattern = Objects.requireNonNull(sample.patterns().get(orders.get(0)));
    var syntax = PatternTimeSyntax.of(pattern, yearMax);
    var time = new ClockTime();
    // A pattern reads fewer spellings than detection does.
    return texts(table)
            .map(text -> text.getBytes(StandardCharsets.UTF_8))
            .allMatch(b ->
                b.length == 0
                    || (syntax.parse(b, 0, b.length, time)
                        && time.offsetSeconds != ZoneNames.AMBIGUOUS))
        ? pattern
        : "";
  }

  private long distinct(Table table) {
    return texts(table).distinct().count();
  }

  /** Prefers a column with the same times and their offset, unless the sender gave a local zone. */
  private TimeColumns orWithOffset(Table table, List<Kind> kinds) {
    if (indexes.isEmpty()
        || statedZone(table, positions()) != null
        || !table.context().settings().timeFormat().isEmpty()) {
      return this;
    }
    ZoneId given = table.context().settings().zone();
    int yearMax = table.context().yearMax();
    for (int other = 0; other < kinds.size(); other++) {
      if (kinds.get(other) != Kind.TIMESTAMP
          || indexes.contains(other)
          || !isClockOfRow(table, other)
          || KeyHeadings.hasWord(table.heading(other), "record-time")
          || !bound(table, other).equals(bound(table, first()))) {
        continue;
      }
      List<String> local = texts(table).limit(CELLS_MAX).toList();
      int same = 0;
      int contradicting = 0;
      for (int row = 0; row < local.size(); row++) {
        Instant instant = TimeSample.instant(table.rows().get(row).cell(other), yearMax);
        ZoneOffset offset =
            instant == null ? null : TimeSample.offset(local.get(row), instant, yearMax);
        same += offset == null ? 0 : 1;
        contradicting +=
            offset != null && (given == null || !given.getRules().getOffset(instant).equals(offset))
                ? 1
                : 0;
      }
      if (4 * same >= 3 * local.size()
          && 2 * contradicting > same
          && of(other).distinct(table) >= distinct(table) - 1) {
        if (given == null) {
          return of(other);
        }
        if (given.normalized().equals(ZoneOffset.UTC)) {
          table.warn(PutCode.OTHER_TIME_COLUMN_READ.of(table.name(other), table.name(first())));
          return of(other);
        }
        table.warn(PutCode.OTHER_OFFSET_SHOWN.of(given, table.name(other)));
      }
    }
    return this;
  }

  /** The words by which a heading names the start or end of a period. */
  private static List<String> bound(Table table, int index) {
    return table.heading(index).words().stream()
        .filter(KeyHeadings.list("period-bound")::contains)
        .toList();
  }

  /** Adds the format of months, or the columns of AM or PM and of the offset. */
  private static TimeColumns completed(Table table, TimeColumns found) {
    if (found.indexes.size() <= 1) {
      int month = found.indexes.isEmpty() ? new TimeParts(table).find("month") : found.first();
      String format = month < 0 ? "" : RowPeriod.monthFormat(table, month);
      // Under another heading, 200105 may be a day of 2020.
      if (!format.isEmpty() && (found.indexes.isEmpty() || !format.equals("yyyyMM"))) {
        return new TimeColumns(List.of(month), format);
      }
    }
    if (found.indexes.isEmpty() || !found.format.isEmpty()) {
      return found;
    }
    List<Integer> indexes = new ArrayList<>(found.indexes);
    int last = indexes.getLast();
    int half = table.indexOfKey(List.of("ampm", "meridiem"));
    if (half >= 0
        && table.isMostly(half, cell -> cell.matches("(?i)[ap][.m]*"))
        && hasTwelveHours(table, found)) {
      indexes.add(half);
    } else if (table.rows().stream()
            .limit(2)
            .anyMatch(row -> AM_PM.matcher(row.cell(last + 1)).matches())
        && table.isMostly(last + 1, cell -> AM_PM.matcher(cell).matches())
        && hasTwelveHours(table, found)) {
      indexes.add(last + 1);
    }
    int zone = StatedZones.column(table);
    if (zone >= 0
        && statedZone(table, found.positions()) == null
        && table.isMostly(
            last,
            cell -> !cell.matches(".*:.*(?:[Zz]|UTC|[+-][0-9:]+)") && !TimeSample.isEpoch(cell))
        && table.isMostly(
            zone, cell -> ZoneNames.offsetSeconds(cell, false) != ClockTime.NO_OFFSET)) {
      indexes.add(zone);
    }
    return new TimeColumns(indexes, "");
  }

  /** Whether AM or PM can complete the times. Beside others, it only classifies the rows. */
  private static boolean hasTwelveHours(Table table, TimeColumns times) {
    return times.texts(table).noneMatch(HALF_IS_KNOWN.asPredicate())
        && times.texts(table).anyMatch(HAS_TIME_OF_DAY.asPredicate());
  }

  private static TimeColumns dateAndClock(Table table, List<Kind> kinds) {
    int timestamp = best(table, kinds, Kind.TIMESTAMP);
    int date = best(table, kinds, Kind.DATE);
    int clock = best(table, kinds, Kind.CLOCK);
    if (date >= 0 && timestamp < 0 && hasOnlyTimesOfExtremes(table, kinds, date)) {
      return of(date);
    }
    if (timestamp >= 0 && clock < 0 && date < 0 && isAtMidnight(table, timestamp)) {
      return new TimeColumns(new TimeParts(table).withClock(List.of(timestamp)), "");
    }
    // Some loggers count their seconds from 2000, beside the time that they show.
    if (timestamp >= 0
        && !table.rows().isEmpty()
        && table.rows().get(0).cell(timestamp).length() == 9) {
      List<Kind> others = new ArrayList<>(kinds);
      others.set(timestamp, Kind.OTHER);
      TimeColumns shown = dateAndClock(table, others);
      int yearMax = table.context().yearMax();
      Instant first = TimeSample.instant(table.rows().get(0).cell(timestamp), yearMax);
      if (first != null
          && !shown.indexes.isEmpty()
          && TimeSample.offset(
                  shown.texts(table).findFirst().orElse(""), first.plusSeconds(YEAR_2000), yearMax)
              != null) {
        return shown;
      }
    }
    boolean namedTimestamp = timestamp >= 0 && KeyHeadings.isOnlyTime(table.heading(timestamp));
    if (namedTimestamp && (clock < 0 || !isAtMidnight(table, timestamp))) {
      return of(timestamp);
    }
    int day = date >= 0 ? date : timestamp >= 0 && isAtMidnight(table, timestamp) ? timestamp : -1;
    if (day >= 0 && clock >= 0 && isClockOfRow(table, clock)) {
      return of(day, clock);
    }
    if (timestamp >= 0
        && (date < 0
            || (!KeyHeadings.isOnlyTime(table.heading(date))
                && of(timestamp).distinct(table) >= of(date).distinct(table))
            || KeyHeadings.isTime(table.heading(timestamp)))) {
      return of(timestamp);
    }
    var parts = new TimeParts(table);
    TimeColumns found =
        date >= 0 ? new TimeColumns(parts.withClock(List.of(date)), "") : parts.byHeadings();
    // Such times are asked about, or rejected with the reason. Beside a date, Ts is a temperature.
    int unreadable = best(table, kinds, Kind.UNREADABLE);
    if (unreadable >= 0
        && found.indexes.size() <= 1
        && !kinds.contains(Kind.TIMESTAMP)
        && (date < 0 || table.heading(unreadable).key().length() > 2)) {
      return clock >= 0 && isClockOfRow(table, clock) ? of(unreadable, clock) : of(unreadable);
    }
    return found;
  }

  private static TimeColumns of(Integer... indexes) {
    return new TimeColumns(List.of(indexes), "");
  }

  /** Not the time of a day's maximum, or of sunrise. */
  private static boolean isClockOfRow(Table table, int index) {
    return !OTHER_EVENT.matcher(table.heading(index).key()).find();
  }

  /** As in "Date, Max Temp, Time, Min Temp, Time", with one row per date. */
  private static boolean hasOnlyTimesOfExtremes(Table table, List<Kind> kinds, int date) {
    return kinds.contains(Kind.CLOCK)
        && IntStream.range(0, kinds.size())
            .filter(i -> kinds.get(i) == Kind.CLOCK)
            .allMatch(i -> i > date + 1 && Synonyms.namesExtreme(table.heading(i - 1)))
        && table.values(date).stream().distinct().count() == table.values(date).size();
  }

  private static boolean isAtMidnight(Table table, int index) {
    return table.rows().stream()
        .map(row -> row.cell(index))
        .allMatch(cell -> RowPeriod.isMidnight(cell) || !HAS_CLOCK.matcher(cell).find());
  }

  /** Whether the times are read as months. */
  public boolean isMonthly(Table table) {
    return PatternTimeSyntax.isMonthly(formatIn(table));
  }

  /** The only column of a kind with the most fitting heading; -1 for none or several. */
  private static int best(Table table, List<Kind> kinds, Kind kind) {
    List<Integer> found =
        IntStream.range(0, kinds.size())
            .filter(i -> kinds.get(i) == kind)
            .boxed()
            .sorted(Comparator.comparing(i -> -rank(table.heading(i))))
            .toList();
    boolean tie =
        found.size() > 1 && rank(table.heading(found.get(0))) == rank(table.heading(found.get(1)));
    return found.isEmpty() || tie ? -1 : found.get(0);
  }

  private static int rank(Heading heading) {
    if (!KeyHeadings.isTime(heading)) {
      return 0;
    }
    return (KeyHeadings.isOnlyTime(heading) ? 6 : 2)
        + (KeyHeadings.zone(heading) == null ? 0 : 8)
        + (heading.key().equals("time") ? 2 : 0)
        - (KeyHeadings.list("time-other").contains(heading.key()) ? 1 : 0);
  }

  /**
   * @param named whether numbers may be times
   */
  private static Kind kind(Table table, int index, boolean named) {
    if (named ? HourCells.areDecimal(table.values(index)) : index >= UNNAMED_COLUMNS_MAX) {
      return Kind.OTHER;
    }
    List<String> cells =
        table.rows().stream()
            .limit(CELLS_MAX)
            .map(row -> row.cell(index))
            .filter(cell -> !cell.isEmpty())
            .toList();
    var scanner = new TimeScanner(false);
    int timestamps = 0;
    int dates = 0;
    int clocks = 0;
    for (String cell : cells) {
      if (CellKinds.isNumber(cell) && !named) {
        continue;
      }
      if (cell.startsWith(EXCEL_NO_DATE)
          || (DASHED_CLOCK.matcher(cell).matches()
              && KeyHeadings.isPart(table.heading(index), "hour")
              && index > 0
              && scanner.scan(table.rows().get(0).cell(index - 1)))) {
        clocks++;
      } else if (scanner.scan(cell)) {
        timestamps += scanner.hasClock() ? 1 : 0;
        dates += scanner.hasClock() ? 0 : 1;
      } else if (TimeSample.isEpoch(cell) || EXCEL_DAYS.matcher(cell).matches()) {
        timestamps++;
      } else if (scanner.isClock(cell) || ZONED_CLOCK.matcher(cell).matches()) {
        clocks++;
      }
    }
    if (2 * (timestamps + dates) > cells.size()) {
      return 10 * timestamps > dates ? Kind.TIMESTAMP : Kind.DATE;
    }
    if (2 * clocks > cells.size()) {
      return Kind.CLOCK;
    }

    boolean bareClock = !cells.isEmpty() && cells.stream().allMatch(BARE_CLOCK.asMatchPredicate());
    return KeyHeadings.isOnlyTime(table.heading(index)) && !bareClock
        ? Kind.UNREADABLE
        : Kind.OTHER;
  }

  public int[] positions() {
    return indexes.stream().mapToInt(Integer::intValue).toArray();
  }

  /** The zone that the headings of some columns state; null for none. */
  public static @Nullable ZoneId statedZone(Table table, int... indexes) {
    return IntStream.of(indexes)
        .mapToObj(index -> KeyHeadings.zone(table.heading(index)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  public TimeField field(Table table) {
    ZoneId stated = statedZone(table, positions());
    var time = new TimeField(table, TimeField.Known.zone(stated).withFormat(format), positions());
    return stated == null && StatedZones.isStandardTime(table, positions())
        ? time.inStandardTime()
        : time;
  }
}
