package org.mesohub.format.table.layout.plain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.AmbiguousHeadings;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.ExportKind;
import org.mesohub.format.table.layout.columns.FlagFields;
import org.mesohub.format.table.layout.columns.Meaning;
import org.mesohub.format.table.layout.columns.Meaning.Certainty;
import org.mesohub.format.table.layout.columns.PlainHeadings;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.StatedUnit;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.format.table.mapping.Target.Style;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/** Detects the variables of a plain table's value columns, and writes them to its draft. */
final class PlainColumns {
  private static final Pattern BEAUFORT =
      Pattern.compile("(?i)(?:bft|beaufort)(?:[ _]?(?:scale|force|avg|max))?\\W*$");

  final WholeNames names;
  final RowPeriod period;
  private final Table table;
  private final ExportKind export;
  private final MappingDraft draft;
  private final MappingOverrides corrections;
  private final boolean isPeriodCertain;

  /**
   * The readings of the columns that are stored under their own names, because they have no unit.
   */
  private final Map<Integer, ColumnGuess> unitless = new HashMap<>();

  /** By reference, the meanings that were asked about. */
  private final Map<String, Meaning> proposed = new HashMap<>();

  /** The own names of the corrected columns, under which an earlier put may have stored them. */
  private final Map<Integer, Column> renamed = new HashMap<>();

  /** The references of the known names whose series keep their own names. */
  final Set<String> running = new HashSet<>();

  /** The references of the columns whose unit the put or the rows give. */
  private final Set<String> withGivenUnit = new HashSet<>();

  private final Set<String> offered = new HashSet<>();

  /**
   * @param isPeriodCertain false while the answer to a question about the times may change it
   */
  PlainColumns(MappingDraft draft, RowPeriod period, boolean isPeriodCertain) {
    this.table = draft.found.table;
    this.export = draft.found.export;
    this.draft = draft;
    this.corrections = draft.corrections;
    this.period = period;
    this.isPeriodCertain = isPeriodCertain;
    this.names = new WholeNames(draft.found, period);
    draft.found.planned = this::planned;
    draft.tableSeconds = index -> period.seconds();
  }

  /** Detects all columns but the keys. */
  void detect(Set<Integer> keys) {
    corrections.requireColumns();
    Map<Integer, ColumnGuess> guesses = new TreeMap<>();
    List<Integer> inexact = readWholeNames(keys, guesses);
    guesses.forEach(this::scaleByHeading);
    if (!export.isCertain()) {
      weigh(guesses);
    }
    guesses
        .values()
        .forEach(guess ->
            renamed.values().removeIf(own -> own.variable().equals(guess.column().variable())));
    Set<Integer> flags = new FlagColumns(table).assign(guesses, inexact);

    guesses.forEach((index, guess) -> store(index, guess, flags.contains(index)));
    if (corrections.hasTargets() || export.hasKeys()) {
      return;
    }
    String unknown = "no heading names a known variable";
    boolean isRefused = guesses.values().stream().noneMatch(PlainColumns::hasMeaning);
    if (isRefused && !proposed.isEmpty()) {
      draft.refuse(unknown + " for certain");
    } else if (isRefused) {
      draft.open(
          unknown,
          "Name the variable and unit of each column above, as in:",
          "# air_temperature[Cel] = COLUMN");
    }
  }

