package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.DayDrop;
import org.mesohub.proto.internal.v1.DropDamaged;
import org.mesohub.proto.internal.v1.KeptObjects;
import org.mesohub.proto.internal.v1.RunSwap;
import org.mesohub.storage.catalog.Catalogue.Transition;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Tombstone;
import org.pcollections.PVector;
import org.pcollections.TreePMap;

/** The part of the catalogue's transition function that gives up the content of lost chunks. */
final class DamageDrops {
  /** No station has this network, so a tombstone for it hides no row. */
  private static final Set<String> NO_NETWORK = Set.of("");

  private DamageDrops() {}

  static Transition apply(CatalogueState state, DropDamaged command) {
    if (command.getCondemnEpoch() != state.condemnEpoch()) {
      return Catalogue.conflict(state, "chunks were concurrently marked for garbage collection");
    }
    CatalogueState next = state.committed();
    TreePMap<Day, DayEntry> days = state.days();
    var changed = new TreeSet<Day>();
    for (DayDrop drop : command.getDaysList()) {
      var day = new Day(drop.getEpochDay());
      DayEntry old = days.get(day);
      PVector<RunRef> runs =
          old == null || old.version() != drop.getBasis() ? null : runs(old, drop, command);
      if (old == null || runs == null) {
        return Catalogue.conflict(state, "day " + day + " changed concurrently");
      }
      days =
          runs.isEmpty() ? days.minus(day) : days.plus(day, entry(old, runs, drop, next.commit()));
      if (drop.getChanged()) {
        changed.add(day);
      }
    }
    next = next.withDays(days);
    if (!changed.isEmpty()) {
      // Writers that remember stored rows forget them only after a deletion in their day.
      var range = new TimeRange(changed.first().startMicros(), changed.last().endMicros());
      next =
          next.withTombstones(
              next.tombstones().plus(new Tombstone(next.commit(), range, NO_NETWORK, List.of())));
    }
    if (command.getStationPagesCount() > 0) {
      var pages = new ArrayList<>(state.stationPages());
      if (!command.getStationPagesList().stream().map(DamageDrops::id).allMatch(pages::remove)) {
        return Catalogue.conflict(state, "station descriptions changed concurrently");
      }
      next = next.withStationPages(pages);
    }
    if (command.hasObjects()) {
      StoredObjects kept = objects(state.objects(), command.getObjects());
      if (kept == null) {
        return Catalogue.conflict(state, "objects changed concurrently");
      }
      next = next.withObjects(kept);
    }
    return Catalogue.done(next);
  }

  /** The runs of a day after the drop; null when it lacks one that is named. */
  private static @Nullable PVector<RunRef> runs(DayEntry old, DayDrop drop, DropDamaged command) {
    PVector<RunRef> runs = old.runs();
    for (int position : drop.getReplacedList()) {
      RunSwap swap = command.getRuns(position);
      RunRef run = RunBodies.fromProto(swap.getRun());
      int at = runs.indexOf(run);
      if (at < 0) {
        return null;
      }
      var body = new RunRef.Body.Stored(id(swap.getManifest()));
      runs = runs.with(at, new RunRef(run.commit(), run.commitTimeMicros(), body));
    }
    for (int position : drop.getRemovedList()) {
      int at = runs.indexOf(RunBodies.fromProto(command.getRuns(position).getRun()));
      if (at < 0) {
        return null;
      }
      runs = runs.minus(at);
    }
    return runs;
  }

  private static DayEntry entry(DayEntry old, PVector<RunRef> runs, DayDrop drop, long commit) {
    if (!drop.getChanged()) {
      return old.withRuns(runs, old.superseded());
    }
    var emptied = new TreeSet<>(old.emptied());
    emptied.addAll(drop.getEmptiedList());
    return new DayEntry(commit, runs, drop.getRows(), old.networks(), old.superseded(), emptied);
  }

  /** Null when objects have changed since the proposer read them. */
  private static @Nullable StoredObjects objects(StoredObjects old, KeptObjects command) {
    if (!Objects.equals(old.index(), StoredObjects.named(command.getBasis()))
        || old.changes().values().stream().anyMatch(c -> c.commit() > command.getUpTo())) {
      return null;
    }
    List<ChunkId> ended = command.getEndedUploadsList().stream().map(DamageDrops::id).toList();
    return StoredObjects.fromProto(command.getKept()).withUploads(old.uploads().minusAll(ended));
  }

  private static ChunkId id(ByteString hash) {
    return ChunkId.ofHash(hash.toByteArray());
  }
}
