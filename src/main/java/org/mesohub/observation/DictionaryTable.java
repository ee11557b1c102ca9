package org.mesohub.observation;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;

/** The dictionary's table, read once from the resource. */
final class DictionaryTable {
  /** File order of MesoWest's value columns. */
  private static final List<String> MESOWEST_ORDER =
      List.of(
          "SLAT", "SLON", "SELV", "TMPF", "SKNT", "DRCT", "GUST", "PMSL", "ALTI", "DWPF", "RELH",
          "WTHR", "P24I");

  private static final String MESOWEST = "mesowest";
  private static final List<String> SOURCES =
      List.of(MESOWEST, "synoptic", "madis", "oklahoma", "iem", "mesowest-dat");
  private static final int FIRST_SOURCE_FIELD = 6;

  /** The variables whose upper limit depends on the interval: from seconds to their unit. */
  private static final Map<String, LongToDoubleFunction> AMOUNT_MAX =
      Map.of(
          PlainNames.PRECIPITATION,
          ValueRange::precipitationMax,
          "thickness_of_snowfall_amount",
          ValueRange::snowfallMax,
          PlainNames.RADIATION_TOTAL,
          ValueRange::radiationMax,
          PlainNames.SUNSHINE,
          ValueRange::sunshineMax);

  final Map<String, Variable> variables = new LinkedHashMap<>();
  final Map<Column, String> mesowestLabels = new HashMap<>();
  final Map<String, Column> mesowestColumns = new HashMap<>();
  final List<Column> mesowest;
  private final Map<String, Map<String, Named>> bySource = new LinkedHashMap<>();
  private final Map<String, Named> byLowerCase = new HashMap<>();
  private final Map<String, ValueRange> ranges = new HashMap<>();
  private final Map<String, String[]> systemUnits = new HashMap<>();
  final Map<String, String> usualLevels = new HashMap<>();
  final Map<String, String> everydayLabels = new LinkedHashMap<>();

  private DictionaryTable(List<String> lines) {
    bySource.put(MESOWEST, new LinkedHashMap<>());
    bySource.put(VariableDictionary.SOURCE_DICTIONARY, new LinkedHashMap<>());
    SOURCES.forEach(source -> bySource.putIfAbsent(source, new LinkedHashMap<>()));
    for (String line : lines) {
      if (!line.isBlank() && !line.startsWith("#")) {
        add(line.split("\t", -1));
      }
    }
    for (Map<String, Named> names : bySource.values()) {
      names.forEach((name, named) -> byLowerCase.putIfAbsent(name.toLowerCase(Locale.ROOT), named));
    }
    names(MESOWEST)
        .forEach((name, named) -> {
          mesowestLabels.put(named.column(), name);
          mesowestColumns.put(name, named.column());
        });
    mesowest =
        MESOWEST_ORDER.stream()
            .map(name -> Objects.requireNonNull(mesowestColumns.get(name)))
            .toList();
  }

  static DictionaryTable load() {
    return new DictionaryTable(
        Resources.text(DictionaryTable.class, "variables.tsv").lines().toList());
  }

  /** The variable with an id; flags of a variable are one themselves. */
  Optional<Variable> variable(String id) {
    Variable known = variables.get(id);
    String flagged = known == null ? PlainNames.flagged(id) : null;
    return flagged != null && variables.containsKey(flagged)
        ? Optional.of(new Variable(id, null, "", ValueKind.TEXT))
        : Optional.ofNullable(known);
  }

  Optional<Named> named(String name) {
    if (name.endsWith(VariableDictionary.FLAGS)) {
      return variable(name)
          .map(flags -> new Named(flags, Column.text(name), VariableDictionary.SOURCE_DICTIONARY));
    }
    for (Map<String, Named> names : bySource.values()) {
      Named found = names.get(name);
      if (found != null) {
        return Optional.of(found);
      }
    }
    return Optional.ofNullable(byLowerCase.get(name.toLowerCase(Locale.ROOT)));
  }

  Optional<Named> namedBy(String source, String name) {
    return Optional.ofNullable(bySource.getOrDefault(source, Map.of()).get(name));
  }

  /** What is possible of a variable, in the unit and over the interval of a column. */
  Optional<ValueRange> range(Column column) {
    if (column.variable().equals("integral_wrt_time_of_" + PlainNames.DIFFUSE_RADIATION)) {
      return range(column.withVariable(PlainNames.RADIATION_TOTAL));
    }
    ValueRange usual = ranges.get(column.variable());
    Variable variable = variables.get(column.variable());
    if (usual == null || variable == null || !Units.convertible(variable.unit(), column.unit())) {
      return Optional.empty();
    }
    Units.Conversion conversion = Units.conversion(variable.unit(), column.unit());
    LongToDoubleFunction amountMax = AMOUNT_MAX.get(column.variable());
    double max =
        amountMax == null || column.intervalSeconds() == 0
            ? usual.max()
            : amountMax.applyAsDouble(column.intervalSeconds());
    return Optional.of(new ValueRange(conversion.apply(usual.min()), conversion.apply(max)));
  }

  String unit(Variable variable, UnitSystem system) {
    String @Nullable [] units = systemUnits.get(variable.id());
    return units == null ? variable.unit() : units[system.ordinal()];
  }

  private void add(String[] fields) {
    everydayLabels.put(fields[0], fields[fields.length - 1]);
    if (fields.length == 2) {
      return;
    }
    String unit = text(fields[2]);
    var variable =
        new Variable(
            fields[0],
            fields[1].equals("-") ? null : fields[1],
            unit,
            ValueKind.valueOf(fields[3]));
    variables.put(variable.id(), variable);
    systemUnits.put(variable.id(), new String[] {unit, text(fields[4]), text(fields[5])});
    String range = fields[FIRST_SOURCE_FIELD + SOURCES.size()];
    int colon = range.indexOf(':');
    if (colon > 0) {
      ranges.put(
          variable.id(),
          new ValueRange(
              Double.parseDouble(range.substring(0, colon)),
              Double.parseDouble(range.substring(colon + 1))));
    }
    usualLevels.put(variable.id(), text(fields[FIRST_SOURCE_FIELD + SOURCES.size() + 1]));
    var implied = new Column(variable.id(), "", 0, 0, unit, variable.kind());
    names(VariableDictionary.SOURCE_DICTIONARY)
        .put(variable.id(), new Named(variable, implied, VariableDictionary.SOURCE_DICTIONARY));
    for (int i = 0; i < SOURCES.size(); i++) {
      String cell = fields[FIRST_SOURCE_FIELD + i];
      if (!cell.equals("-")) {
        for (String name : cell.split(";", -1)) {
          addName(variable, SOURCES.get(i), name);
        }
      }
    }
  }

  private void addName(Variable variable, String source, String text) {
    int equals = text.indexOf('=');
    String[] parts = text.substring(equals + 1).split(",", -1);
    var column =
        new Column(
            variable.id(),
            parts.length > 2 ? parts[2] : "",
            parts.length > 3 ? Integer.parseInt(parts[3]) : 0,
            parts.length > 1 ? Integer.parseInt(parts[1]) : 0,
            text(parts[0]),
            variable.kind());
    names(source).put(text.substring(0, equals), new Named(variable, column, source));
  }

  Map<String, Named> names(String source) {
    return bySource.getOrDefault(source, Collections.emptyMap());
  }

  private static String text(String cell) {
    return cell.equals("-") ? "" : cell;
  }
}
