package org.mesohub.format.table;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Answers;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.evidence.ClockSteps;
import org.mesohub.format.table.evidence.ColumnReading;
import org.mesohub.format.table.evidence.Finding;
import org.mesohub.format.table.evidence.Join;
import org.mesohub.format.table.evidence.Overlap;
import org.mesohub.format.table.evidence.RejectedRows;
import org.mesohub.format.table.evidence.Replacements;
import org.mesohub.format.table.evidence.Steps;
import org.mesohub.format.table.evidence.Sunlight;
import org.mesohub.format.table.evidence.ValueCheck;
import org.mesohub.format.table.evidence.ValueSample;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.StoredValues.Sample;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * Gathers evidence from all rows of a table, and judges their reading at its end. A contradiction
 * refuses a detected reading, and gives a warning for a stated one. A doubt never refuses. A unit
 * that the input states, and a reading that the station already has, are only doubted.
 */
public final class TableEvidence {
  private static final Pattern READING = Pattern.compile("(air|dew|lwe|wind|relative)_.*");
  private static final String SWITCHED_UNITS =
      "\nIf the logger was switched to other units, its other columns may have changed too: give all units with --units or --column, and add --remember for later files.";
  private static final int COLUMNS_MAX = 512;

  /** Each costs a query for each temperature whose unit the input does not state. */
  private static final int JOINED_STATIONS_MAX = 4;

  private static final int DAY_SECONDS = 86_400;

  /** Receives the values of one column. */
  final class Watch {
    private final NumberField field;
    private final ColumnReading reading;
    private final BooleanSupplier statesUnit;
    private final ValueSample values = new ValueSample();
    private final @Nullable Steps steps;
    private final @Nullable Sunlight sunlight;
    private final int number = watches.size();

    /** Of the first station, if only the records of a table without a heading say what it is. */
    private final @Nullable Overlap overlap;

    /** By the slot of a station; empty if the column is not compared with stored values. */
    private final @Nullable Join[] joins;

    private Watch(NumberField field, ColumnReading reading, BooleanSupplier statesUnit) {
      this.statesUnit = statesUnit;
      this.field = field;
      this.reading = reading;
      this.steps = Steps.of(reading.column());
      boolean isGuessed =
          !table.hasHeading()
              && table.context().columns.record(reading.reference()) != null
              && watches.stream().allMatch(other -> other.overlap == null);
      this.overlap = isGuessed ? new Overlap() : null;
      this.sunlight = Sunlight.ofColumn(reading.column());
      this.joins =
          new Join[Join.isChecked(reading.column()) || sunlight != null ? Steps.STATIONS_MAX : 0];
    }

    void add(double value) {
      values.add(value);
      if (station < 0) {
        return;
      }
      StationSelector of = joined[station];
      if (overlap != null && of != null && station == firstJoined) {
        overlap.add(instant, value);
      }
      if (joins.length > 0 && of != null) {
        if (joins[station] == null) {
          joins[station] = new Join(micros -> storedBefore(of, micros));
        }
        joins[station].add(instant, value);
      }
      if (sunlight != null) {
        sunlight.add(station, clock, value);
      }
      if (steps != null) {
        steps.add(station, clock, value);
        replacements.add(number * Steps.STATIONS_MAX + station, clock, value);
      }
    }

    private List<Sample> storedBefore(StationSelector of, long micros) {
      Answers answers = table.context().options().answers();
      return answers.valuesBefore(of.network(), of.station(), reading.column(), micros);
    }

    private ValueCheck check() {
      return new ValueCheck(reading, values, clocks.days());
    }
  }

  private final Table table;
  private final List<Watch> watches = new ArrayList<>();
  private final ClockSteps clocks = new ClockSteps();
  private final Replacements replacements = new Replacements();

  /** Each slot follows the first station that hashes to it. */
  private final byte[][] stations = new byte[Steps.STATIONS_MAX][];

  private final Map<String, Question> questions = new LinkedHashMap<>();
  private boolean isContradicted;
  private boolean showsChange;
  private String timeLine = "";
  private boolean isTimeStated;
  private boolean isIntervalStated;

  /** The slot of the current row's station; -1 if it is not followed. */
  private int station = -1;

  private long clock;
  private long instant;

  /** By slot, the stations whose values are compared with stored ones. */
  private final @Nullable StationSelector[] joined = new StationSelector[Steps.STATIONS_MAX];

  private int joinedCount;
  private int firstJoined;

  public TableEvidence(Table table) {
    this.table = table;
  }

