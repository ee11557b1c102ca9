package org.mesohub.format.table.layout.plain;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.SuspectCodes;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TextField;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.FlagHeadings;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.FlagFields;
import org.mesohub.format.table.layout.columns.PlainHeadings;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.SensorNumbers;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/** Decides what the value columns of a table mean, from their headings and first cells. */
final class PlainColumns {
  private static final Pattern HUMIDITY = Pattern.compile("(?i)%|humid|humed|feucht|vocht|percent");

  private final Table table;
  private final MappingDraft draft;
  private final ColumnReport report;
  private final FlagFields flags;
  private final MappingOverrides corrections;
  private final boolean hasCodes;

  /** Whether the table has Mesohub's key columns. */
  final boolean hasOwnKeys;

  /** Whether it also has Mesohub's labels. */
  final boolean isOwn;

  /** Whether it is an HTTP table of Mesohub with all its columns. */
  private final boolean isOwnTable;

  private final boolean hasNaN;

  private RowPeriod period = RowPeriod.INSTANT;
  private boolean isPeriodCertain = true;
  private PlainHeadings headings;

  /** The columns that only a synonym identifies. */
  private final Set<Integer> synonyms = new HashSet<>();

  /** Where releases that read each heading alone stored a column, if that differs. */
  private final Map<Integer, Column> formerColumns = new TreeMap<>();

  /** Warnings that are sent once the table is accepted. */
  private final List<String> warnings = new ArrayList<>();

  /** The columns that are stored under their own names, because they have no unit. */
  private final Set<Integer> unitless = new HashSet<>();

  /** The columns for which the mapping repeats what was detected. */
  private final Set<Integer> confirmed = new HashSet<>();

  PlainColumns(
      Table table,
      MappingDraft draft,
      ColumnReport report,
      FlagFields flags,
      MappingOverrides corrections) {
    this.corrections = corrections;
    this.table = table;
    this.draft = draft;
    this.report = report;
    this.flags = flags;
    this.headings = new PlainHeadings(table, period);
    this.hasCodes = table.names().stream().anyMatch(ColumnNames::isDistinctCode);
    this.hasOwnKeys =
        (table.indexOfKey(List.of("network")) >= 0
                && table.indexOfKey(List.of("station")) >= 0
                && table.indexOfKey(List.of("time")) >= 0)
            || table.hasAll("STN", "MNET");
    this.isOwnTable = OwnNames.isWholeTable(table.headings().stream().map(Heading::name).toList());
    this.hasNaN = isOwnTable && table.rows().stream().anyMatch(row -> row.cells().contains("NaN"));
    this.isOwn =
        hasOwnKeys
            && (hasCodes
                || table.width() == 3
                || table.names().contains("GUST")
                || table.names().stream().anyMatch(name -> ColumnNames.label(name).isPresent()));
  }

  /**
   * Sets what the rows cover; before any guess.
   *
   * @param isCertain false while the answer to a question about the times may change it
   */
  void cover(RowPeriod covered, boolean isCertain) {
    isPeriodCertain = isCertain;
    period = covered;
    headings = new PlainHeadings(table, covered);
  }

  /** The meaning of each remaining column, by position. */
  Map<Integer, ColumnGuess> guesses(Set<Integer> used) {
    Map<Integer, ColumnGuess> guesses = new TreeMap<>();
    Set<String> names = new HashSet<>();
    List<Integer> inexact = new ArrayList<>();
    List<Integer> corrected = new ArrayList<>();
    var sensors = new SensorNumbers();
    // By name, so that the sensor numbers do not depend on the order of the columns.
    for (int index :
        IntStream.range(0, table.width())
            .boxed()
            .sorted(Comparator.comparing(table::name))
            .toList()) {
      if (used.contains(index)) {
        continue;
      }
      if (corrections.target(index) != null || corrections.isIgnored(index)) {
        guesses.put(index, guess(index, headings.heading(index)));
        corrected.add(index);
        continue;
      }
      if (isSkipped(index)) {
        report.skipped(index);
        continue;
      }
      ColumnGuess guess = guess(index, headings.heading(index));
      if (!names.add(table.name(index)) && guess.basis() == Basis.EXACT) {
        throw new FormatException("CSV heading names a column twice; name each once");
      }
      guesses.put(index, guess);
      if (guess.basis() == Basis.EXACT) {
        sensors.distinct(guess.column());
      } else {
        inexact.add(index);
      }
    }
    // Before the corrections, or answering some questions would withdraw the others.
    keepUnitlessApart(guesses);
    corrected.forEach(index -> correct(index, guesses));
    // A synonym does not take the first sensor from a heading of the vocabulary.
    inexact.sort(Comparator.comparing(synonyms::contains));
    for (int index : Stream.concat(corrected.stream(), inexact.stream()).toList()) {
      guesses.computeIfPresent(index, (any, guess) -> guess.with(sensors.distinct(guess.column())));
    }
    assignFlags(guesses, inexact);
    Map<Integer, String> doubts = isOwn || isOwnTable ? Map.of() : ColumnDoubts.of(table, guesses);
    guesses.forEach(
        (index, guess) ->
            draftColumn(index, guess, confirmed.contains(index) ? null : doubts.get(index)));
    if (corrections.hasTargets()) {
      return guesses;
    }
    if (guesses.values().stream().noneMatch(PlainColumns::hasMeaning) && !hasOwnKeys) {
      draft.open(
          "no heading names a known variable",
          "Name the variable and unit of each column above, as in:",
          "# air_temperature[Cel] = COLUMN");
    } else if (!hasOwnKeys
        && guesses.values().stream().allMatch(guess -> guess.basis() == Basis.NONE)) {
      warnings.add(
          "no heading names a known variable, so all columns were stored under their own names: use --mapping to name their variables");
    }
    return guesses;
  }

