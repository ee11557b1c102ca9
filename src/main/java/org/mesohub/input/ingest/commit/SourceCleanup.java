package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.proto.internal.v1.DeleteRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.Tombstones;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.DeletionRanges;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.SourceRemoval;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Removes what a file's earlier puts stored and its new input lacks: one commit corrects cells,
 * then a tombstone deletes each range of rows. Every commit is conditional on the days that were
 * examined, and a retry resumes where an earlier attempt stopped. Blocks.
 */
public record SourceCleanup(
    CatalogueLog catalogue, QueryEngine engine, Pins pins, Supplier<RunUpload> uploads) {
  /** Most tombstones per replacement, since every read checks the tombstones of its days. */
  private static final int TOMBSTONES_MAX = 1_000;

  private static final int SELECTORS_MAX = 50_000;

  /**
   * What a replacement has to remove.
   *
   * @param dropped the stations that lose rows and are not in the input
   * @param finalRows the rows that stay as they are, because their period is final
   */
  public record Survey(
      OwnPuts puts, long deletedRows, long correctedRows, Set<StationKey> dropped, long finalRows) {
    public boolean isEmpty() {
      return deletedRows + correctedRows == 0;
    }
  }

  private record Plan(
      Survey survey, DayTally corrected, SortedMap<TimeRange, List<StationKey>> deleted) {}

  /**
   * Confirms leadership, searches all days for the source, and changes nothing.
   *
   * @param begun the recorded puts whose bytes the input begins with
   * @throws ApiException if it is unclear which puts are the file's, or if the removal would need
   *     too many tombstones
   */
  public Survey survey(PutOptions put, PutRows input, List<EarlierReading> begun) {
    catalogue.check(Entry.newBuilder().setCommitRows(CommitRows.getDefaultInstance()));
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      OwnPuts puts = OwnPuts.find(new StoredVersions(engine, pinned.state()), put, input, begun);
      return plan(pinned.state(), put.source(), input, puts, null).survey;
    }
  }

  /**
   * Removes the obsolete values of the surveyed puts.
   *
   * @return the last commit that it made, 0 for none; null after a write conflict
   */
  public @Nullable Long tryRemove(PutInfo put, PutRows input, Survey survey) {
    RunUpload upload = uploads.get();
    return Leases.releaseAfter(() -> remove(put, input, survey, upload), upload::release);
  }

  private @Nullable Long remove(PutInfo put, PutRows input, Survey survey, RunUpload upload) {
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      CatalogueState basis = pinned.state();
      NetworkRules.requireCurrent(basis, input.networks());
      Plan plan = plan(basis, put.options().source(), input, survey.puts, upload);
      var commits = new Commits(basis, put);
      RunRef.Body body = upload.finish(0);
      if (body != null && !commits.correct(body, plan.corrected, plan.survey.correctedRows)) {
        return null;
      }
      for (Map.Entry<TimeRange, List<StationKey>> range : plan.deleted.entrySet()) {
        if (!commits.delete(range.getKey(), range.getValue())) {
          return null;
        }
      }
      return commits.last;
    }
  }

  /**
   * @param upload takes the corrections; null to count them only
   */
  private Plan plan(
      CatalogueState state,
      String source,
      PutRows input,
      OwnPuts puts,
      @Nullable RunUpload upload) {
    var stored = new StoredVersions(engine, state);
    var ranges = new DeletionRanges(TOMBSTONES_MAX, SELECTORS_MAX);
    var corrected = new DayTally();
    var spared = new SparedRows(state.edits().approvals());
    try (VersionCursor windows = input.windows(Origin.local(source, ""))) {
      var removal =
          new SourceRemoval(source, Long.MAX_VALUE, windows, stored.rank(), puts::hasNetwork)
              .withCommits(puts::hasCommit)
              .withNeeded(new EstimatedCells(state.edits().rules()))
              .withRenamed(state.edits().ledger().renames().renamed());
      for (Map.Entry<Day, DayEntry> entry : state.days().entrySet()) {
        Day day = entry.getKey();
        if (!puts.hasDay(day)) {
          ranges.skipDay();
          continue;
        }
        try (VersionCursor versions = stored.of(day, entry.getValue())) {
          for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
            VersionBatch corrections = spared.next(removal, batch, ranges);
            if (corrections != null && upload != null) {
              corrected.changed(corrections.rows(), new boolean[corrections.rows().rows()]);
              upload.add(corrections);
            }
          }
        }
      }
      SortedMap<TimeRange, List<StationKey>> deleted = ranges.finish();
      if (deleted == null) {
        throw ApiException.invalid(
            PutCode.REPLACED_ROWS_SCATTERED.of(
                ranges.rows(), source, TOMBSTONES_MAX, SELECTORS_MAX));
      }
      Set<StationKey> dropped =
          deleted.values().stream()
              .flatMap(List::stream)
              .filter(station -> !puts.isInFile(station))
              .collect(Collectors.toSet());
      return new Plan(
          new Survey(
              puts,
              ranges.rows(),
              removal.correctedRows() - spared.corrections,
              dropped,
              spared.corrections + spared.deletions),
          corrected,
          deleted);
    }
  }

  /** The commits of one attempt, each based on the examined state and on those before it. */
  private final class Commits {
    private final CatalogueState basis;
    private final Map<Integer, Long> dayVersions = new HashMap<>();
    private final PutInfo put;
    private long last;

    Commits(CatalogueState basis, PutInfo put) {
      this.put = put;
      this.basis = basis;
    }

    boolean correct(RunRef.Body body, DayTally tally, long rows) {
      List<DayDelta> days = tally.deltas(basis);
      var command =
          CommitRows.newBuilder()
              .setBody(RunBodies.toProto(body))
              .addAllDays(days)
              .addAllNetworks(tally.networks())
              .setCondemnEpoch(basis.condemnEpoch());
      return propose(Entry.newBuilder().setCommitRows(command), days, rows);
    }

    boolean delete(TimeRange range, List<StationKey> keys) {
      List<StationSelector> stations =
          keys.stream().sorted().map(k -> new StationSelector(k.network(), k.station())).toList();
      Set<String> networks = keys.stream().map(StationKey::network).collect(Collectors.toSet());
      List<DayDelta> days = new ArrayList<>();
      long deleted = 0;
      for (Map.Entry<Day, DayEntry> day : basis.daysBetween(range.firstDay(), range.lastDay())) {
        int epochDay = day.getKey().epochDay();
        TimeRange inDay = range.intersect(day.getKey().range());
        long rows =
            engine.count(basis, new Selection(inDay, stations, networks, null, List.of()), 0);
        deleted += rows;
        days.add(
            DayDelta.newBuilder()
                .setEpochDay(epochDay)
                .setRows(-rows)
                .setChanged(rows > 0)
                .setBasis(dayVersions.getOrDefault(epochDay, day.getValue().version()))
                .build());
      }
      var author = new Tombstone.Author("", 0, basis.timeMicros());
      var command =
          DeleteRows.newBuilder()
              .setTombstone(Tombstones.toProto(new Tombstone(0, range, networks, stations, author)))
              .addAllDays(days)
              .setDeleted(deleted);
      return propose(Entry.newBuilder().setDeleteRows(command), days, 0);
    }

    private boolean propose(Entry.Builder entry, List<DayDelta> days, long corrected) {
      entry.setRecord(
          PutOutcomes.record(put)
              .setKind(CommitRecord.Kind.REPLACE)
              .addPuts(
                  RecordedPut.newBuilder()
                      .setId(put.putId())
                      .setReading(put.reading())
                      .setCorrected(corrected)));
      Applied applied = catalogue.propose(entry.setHeededCommit(basis.commit()));
      if (applied.hasRefused()) {
        throw new ApiException(
            ApiException.Reason.valueOf(applied.getRefused().getReason()),
            applied.getRefused().getMessage());
      }
      if (!applied.hasDone()) {
        return false;
      }
      last = applied.getDone().getCommit();
      days.stream()
          .filter(DayDelta::getChanged)
          .forEach(day -> dayVersions.put(day.getEpochDay(), last));
      return true;
    }
  }
}
