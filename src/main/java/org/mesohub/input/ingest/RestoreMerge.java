package org.mesohub.input.ingest;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.mesohub.input.ingest.commit.DayTally;
import org.mesohub.input.ingest.commit.RepeatedValues;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.PutOutcome;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RestoreOverlay;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.StationDescription;
import org.mesohub.storage.catalog.StationPages;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.PutCounts;
import org.mesohub.storage.segment.SourceRepeats;
import org.mesohub.storage.segment.SourceRepeats.Undoes;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.VersionDiff;
import org.mesohub.storage.store.ChunkStore;

/**
 * Adds the rows and station descriptions of a catalogue to a backup whose chunks are stored. Rows
 * keep their source, licence and commit time, so the later value of a cell prevails, unless its
 * source only repeats itself. Blocks, and leases the new chunks until {@link #release}.
 *
 * <p>The merge changes the cluster's commit numbers, so peers that replicate from it compare all
 * its rows again.
 */
public final class RestoreMerge {
  private final QueryEngine engine;
  private final StationRegister stations;
  private final RunUpload upload;

  public RestoreMerge(
      QueryEngine engine, ChunkStore store, Leases leases, Supplier<CatalogueState> catalogue) {
    this.engine = engine;
    this.stations = new StationRegister(store);
    this.upload = new RunUpload(store, leases, catalogue, Runnable::run, DecimalCoding.COMPACT);
  }

  /**
   * Returns the backup with the local rows and stations added. Call it once, with a pinned local
   * state.
   */
  public CatalogueState merge(CatalogueState local, CatalogueState backup) {
    return RestoreOverlay.of(local, backup, rows(local, backup), stationPages(local, backup));
  }

  private CommitRows rows(CatalogueState local, CatalogueState backup) {
    if (local.days().isEmpty()) {
      return CommitRows.getDefaultInstance();
    }
    SortedMap<Day, List<RunRef>> runs = new TreeMap<>();
    local.days().forEach((day, entry) -> runs.put(day, entry.runs()));
    var days = new DayTally();
    var repeated = new RepeatedValues(new StoredVersions(engine, backup));
    var outcome = PutOutcome.newBuilder();
    try (VersionCursor versions = engine.existing(local, engine.keptVersions(local, runs))) {
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        List<Origin> origins = batch.origins().stream().map(RestoreMerge::renumbered).toList();
        VersionBatch news =
            withoutRepeats(new VersionBatch(batch.rows(), origins, batch.origin()), repeated);
        if (news.rows().rows() == 0) {
          continue;
        }
        try (VersionDiff diff = engine.difference(backup, news)) {
          for (PutChanges part = diff.next(); part != null; part = diff.next()) {
            addChanges(part, days, outcome);
          }
        }
      }
    }
    var command =
        CommitRows.newBuilder().addAllDays(days.deltas(backup)).addAllNetworks(days.networks());
    command.addPutsBuilder().setOutcome(outcome);
    RunRef.Body body = upload.finish(0);
    return (body == null ? command : command.setBody(RunBodies.toProto(body))).build();
  }

  /** Sources that have sent their rows again undo no correction or deletion of the backup. */
  private static VersionBatch withoutRepeats(VersionBatch local, RepeatedValues repeated) {
    int[] putOf = IntStream.range(0, local.rows().rows()).toArray();
    SourceRepeats found =
        repeated.find(local, putOf, local.rows(), row -> true, put -> Undoes.NOTHING);
    return found.omitsAny() ? found.rows() : local;
  }

  private void addChanges(PutChanges part, DayTally days, PutOutcome.Builder outcome) {
    VersionBatch changed = part.changed();
    if (changed != null) {
      days.changed(changed.rows(), part.created());
      upload.add(changed);
      PutCounts counts = part.counts().get(0);
      outcome.setStored(outcome.getStored() + counts.stored());
      outcome.setCorrected(outcome.getCorrected() + counts.corrected());
    }
  }

  /**
   * Drops an origin's local commit numbers, which denote the backup's commits after the restore.
   */
  private static Origin renumbered(Origin old) {
    return old.cluster().isEmpty() ? old.rewritten(old.originTimeMicros()) : old.recommitted();
  }

  private List<ChunkId> stationPages(CatalogueState local, CatalogueState backup) {
    if (local.stationPages().isEmpty()) {
      return backup.stationPages();
    }
    var all = new TreeMap<>(stations.described(backup).undated());
    stations
        .described(local)
        .undated()
        .forEach((key, later) -> all.merge(key, later, StationDescription::with));
    var pages = new LinkedHashSet<ChunkId>();
    StationPages.encode(all.values()).forEach(page -> pages.add(upload.addPage(page)));
    upload.settle();
    for (CatalogueState state : List.of(backup, local)) {
      state.stationPages().stream().filter(state.edits().pages()::contains).forEach(pages::add);
    }
    return List.copyOf(pages);
  }

  public void release() {
    upload.release();
  }
}
