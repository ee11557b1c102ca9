package org.mesohub.input.ingest.commit;

import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.scan.ComparedPut;
import org.mesohub.storage.scan.PutKeys;
import org.mesohub.storage.segment.Conflicts;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.VersionBatch;

/**
 * A write prepared under optimistic concurrency control, ready to be proposed: rows diffed against
 * a snapshot, encoded, and durable in the store (or small enough for the log entry).
 *
 * @param basis the snapshot that the rows were diffed against
 * @param body where the changed rows are; null when nothing changes, or in a dry run
 * @param days what changes, by day
 * @param networks networks of the changed rows, ascending
 * @param tallies the row counts of each put
 * @param keys the write set: all diffed keys or, for small puts, which commit immediately, only the
 *     changed keys
 * @param stations the stations of all rows that were compared; null when they are many or not known
 * @param compared the read set of a single in-memory put; null if not retained
 * @param upload holds the leases on the chunks; null in a dry run
 * @param shares see {@link PutShares}
 * @param repeats the stored cells that each put repeats
 * @param conflicts the contradictory rows within each put
 * @param aside the rows that are set aside, whose chunks are stored
 */
public record PreparedCommit(
    CatalogueState basis,
    RunRef.@Nullable Body body,
    List<DayDelta> days,
    List<String> networks,
    List<PutTally> tallies,
    PutKeys keys,
    @Nullable List<StationKey> stations,
    @Nullable ComparedPut compared,
    @Nullable RunUpload upload,
    CommitRecord shares,
    List<RepeatRecorder.Recorded> repeats,
    List<Conflicts> conflicts,
    List<StoredObject> aside) {
  /** Returns this commit rebased on a state against which it has been validated. */
  PreparedCommit at(CatalogueState state, List<DayDelta> deltas) {
    return new PreparedCommit(
        state, body, deltas, networks, tallies, keys, stations, compared, upload, shares, repeats,
        conflicts, aside);
  }

  /**
   * Returns this commit without its read set, after failed validation, so that the committer does
   * not diff its rows again.
   */
  public PreparedCommit outdated() {
    return new PreparedCommit(
        basis, body, days, networks, tallies, keys, stations, null, upload, shares, repeats,
        conflicts, aside);
  }

  /**
   * Returns this commit with updated counts, after concurrent commits turned some of its new rows
   * into corrections.
   */
  PreparedCommit recounted(ComparedPut.Recount recount) {
    PutChanges before = recount.before();
    PutChanges after = recount.after();
    var deltas = new TreeMap<Integer, DayDelta.Builder>();
    days.forEach(day -> deltas.put(day.getEpochDay(), day.toBuilder()));
    VersionBatch changed = after.changed();
    for (int row = 0; changed != null && row < changed.rows().rows(); row++) {
      int day = Day.epochDayOf(changed.rows().timeMicros()[row]);
      DayDelta.Builder delta = Objects.requireNonNull(deltas.get(day));
      boolean isNew = after.created()[row];
      delta.setRows(delta.getRows() - (before.created()[row] ? 1 : 0) + (isNew ? 1 : 0));
      delta.setSupersedes(delta.getSupersedes() || !isNew);
    }
    return new PreparedCommit(
        basis,
        body,
        deltas.values().stream().map(DayDelta.Builder::build).toList(),
        networks,
        List.of(tallies.get(0).recounted(before.counts().get(0), after.counts().get(0))),
        keys,
        stations,
        recount.compared(),
        upload,
        shares,
        repeats,
        conflicts,
        aside);
  }

  /** Releases the chunk leases. Call it once the commit is applied or abandoned. */
  public void release() {
    if (upload != null) {
      upload.release();
    }
  }
}
