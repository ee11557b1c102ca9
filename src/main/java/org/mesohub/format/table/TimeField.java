package org.mesohub.format.table;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.Recall;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.CommonTimeSyntax;
import org.mesohub.format.table.time.DateOrder;
import org.mesohub.format.table.time.PatternTimeSyntax;
import org.mesohub.format.table.time.TimeFormats;
import org.mesohub.format.table.time.TimeSample;
import org.mesohub.format.table.time.TimeSyntax;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/** The time of each row, from one column or from several that are joined by spaces. */
public final class TimeField {
  private static final Pattern AMERICAN = Pattern.compile("(America|US)/.*");
  private static final long LAST_MINUTE = Day.MICROS - 60_000_000L;
  private static final long HALF_YEAR = 183 * Day.MICROS;
  private static final long YEAR_100 = ClockTime.date(100, 1, 1);
  private static final int DATE_SAMPLE = 50;

  private static final Question.Choice EXCEL =
      new Question.Choice("excel", "a spreadsheet's date numbers");

  private final Table table;
  private final TableContext context;
  private final int[] indexes;
  private final TimeJoiner joiner;
  private final TimeSyntax syntax;
  final boolean hasLocalTimes;
  private final boolean hasBareDates;

  /** Whether the first rows are all at 24:00. */
  final boolean hasOnlyHour24;

  private final byte[] joined;
  private final boolean lacksYear;
  private final boolean hasLongYear;
  private long previousMicros = Timestamps.INVALID;
  private long shiftMicros;
  private long formerUntilMicros = Long.MIN_VALUE;
  private int formerOffsetSeconds;
  private @Nullable Predicate<TableRow> endsDay;
  private boolean ignoresTimeOfDay;
  boolean midnightEndsDate;
  private boolean sawShortYear;
  private @Nullable Question formatQuestion;
  private String orderNote = "";
  final TableZone zone;

  /** Of the row read last. */
  final ClockTime parsed = new ClockTime();

  /** Why the last time was invalid. */
  String error = "";

  /**
   * What a layout knows about its times.
   *
   * @param format pattern or keyword, unless the sender gives one; empty to detect the syntax
   * @param zone the zone that the header or the format states; null for none
   * @param order the usual order of this format's dates, where they show no other
   * @param american whether zone abbreviations are North American
   */
  public record Known(
      String format, @Nullable ZoneId zone, @Nullable DateOrder order, boolean american) {
    public static final Known NOTHING = new Known("", null, null, false);

    public static Known zone(@Nullable ZoneId zone) {
      return new Known("", zone, null, false);
    }

    public Known withFormat(String pattern) {
      return new Known(pattern, zone, order, american);
    }
  }

  public TimeField(Table table, Known known, int... indexes) {
    this(table, known, table.context().settings().zone(), indexes);
  }

  /**
   * @param givenZone in place of the sender's zone
   */
  public TimeField(Table table, Known known, @Nullable ZoneId givenZone, int[] indexes) {
    this.joined = new byte[indexes.length * (TimeJoiner.CELL_BYTES_MAX + 1)];
    this.table = table;
    this.context = table.context();
    this.indexes = indexes;
    // The zone that a heading states goes before that of earlier files.
    boolean isOutdated =
        known.zone != null && context.columns.states("zone", ColumnOrigin::isEarlier);
    this.zone = new TableZone(context, isOutdated ? null : givenZone, known.zone);
    String given = context.settings().timeFormat();
    boolean isRemembered = context.columns.states("timeformat", ColumnOrigin::isEarlier);
    String format =
        given.isEmpty()
                || (isRemembered
                    && (TimeFormats.statesYear(given) || !readsAny(table, indexes, given)))
                || isResaved(table, indexes, given)
            ? known.format
            : given;
    this.lacksYear = TimeFormats.statesYear(format);
    this.hasLongYear = format.contains("yyyy");
    this.joiner = new TimeJoiner(table, indexes, format);
    List<String> texts = new LazyTexts(table.rows(), joiner::text);
    context.sink().applied(ReadOption.TIME_FORMAT);
    if (format.isEmpty()) {
      ZoneId local = context.settings().zone();
      boolean american =
          known.american || (local != null && AMERICAN.matcher(local.getId()).matches());
      var sample = new TimeSample(texts, context.yearMax(), american);
      TimeSyntax counted = sample.counted();
      syntax =
          counted == null
              ? new CommonTimeSyntax(order(sample, known.order), context.yearMax(), american)
              : counted;
      boolean isRare = sample.hasRareForm() && offerFormats(texts);
      hasLocalTimes = sample.hasLocalTimes() || sample.looksLikeExcel() || isRare;
      if (formatQuestion != null && !(sample.needsOrder() && sample.orders().isEmpty())) {
        formatQuestion = new TimeFormats(texts, context.yearMax()).withProposal(formatQuestion);
      }
    } else {
      syntax = PatternTimeSyntax.of(format, context.yearMax());
      hasLocalTimes = texts.stream().limit(1).anyMatch(this::isLocal);
      if (isRemembered) {
        checkOrder(texts, format);
      }
    }
    List<String> readable = texts.stream().filter(this::parse).limit(DATE_SAMPLE).toList();
    hasBareDates = !readable.isEmpty() && readable.stream().allMatch(this::isBareDate);
    hasOnlyHour24 =
        !readable.isEmpty() && readable.stream().allMatch(text -> parse(text) && parsed.hasHour24);
  }