  private void correct(int index, Map<Integer, ColumnGuess> guesses) {
    unitless.remove(index);
    formerColumns.remove(index);
    Column target = corrections.target(index);
    if (target == null) {
      guesses.remove(index);
      report.skipped(index);
    } else {
      ColumnGuess detected = Objects.requireNonNull(guesses.get(index));
      ColumnGuess stated = inPeriod(new ColumnGuess(target, Basis.NAME));
      // The basis decides how cells are read, which a repetition must not change.
      if (detected.column().equals(stated.column().withSensor(detected.column().sensor()))) {
        confirmed.add(index);
        stated = detected.with(stated.column());
      }
      guesses.put(index, stated);
    }
  }

  /** A target as a form shows it: without a period that an answer may still change. */
  Column shown(Column column) {
    return isPeriodCertain ? column : period.removed(column);
  }

  boolean holdsNumbers(int index, Map<Integer, ColumnGuess> guesses) {
    ColumnGuess guess = Objects.requireNonNull(guesses.get(index));
    return guess.basis() == Basis.NONE
        ? !isText(index, guess.column())
        : guess.column().kind() != ValueKind.TEXT;
  }

  private static boolean hasMeaning(ColumnGuess guess) {
    return guess.basis() != Basis.NONE || !guess.column().unit().isEmpty();
  }

  /**
   * Stores the variables without a unit under their own names, if they are fewer than those with
   * one. Empty columns and synonyms do not count against the table.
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
    long unclear = open.stream().filter(i -> !synonyms.contains(i) && !isEmpty(i)).count();
    boolean isAllOpen =
        !hasOwnKeys
            && guesses.values().stream().allMatch(guess -> guess.lacksUnit() || !hasMeaning(guess));
    if ((unclear > 0 && unclear >= clear) || isAllOpen) {
      return;
    }
    for (int index : open) {
      unitless.add(index);
      guesses.put(index, inPeriod(ColumnGuess.unknown(headings.heading(index))));
    }
  }

  private boolean isEmpty(int index) {
    return !table.rows().isEmpty()
        && CellKinds.content(table.values(index)) == CellKinds.Content.UNKNOWN;
  }

  /** Makes a column such as {@code temp_qc} the flags of the one that its heading names. */
  private void assignFlags(Map<Integer, ColumnGuess> guesses, List<Integer> inexact) {
    Map<Integer, List<String>> stems = new LinkedHashMap<>();
    inexact.stream()
        .sorted(Comparator.comparing(index -> !table.heading(index).key().endsWith("qc")))
        .forEach(index -> stems.put(index, FlagHeadings.flagged(table.heading(index))));
    stems.values().removeIf(List::isEmpty);
    Set<Column> taken = new HashSet<>();
    guesses.values().forEach(guess -> taken.add(guess.column()));
    for (int index : stems.keySet()) {
      guesses.computeIfPresent(
          index, (any, guess) -> guess.with(FlagFields.aligned(guess.column(), taken)));
      taken.add(Objects.requireNonNull(guesses.get(index)).column());
    }
    stems.forEach(
        (index, stem) -> {
          List<Integer> flagged = startingWith(stem, guesses, stems.keySet());
          if (flagged.size() == 1) {
            ColumnGuess values = Objects.requireNonNull(guesses.get(flagged.get(0)));
            Column column = VariableDictionary.flags(values.column());
            // Beside an own column such as signal, signal_quality is a measurement.
            boolean isMeasured =
                values.basis() == Basis.NONE && table.heading(index).key().endsWith("quality");
            if (!isMeasured && taken.add(column)) {
              guesses.put(index, new ColumnGuess(column, Basis.NAME));
              flags.markForeign(index);
            }
          }
        });
  }

