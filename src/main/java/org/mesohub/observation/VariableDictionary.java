package org.mesohub.observation;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The variables this release knows, with the names that sources give them. Data: {@code
 * variables.tsv}. Thread-safe, immutable.
 */
public final class VariableDictionary {
  /** {@link Named#source()} of a name that is a dictionary id. */
  public static final String SOURCE_DICTIONARY = "dictionary";

  /** What the id of a variable's flags ends in: {@code air_temperature_qc}. */
  public static final String FLAGS = "_qc";

  /** The stored id of the cloud base; despite this name its values are heights above ground. */
  public static final String CLOUD_BASE = "cloud_base_altitude";

  /** The accurate name of {@link #CLOUD_BASE}, which queries accept too. */
  public static final String CLOUD_BASE_ALIAS = "cloud_base_height";

  private static final DictionaryTable TABLE = DictionaryTable.load();

  private static final Set<String> WORDS = Set.of("gust", "feel", "elevation", "snowdepth");

  private VariableDictionary() {}

  /** Whether a source's code is also an everyday word, which implies no unit by itself. */
  public static boolean isWord(String code) {
    return WORDS.contains(code.toLowerCase(Locale.ROOT));
  }

  /** All variables, in the order of the table. */
  public static Collection<Variable> variables() {
    return TABLE.variables.values();
  }

  /** By id, the names that people read; derived variables have one too. */
  public static Map<String, String> everydayLabels() {
    return Collections.unmodifiableMap(TABLE.everydayLabels);
  }

  /** The variable with a dictionary id; also of flags, which are not among {@link #variables}. */
  public static Optional<Variable> variable(String id) {
    return TABLE.variable(id);
  }

  /** What values of a column are possible, in its unit; empty where nobody can tell. */
  public static Optional<ValueRange> range(Column column) {
    return TABLE.range(column);
  }

  /**
   * Height above ground at which a variable is usually measured, as {@link Column#level} would tell
   * it: columns of that height tell none. Empty where there is no such height.
   */
  public static String usualLevel(String id) {
    return TABLE.usualLevels.getOrDefault(id, "");
  }

  /** The column that holds what its source says of the quality of a column's values. */
  public static Column flags(Column column) {
    return column.withVariable(column.variable() + FLAGS).withUnit("").withKind(ValueKind.TEXT);
  }

  /**
   * Resolves a source's short name ({@code TMPF}, {@code air_temp}) or a dictionary id. The exact
   * spelling goes first, then any case; among sources MesoWest goes first, then the dictionary's
   * ids, Synoptic, MADIS, Oklahoma, IEM, what only MesoWest's {@code .dat} has.
   */
  public static Optional<Named> named(String name) {
    if (name.equalsIgnoreCase(CLOUD_BASE_ALIAS)) {
      // Of no source, so that a file's own column of this name keeps its identity.
      return TABLE.named(CLOUD_BASE).map(id -> new Named(id.variable(), id.column(), "alias"));
    }
    return TABLE.named(name);
  }

  /**
   * {@link #named(String)} among the names of one source ({@code mesowest}, {@code madis}, ...),
   * exact spelling.
   */
  public static Optional<Named> named(String source, String name) {
    return TABLE.namedBy(source, name);
  }

  /** All names of one source, in the order of the table. */
  public static Map<String, Named> names(String source) {
    return TABLE.names(source);
  }

  /**
   * Short display name of a column: the MesoWest label when the column is MesoWest's ({@code
   * TMPF}), else a name made of its identity, {@code variable[unit]@level#sensor/intervals} with
   * the parts that say something: {@code air_temperature[K]}, {@code
   * soil_temperature[Cel]@-0.05#1/3600s}. Columns that do not hold decimals end in {@code !float32}
   * or {@code !text}. The columns of {@link Provenance} go by their bare names.
   */
  public static String label(Column column) {
    String mesowest = TABLE.mesowestLabels.get(column);
    if (mesowest != null) {
      return mesowest;
    }
    return Provenance.has(column) ? column.variable() : ColumnLabels.write(column);
  }

  /** The column that has a label; inverse of {@link #label(Column)} but for {@link Provenance}. */
  public static Optional<Column> byLabel(String label) {
    Column mesowest = TABLE.mesowestColumns.get(label);
    return mesowest != null ? Optional.of(mesowest) : ColumnLabels.read(label);
  }

  /** The 13 value columns of a MesoWest file in file order, without MNET (which is the network). */
  public static List<Column> mesowest() {
    return TABLE.mesowest;
  }

  /**
   * The unit a variable has in a unit system; its dictionary unit where the dictionary does not
   * know it, empty for codes.
   */
  public static String unit(Variable variable, UnitSystem system) {
    return TABLE.unit(variable, system);
  }
}
