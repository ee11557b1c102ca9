package org.mesohub.api.settings;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.ColumnText;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecord.Basis;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.proto.internal.v1.StoredSensors;

/**
 * Adds the reading of one put to the records of its table. The put creates the records that are
 * missing, and replaces only those that nothing bears out.
 */
public final class TableRecording {
  private static final int OWN_FACTORS_MAX = 20;

  /**
   * How a put has read a table.
   *
   * @param id empty if the put has made no commit
   * @param stations by their present ids
   * @param further the other stations of the table, which only its later rows name
   * @param hasUnlisted whether the put has rows of yet other stations
   * @param settings its own and what its rows have shown, as in {@link Recall#settings}
   * @param isFresh whether the stations had lost all values of their records, as by a revert
   * @param replaces whether the sender wants its answers to replace the recorded ones
   * @param hasMeanings whether the values were stored with their meanings
   * @param isStored whether the stations have values in a column
   */
  public record Put(
      SensorRecords.TableKey table,
      String id,
      String source,
      List<String> stations,
      List<String> further,
      boolean hasUnlisted,
      List<SensorRecord> sensors,
      Map<String, String> settings,
      boolean isFresh,
      boolean replaces,
      boolean hasMeanings,
      Predicate<Column> isStored) {
    /**
     * Whether it has a reading that only a table of its own can keep apart from a similar one's.
     */
    boolean departsFrom(RecordedTable similar) {
      List<SensorRecord> recorded = similar.sensors(stations);
      return !similar.hasHeadings(table.headings())
          && (sensors.stream()
                  .anyMatch(one ->
                      one.basis().decides()
                          && ColumnIdentity.needsRank(one.heading(), table.headings()))
              || settings.values().stream().anyMatch(ColumnIdentity::isPositional)
              || (!replaces
                  && similar.lists(stations)
                  && sensors.stream()
                      .anyMatch(one ->
                          one.basis() == Basis.ANSWERED
                              && recorded.stream()
                                  .anyMatch(old ->
                                      old.hasHeadingOf(one)
                                          && old.basis().decides()
                                          && !old.isProvisional()
                                          && !old.agreesWith(one)))));
    }
  }

  final List<Notice> notices = new ArrayList<>();
  private final Put put;
  private final RecordedTable before;
  private final StoredSensors.Builder next;
  private final boolean isListed;
  private final StoredSensors.Entry.Builder replaced = StoredSensors.Entry.newBuilder();

  /** Whether no other station follows the network's entries, so that the put may change those. */
  private final boolean isSole;

  TableRecording(RecordedTable table, Put put) {
    this.put = put;
    this.next = table.stored().toBuilder().setProfile(put.table.profile());
    this.isSole =
        !table.isFull()
            && next.getStationsList().stream()
                .map(table.current())
                .allMatch(id -> put.stations.contains(id) || put.further.contains(id));
    if (put.isFresh) {
      next.clearEntries()
          .addAllEntries(
              table.stored().getEntriesList().stream()
                  .filter(entry ->
                      entry.hasChange()
                          || !(entry.getStationsCount() == 0
                              ? isSole
                              : table.isOwn(entry, put.stations)))
                  .toList());
    }
    this.before = new RecordedTable(table.answer(), next.build(), table.current());
    this.isListed = !put.isFresh && before.lists(put.stations);
  }

  StoredSensors run() {
    Map<List<String>, List<SensorRecord>> recorded =
        before.history(put.stations).stream()
            .collect(Collectors.groupingBy(RecordedTable::identity));
    put.sensors.forEach(
        sensor -> add(sensor, recorded.getOrDefault(RecordedTable.identity(sensor), List.of())));
    addSettings();
    if (replaced.getSensorsCount() + replaced.getSettingsCount() > 0) {
      ReplacedByPuts.add(
          next,
          StoredSensors.Replaced.newBuilder()
              .setPutId(put.id)
              .setRecords(replaced.addAllStations(put.stations)));
    }
    Set<String> known = RecordedTable.folded(before.answer().getHeadingsList());
    known.addAll(RecordedTable.folded(next.getFurtherHeadingsList()));
    put.table.headings().stream()
        .filter(name -> known.add(ColumnIdentity.name(name)))
        .forEach(next::addFurtherHeadings);
    listStations();
    return next.setHasUnlisted(next.getHasUnlisted() || put.hasUnlisted).build();
  }

  /** Each new station of the table follows the entries by which its rows were read. */
  private void listStations() {
    Set<String> listed =
        Stream.concat(
                before.stored().getStationsList().stream(),
                before.stored().getEntriesList().stream()
                    .filter(entry -> !entry.hasChange())
                    .flatMap(entry -> entry.getStationsList().stream()))
            .map(before.current())
            .collect(Collectors.toCollection(HashSet::new));
    List<String> added =
        Stream.concat(put.stations.stream(), put.further.stream())
            .filter(listed::add)
            .limit(Math.max(0, RecordedTable.STATIONS_MAX - next.getStationsCount()))
            .toList();
    next.addAllStations(added);
    for (StoredSensors.Entry.Builder entry : next.getEntriesBuilderList()) {
      if (!entry.hasChange() && before.isOwn(entry.build(), put.stations)) {
        added.stream()
            .filter(id -> !entry.getStationsList().contains(id))
            .toList()
            .forEach(entry::addStations);
      }
    }
  }