  /** The columns of numbers whose headings are some words, or else are those and a unit. */
  private List<Integer> startingWith(
      List<String> stem, Map<Integer, ColumnGuess> guesses, Set<Integer> except) {
    var exact = new ArrayList<Integer>();
    var longer = new ArrayList<Integer>();
    guesses.forEach(
        (index, guess) -> {
          List<String> words = table.heading(index).words();
          if (except.contains(index)
              || Collections.indexOfSubList(words, stem) != 0
              || guess.column().kind() == ValueKind.TEXT
              || (guess.basis() == Basis.NONE
                  && CellKinds.content(table.values(index)) == CellKinds.Content.TEXT)) {
            return;
          }
          String rest = String.join("", words.subList(stem.size(), words.size()));
          if (rest.isEmpty()) {
            exact.add(index);
          } else if (UnitNames.code(rest, guess.column().unit()).isPresent()) {
            longer.add(index);
          }
        });
    return exact.isEmpty() ? longer : exact;
  }

  boolean isSkipped(int index) {
    String name = table.name(index);
    return corrections.isIgnored(index)
        || name.isEmpty()
        || name.equals("#")
        || name.startsWith("Unnamed: ")
        || (hasOwnKeys && OwnNames.NOT_STORED.contains(name.replace("[]!text", "")))
        || (name.startsWith(VariableDictionary.CLOUD_BASE_ALIAS)
            && table
                .names()
                .contains(
                    name.replace(
                        VariableDictionary.CLOUD_BASE_ALIAS, VariableDictionary.CLOUD_BASE)));
  }

