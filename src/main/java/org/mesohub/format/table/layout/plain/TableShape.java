package org.mesohub.format.table.layout.plain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.Meaning;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.StationColumn;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.layout.mapped.References;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.PutCode;

/**
 * Detects whether a plain table has a column for each variable, for each station, or one for all
 * values.
 */
final class TableShape {
  /** Between the station and the variable in a table with one column per station. */
  private static final String STATION_SEPARATOR = " - ";

  static final Pattern NOT_A_STATION =
      Pattern.compile(
          "(?i)avg|average|mean|max|maximum|min|minimum|high|low|sum|std|(in|out)(door|side)?");

  private static final Pattern ID_WORD = Pattern.compile("[\\p{L}\\p{M}0-9]{3,}");

  private final Table table;
  private final MappingDraft draft;
  private final MappingOverrides corrections;
  private final TableKeys keys;

  /** By column, the pattern of the mapping whose * stands for its station. */
  private final Map<Integer, String> patterns = new HashMap<>();

  TableShape(MappingDraft draft) {
    this.table = draft.found.table;
    this.draft = draft;
    this.corrections = draft.corrections;
    this.keys = new TableKeys(draft);
  }

  /** Writes the keys and the variables to the draft. */
  void detect() {
    int value = corrections.column(Role.VALUE, table.indexOfKey(KeyHeadings.list("value")));
    int variable =
        value < 0
            ? -1
            : corrections.column(Role.VARIABLE, table.indexOfKey(KeyHeadings.list("variable")));
    int unit = table.indexOfKey(KeyHeadings.list("unit"));
    if (variable < 0 && !draft.found.export.hasKeys()) {
      value = value < 0 ? table.indexOfKey(KeyHeadings.list("value-likely")) : value;
      unit = unit < 0 ? table.indexOfKey(KeyHeadings.list("unit-likely")) : unit;
      variable = proposeLong(value, unit);
    }
    if (variable >= 0) {
      keys.used.addAll(List.of(variable, value));
    }
    Map<String, List<Integer>> stationColumns = variable < 0 ? stationColumns() : Map.of();
    if (stationColumns.isEmpty()
        && List.of("*").equals(corrections.mapping.roles().get(Role.STATION))) {
      stationColumns = mappedStationColumns();
      checkAdded(stationColumns);
    } else if (stationColumns.isEmpty()
        && variable < 0
        && keys.lacksStation()
        && !stationPatterns().isEmpty()) {
      stationColumns = mappedStationColumns();
      String line = "station = *";
      draft.require(
          Question.ofColumn(
              "",
              PutCode.HEADINGS_NAME_STATIONS.of(stationColumns.keySet().iterator().next()),
              line,
              List.of(new Question.Choice(line, "a column for each station"))));
    }
    KeyField station = stationColumns.isEmpty() ? keys.station() : null;
    TimeField time = keys.time();
    var columns =
        new PlainColumns(
            draft, keys.period(time, variable), time == null || time.questions().isEmpty());
    if (station == null) {
      draft.offer("station = *");
      table.note("the headings name the stations: " + String.join(", ", stationColumns.keySet()));
      stationColumns.forEach((id, indexes) ->
          columns.detectStation(
              id, indexes, this::variablePart, patterns.isEmpty() ? "*" + STATION_SEPARATOR : ""));
    } else if (variable >= 0) {
      unit = corrections.column(Role.UNIT, unit);
      draft.role("variable", variable);
      draft.role("value", value);
      if (unit >= 0) {
        draft.role("unit", unit);
      }
      new LongNames(draft, columns).detect(variable, value, unit);
    } else {
      IntStream.range(0, table.width())
          .filter(i -> !table.hasHeading() && keys.isOpen(i))
          .forEach(keys.used::add);
      columns.detect(keys.used);
      draft.checkSample(station, time);
    }
    if (station != null && time != null) {
      keys.checkRepeats(time, station, variable);
    }
    keys.checkMidnights();
  }

  /** Proposes a long table if a column may name what the values are, and returns it; else -1. */
  private int proposeLong(int value, int unit) {
    if (!keys.isOpen(value)
        || CellKinds.content(table.values(value)) != CellKinds.Content.NUMBERS
        || table.indexWhere(i -> keys.isOpen(i) && namesVariable(table.name(i))) >= 0) {
      return -1;
    }
    int variable =
        table.indexWhere(i ->
            i != unit
                && keys.holdsLabels(i)
                && !KeyHeadings.STATION.contains(table.heading(i).key())
                && table.values(i).stream().distinct().anyMatch(TableShape::namesVariable));
    variable = variable < 0 ? table.indexOfKey(KeyHeadings.list("variable")) : variable;
    if (variable < 0 && table.headings().stream().allMatch(one -> one.unit().isEmpty())) {
      variable = table.indexOfKey(KeyHeadings.list("variable-likely"));
    }
    if (!keys.holdsLabels(variable)
        || !table.heading(value).unit().isEmpty()
        || (variable == StationColumn.of(table, keys::isOpen)
            && table.values(variable).stream().distinct().noneMatch(TableShape::namesVariable))) {
      return -1;
    }
    keys.confirm(
        value,
        "the table probably has one value in each row: '%s' names the variable of '%s'"
            .formatted(table.name(variable), table.name(value)),
        "variable = %s\nvalue = %s%s"
            .formatted(
                draft.reference(variable),
                draft.reference(value),
                unit < 0 ? "" : "\nunit = " + draft.reference(unit)));
    return variable;
  }