  /**
   * Fills in the guesses, and returns the columns that neither a label nor a correction settles.
   */
  private List<Integer> readWholeNames(Set<Integer> keys, Map<Integer, ColumnGuess> guesses) {
    Set<String> seen = new HashSet<>();
    List<Integer> inexact = new ArrayList<>();
    List<Integer> corrected = new ArrayList<>();
    var sensors = new SensorNumbers();
    // By name, so that the sensor numbers do not depend on the order of the columns.
    for (int index :
        IntStream.range(0, table.width())
            .boxed()
            .sorted(Comparator.comparing(table::name))
            .toList()) {
      boolean isCorrected = corrections.target(index) != null || corrections.isIgnored(index);
      if (keys.contains(index) || (!isCorrected && isSkipped(draft, index))) {
        continue;
      }
      ColumnGuess guess = names.guess(index, names.headings.heading(index));
      if (!isCorrected) {
        guess = orRunning(index, guess, guesses.values());
      }
      guesses.put(index, guess);
      if (isCorrected) {
        corrected.add(index);
      } else if (guess.basis() != Basis.EXACT) {
        inexact.add(index);
      } else if (seen.add(table.name(index))) {
        sensors.distinct(guess.column());
      } else {
        throw new FormatException("CSV heading names a column twice; name each once");
      }
    }
    // Before the corrections, or answering some questions would withdraw the others.
    keepUnitlessApart(guesses);
    corrected.forEach(index -> guesses.computeIfPresent(index, this::corrected));
    // A synonym does not take the first sensor from a heading of the vocabulary.
    inexact.sort(Comparator.comparing(names.synonyms::contains));
    inexact.sort(
        Comparator.comparing(i ->
            AmbiguousHeadings.isAnyPressure(
                    table.heading(i), Objects.requireNonNull(guesses.get(i)).column())
                && !hasNumberedSeries(guesses.get(i))));
    inexact.sort(
        Comparator.comparing(i -> isUnclearMeanGust(i, Objects.requireNonNull(guesses.get(i)))));
    for (int index : Stream.concat(corrected.stream(), inexact.stream()).toList()) {
      guesses.computeIfPresent(index, (any, guess) -> guess.with(sensors.distinct(guess.column())));
    }
    return inexact;
  }

  /** Columns with one own name are its successive sensors, in the order of their headings. */
  private ColumnGuess orRunning(int index, ColumnGuess guess, Collection<ColumnGuess> earlier) {
    if (guess.basis() != Basis.NAME) {
      return guess;
    }
    Heading heading = unscaledHeading(index);
    String name = ColumnGuess.unknown(heading).column().variable();
    int sensor = (int) earlier.stream().filter(one -> one.column().variable().equals(name)).count();
    Column own = period.applied(ColumnGuess.unknown(heading).column()).withSensor(sensor);
    // A name that the vocabulary has learned since must not stop a series for want of a unit.
    ColumnGuess kept =
        guess.lacksUnit() && names.synonyms.contains(index) && corrections.proposals.isStored(own)
            ? new ColumnGuess(own, Basis.NONE)
            : orRunning(draft.reference(index), heading, sensor, guess);
    if (kept.basis() == Basis.NONE) {
      names.synonyms.remove(index);
    }
    return kept;
  }

  /** The heading of cells that are stored as they are, so its unit keeps its factor. */
  private Heading unscaledHeading(int index) {
    Heading written = table.heading(index);
    return PlainHeadings.isScaled(written) ? written : names.headings.heading(index);
  }

  /**
   * The reading by a whole name, or with a question the own name of a running series.
   *
   * @param sensor that of the column under its own name
   */
  ColumnGuess orRunning(String reference, Heading heading, int sensor, ColumnGuess guess) {
    if (guess.basis() != Basis.NAME || guess.lacksUnit() || export.isCertain()) {
      return guess;
    }
    Column column = period.applied(ColumnGuess.unknown(heading).column()).withSensor(sensor);
    var own = new ColumnGuess(column, Basis.NONE);
    if (running.contains(reference)) {
      return own;
    }
    Meaning meaning = Meaning.certain(guess.column(), PlainHeadings.factor(heading), column);
    if (corrections.proposals.takesName(reference, heading, meaning, period)) {
      return guess;
    }
    running.add(reference);
    proposed.put(reference, meaning);
    return own;
  }

  /** A running series keeps its sensor, which releases up to 0.4.0 gave by the order of names. */
  private boolean hasNumberedSeries(@Nullable ColumnGuess guess) {
    return guess != null && corrections.proposals.isStored(guess.column().withSensor(1));
  }

  /** Such a column leaves the first sensor to the highest gust. */
  private boolean isUnclearMeanGust(int index, ColumnGuess guess) {
    return guess.lacksUnit()
        && guess.column().variable().equals("wind_speed_of_gust")
        && table.name(index).matches("(?i).*(avg|average|mean).*");
  }