  /**
   * Checks a column, whose scale must be set.
   *
   * @param reference how a mapping names it
   * @param isStated whether a mapping or an answer has chosen its reading
   * @param statesUnit whether the input gives the unit in which it is read
   */
  public void watch(
      NumberField field, String reference, boolean isStated, BooleanSupplier statesUnit) {
    field.sample = table;
    ColumnReading reading = field.reading(reference, isStated);
    if (watches.size() < COLUMNS_MAX
        && reading.column().kind() != ValueKind.TEXT
        && VariableDictionary.variable(reading.column().variable()).isPresent()) {
      field.watch = new Watch(field, reading, statesUnit);
      watches.add(field.watch);
    }
  }

  /**
   * Checks the times, whose columns a mapping names by {@code references}. The mapping line {@code
   * time = COLUMN} confirms times that the evidence contradicts.
   */
  public void watchTime(List<String> references, boolean isStated, boolean hasInterval) {
    isIntervalStated = hasInterval;
    timeLine = "time = " + String.join(" + ", references);
    isTimeStated = isStated;
  }

  /** Precedes the values of a row, with its station's key and what its clock showed. */
  void startRow(byte[] key, int length, long shownMicros, boolean hasShortYear) {
    int hash = 0;
    for (int i = 0; i < length; i++) {
      hash = 11 * hash + key[i];
    }
    int slot = hash & (Steps.STATIONS_MAX - 1);
    if (stations[slot] == null) {
      stations[slot] = Arrays.copyOf(key, length);
    }
    boolean isFollowed = Arrays.equals(key, 0, length, stations[slot], 0, stations[slot].length);
    station = isFollowed && shownMicros != Timestamps.INVALID ? slot : -1;
    clock = shownMicros;
    if (station >= 0) {
      clocks.add(station, clock, hasShortYear ? 1 : 0);
    }
  }

  /** Follows {@link #startRow}, so that the row's values are compared with stored ones. */
  void join(long micros, Supplier<StationSelector> key) {
    if (station >= 0 && joined[station] == null && joinedCount < JOINED_STATIONS_MAX) {
      joined[station] = key.get();
      firstJoined = joinedCount++ == 0 ? station : firstJoined;
    }
    instant = micros;
  }

  /**
   * What the sample shows of a table that is refused anyway. Its columns must be one per variable.
   */
  public List<Question> sampleQuestions(@Nullable KeyField ids, @Nullable TimeField time) {
    CellWriter cells = table.context().cells;
    for (TableRow row : table.rows()) {
      byte[] id = (ids == null ? "" : ids.id(row)).getBytes(StandardCharsets.UTF_8);
      startRow(id, id.length, time == null ? Timestamps.INVALID : time.clock(row), false);
      cells.startRow();
      watches.forEach(watch -> watch.field.read(row, cells));
    }

    judgeColumns(column -> ids != null && isStored(KeyField.network(table.context()), ids, column));
    return List.copyOf(questions.values());
  }

  /** Throws {@link FormatException} if the rows of a file contradict a detected reading. */
  void finish(TablePlan plan, RejectedRows rejected) {
    Predicate<Column> isStored =
        column ->
            plan.series.stream().anyMatch(one -> isStored(plan.network, one.station(), column));
    Finding ofRows = isGuessed(plan) ? rejected.finding() : null;
    if (ofRows != null) {
      report(ofRows, ofRows.question("", ofRows.reason(), timeLine), false);
    }
    judgeTimes(replacements.finding());
    judgeTimes(clocks.misread(plan.variableIndex >= 0));
    if (plan.time.midnightEndsDate) {
      judgeTimes(clocks.earlyMidnights());
    }
    if (plan.series.get(0).fields().stream().anyMatch(SummaryDate.class::isInstance)) {
      isTimeStated |= isIntervalStated;
      judgeTimes(clocks.asDaily());
    } else if (!isIntervalStated
        && !plan.format.equals("toa5") // a logger states what it samples at midnight
        && watches.stream().anyMatch(watch -> isReading(watch.reading.column()))) {
      judgeReadings(plan.time, isStored);
    }
    judgeColumns(isStored);
    if (isContradicted && table.context().options().answers().mode() != Answers.Mode.MESSAGE) {
      throw FormatException.asking(
          questions.values().stream()
              .map(TableEvidence::describe)
              .collect(
                  Collectors.joining(
                      "\n",
                      "the values contradict how the table was read; nothing was stored. A mapping with these answers begins with 'columns : detected', or for a profile's file with 'columns : profile'.\n",
                      showsChange ? SWITCHED_UNITS : "")),
          List.copyOf(questions.values()),
          null);
    }
    questions
        .values()
        .forEach(question -> table.context().sink().proposed(table.signature(), question));
  }

  private static String describe(Question question) {
    String kept = question.describe(question.choices().get(question.choices().size() - 1).value());
    return (question.choices().size() > 1 ? question.warning().text() : question.reason())
        + "; to store it as it was read, pass a --mapping with "
        + kept;
  }