  /** The column of a name in Mesohub's HTTP table, or of declared text; null for another. */
  private @Nullable Column statedColumn(int index, Heading heading) {
    boolean isDeclaredText = hasOwnKeys && heading.unit().equals(OwnNames.TEXT);
    if (isOwn || !(isOwnTable || isDeclaredText) || heading.name().contains(" ")) {
      return null;
    }
    List<String> cells = table.values(index);
    CellKinds.Content content = CellKinds.content(cells);
    // As CSV, such a table writes every number with a point, or as NaN.
    boolean isText =
        heading.unit().isEmpty()
            && (content == CellKinds.Content.TEXT
                || (hasNaN
                    && cells.stream().noneMatch(cell -> cell.matches("NaN|-?[0-9]+[.,][0-9]+"))));
    if (!isText
        && content == CellKinds.Content.UNKNOWN
        && heading.unit().isEmpty()
        && OwnNames.variable(heading.name()).isEmpty()) {
      return null;
    }
    Column column =
        isText || isDeclaredText
            ? OwnNames.column(heading.name(), "", ValueKind.TEXT)
            : OwnNames.column(heading.name(), heading.unit(), ValueKind.DECIMAL);
    return column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT) ? null : column;
  }

  ColumnGuess guess(int index, Heading heading) {
    return inPeriod(byHeadingAndCells(index, heading));
  }

  /** The meaning of a name in a long table. */
  ColumnGuess guess(Heading name) {
    ColumnGuess alone = ColumnGuess.of(name, false, ColumnNames.isDistinctCode(name.text()));
    ColumnGuess guess = headings.inContext(name, alone);
    ColumnGuess detected =
        inPeriod(guess.lacksUnit() && alone.basis() == Basis.NONE ? alone : guess);
    // A row's own unit goes before the mapping's.
    return name.unit().isEmpty() || detected.lacksUnit()
        ? corrected(name.text(), detected)
        : detected;
  }

  /** The mapping's meaning of a variable of a long or wide table, or else the detected one. */
  ColumnGuess corrected(String reference, ColumnGuess detected) {
    Column target = corrections.target(reference);
    return target == null ? detected : inPeriod(new ColumnGuess(target, Basis.NAME));
  }

  private ColumnGuess inPeriod(ColumnGuess guess) {
    return guess.with(period.applied(guess.column()));
  }

  private ColumnGuess byHeadingAndCells(int index, Heading heading) {
    Column stated = statedColumn(index, heading);
    if (stated != null) {
      return new ColumnGuess(stated, Basis.EXACT);
    }
    ColumnGuess guess = ColumnGuess.of(heading, isOwn, hasCodes);
    if (guess.basis() == Basis.NONE && hasOwnKeys && !isOwn) {
      return guess.with(ColumnNames.withIntervalOfName(guess.column()));
    }
    Column alone = guess.column();
    boolean isUnknown = guess.basis() == Basis.NONE;
    guess = isOwn ? guess : headings.inContext(heading, guess);
    if (isUnknown && guess.basis() == Basis.NAME) {
      synonyms.add(index);
    }
    if (guess.basis() == Basis.NAME && !alone.variable().equals(guess.column().variable())) {
      formerColumns.put(index, alone);
    }
    if (guess.basis() != Basis.NAME) {
      return guess;
    }
    List<String> values = table.values(index);
    if (guess.lacksUnit()) {
      String unit = unitInCells(guess.column(), values);
      if (unit != null) {
        return guess.with(guess.column().withUnit(unit));
      }
      // "Wind" with N and SW, or "Rain" with yes and no, is not the number that its name suggests.
      boolean isText =
          CellKinds.content(values) == CellKinds.Content.TEXT
              && values.stream().noneMatch(cell -> cell.matches(".*[0-9].*"));
      return isText ? ColumnGuess.unknown(heading) : guess;
    }
    if (heading.unit().isEmpty() && isDefinedOtherwise(guess.column(), heading)) {
      return ColumnGuess.unknown(heading);
    }
    boolean mayBeFraction =
        guess.column().variable().startsWith("relative_humidity")
            && heading.unit().isEmpty()
            && !heading.key().matches(".*(%|pct|percent)")
            && values.stream().anyMatch(cell -> cell.matches("0?[.,][0-9]*[1-9][0-9]*"))
            && values.stream()
                .noneMatch(cell -> cell.matches("([2-9]|[1-9][0-9]{1,2})([.,][0-9]*)?"));
    return mayBeFraction
        ? guess.with(guess.column().withUnit(HeadingVocabulary.UNKNOWN_UNIT))
        : guess;
  }

  /** Whether a legend above the table gives RH another meaning, as that of KNMI does: rain. */
  private boolean isDefinedOtherwise(Column column, Heading heading) {
    if (!column.variable().equals("relative_humidity")) {
      return false;
    }
    Pattern entry = Pattern.compile("[#\\s]*+" + Pattern.quote(heading.name()) + "\\s*+[:=]");
    return table.preamble().stream()
        .map(TableRow::text)
        .anyMatch(line -> entry.matcher(line).lookingAt() && !HUMIDITY.matcher(line).find());
  }

  /** The unit that follows the numbers themselves, as in {@code 65.3 °F}; null for none. */
  private static @Nullable String unitInCells(Column column, List<String> values) {
    String like = VariableDictionary.variable(column.variable()).map(Variable::unit).orElse("");
    List<String> units =
        values.stream()
            .filter(cell -> !cell.isEmpty() && !CellKinds.isMissingWord(cell))
            .map(
                cell ->
                    UnitNames.code(cell.replaceFirst("^[-+−]?[0-9.,]+\\h*", ""), like).orElse(""))
            .distinct()
            .toList();
    return units.size() == 1 && !units.get(0).isEmpty() ? units.get(0) : null;
  }

  private void draftColumn(int index, ColumnGuess guess, @Nullable String doubt) {
    String reference = draft.reference(index);
    Column column = guess.column();
    int seconds = period.removed(column).intervalSeconds();
    String undecided = "?[?]" + (seconds == 0 ? "" : "/" + seconds + "s") + " = " + reference;
    ColumnUses.Use use = draft.uses.of(index);
    use.target = shown(column);
    if (unitless.contains(index)) {
      use.doubt = "it has no unit, so it is not stored as a known variable";
    }
    if (doubt != null) {
      use.doubt = doubt;
      warnings.add(ColumnDoubts.warning(table.name(index), column, doubt));
      draft.undecided(
          "Perhaps " + ColumnNames.describe(column) + ", but " + doubt + ".", undecided);
    } else if (guess.lacksUnit() && PlainHeadings.isAnyPressure(table.heading(index), column)) {
      use.doubt = "it may be the pressure at the station or at sea level";
      draft.open(
          "'" + table.name(index) + "' has no unit",
          "surface_air_pressure or air_pressure_at_mean_sea_level, in Pa, hPa, kPa or inHg.",
          undecided);
    } else if (corrections.target(index) == null && needsDetection(guess)) {
      draft.known("# " + ColumnNames.describe(column) + " = " + reference);
    } else if (guess.basis() == Basis.NONE && !unitless.contains(index) && isText(index, column)) {
      use.target = ownColumn(column, ValueKind.TEXT);
      boolean isUnknown = CellKinds.content(table.values(index)) == CellKinds.Content.UNKNOWN;
      // The kind of a column that begins empty is decided by its first value.
      draft.known(
          ColumnNames.describe(isUnknown ? period.removed(column) : use.target)
              + " = "
              + reference);
    } else {
      draftColumn(guess, reference, table.name(index));
    }
    BigDecimal factor = factor(index, isScaled(index, guess));
    if (factor != null) {
      draft.known("scale " + reference + " : " + factor);
    }
  }

  /** Detected flags follow their values, and no line can keep an alias as a name of its own. */
  private static boolean needsDetection(ColumnGuess guess) {
    return FlagFields.holdsFlags(guess.column())
        || (guess.basis() == Basis.NONE && ColumnGuess.isAlias(guess.column()));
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

  private boolean isScaled(int index, ColumnGuess guess) {
    return guess.basis() == Basis.NAME && PlainHeadings.isScaled(table.heading(index));
  }

  /** The mapping's factor, or else the heading's; null for none. */
  private @Nullable BigDecimal factor(int index, boolean isScaled) {
    BigDecimal stated = corrections.scale(index);
    return stated == null && isScaled ? PlainHeadings.factor(table.heading(index)) : stated;
  }

  /** A column under its own name, once its kind is known. Text does not cover the rows' period. */
  private Column ownColumn(Column column, ValueKind kind) {
    boolean isTimeless =
        kind == ValueKind.TEXT && period != RowPeriod.INSTANT && !FlagFields.holdsFlags(column);
    return ColumnGuess.ofKind(isTimeless ? column.withInterval(0) : column, kind);
  }

  void draftColumn(ColumnGuess guess, String reference, String name) {
    String line = ColumnNames.describe(period.removed(guess.column())) + " = " + reference;
    if (guess.lacksUnit()) {
      String unit =
          VariableDictionary.variable(guess.column().variable()).map(Variable::unit).orElse("");
      draft.open(
          "'" + name + "' has no unit",
          "The unit: "
              + (unit.equals("%")
                  ? "%, or 1 for a fraction"
                  : String.join(", ", UnitNames.usual(unit)))
              + ".",
          line);
    } else {
      draft.known(line);
    }
  }

  List<FieldReader> fields(Map<Integer, ColumnGuess> guesses) {
    warnings.forEach(table.context().sink()::warn);
    List<FieldReader> fields = new ArrayList<>();
    var derived = new AliasColumns(hasOwnKeys && !isOwn ? guesses : Map.of());
    guesses.forEach(
        (index, guess) ->
            fields.add(derived.withoutCopies(index, guess.column(), field(index, guess))));
    return fields;
  }

  private FieldReader field(int index, ColumnGuess guess) {
    Column column = guess.column();
    if (guess.basis() == Basis.NONE) {
      return Fields.inferred(
          table,
          index,
          kind -> {
            Column own = ownColumn(column, kind);
            report.column(index, own);
            if (unitless.contains(index)) {
              table.warn(
                  "column '%s' has no unit, and was stored as %s rather than as a known variable: add the unit to its heading, or use --mapping"
                      .formatted(table.name(index), ColumnNames.describe(own)));
            }
            return knownField(index, own, false, false);
          });
    }
    boolean verbatim = (isOwn || isOwnTable) && guess.basis() == Basis.EXACT;
    if (!verbatim) {
      report.column(index, column);
    }
    Column former = formerColumns.get(index);
    // A summary has also moved in time, which only a replacing put can follow.
    if (former != null && period == RowPeriod.INSTANT) {
      table.context().sink().moved(former, column);
    }
    return knownField(index, column, verbatim, isScaled(index, guess));
  }

  private FieldReader knownField(int index, Column column, boolean verbatim, boolean isScaled) {
    if (column.kind() == ValueKind.TEXT) {
      TextField texts = TextField.of(table, index, column);
      boolean mayBeExported = verbatim || (hasOwnKeys && !isOwn);
      if (mayBeExported) {
        texts.verbatim();
      }
      return FlagFields.holdsFlags(column) ? flags.field(index, texts, mayBeExported) : texts;
    }
    NumberField numbers = NumberField.of(table, index, column);
    if (hasOwnKeys && !isOwn) {
      numbers.missingAsAbsent();
    }
    List<String> missing = corrections.missing(index);
    if (missing != null) {
      numbers.missing(missing);
    }
    BigDecimal factor = factor(index, isScaled);
    if (factor != null) {
      numbers.scale(factor);
    }
    if (missing != null || factor != null) {
      return numbers;
    }
    if (verbatim) {
      return numbers.verbatim();
    }
    return isOwn || isOwnTable ? numbers : SuspectCodes.around(table, index, column, numbers);
  }
}
