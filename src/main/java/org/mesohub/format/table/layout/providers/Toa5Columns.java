package org.mesohub.format.table.layout.providers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Recall;
import org.mesohub.format.RowSink;
import org.mesohub.format.source.campbell.LoggerColumns;
import org.mesohub.format.source.campbell.TableInterval;
import org.mesohub.format.table.NumberSyntax;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.Meaning;
import org.mesohub.format.table.layout.columns.Meaning.Certainty;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.mapped.FoundTable;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.layout.plain.MappingDraft;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.format.table.mapping.Target.Style;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.PutCode;

/** Detects the variables of one TOA5 table. */
final class Toa5Columns {
  private static final int DAY_SECONDS = 86_400;

  private final FoundTable found;
  private final Table table;
  private final RowSink sink;
  private final @Nullable TableRow processing;
  private final MappingDraft draft;

  /** By position, the column in which an earlier put of the table may have stored it. */
  private final Map<Integer, Column> moved = new HashMap<>();

  private final Map<Integer, String> firstNames = new HashMap<>();

  private final SensorNumbers sensors = new SensorNumbers();
  private final int intervalSeconds;

  /** Stands before the names of aggregates that nothing else keeps apart from another table. */
  private final String prefix;

  Toa5Columns(
      FoundTable found,
      MappingDraft draft,
      @Nullable TableRow processing,
      String name,
      long[] clockMicros) {
    this.found = found;
    this.table = found.table;
    this.sink = table.context().sink();
    this.processing = processing;
    this.draft = draft;
    found.planned = this::planned;
    int given = table.context().options().hints().settings().intervalSeconds();
    int recorded =
        Integer.parseInt(
            table.context().recall().settings().getOrDefault(Recall.INTERVAL + name, "0"));
    this.intervalSeconds = given == 0 ? TableInterval.seconds(name, clockMicros, recorded) : given;
    if (given > 0 || (intervalSeconds > 0 && clockMicros.length > 1)) {
      table.context().shown.put(Recall.INTERVAL + name, Integer.toString(intervalSeconds));
    }
    draft.tableSeconds = index -> isAggregate(index) ? intervalSeconds : 0;
    sink.applied(ReadOption.INTERVAL);
    boolean lacksInterval =
        intervalSeconds == 0
            && clockMicros.length > 0
            && IntStream.range(0, table.width()).anyMatch(this::isAggregate);
    // A single record at midnight may cover a whole day, so its aggregates get names such as
    // Table1_AirTC_Avg.
    boolean mayBeDaily = lacksInterval && Math.floorMod(clockMicros[0], Day.MICROS) == 0;
    this.prefix = mayBeDaily ? name + "_" : "";
    draft.keepsOwnNames = mayBeDaily;
    if (lacksInterval) {
      sink.warn(
          PutCode.INTERVAL_UNKNOWN.of(
              name,
              mayBeDaily
                  ? "are stored as " + prefix + "NAME, because they may cover a day"
                  : "have none, and may replace those of another table"));
    }
  }

  private String processing(int index) {
    return processing == null ? "" : processing.cell(index);
  }

  private boolean isAggregate(int index) {
    return LoggerColumns.isAggregate(processing(index));
  }