  private static boolean isReading(Column column) {
    return column.intervalSeconds() == 0 && READING.matcher(column.variable()).matches();
  }

  /** Whether one of the first stations of the sample already has values in a column. */
  private boolean isStored(KeyField network, KeyField ids, Column column) {
    ReaderOptions options = table.context().options();
    return table.rows().stream()
        .map(row -> Map.entry(network.id(row), ids.id(row)))
        .filter(key -> !key.getValue().isEmpty())
        .distinct()
        .limit(Steps.STATIONS_MAX)
        .anyMatch(key ->
            options
                .answers()
                .isStored(
                    key.getKey().isEmpty() ? options.defaultNetwork() : key.getKey(),
                    key.getValue(),
                    column));
  }

  /**
   * Whether detection has chosen the keys of a plain table; an accepted proposal is a guess too.
   * The lines that continue a growing file are exempt: its stored lines bear the reading out, and
   * damaged ones must not block the rest.
   */
  private boolean isGuessed(TablePlan plan) {
    ReaderOptions options = table.context().options();
    boolean mayBeAccepted =
        options.answers().mode() == Answers.Mode.ACCEPT && options.hints().mapping().isEmpty();
    return plan.format.equals("table")
        && (!isTimeStated || mayBeAccepted)
        && options.hints().settings().contextBytes() == 0;
  }

  /**
   * Judges rows that are stored as readings, but may be daily summaries. Midnights that the cells
   * spell out are only doubted, unless the table has amounts, which need a period.
   */
  private void judgeReadings(TimeField time, Predicate<Column> isStored) {
    Finding finding =
        clocks.asReadings(
            time.hasBareDates(), time.hasOnlyHour24, time.hasLocalTimes, isTimeStated);
    if (finding == null) {
      return;
    }
    List<Column> readings =
        watches.stream().map(one -> one.reading.column()).filter(TableEvidence::isReading).toList();
    boolean needsPeriod =
        time.hasBareDates()
            || readings.stream().anyMatch(one -> one.variable().equals(PlainNames.PRECIPITATION));
    boolean isEstablished =
        finding.isDecisive()
            && readings.stream().anyMatch(isStored)
            && readings.stream().map(one -> one.withInterval(DAY_SECONDS)).noneMatch(isStored);
    judgeTimes(needsPeriod && !isEstablished ? finding : finding.asDoubt());
  }

  private void judgeTimes(@Nullable Finding finding) {
    if (finding != null && !timeLine.isEmpty()) {
      report(finding, finding.question("", finding.reason(), timeLine), isTimeStated);
    }
  }

  private void judgeColumns(Predicate<Column> isStored) {
    Map<Column, List<Watch>> alone = new LinkedHashMap<>();
    for (Watch watch : watches) {
      alone.computeIfAbsent(bare(watch.reading.column()), _ -> new ArrayList<>()).add(watch);
    }
    // Several stations may have a column each.
    alone.values().removeIf(equal -> equal.size() > 1);
    double celsius =
        watches.stream()
            .filter(one -> one.reading.column().variable().startsWith("air_temperature"))
            .mapToDouble(one -> one.check().quantile(0.5, "Cel"))
            .filter(Double::isFinite)
            .average()
            .orElse(Double.NaN);
    for (Watch watch : watches) {
      Finding finding = misreading(watch, alone);
      if (finding == null || !finding.isDecisive()) {
        finding =
            (watch.sunlight == null ? changedUnit(watch) : darkness(watch, watch.sunlight, celsius))
                .orElse(finding);
      }
      finding = replacement(watch).or(() -> swap(watch)).orElse(finding);
      SensorRecord recorded = table.context().columns.record(watch.reading.reference());
      // Values that were stored under an assumption do not bear it out.
      if (finding != null
          && (recorded == null || recorded.basis() != SensorRecord.Basis.ASSUMED)
          && isEstablished(watch.reading.column(), finding, isStored)) {
        finding = finding.asDoubt();
      }
      if (finding != null) {
        report(finding, watch.reading.question(finding), watch.reading.isStated());
      }
    }
  }

  /** What a column's values say against its reading, also beside the table's other variables. */
  private static @Nullable Finding misreading(Watch watch, Map<Column, List<Watch>> alone) {
    Finding finding = watch.steps == null ? null : watch.steps.finding(watch.reading);
    for (List<Watch> other : alone.values()) {
      if (finding == null && watch.steps != null) {
        finding = watch.steps.beside(watch.reading, other.getFirst().steps);
      }
    }
    Function<String, @Nullable ValueCheck> neighbours =
        variable -> {
          List<Watch> other = alone.get(bare(watch.reading.column()).withVariable(variable));
          return other == null ? null : other.getFirst().check();
        };
    return finding == null ? watch.check().finding(watch.statesUnit, neighbours) : finding;
  }

