package org.mesohub.input.ingest.undo;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Commits;
import org.mesohub.api.Commits.Subject;
import org.mesohub.input.ingest.sensor.ValueCorrector;
import org.mesohub.input.ingest.station.FileNames;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.TableReading;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.segment.Tombstone;

/** Finds what recorded commits have changed, without reading rows. Not thread-safe. */
final class CommitSubjects {
  private static final int STATIONS_MAX = 5;

  private final CatalogueState state;
  private final Function<String, Optional<Subject>> corrections;

  /** The first commit of each put; null until a revert names one. */
  private @Nullable Map<String, Long> commitsByPut;

  /**
   * @param corrections by the id of its put, what a correction of sensors has changed
   */
  CommitSubjects(CatalogueState state, Function<String, Optional<Subject>> corrections) {
    this.state = state;
    this.corrections = corrections;
  }

  Subject of(CommitRecord record, RecordedPut put) {
    Optional<Subject> known =
        ValueCorrector.made(record)
            ? corrections.apply(put.getId())
            : record.getKind() == CommitRecord.Kind.DELETE ? deletion(record) : Optional.empty();
    return known.orElseGet(() -> rows(record, put.getReading()));
  }

  private static Subject rows(CommitRecord record, TableReading file) {
    boolean isExact = file.getRows() > 0;
    TimeRange period =
        isExact
            ? new TimeRange(
                TimeUnit.SECONDS.toMicros(file.getFirstSecond()),
                TimeUnit.SECONDS.toMicros(file.getLastSecond() + 1))
            : days(record);
    return new Subject(
        file.getStationsList(), file.getHasMoreStations(), period, !isExact, List.of());
  }

  /** The puts of a shared commit do not record their own days. */
  private static TimeRange days(CommitRecord record) {
    return record.getDays() == 0 || record.getPutsCount() > 1
        ? TimeRange.ALL
        : new TimeRange(record.getFirstDay() * Day.MICROS, (record.getLastDay() + 1) * Day.MICROS);
  }

  /** Empty once the deleted rows are purged or compacted away. */
  private Optional<Subject> deletion(CommitRecord record) {
    List<Tombstone> own =
        state.tombstones().stream().filter(one -> one.commit() == record.getCommit()).toList();
    List<String> stations =
        own.stream()
            .flatMap(one -> one.stations().stream())
            .map(StationSelector::station)
            .distinct()
            .toList();
    TimeRange days = days(record);
    return own.stream()
        .map(Tombstone::range)
        .reduce(TimeRange::span)
        .map(days::intersect)
        .map(period ->
            new Subject(
                stations.stream().limit(STATIONS_MAX).toList(),
                stations.size() > STATIONS_MAX,
                period,
                period.equals(days),
                List.of()));
  }

  /** Whether the node or a page has made a commit in the course of another change. */
  boolean isSideEffect(CommitRecord record, RecordedPut put) {
    if (record.getKind() != CommitRecord.Kind.REVERT) {
      return FileNames.made(record)
          || ValueCorrector.followsRevert(record)
          || Journal.source(record, put).equals(Change.Estimate.SOURCE);
    }
    boolean isOfEdits =
        state.edits().batches().stream()
            .anyMatch(batch -> batch.stamp().commit() == record.getCommit());
    return undone(record)
        .anyMatch(target ->
            (isOfEdits && ValueCorrector.made(target)) || isSideEffect(target, target.getPuts(0)));
  }

  /** The earlier commit that a revert names, as {@link Commits.Revert#target} writes it. */
  private Stream<CommitRecord> undone(CommitRecord revert) {
    String[] target = revert.getReverts().split(" ", 2);
    long commit =
        switch (target[0]) {
          case "commit" -> target[1].matches("[0-9]{1,18}") ? Long.parseLong(target[1]) : 0;
          case "put" -> commitsByPut().getOrDefault(target[1], 0L);
          default -> 0;
        };
    return Stream.ofNullable(
        commit < revert.getCommit() ? state.retention().journal().get(commit) : null);
  }

  private Map<String, Long> commitsByPut() {
    if (commitsByPut == null) {
      var all = new HashMap<String, Long>();
      state
          .retention()
          .journal()
          .all()
          .forEach(record ->
              record
                  .getPutsList()
                  .forEach(put -> all.putIfAbsent(put.getId(), record.getCommit())));
      commitsByPut = all;
    }
    return commitsByPut;
  }
}