  /** Writes the variables to the draft. */
  void detect(int timeIndex) {
    MappingOverrides corrections = draft.corrections;
    corrections.requireColumns();
    List<Integer> indexes =
        IntStream.range(0, table.width())
            .filter(i ->
                i != timeIndex
                    && !corrections.isIgnored(i)
                    && (!table.name(i).equalsIgnoreCase(Toa5Layout.RECORD)
                        || corrections.target(i) != null)
                    && !table.name(i).isEmpty())
            .boxed()
            .toList();
    Map<Integer, ColumnGuess> guesses = new TreeMap<>();
    // A column that has a record keeps its sensor when another is added before it.
    for (int index :
        indexes.stream()
            .sorted(Comparator.comparing(i -> corrections.recalled(draft.reference(i)) == null))
            .toList()) {
      Column corrected = corrections.target(index);
      // An answer also serves the logger's other tables with these headings.
      if (corrected != null
          && corrections.isAnswered(index)
          && isAggregate(index)
          && (usual(index).isPresent()
              || VariableDictionary.variable(corrected.variable()).isEmpty())) {
        corrected = corrected.withInterval(0);
      }
      Optional<Column> known =
          Optional.ofNullable(corrected)
              .or(() -> usual(index).map(one -> atHeight(index, one, indexes)));
      Column column = distinct(index, known.orElseGet(() -> own(index)));
      guesses.put(index, new ColumnGuess(column, known.isPresent() ? Basis.EXACT : Basis.NONE));
      if (corrected == null || corrections.wasDetected(draft.reference(index))) {
        // Single records may have been stored before their interval was known.
        moved.put(index, column.withInterval(0));
      } else {
        draft.offer(corrected, draft.reference(index));
        if (usual(index).isEmpty()) {
          moved.put(index, timed(index, own(index)));
        }
      }
    }
    // An everyday name keeps its own column too, which is where queries have always found it.
    Map<Integer, Column> everyday = new TreeMap<>();
    List<ColumnMeanings.Field> fields = new ArrayList<>();
    guesses.forEach((index, guess) -> {
      if (guess.basis() == Basis.NONE && !isPrefixed(index)) {
        LoggerColumns.everyday(table.name(index), table.unit(index), processing(index))
            .filter(column -> isPlausible(index, column))
            .ifPresent(column -> everyday.put(index, distinct(index, column)));
      }
      boolean isSettled = everyday.containsKey(index) || isPrefixed(index);
      fields.add(
          new ColumnMeanings.Field(
              heading(index),
              () -> table.values(index),
              isSettled
                  ? new ColumnGuess(everyday.getOrDefault(index, guess.column()), Basis.EXACT)
                  : guess,
              corrections.statedUnit(index)));
    });
    found.defined.addAll(everyday.keySet());
    List<Meaning> meanings =
        ColumnMeanings.of(
            fields,
            intervalSeconds == DAY_SECONDS ? RowPeriod.DAY : RowPeriod.INSTANT,
            corrections.units::unitOf);
    Map<Integer, Column> synonyms = new TreeMap<>();
    for (int i = 0; i < indexes.size(); i++) {
      int index = indexes.get(i);
      ColumnGuess guess = Objects.requireNonNull(guesses.get(index));
      boolean isSettled = fields.get(i).former().basis() == Basis.EXACT;
      if (!isSettled && meanings.get(i).certainty() == Certainty.OWN) {
        synonym(index, guess.column()).ifPresent(column -> synonyms.put(index, column));
      }
      if (!synonyms.containsKey(index) && (isSettled || !takes(index, meanings.get(i), guesses))) {
        store(index, guess.column(), guess.basis() == Basis.NONE ? Style.OWN : Style.USUAL);
      }
    }
    everyday.forEach((index, column) -> store(index, column, Style.USUAL));
    // They come last, so that they take no sensor number from another column.
    synonyms.forEach((index, column) -> store(index, distinct(index, column), Style.USUAL));
  }

  /** The main variables are left to {@link ColumnMeanings}, which weighs the other columns too. */
  private Optional<Column> synonym(int index, Column own) {
    return LoggerColumns.synonym(table.name(index), table.unit(index), processing(index))
        .filter(column -> !Meaning.isMain(column) && isPlausible(index, column))
        .filter(column -> !staysInSeries(index, own, timed(index, column)));
  }

  private boolean isStored(Column column) {
    ReaderOptions options = table.context().options();
    String given = table.context().settings().network();
    return options
        .answers()
        .isStored(given.isEmpty() ? options.defaultNetwork() : given, found.station, column);
  }

  /** Whether the station has values in one column but none in the meant one. If so, it warns. */
  private boolean staysInSeries(int index, Column running, Column meant) {
    boolean stays = isStored(running) && !isStored(meant);
    if (stays) {
      sink.warn(
          PutCode.SERIES_CONTINUED.of(
              table.name(index),
              new Argument.Variable(ColumnNames.describe(meant.withInterval(0)))));
    }
    return stays;
  }

  /** The name with its unit, and with a statistic that only the processing shows. */
  private Heading heading(int index) {
    String name = table.name(index);
    String statistic = processing(index).toLowerCase(Locale.ROOT);
    boolean isShown =
        Set.of("", "smp", "avg", "wvc").contains(statistic)
            || name.toLowerCase(Locale.ROOT).contains(statistic);
    return Heading.of(isShown ? name : name + "_" + statistic, table.unit(index));
  }

  /** Stores a column by its meaning if that is certain. */
  private boolean takes(int index, Meaning meaning, Map<Integer, ColumnGuess> guesses) {
    if (meaning.certainty() == Certainty.OWN) {
      return false;
    }
    // Only aggregates cover the interval, also in a daily table.
    UnaryOperator<Column> untimed =
        column -> column.intervalSeconds() == intervalSeconds ? column.withInterval(0) : column;
    Column column =
        distinct(
            index, atLevelOfMean(index, untimed.apply(meaning.column()), guesses).withSensor(0));
    var asked =
        new Meaning(
            meaning.certainty(),
            untimed.apply(column),
            meaning.factor(),
            meaning.reason(),
            meaning.alternatives().stream()
                .map(untimed)
                .map(one ->
                    one.variable().equals(column.variable())
                        ? one.withSensor(column.sensor())
                        : one)
                .toList(),
            meaning.former(),
            meaning.isDoubted());
    String reference = draft.reference(index);
    if (!draft.corrections.proposals.takes(reference, asked, RowPeriod.INSTANT)) {
      return false;
    }
    if (!draft.corrections.hasScale(index)) {
      draft.scale(reference, meaning.factor());
    }
    store(index, column, Style.USUAL);
    return true;
  }

