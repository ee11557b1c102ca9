package org.mesohub.input.ingest.session;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.settings.AnswerLines;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.format.Answers;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.observation.Column;
import org.mesohub.proto.v1.RememberedAnswer;

/**
 * Chooses the records of puts that apply to a table. A station follows its records while it has
 * values of them. Another station takes only what a person has settled, and only if it is new or
 * already has the column, so that no running series changes.
 */
final class RecordChoice {
  private static final int DAY_SECONDS = 86_400;

  /** Of so many recorded columns, a station that has any values of a table has one. */
  private static final int PROBES_MAX = 8;

  final List<SensorRecord> sensors = new ArrayList<>();
  final Map<String, String> settings = new TreeMap<>();

  /** The records of other stations that it takes for a new one. */
  final List<SensorRecord> borrowed = new ArrayList<>();

  /** What other stations have settled, and is only proposed. */
  final List<SensorRecord> proposed = new ArrayList<>();

  /** Whether the stations follow their own records. */
  boolean isListed;

  /** Whether the settings are those of other stations. */
  boolean isOfOthers;

  /** Whether they have records, but have lost all values of them. */
  boolean isFresh;

  private final SensorRecords.TableKey key;
  private final List<String> stations;
  private final Answers answers;

  RecordChoice(SensorRecords.TableKey key, List<String> stations, Answers answers) {
    this.key = key;
    this.stations = stations;
    this.answers = answers;
  }

  boolean isStored(Column column) {
    return stations.stream().anyMatch(station -> answers.isStored(key.network(), station, column));
  }

  private boolean isInNetwork(Column column) {
    return answers.isStored(key.network(), column);
  }

  private static boolean hasValues(
      RecordedTable table, List<SensorRecord> recorded, Predicate<Column> isStored) {
    Stream<SensorRecord> set = table.made().stream().map(one -> one.change().sensor());
    return Stream.concat(
            recorded.stream()
                .sorted(Comparator.comparing(one -> !one.basis().decides()))
                .limit(PROBES_MAX),
            set)
        .map(SensorRecord::column)
        .anyMatch(column -> column != null && isStored.test(column));
  }

  void add(RecordedTable table) {
    boolean lists = table.lists(stations);
    isListed = lists && hasValues(table, table.history(stations), this::isStored);
    isFresh = lists && !isListed;
    Predicate<String> fits =
        text -> (isListed && table.hasHeadings(key.headings())) || !AnswerLines.isPositional(text);
    List<SensorRecord> settled =
        table.sensors(isListed ? stations : List.of()).stream()
            .filter(one ->
                one.basis().decides()
                    && (isListed || one.basis() != SensorRecord.Basis.DETECTED)
                    && (fits.test(one.heading())
                        || ColumnIdentity.of(one.heading(), table.answer().getHeadingsList())
                            .isPresent()))
            .toList();
    settings.putAll(table.settings(isListed ? stations : List.of()));
    settings.values().removeIf(fits.negate());
    if (isListed) {
      sensors.addAll(settled);
      return;
    }
    if (!table.isFull() || !hasValues(table, table.history(List.of()), this::isStored)) {
      settings.keySet().removeIf(subject -> subject.equals("zone") || subject.startsWith("#"));
      if (!settings.isEmpty()
          && !(isNew() && hasValues(table, table.history(List.of()), this::isInNetwork))) {
        settings.clear();
      }
    }
    isOfOthers = !settings.isEmpty();
    for (SensorRecord sensor : settled) {
      Column column = sensor.column();
      if (column != null && isInNetwork(column)) {
        boolean continues = isStored(column);
        (continues || isNew() ? sensors : proposed).add(sensor);
        if (!continues && isNew()) {
          borrowed.add(sensor);
        }
      } else if (column != null && !table.made().isEmpty()) {
        // Corrections have moved the column's values, but nothing says that they hold for this
        // station.
        proposed.add(sensor);
      }
    }
  }

  private boolean isNew() {
    return !isStored(Answers.ANY_COLUMN);
  }

  /** Continues the series that an answer for similar headings has begun. */
  void addAnswer(RememberedAnswer similar, @Nullable String zone) {
    int before = sensors.size();
    for (SensorRecord sensor : AnswerLines.sensors(similar)) {
      Column column = Objects.requireNonNull(sensor.column());
      if (sensors.stream().noneMatch(sensor::hasHeadingOf)
          && (isStored(column) || isStored(column.withInterval(DAY_SECONDS)))) {
        sensors.add(sensor);
      }
    }
    if (!isListed && sensors.size() > before) {
      AnswerLines.settings(String.join("\n", similar.getLinesList()))
          .forEach((subject, line) -> {
            if (!AnswerLines.isPositional(line)) {
              settings.putIfAbsent(subject, line);
            }
          });
    }
    if (zone != null) {
      settings.putIfAbsent("zone", "zone : " + zone);
    }
  }
}