  /** Null for a column that is ignored. */
  private @Nullable ColumnGuess corrected(int index, ColumnGuess detected) {
    unitless.remove(index);
    Column target = corrections.target(index);
    if (target == null) {
      return null;
    }
    if (detected.basis() == Basis.NONE) {
      renamed.put(index, detected.column());
    }
    Column stated = period.applied(target);
    // The basis decides how cells are read, which a repetition must not change.
    return detected.column().equals(stated.withSensor(detected.column().sensor()))
        ? detected.with(stated)
        : new ColumnGuess(stated, Basis.NAME);
  }

  private void scaleByHeading(int index, ColumnGuess guess) {
    if (guess.basis() == Basis.NAME
        && !corrections.hasScale(index)
        && corrections.recalled(draft.reference(index)) == null) {
      draft.scale(draft.reference(index), PlainHeadings.factor(table.heading(index)));
    }
  }

  /** Replaces the guesses for which the parts of a heading and its values are certain. */
  private void weigh(Map<Integer, ColumnGuess> guesses) {
    List<ColumnMeanings.Field> fields = new ArrayList<>();
    guesses.forEach((index, guess) ->
        fields.add(
            new ColumnMeanings.Field(
                guess.basis() == Basis.NONE
                    ? unscaledHeading(index)
                    : names.headings.heading(index),
                () -> table.values(index),
                corrections.target(index) == null
                    ? unitless.getOrDefault(index, guess)
                    : new ColumnGuess(guess.column(), Basis.EXACT),
                corrections.statedUnit(index))));
    Iterator<Meaning> meanings =
        ColumnMeanings.of(fields, period, corrections.units::unitOf).iterator();
    var unread = new UnreadUnits(table);
    guesses.replaceAll((index, guess) -> {
      Meaning meaning = meanings.next();
      boolean isGiven =
          !corrections.statedUnit(index).isEmpty()
              || !corrections.units.unitOf(meaning.column()).isEmpty();
      if (!isGiven
          && meaning.certainty() == Certainty.LIKELY
          && !StatedUnit.of(table, index).confirms(meaning.column())) {
        meaning = unread.checked(meaning);
      }
      if (unitless.containsKey(index) && isEmpty(index)) {
        return guess;
      }
      String reference = draft.reference(index);
      if (corrections.target(index) == null && mayBeSoil(table.heading(index), guess)) {
        Column air = guess.column();
        meaning =
            new Meaning(
                Certainty.POSSIBLE,
                air.withVariable("soil_temperature").withLevel("-" + air.level()),
                meaning.factor(),
                "its height may be a depth",
                List.of(),
                air);
      }
      if (isGiven && !meaning.lacksUnit()) {
        withGivenUnit.add(reference);
      }
      ColumnGuess decided = decide(reference, names.headings.heading(index), guess, meaning);
      if (!decided.equals(guess) && !corrections.hasScale(index)) {
        draft.scale(reference, meaning.factor());
      }
      if (!decided.equals(guess)) {
        unitless.remove(index);
      }
      return decided;
    });
  }

  /** Whether a temperature within a metre of the ground is read as the air's without saying so. */
  private static boolean mayBeSoil(Heading heading, ColumnGuess guess) {
    return guess.column().variable().equals("air_temperature")
        && guess.column().level().startsWith("0.")
        && !guess.lacksUnit()
        && !heading.key().matches(".*(air|luft).*");
  }

  /** The reading of a column or name: its meaning, or else the guess and perhaps a question. */
  ColumnGuess decide(String reference, Heading heading, ColumnGuess guess, Meaning meaning) {
    if (meaning.certainty() == Certainty.OWN
        || running.contains(reference)
        || (meaning.certainty() == Certainty.CERTAIN && meaning.column().equals(guess.column()))) {
      return guess;
    }
    // An export that is put again must keep its own columns.
    boolean mayBeExported = export.hasKeys() && guess.basis() == Basis.NONE;
    Column kept =
        guess.lacksUnit() ? period.applied(ColumnGuess.unknown(heading).column()) : guess.column();
    Meaning weighed = (mayBeExported ? meaning.atMostLikely() : meaning).withFormer(kept);
    if (corrections.proposals.takes(reference, weighed, period)) {
      return new ColumnGuess(meaning.column(), Basis.NAME);
    }
    proposed.put(reference, weighed);
    return guess;
  }

