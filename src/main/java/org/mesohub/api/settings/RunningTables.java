package org.mesohub.api.settings;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.SensorRecords.TableKey;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;

/**
 * Which stations have which recorded tables. A station has a table only while it has values of it,
 * so a reverted file leaves no trace. The methods may block.
 *
 * @param isStored whether a station has values in a column
 * @param permitted the networks that may be consulted
 */
public record RunningTables(
    SensorStore records, BiPredicate<StationKey, Column> isStored, Predicate<String> permitted) {
  /** The tables with most of some headings, whichever profile has read them. */
  public static Predicate<RecordedTable> like(List<String> headings) {
    return table -> table.share(headings) > 0.5;
  }

  /** Whether an answer has said where the rows of a table name their station. */
  public static boolean namesStations(RecordedTable table) {
    return table.stored().getEntriesList().stream()
        .anyMatch(entry -> !entry.getSettingsOrDefault("station", "").isEmpty());
  }

  /**
   * The stations that have one of some tables.
   *
   * @param id a present or former one; empty for any
   */
  public Stream<StationKey> stations(Predicate<RecordedTable> tables, String id) {
    return records.tables().stream()
        .filter(table -> !table.isField() && permitted.test(records.network(table)))
        .filter(tables)
        .flatMap(table ->
            table.stored().getStationsList().stream()
                .map(table.current())
                .filter(
                    one -> id.isEmpty() ? !one.isEmpty() : one.equals(table.current().apply(id)))
                .filter(one -> storedColumns(table, one).findAny().isPresent())
                .map(one -> new StationKey(records.network(table), one)))
        .distinct();
  }

  /**
   * The table by which a station's earlier files with such headings were read.
   *
   * @param station empty if only the rows will show it, as in the records
   */
  public Optional<RecordedTable> earlier(TableKey key, String station) {
    List<RecordedTable> running = running(key.network(), station, like(key.headings()));
    String continued = records.continued(key).map(RecordedTable::id).orElse("");
    return Stream.concat(
            running.stream().filter(table -> table.id().equals(continued)),
            running.stream().filter(table -> !profile(table).equals(key.profile())))
        .findFirst();
  }

  /** Which of some profiles has read a station's files; empty if none has, or several. */
  public Optional<String> profile(String network, String station, Set<String> offered) {
    if (station.isEmpty()) {
      return Optional.empty();
    }
    List<String> used =
        running(network, station, table -> offered.contains(profile(table))).stream()
            .map(RunningTables::profile)
            .distinct()
            .toList();
    return used.size() == 1 ? Optional.of(used.getFirst()) : Optional.empty();
  }

  /** The profile that reads a table; empty for none. */
  public static String profile(RecordedTable table) {
    return table.stored().getProfile();
  }

  private List<RecordedTable> running(
      String network, String station, Predicate<RecordedTable> wanted) {
    if (!permitted.test(network)) {
      return List.of();
    }
    String id = records.current(network).apply(station);
    return records.tables(network).stream()
        .filter(table -> !table.isField() && table.lists(List.of(id)) && wanted.test(table))
        .filter(table -> storedColumns(table, id).findAny().isPresent() && !isShadow(table, id))
        .toList();
  }

  /**
   * Whether all values that a station seems to have of a table are those of another profile with
   * these headings. Profiles for different units share some columns.
   */
  public boolean isShadow(RecordedTable table, String station) {
    return !profile(table).isEmpty()
        && records.tables(records.network(table)).stream()
            .filter(other -> !profile(other).isEmpty() && !profile(other).equals(profile(table)))
            .filter(like(table.answer().getHeadingsList()))
            .anyMatch(other -> other.lists(List.of(station)) && explains(other, table, station));
  }

  private boolean explains(RecordedTable other, RecordedTable table, String station) {
    Set<Column> own = storedColumns(table, station).collect(Collectors.toSet());
    Set<Column> others = storedColumns(other, station).collect(Collectors.toSet());
    return others.size() > own.size() && others.containsAll(own);
  }

  private Stream<Column> storedColumns(RecordedTable table, String station) {
    return table
        .probes(List.of(station))
        .filter(column -> isStored.test(new StationKey(records.network(table), station), column));
  }
}