  private void add(SensorRecord read, List<SensorRecord> earlier) {
    if (earlier.isEmpty()) {
      // What a curator has said of one of several columns stays with the table that had the column
      // there.
      Basis carried =
          ColumnIdentity.needsRank(read.heading(), put.table.headings())
              ? Basis.ANSWERED
              : Basis.DEFINED;
      write(read.basis() == Basis.SET ? read.withBasis(carried, false) : read, true);
      return;
    }
    SensorRecord old = earlier.getLast();
    boolean isNewInterval =
        earlier.stream().noneMatch(one -> one.tableSeconds() == read.tableSeconds());
    if (read.basis() == Basis.SET || old.agreesWith(read)) {
      boolean settles =
          read.basis() != Basis.SET
              && read.basis().decides()
              && (!old.basis().decides() || (old.isProvisional() && !read.isProvisional()));
      if (settles || isNewInterval) {
        write(
            settles ? read : old.withTableSeconds(read.tableSeconds()),
            isSole || (old.basis().decides() && agreesWithNetwork(old)));
      }
      return;
    }
    Column former = old.column();
    boolean isKept =
        isListed && old.basis().decides() && (former == null || put.isStored.test(former));
    if (isKept && old.isMarked() && !read.isMarked()) {
      return;
    }
    if (isKept && !old.isProvisional() && !put.replaces) {
      if (!put.hasMeanings && Objects.equals(former, read.column())) {
        addOwnFactor(read.heading());
      }
      notices.add(
          PutCode.RECORD_DIFFERS.of(
              read.heading(), ColumnText.everyday(read), ColumnText.everyday(old)));
    } else if (old.basis().decides()
        || read.basis().decides()
        || earlier.stream().noneMatch(read::agreesWith)) {
      write(read, isSole);
      if (isKept) {
        replaced.addSensors(SensorCodec.write(old));
      }
      if (isKept && former != null) {
        notices.add(
            PutCode.RECORD_REPLACED.of(
                read.heading(), ColumnText.everyday(read), ColumnText.everyday(old)));
      }
    }
  }

  /**
   * Such values are in the record's column, so only their source tells that its factor is not
   * theirs.
   */
  private void addOwnFactor(String heading) {
    StoredSensors.Entry.Builder entry = entry(false);
    String subject = RecordedTable.OWN_FACTOR + heading;
    Set<String> sources = new TreeSet<>(entry.getSettingsOrDefault(subject, "").lines().toList());
    sources.add("=" + put.source);
    entry.putSettings(
        subject,
        sources.size() > OWN_FACTORS_MAX || sources.contains(RecordedTable.ANY_SOURCE)
            ? RecordedTable.ANY_SOURCE
            : String.join("\n", sources));
  }

  private boolean agreesWithNetwork(SensorRecord sensor) {
    return before.sensors(List.of()).stream()
        .anyMatch(one -> one.hasHeadingOf(sensor) && one.agreesWith(sensor));
  }

  /** Earlier readings stay, because stored values may have them. */
  private void write(SensorRecord sensor, boolean forNetwork) {
    if (!SensorCodec.canStore(sensor)) {
      return;
    }
    // The station's own record of the heading would hide the network's.
    boolean hasOwn =
        before.stored().getEntriesList().stream()
            .anyMatch(entry ->
                !entry.hasChange()
                    && before.isOwn(entry, put.stations)
                    && entry.getSensorsList().stream()
                        .anyMatch(one -> one.getHeading().equalsIgnoreCase(sensor.heading())));
    StoredSensors.Entry.Builder entry = entry(forNetwork && !hasOwn);
    for (int i = entry.getSensorsCount() - 1; i >= 0; i--) {
      if (entry.getSensors(i).getHeading().equalsIgnoreCase(sensor.heading())) {
        SensorRecord same = SensorCodec.read(entry.getSensors(i));
        if (same.hasHeadingOf(sensor)
            && same.agreesWith(sensor)
            && same.tableSeconds() == sensor.tableSeconds()) {
          entry.removeSensors(i);
        }
      }
    }
    entry.addSensors(SensorCodec.write(sensor));
  }

  private StoredSensors.Entry.Builder entry(boolean ofNetwork) {
    for (int i = next.getEntriesCount() - 1; i >= 0; i--) {
      StoredSensors.Entry.Builder entry = next.getEntriesBuilder(i);
      if (!entry.hasChange()
          && (ofNetwork
              ? entry.getStationsCount() == 0
              : entry.getStationsList().stream()
                  .map(before.current())
                  .anyMatch(put.stations::contains))) {
        return entry;
      }
    }
    return next.addEntriesBuilder().addAllStations(ofNetwork ? List.of() : put.stations);
  }

  private void addSettings() {
    Map<String, String> recorded = before.settings(put.stations);
    put.settings.forEach((subject, value) -> {
      String old = recorded.get(subject);
      if (old == null
          || (!old.equals(value) && (!isListed || put.replaces || subject.startsWith("#")))) {
        entry(
                isSole
                    && (old == null || old.equals(before.settings(List.of()).get(subject)))
                    && !isOverridden(subject))
            .putSettings(subject, value);
        if (old != null && isListed && !subject.startsWith("#")) {
          replaced.putSettings(subject, old);
        }
      } else if (!old.equals(value)) {
        notices.add(PutCode.SETTING_DIFFERS.of(value, old));
      }
    });
    if (!isListed && !before.isFull()) {
      recorded.keySet().stream()
          .filter(subject -> !put.settings.containsKey(subject))
          .forEach(subject -> entry(false).putSettings(subject, ""));
    }
  }

  private boolean isOverridden(String subject) {
    return before.stored().getEntriesList().stream()
        .anyMatch(entry -> before.isOwn(entry, put.stations) && entry.containsSettings(subject));
  }
}