  /** Whether a program has rewritten the times of a profile's file in ISO 8601. */
  private static boolean isResaved(Table table, int[] indexes, String format) {
    var hints = table.context().options().hints();
    return indexes.length == 1
        && format.startsWith("yyyyMMdd")
        && hints.mapping().isEmpty()
        && hints.settings().timeFormat().isEmpty()
        && table.isMostly(indexes[0], cell -> cell.indexOf('-') == 4);
  }

  private static boolean readsAny(Table table, int[] indexes, String format) {
    TimeSyntax tried = PatternTimeSyntax.of(format, table.context().yearMax());
    return table.rows().stream()
        .map(new TimeJoiner(table, indexes, format)::text)
        .anyMatch(text -> tried.parse(text, new ClockTime()));
  }

  /** Asks if the dates point to another order of day and month than a remembered format has. */
  private void checkOrder(List<String> texts, String format) {
    var sample = new TimeSample(texts, context.yearMax(), false);
    if (sample.needsOrder() && !sample.orders().isEmpty()) {
      var formats = new TimeFormats(texts, context.yearMax());
      Question asked = formats.withProposal(orderQuestion(sample, sample.orders()));
      if (!asked.proposal().isEmpty() && !formats.agree(format, asked.proposal())) {
        String reason = "the dates do not fit the remembered time format '%s'".formatted(format);
        formatQuestion =
            Question.of(ReadOption.TIME_FORMAT, reason, asked.choices())
                .withProposal(asked.proposal());
      }
    }
  }

  private boolean offerFormats(List<String> texts) {
    List<String> filled =
        texts.stream().filter(text -> !text.isEmpty()).limit(DATE_SAMPLE).toList();
    var formats = new TimeFormats(filled, context.yearMax());
    List<String> whole = formats.fitting();
    List<Question.Choice> choices =
        (whole.isEmpty() ? formats.fittingWithYear() : whole)
            .stream().map(format -> new Question.Choice(format, format)).toList();
    if (!choices.isEmpty()) {
      formatQuestion =
          Question.of(
              ReadOption.TIME_FORMAT,
              "the times, such as '%.40s', have %s"
                  .formatted(
                      filled.get(0),
                      whole.isEmpty()
                          ? "no year, so their format must begin with the right one"
                          : "an unusual form"),
              choices);
    }
    return !choices.isEmpty();
  }

  /** The order that a heading such as "Date (MM/DD/YYYY)" states. */
  private @Nullable DateOrder statedOrder() {
    String letters =
        (table.name(indexes[0]) + table.unit(indexes[0]))
            .toLowerCase(Locale.ROOT)
            .replaceAll("[-./]", "");
    if (letters.contains("mmddyy")) {
      return DateOrder.MONTH_FIRST;
    }
    return Stream.of("ddmmyy", "ddmmaa", "jjmmaa", "ttmmjj", "ggmmaa").anyMatch(letters::contains)
        ? DateOrder.DAY_FIRST
        : null;
  }

  private boolean isBareDate(String text) {
    return isLocal(text)
        && parsed.shownMicros % Day.MICROS == 0
        && text.indexOf(':') < 0
        && text.chars().filter(Character::isDigit).count() <= "20210701".length();
  }

  /** Whether the table is a daily one, whose rows are stored at the start of their dates. */
  boolean hasBareDates() {
    return hasBareDates && shiftMicros == 0 && endsDay == null;
  }

  private boolean isLocal(String text) {
    return parse(text) && parsed.offsetSeconds == ClockTime.NO_OFFSET;
  }