  static boolean namesVariable(String name) {
    Meaning meaning =
        ColumnMeanings.of(List.of(ColumnMeanings.Field.of(name, List.of())), RowPeriod.INSTANT)
            .get(0);
    // Positions and texts take no period.
    return meaning.certainty() != Meaning.Certainty.OWN
        && RowPeriod.DAY.applied(meaning.column()).intervalSeconds() > 0;
  }

  /** Patterns such as T_*, if the headings repeat their variables with several unknown names. */
  private Set<String> stationPatterns() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (int i = 0; i < table.width(); i++) {
      if (keys.used.contains(i) || PlainColumns.isSkipped(draft, i)) {
        continue;
      }
      String name = table.name(i);
      List<MatchResult> id =
          ID_WORD
              .matcher(name)
              .results()
              .filter(word -> !KeyHeadings.describesValues(word.group()))
              .toList();
      if (id.isEmpty()) {
        return Set.of();
      }
      counts.merge(
          name.substring(0, id.get(0).start()) + "*" + name.substring(id.get(id.size() - 1).end()),
          1,
          Integer::sum);
    }
    return !counts.containsValue(1)
            && counts.keySet().stream().anyMatch(pattern -> namesVariable(pattern.replace("*", "")))
        ? counts.keySet()
        : Set.of();
  }

  private Map<String, List<Integer>> mappedStationColumns() {
    Map<String, List<Integer>> byStation = new LinkedHashMap<>();
    List<String> all = List.copyOf(corrections.mapping.values().keySet());
    Set<String> detected = stationPatterns();
    if (detected.containsAll(all)) {
      // T_max_* comes before T_*, which matches its columns too.
      all = detected.stream().sorted(Comparator.comparing(String::length).reversed()).toList();
    }
    for (String pattern : all) {
      int star = pattern.indexOf('*');
      for (int index : star < 0 ? List.<Integer>of() : References.findAll(table, pattern)) {
        String name = table.name(index);
        int end = name.length() - (pattern.length() - star - 1);
        if (end > star
            && !keys.used.contains(index)
            && !corrections.isIgnored(index)
            && patterns.putIfAbsent(index, pattern) == null) {
          byStation.computeIfAbsent(name.substring(star, end), id -> new ArrayList<>()).add(index);
        }
      }
    }
    if (byStation.isEmpty()) {
      throw new FormatException(
          "the mapping has 'station = *', but no line matches the stations' columns; nothing was stored: add one such as 'air_temperature[Cel] = T_*'");
    }
    return byStation;
  }

  /** A pattern of earlier files does not make a station of an added column such as Battery. */
  private void checkAdded(Map<String, List<Integer>> byStation) {
    Map<String, List<String>> byStem =
        byStation.keySet().stream()
            .collect(Collectors.groupingBy(id -> id.replaceAll("[0-9]", "")));
    byStation.forEach((id, indexes) -> {
      String pattern = Objects.requireNonNull(patterns.get(indexes.getFirst()));
      Column target = corrections.target(pattern);
      if (target != null
          && table.context().columns.settles(pattern, ColumnOrigin::isEarlier)
          && KeyHeadings.describesValues(id)
          && byStem.getOrDefault(id.replaceAll("[0-9]", ""), List.of()).stream()
              .allMatch(corrections.proposals::isNewStation)) {
        String column = draft.reference(indexes.getFirst());
        draft.require(
            Question.ofColumn(
                column,
                "'%s' is new, and may name a measurement instead of a station".formatted(column),
                "",
                List.of(
                    new Question.Choice("ignore : " + column, "leave it out"),
                    new Question.Choice(Target.line(target, pattern), "a further station"))));
      }
    });
  }

  /** The columns of each station, if all headings have the form "station - variable". */
  private Map<String, List<Integer>> stationColumns() {
    Map<String, List<Integer>> byStation = new LinkedHashMap<>();
    for (int i = 0; i < table.width(); i++) {
      if (keys.used.contains(i) || PlainColumns.isSkipped(draft, i)) {
        continue;
      }
      int cut = table.name(i).lastIndexOf(STATION_SEPARATOR);
      if (cut <= 0 || ColumnGuess.of(variablePart(i), false, false).basis() == Basis.NONE) {
        return Map.of();
      }
      byStation
          .computeIfAbsent(table.name(i).substring(0, cut).strip(), id -> new ArrayList<>())
          .add(i);
    }
    boolean areStations = byStation.keySet().stream().noneMatch(NOT_A_STATION.asMatchPredicate());
    return areStations && byStation.size() > 1 && table.context().settings().station().isEmpty()
        ? byStation
        : Map.of();
  }

  private Heading variablePart(int index) {
    if (patterns.containsKey(index)) {
      return Heading.of(patterns.get(index));
    }
    String name = table.name(index);
    return Heading.of(
        name.substring(name.lastIndexOf(STATION_SEPARATOR) + STATION_SEPARATOR.length()),
        table.unit(index));
  }
}