  /**
   * Detects the columns of one station of a wide table.
   *
   * @param variable the part of a column's heading that names its variable
   * @param pattern what stands before that part in a line that corrects it for all stations
   */
  void detectStation(
      String id, List<Integer> indexes, IntFunction<Heading> variable, String pattern) {
    var sensors = new SensorNumbers();
    for (int index : indexes) {
      Heading heading = variable.apply(index);
      String reference = pattern + heading.text();
      Column stated =
          corrections.target(index) == null
              ? corrections.target(reference)
              : corrections.target(index);
      ColumnGuess guess =
          stated == null
              ? orRunning(reference, heading, 0, names.guess(index, heading))
              : new ColumnGuess(period.applied(stated), Basis.NAME);
      if ((guess.lacksUnit() || guess.basis() == Basis.NONE) && !offered.contains(reference)) {
        var field = new ColumnMeanings.Field(heading, () -> table.values(index), guess);
        decide(
            reference,
            heading,
            guess,
            ColumnMeanings.of(List.of(field), period, corrections.units::unitOf)
                .get(0)
                .atMostLikely());
      }
      guess = guess.with(sensors.distinct(guess.column()));
      scaleByHeading(index, guess);
      draft.store(
          new Target(draft.reference(index), period.removed(guess.column()), style(guess), id));
      offer(reference, heading, guess, draft.uses.ofName(reference));
    }
  }

  private void store(int index, ColumnGuess guess, boolean isForeignFlag) {
    String reference = draft.reference(index);
    Column column = guess.column();
    draft.store(
        new Target(
            reference, period.removed(column), isForeignFlag ? Style.FOREIGN : style(guess)));
    ColumnUses.Use use = draft.uses.of(index);
    if (unitless.containsKey(index)) {
      use.doubt = Notice.note("it has no unit, so it is not stored as a known variable");
      use.target = isPeriodCertain ? column : period.removed(column);
      draft.offer(
          "# With its unit: "
              + ColumnNames.describe(period.removed(unitless.get(index).column()))
              + " = "
              + reference);
    } else if (corrections.target(index) == null && FlagFields.holdsFlags(column)) {
      // Detected flags follow their values, so they get no line.
      use.target = column;
    } else if (guess.basis() == Basis.NONE
        && !proposed.containsKey(reference)
        && isText(index, column)) {
      use.target = ColumnGuess.ofKind(period.removed(column), ValueKind.TEXT);
      // The kind of a column that begins empty is decided by its first value.
      draft.offer(isEmpty(index) ? period.removed(column) : use.target, reference);
    } else {
      offer(reference, table.heading(index), guess, use);
    }
  }

  private Style style(ColumnGuess guess) {
    return switch (guess.basis()) {
      case NONE -> Style.OWN;
      case NAME -> Style.USUAL;
      case EXACT -> export.isCertain() ? Style.VERBATIM : Style.USUAL;
    };
  }