  private boolean parse(String text) {
    return syntax.parse(text, parsed);
  }

  private @Nullable DateOrder order(TimeSample sample, @Nullable DateOrder usual) {
    if (sample.looksLikeExcel()) {
      formatQuestion =
          Question.of(ReadOption.TIME_FORMAT, "the times are plain numbers", List.of(EXCEL));
    }
    if (!sample.needsOrder()) {
      return null;
    }
    Set<DateOrder> orders = sample.orders();
    DateOrder known = context.dateOrder == null ? usual : context.dateOrder;
    if (orders.size() == 1) {
      DateOrder only = orders.iterator().next();
      context.dateOrder = only;
      context.shown.put(Recall.DATE_ORDER, only.name());
      orderNote =
          sample.isCustomary(only)
              ? ""
              : "dates such as '%s' are read as %s".formatted(sample.example(), only.description());
      return only;
    }
    known = known == null ? statedOrder() : known;
    String recorded = context.recall().settings().get(Recall.DATE_ORDER);
    if (known == null && recorded != null && orders.contains(DateOrder.valueOf(recorded))) {
      known = DateOrder.valueOf(recorded);
      orderNote =
          "dates such as '%s' are read as %s, as in earlier files"
              .formatted(sample.example(), known.description());
    }
    if (known != null && orders.contains(known)) {
      return known;
    }
    if (!orders.isEmpty()) {
      table.sample().requireLonger();
      if (!sample.ordersDiffer()) {
        return orders.iterator().next();
      }
    }
    formatQuestion = orderQuestion(sample, orders);
    return null;
  }

  /** Asks for the order of day and month, among the orders that fit the sample if there are any. */
  public static Question orderQuestion(TimeSample sample, Set<DateOrder> orders) {
    String reason =
        orders.isEmpty()
            ? "the dates, such as '%s', do not all have day and month in the same order"
            : "the date '%s' is ambiguous, and no other row shows the order of day and month";
    return Question.of(
        ReadOption.TIME_FORMAT,
        reason.formatted(sample.example()),
        sample.patterns().entrySet().stream()
            .filter(choice -> orders.isEmpty() || orders.contains(choice.getKey()))
            .map(choice -> new Question.Choice(choice.getValue(), choice.getKey().description()))
            .toList());
  }

  /** Reads local times as UTC, with a warning, if nobody states their zone. */
  public TimeField orUtc() {
    zone.assumeUtc();
    return this;
  }

  /** Reads local times at their zone's standard offset all year. */
  public TimeField inStandardTime() {
    zone.isStandardTime = true;
    return this;
  }

  public void ignoreTimeOfDay() {
    ignoresTimeOfDay = true;
  }

  /** Reads 00:00 as 24:00. */
  public void endDatesAtMidnight() {
    midnightEndsDate = true;
  }

  /** Moves the rows that summarize a day from its 00:00 to its 23:59. */
  public TimeField atEndOfDay(Predicate<TableRow> isSummary) {
    endsDay = isSummary;
    return this;
  }

  /** Moves times that mark the start of a period to its end. */
  public void shift(int seconds) {
    shiftMicros = seconds * 1_000_000L;
  }

  /** Reads the local times before a year at another offset. */
  public void before(int year, ZoneOffset offset) {
    formerUntilMicros = ClockTime.date(year, 1, 1);
    formerOffsetSeconds = offset.getTotalSeconds();
  }

  /** Whether the sample has local times whose zone is unknown. */
  public boolean needsZone() {
    return hasLocalTimes && !zone.isKnown();
  }

  /** What the sender must say about the form of the times; empty if nothing. */
  public String formatQuestion() {
    if (formatQuestion == null) {
      return "";
    }
    return formatQuestion.reason()
        + (formatQuestion.choices().contains(EXCEL) ? "; if they are " + EXCEL.label() + "," : ":")
        + formatQuestion.choices().stream()
            .map(choice ->
                (choice.value().matches(".*[ '].*") ? "--time-format \"%s\"" : "--time-format %s")
                    .formatted(choice.value()))
            .collect(Collectors.joining(" or ", " pass ", " (timeFormat in a mapping)"));
  }

  /** What the sender must say about the form and the zone of the times. */
  public List<Question> questions() {
    return Stream.concat(
            Stream.ofNullable(formatQuestion),
            needsZone() ? Stream.of(TableZone.QUESTION) : Stream.empty())
        .toList();
  }

