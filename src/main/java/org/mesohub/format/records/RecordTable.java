package org.mesohub.format.records;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.InputTable;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.Variable;

/**
 * Makes a table of JSON records. Its columns are the keys of the first records; a key that appears
 * later begins a wider table.
 */
final class RecordTable {
  private static final int SAMPLE_WEIGHT = 4 << 20;

  private static final String NO_UNITS =
      "ERDDAP's JSON lines state no units: request .json, .csvp or .nccsv instead";

  private final ReaderOptions options;
  private final RowSink sink;

  /** By name, whether all its values so far were strings or null. */
  private final Map<String, Boolean> columns = new LinkedHashMap<>();

  private final Set<String> filled = new HashSet<>();
  private final List<JsonRecord> sample = new ArrayList<>();
  private long sampleWeight;
  private Map<String, String> units = Map.of();
  private List<String> names = List.of();
  private @Nullable NamedColumns feed;
  private Function<List<String>, @Nullable Profile> profile = names -> null;
  private String advice = "";
  private boolean lacksUnits;
  private boolean isStationList;

  RecordTable(ReaderOptions options, RowSink sink) {
    this.options = options;
    this.sink = sink;
  }

  /** Sets the units that the input declares, by column; before the first record. */
  void units(Map<String, String> declared) {
    units = declared;
  }

  /** Sets the profile of the records' producer, by their columns; before the first record. */
  void profile(Function<List<String>, @Nullable Profile> ofProducer) {
    profile = ofProducer;
  }

  /** Adds advice to the notes, and to a refusal. */
  void advise(String text) {
    advice = text;
    sink.note(text);
  }

  void add(JsonRecord row) {
    if (feed != null && !fits(row)) {
      finish();
    }
    if (feed != null) {
      write(feed, row);
      return;
    }
    row.values.forEach((name, value) -> {
      columns.merge(name, value.isString() || value.isNull(), Boolean::logicalAnd);
      if (!value.isNull()) {
        filled.add(name);
      }
    });
    BatchFiller.checkColumns(columns.size() - OwnNames.KEYS.size());
    sample.add(row);
    sampleWeight += row.weight;
    if (sampleWeight >= SAMPLE_WEIGHT) {
      open();
    }
  }

  /** Not if the record has a new key, or shows that a column without values so far has texts. */
  private boolean fits(JsonRecord row) {
    for (Map.Entry<String, JsonRecord.Value> member : row.values.entrySet()) {
      String name = member.getKey();
      if (!columns.containsKey(name)
          || (!units.isEmpty() && member.getValue().isString() && !filled.contains(name))) {
        return false;
      }
    }
    return true;
  }

  private void open() {
    names = columns.keySet().stream().filter(name -> !isWithheld(name)).toList();
    if (names.size() < columns.size()) {
      sink.note("passwords, keys and tokens are not stored");
    }
    boolean isOwnTable = units.isEmpty() && OwnNames.isWholeTable(names);
    if (isOwnTable && options.hints().mapping().isEmpty()) {
      units = tableUnits();
    }
    lacksUnits =
        units.isEmpty()
            && names.containsAll(List.of("station", "time"))
            && options.hints().mapping().isEmpty();
    List<NamedColumns.Source> sources =
        names.stream()
            .map(name ->
                new NamedColumns.Source(
                    name, units.getOrDefault(name, ""), !units.isEmpty() && isText(name)))
            .toList();
    var opened =
        new NamedColumns(
            "JSON", sources, sample.get(0).line, true, profile.apply(names), options, sink);
    feed = opened;
    sample.forEach(row -> write(opened, row));
    sample.clear();
    sampleWeight = 0;
  }

  /** Whether a key is a credential that no mapping may refer to, by name or position. */
  private boolean isWithheld(String name) {
    String mapping = options.hints().mapping().toLowerCase(Locale.ROOT);
    return SenderNames.isSecret(name)
        && options.profiles().selectedProfile() == null
        && !mapping.contains(name.toLowerCase(Locale.ROOT))
        && !mapping.contains("$");
  }

  private boolean isText(String name) {
    return filled.contains(name) && columns.getOrDefault(name, false);
  }

  /** Mesohub's HTTP tables show each variable of the dictionary in the dictionary's unit. */
  private Map<String, String> tableUnits() {
    Map<String, String> known = new HashMap<>();
    List<String> unknown = new ArrayList<>();
    for (String name : names) {
      Optional<Variable> variable = OwnNames.variable(name);
      if (variable.isPresent()) {
        known.put(name, variable.get().unit());
      } else if (!OwnNames.KEYS.contains(name) && !isText(name)) {
        unknown.add(name);
      }
    }
    sink.note("the rows are a table of Mesohub, and were read in the units of such tables");
    if (!unknown.isEmpty()) {
      sink.warn(
          "%s, or %s are stored without a unit"
              .formatted(NO_UNITS, FieldText.quote(String.join(", ", unknown))));
    }
    return known;
  }

  private void write(NamedColumns to, JsonRecord row) {
    try {
      to.row(names.stream().map(row::cell).toList(), row.line);
    } catch (FormatException e) {
      throw explained(e);
    }
  }

  /** Delivers the records so far. */
  void finish() {
    if (!sample.isEmpty()) {
      open();
    }
    NamedColumns last = feed;
    feed = null;
    if (last == null) {
      return;
    }
    try {
      last.finish();
    } catch (FormatException e) {
      throw explained(e);
    }
    isStationList = last.isStationList();
  }

  private FormatException explained(FormatException refusal) {
    String message = String.valueOf(refusal.getMessage());
    InputTable table = refusal.table();
    boolean hasTableNames =
        lacksUnits && table != null && table.columns().stream().anyMatch(RecordTable::lacksOwnUnit);
    String hint = hasTableNames ? NO_UNITS + ", if the file is one of them" : advice;
    return hint.isEmpty() ? refusal : new FormatException(hint + "; " + message, 0, refusal);
  }

  /** Whether a column is named as in Mesohub's tables, and its unit must be asked for. */
  private static boolean lacksOwnUnit(InputTable.Source column) {
    Column target = column.target();
    return OwnNames.variable(column.heading()).isPresent()
        && target != null
        && target.unit().equals(HeadingVocabulary.UNKNOWN_UNIT);
  }

  boolean isStationList() {
    return isStationList;
  }
}