  /** What says that a column is no longer in the unit that somebody has given it. */
  private Optional<Finding> changedUnit(Watch watch) {
    if ((watch.joins.length == 0 && watch.steps == null) || watch.statesUnit.getAsBoolean()) {
      return Optional.empty();
    }
    Finding finding = watch.steps == null ? null : watch.steps.otherUnit(watch.reading);
    for (Join join : watch.joins) {
      if (finding == null && join != null) {
        finding = join.finding(watch.reading);
      }
    }
    return Optional.ofNullable(finding);
  }

  /** Compares a column with the later ones that only their order or number tells apart from it. */
  private Optional<Finding> swap(Watch watch) {
    Column column = watch.reading.column();
    Join join = Join.isChecked(column) ? watch.joins[firstJoined] : null;
    if (join == null) {
      return Optional.empty();
    }
    String name = ColumnIdentity.name(watch.reading.name());
    return watches.stream()
        .skip(watch.number + 1)
        .filter(other ->
            Join.isChecked(other.reading.column())
                && other.reading.column().unit().equals(column.unit())
                && !other.reading.column().equals(column)
                && (other.reading.column().withSensor(column.sensor()).equals(column)
                    || ColumnIdentity.name(other.reading.name()).equals(name)))
        .flatMap(other ->
            Stream.ofNullable(other.joins[firstJoined])
                .map(partner -> join.swap(watch.reading, partner, other.reading)))
        .filter(Objects::nonNull)
        .findFirst();
  }

  private Optional<Finding> replacement(Watch watch) {
    StationSelector of = joined[firstJoined];
    return watch.overlap == null || of == null
        ? Optional.empty()
        : Optional.ofNullable(watch.overlap.finding(micros -> watch.storedBefore(of, micros)));
  }

  /** A sensor in the shade is asked about once: its later files continue the stored values. */
  private Optional<Finding> darkness(Watch watch, Sunlight sunlight, double celsius) {
    Finding finding = sunlight.finding(watch.reading, watch.values, celsius, clocks);
    if (finding == null) {
      return Optional.empty();
    }
    boolean isSettled =
        watch.statesUnit.getAsBoolean()
            || Arrays.stream(watch.joins)
                .anyMatch(join -> join != null && Sunlight.continues(join.stored(), watch.values));
    return Optional.of(isSettled ? finding.asDoubt() : finding);
  }

  /**
   * Whether a finding would refuse a column that the station has, in favour of one that it lacks or
   * of another scale. A put that accepts proposals may have scaled the stored values too, so it
   * keeps its proposal. Dry rows fit every kind of rain, so stored ones establish none.
   */
  private boolean isEstablished(Column read, Finding finding, Predicate<Column> isStored) {
    Column instead = finding.instead();
    if (!finding.isDecisive() || instead == null || !isStored.test(read)) {
      return false;
    }
    return instead.equals(read)
        ? table.context().options().answers().mode() != Answers.Mode.ACCEPT
        : !isStored.test(instead);
  }

  private static Column bare(Column column) {
    return column.withUnit("").withInterval(0);
  }

  private void report(Finding finding, Question question, boolean isStated) {
    Question asked = isStated ? reopened(finding, question) : question;
    if (asked == null) {
      table.context().sink().contradicted(question);
      String remedy = finding.proposes() ? " with " + question.describe(question.proposal()) : "";
      table.warn(PutCode.STATED_READING_DOUBTED.of(question.notice(), remedy));
      return;
    }
    if (finding.isDecisive() || !questions.containsKey(asked.column())) {
      questions.put(asked.column(), asked);
    }
    isContradicted |= finding.isDecisive();
    showsChange |= finding.showsChange();
  }

  /** The question that reopens a record or a remembered answer; null if the reading stands. */
  private @Nullable Question reopened(Finding finding, Question question) {
    if (!finding.isDecisive()) {
      return null;
    }
    SensorRecord recorded = table.context().columns.record(question.column());
    if (recorded != null && (finding.showsChange() || isUnconfirmed(recorded))) {
      Notice reason = PutCode.RECORD_UNFIT.of(question.notice());
      return recorded.isProvisional()
          ? question
          : Question.ofColumn(question.column(), reason, "", question.choices());
    }
    Notice reason = PutCode.REMEMBERED_ANSWER_UNFIT.of(question.notice());
    return table.context().recall().reopens(question)
        ? Question.ofColumn(question.column(), reason, question.proposal(), question.choices())
        : null;
  }

  /** Whether no person has chosen a record in view of values. */
  private static boolean isUnconfirmed(SensorRecord sensor) {
    return sensor.isProvisional() || sensor.basis().compareTo(SensorRecord.Basis.ANSWERED) < 0;
  }
}