  /** The text of a row's time. */
  public String text(TableRow row) {
    return joiner.text(row);
  }

  /** What the clock showed in a row, as if it were UTC, or {@link Timestamps#INVALID}. */
  long clock(TableRow row) {
    return parse(joiner.text(row)) ? parsed.shownMicros : Timestamps.INVALID;
  }

  /** What the clock showed in the sampled rows, as if it were UTC; skips unreadable times. */
  public long[] sampledClockTimes() {
    requireAnswers();
    return table.rows().stream()
        .mapToLong(this::clock)
        .filter(micros -> micros != Timestamps.INVALID)
        .toArray();
  }

  /** Throws {@link FormatException} if the times cannot be read without another option. */
  void requireAnswers() {
    if (formatQuestion != null) {
      throw FormatException.asking(
          formatQuestion() + (needsZone() ? ", and --zone" : "") + "; nothing was stored",
          questions(),
          null);
    }
    if (needsZone()) {
      throw FormatException.asking(TableZone.NO_ZONE, TableZone.QUESTION);
    }
  }

  /** The instant of a row, or {@link Timestamps#INVALID}. */
  long read(TableRow row) {
    if (indexes.length == 1) {
      CsvFields fields = row.fields();
      int from = fields.start(indexes[0]);
      int to = fields.end(indexes[0]);
      if (from < to && syntax.parse(fields.bytes(), from, to, parsed)) {
        return toUtc(row, fields.bytes(), from, to);
      }
    } else {
      int length = joiner.join(row, joined);
      if (length > 0 && syntax.parse(joined, 0, length, parsed)) {
        return toUtc(row, joined, 0, length);
      }
    }
    byte[] b = joiner.text(row).getBytes(StandardCharsets.UTF_8);
    if (b.length > 0 && syntax.parse(b, 0, b.length, parsed)) {
      return toUtc(row, b, 0, b.length);
    }
    zone.overlap = null;
    error = "time " + FieldText.quote(b, 0, b.length) + " is not " + syntax.expected();
    return Timestamps.INVALID;
  }

  /** The time under which a row of this instant is stored. */
  long stamp(long micros) {
    return micros + shiftMicros;
  }

  private void checkOneYear(TableRow row) {
    if (previousMicros != Timestamps.INVALID
        && Math.abs(parsed.shownMicros - previousMicros) > HALF_YEAR) {
      throw new FormatException(
          "the dates have no year, and seem to enter another in line %d; nothing was stored: split the file there"
              .formatted(row.line));
    }
    previousMicros = parsed.shownMicros;
  }

  /** Moves a time at midnight, or one that is ignored, to its place in the date that it names. */
  private void placeInDate(TableRow row) {
    long date = (Day.epochDayOf(parsed.shownMicros) - (parsed.hasHour24 ? 1L : 0L)) * Day.MICROS;
    if (endsDay != null && endsDay.test(row)) {
      parsed.shownMicros = date + LAST_MINUTE;
    } else if (ignoresTimeOfDay) {
      parsed.shownMicros = date;
    } else if (midnightEndsDate) {
      parsed.shownMicros = date + Day.MICROS;
    }
  }

  private long toUtc(TableRow row, byte[] b, int from, int to) {
    if (lacksYear) {
      checkOneYear(row);
    }
    if (ignoresTimeOfDay || parsed.shownMicros % Day.MICROS == 0) {
      placeInDate(row);
    }
    if (parsed.hasShortYear && !sawShortYear) {
      sawShortYear = true;
      context.warn(
          "two-digit years are read as %d to %d: '%s' is %s"
              .formatted(
                  context.yearMax() - 99,
                  context.yearMax(),
                  new String(b, from, to - from, StandardCharsets.UTF_8),
                  Timestamps.formatPlain(parsed.shownMicros)));
    }
    if (parsed.shownMicros < formerUntilMicros && parsed.offsetSeconds == ClockTime.NO_OFFSET) {
      parsed.offsetSeconds = formerOffsetSeconds;
    }
    long micros = zone.toUtc(parsed, b, from, to);
    error = zone.error;
    if (hasLongYear && parsed.shownMicros < YEAR_100) {
      error =
          "time %s has a year of two digits; for such dates, write yy and not yyyy in the time format"
              .formatted(FieldText.quote(b, from, to));
    }
    return micros;
  }

  void finish() {
    if (!orderNote.isEmpty()) {
      context.note(orderNote);
    }
    zone.finish();
  }
}