  /** Adds a variable to the offered mapping, and refuses the table if it lacks its unit. */
  void offer(String reference, Heading heading, ColumnGuess guess, ColumnUses.Use use) {
    if (!offered.add(reference)) {
      return;
    }
    use.target = isPeriodCertain ? guess.column() : period.removed(guess.column());
    Meaning meaning = proposed.get(reference);
    String question = "'" + heading.text() + "' has no unit";
    if (guess.lacksUnit() && meaning == null) {
      draft.question(question);
    } else if (guess.lacksUnit()) {
      draft.refuse(
          withGivenUnit.contains(reference)
              ? "'" + heading.text() + "' has an unclear meaning"
              : question);
    }
    Column open = period.removed(meaning == null ? guess.column() : meaning.column());
    if (meaning != null) {
      use.doubt = PutCode.MAY_BE.of(ColumnNames.argument(open));
    }
    if (!open.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)) {
      draft.offer(period.removed(guess.column()), reference);
    } else if (AmbiguousHeadings.isAnyPressure(heading, open)) {
      use.doubt = Notice.note("it may be the pressure at the station or at sea level");
      draft.undecided(
          "surface_air_pressure or air_pressure_at_mean_sea_level, in Pa, hPa, kPa or inHg.",
          "?[?] = " + reference);
    } else {
      String unit = VariableDictionary.variable(open.variable()).map(Variable::unit).orElse("");
      String units =
          unit.equals("%") ? "%, or 1 for a fraction" : String.join(", ", UnitNames.usual(unit));
      draft.undecided("The unit: " + units + ".", ColumnNames.describe(open) + " = " + reference);
    }
  }

  private void planned(Column column, int index) {
    if (unitless.containsKey(index) && !proposed.containsKey(draft.reference(index))) {
      table.warn(PutCode.COLUMN_WITHOUT_UNIT.of(table.name(index), ColumnNames.argument(column)));
    }
    if (BEAUFORT.matcher(table.name(index) + " " + table.unit(index)).find()
        && corrections.target(index) == null
        && !export.hasKeys()
        && !Meaning.isMain(column)) {
      table.warn(
          "column '%s' was stored as %s, because a Beaufort force is a range of speeds: query it by that name, or convert it to m/s for wind_speed"
              .formatted(table.name(index), ColumnNames.describe(column)));
    }
    Column own = renamed.get(index);
    if (own != null) {
      table.context().sink().moved(own, column);
    }
  }

  private static boolean hasMeaning(ColumnGuess guess) {
    return guess.basis() != Basis.NONE || !guess.column().unit().isEmpty();
  }

  /**
   * Stores the variables without a unit under their own names, if they are fewer than those with
   * one. Empty columns, synonyms and, beside a clear column, minor variables do not count against
   * the table.
   */
  private void keepUnitlessApart(Map<Integer, ColumnGuess> guesses) {
    List<Integer> open =
        guesses.keySet().stream()
            .filter(i -> Objects.requireNonNull(guesses.get(i)).lacksUnit())
            .toList();
    if (open.isEmpty()) {
      return;
    }
    long clear =
        guesses.values().stream()
            .filter(guess -> guess.basis() != Basis.NONE && !guess.lacksUnit())
            .map(ColumnGuess::column)
            .filter(column -> !Set.of("", "%", "deg").contains(column.unit()))
            .filter(column -> !column.variable().equals("surface_altitude"))
            .count();
    long unclear =
        open.stream()
            .filter(i -> !names.synonyms.contains(i) && !isEmpty(i))
            .filter(
                i -> clear == 0 || Meaning.isMain(Objects.requireNonNull(guesses.get(i)).column()))
            .count();
    boolean isAllOpen =
        !export.hasKeys()
            && guesses.values().stream().allMatch(guess -> guess.lacksUnit() || !hasMeaning(guess));
    if ((unclear > 0 && unclear >= clear) || isAllOpen) {
      return;
    }
    for (int index : open) {
      unitless.put(index, Objects.requireNonNull(guesses.get(index)));
      guesses.put(index, names.inPeriod(ColumnGuess.unknown(names.headings.heading(index))));
    }
  }

  private boolean isEmpty(int index) {
    return !table.rows().isEmpty()
        && CellKinds.content(table.values(index)) == CellKinds.Content.UNKNOWN;
  }

  /** Text rejects no cell, so it also suits a column of which nothing is known. */
  private boolean isText(int index, Column column) {
    return switch (CellKinds.content(table.values(index))) {
      case NUMBERS -> false;
      case TEXT ->
          UnitNames.code(column.unit()).isEmpty()
              || table.values(index).stream().noneMatch(CellKinds::isNumber);
      case UNKNOWN -> column.unit().isEmpty();
    };
  }

  static boolean isSkipped(MappingDraft draft, int index) {
    Table table = draft.found.table;
    String name = table.name(index);
    return draft.corrections.isIgnored(index)
        || name.isEmpty()
        || name.equals("#")
        || name.startsWith("Unnamed: ")
        || SenderNames.isSecret(name)
        || (draft.found.export.hasKeys()
            && OwnNames.NOT_STORED.contains(name.replace("[]!text", "")))
        || (name.startsWith(VariableDictionary.CLOUD_BASE_ALIAS)
            && table
                .names()
                .contains(
                    name.replace(
                        VariableDictionary.CLOUD_BASE_ALIAS, VariableDictionary.CLOUD_BASE)));
  }
}