  /** An extreme has the level of the mean at its height, whose series may run without one. */
  private Column atLevelOfMean(int index, Column extreme, Map<Integer, ColumnGuess> guesses) {
    Optional<String> height = LoggerColumns.height(table.name(index));
    return guesses.entrySet().stream()
        .filter(one -> extreme.variable().startsWith(one.getValue().column().variable() + "_"))
        .filter(one ->
            height.isPresent() && height.equals(LoggerColumns.height(table.name(one.getKey()))))
        .findFirst()
        .map(one -> extreme.withLevel(one.getValue().column().level()))
        .orElse(extreme);
  }

  private Column distinct(int index, Column meant) {
    return sensors.distinct(timed(index, meant));
  }

  private Column timed(int index, Column meant) {
    boolean takesInterval = isAggregate(index) && meant.intervalSeconds() == 0;
    return takesInterval ? meant.withInterval(intervalSeconds) : meant;
  }

  private void store(int index, Column column, Style style) {
    draft.store(new Target(draft.reference(index), column, style));
    draft.uses.of(index).target = column;
    firstNames.putIfAbsent(index, column.variable());
  }

  private void planned(Column column, int index) {
    draft.uses.of(index).target = column;
    if (column.variable().equals("wind_from_direction")
        && processing(index).equalsIgnoreCase("Avg")) {
      sink.warn(
          "column '%s' is an arithmetic mean of directions, which is wrong for winds around north; use WindVector in the logger"
              .formatted(table.name(index)));
    }
    Column former = moved.get(index);
    if (former != null
        && !former.equals(column)
        && column.variable().equals(firstNames.get(index))) {
      sink.moved(former, column);
    }
  }

  private Optional<Column> usual(int index) {
    return isPrefixed(index)
        ? Optional.empty()
        : LoggerColumns.usual(
            table.name(index), table.unit(index), processing(index), table.names());
  }

  /** An unusual height becomes the level, unless the series runs without one. */
  private Column atHeight(int index, Column column, List<Integer> indexes) {
    Column placed = placed(index, column);
    if (placed.equals(column) || isPlaced(index, column)) {
      return placed;
    }
    if (LoggerColumns.hasUnclearHeight(table.name(index))) {
      return column;
    }
    // Without levels, the table's columns of a variable are its successive sensors.
    Column first = timed(index, column);
    int last = -1;
    for (int other : indexes) {
      Column alike = usual(other).orElse(null);
      if (alike != null
          && timed(other, alike).withUnit(first.unit()).equals(first)
          && !isPlaced(other, alike)) {
        last++;
      }
    }
    return staysInSeries(index, first.withSensor(last), timed(index, placed)) ? column : placed;
  }

  private Column placed(int index, Column column) {
    String usualLevel = VariableDictionary.usualLevel(column.variable());
    return LoggerColumns.height(table.name(index))
        .filter(height -> !usualLevel.isEmpty() && !height.equals(usualLevel))
        .map(column::withLevel)
        .orElse(column);
  }

  /** Whether the station has values of a column at the unusual height in its name. */
  private boolean isPlaced(int index, Column column) {
    Column placed = placed(index, column);
    return !placed.equals(column) && isStored(timed(index, placed));
  }

  /** Whether the sample has no numbers or a possible one: loggers' units can be wrong. */
  private boolean isPlausible(int index, Column column) {
    ValueRange possible = VariableDictionary.range(column).orElse(null);
    NumberSyntax numbers = table.context().numbers();
    boolean any = false;
    for (String cell : table.values(index)) {
      int state = numbers.parse(cell, possible);
      if (state >= 0
          && (possible == null || possible.contains(Decimal.toDouble(numbers.unscaled, state)))) {
        return true;
      }
      any |= state >= 0;
    }
    return !any;
  }

  private boolean isPrefixed(int index) {
    return !prefix.isEmpty() && isAggregate(index);
  }

  private Column own(int index) {
    return LoggerColumns.own(
        (isPrefixed(index) ? prefix : "") + table.name(index),
        table.unit(index),
        processing(index));
  }
}
