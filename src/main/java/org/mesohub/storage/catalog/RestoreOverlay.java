package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.EditsDelta;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.storage.segment.ChunkId;
import org.pcollections.TreePMap;

/**
 * The commit that a restore adds to its backup, with the content of the catalogue that it replaces.
 * If that catalogue has commits, the proposer names the resulting snapshot and its basis in a
 * register. {@link Restores} then accepts that snapshot for as long as the basis is the last
 * commit.
 */
public final class RestoreOverlay {

  /** Holds the basis commit, then the hash of the snapshot. */
  private static final String REGISTER = "restore/basis";

  /** The source in the journal's record; the rows keep their own. */
  private static final String SOURCE = "(put before the restore)";

  private static final long NEW_MICROS = TimeUnit.HOURS.toMicros(24);

  private RestoreOverlay() {}

  /**
   * Why a backup must not be restored into a catalogue; null if it may.
   *
   * @param confirmed whether the user wants to keep content that is not just recent puts of feeds
   */
  public static @Nullable String refusal(
      CatalogueState here, CatalogueState backup, boolean confirmed) {
    if (here.commit() == 0) {
      return null;
    }
    String prefix = "the catalogue is not empty: it has ";
    CommitRecord last = backup.retention().journal().get(backup.commit());
    if (last != null && last.equals(here.retention().journal().get(backup.commit()))) {
      return prefix
          + "this backup's last commit already, as after a completed restore; nothing was changed";
    }
    if (here.objects().count() > 0) {
      return prefix
          + "objects, which a restore cannot keep; nothing was changed: save and delete them, or"
          + " restore into a new cluster";
    }
    String foreign = confirmed ? null : foreignContent(here, backup);
    return foreign == null
        ? null
        : prefix
            + foreign
            + "; nothing was changed: restore into a new cluster, or keep the rows of both with"
            + " 'mesohub restore --merge'";
  }

  /** What distinguishes a catalogue from a replacement that the backup's feeds have reached. */
  private static @Nullable String foreignContent(CatalogueState here, CatalogueState backup) {
    List<Retention.Mark> marks = here.retention().marks();
    if (marks.isEmpty()
        || marks.get(0).commit() > 1
        || marks.get(0).timeMicros() < here.timeMicros() - NEW_MICROS) {
      return "commits of more than 24 hours, or expired ones";
    }
    if (marks.get(0).timeMicros() <= backup.timeMicros()) {
      return "commits from before the backup";
    }
    if (!here.tombstones().isEmpty()) {
      return "deletions, which would not apply to the backup's rows";
    }
    return !here.days().isEmpty() && Collections.disjoint(networks(here), networks(backup))
        ? "only networks that the backup lacks"
        : null;
  }

  private static Set<String> networks(CatalogueState state) {
    return state.days().values().stream()
        .flatMap(day -> day.networks().stream())
        .collect(Collectors.toSet());
  }

  /**
   * The backup with one more commit, and with the put tokens of both catalogues.
   *
   * @param rows the rows of {@code here}, compared with the backup
   * @param stationPages the descriptions of both, and the pages of their edits
   */
  public static CatalogueState of(
      CatalogueState here, CatalogueState backup, CommitRows rows, List<ChunkId> stationPages) {
    CatalogueState next = Restorations.skip(backup, here.commit(), here.timeMicros());
    next = Catalogue.withRun(next, rows).withStationPages(stationPages);
    EditsDelta edits = newEdits(here.edits(), backup.edits());
    if (edits.getBatchesCount() > 0) {
      // Pages that a repair has dropped must not return.
      next = next.withEdits(edits).withStationPages(stationPages);
    }
    TreePMap<Day, DayEntry> days = next.days();
    // Caches identify a day by its version, which both catalogues may have used.
    for (Day day : here.days().keySet()) {
      DayEntry e = days.get(day);
      if (e != null) {
        days =
            days.plus(
                day,
                new DayEntry(
                    next.commit(), e.runs(), e.rows(), e.networks(), e.superseded(), e.emptied()));
      }
    }
    Entry.Builder entry = Entry.newBuilder().setCommitRows(rows);
    if (rows.hasBody() || edits.getBatchesCount() > 0) {
      entry.getRecordBuilder().setSource(SOURCE);
    } else {
      entry.getRecordBuilder().setKind(CommitRecord.Kind.RESTORE);
    }
    return Restorations.record(backup, next, entry.build())
        .withDays(days)
        .withTokens(next.tokens().expire(next.timeMicros()).plusAbsent(here.tokens()));
  }

  /** Both have a batch if the catalogue was restored from an earlier generation of the backup. */
  private static EditsDelta newEdits(Edits here, Edits backup) {
    UnaryOperator<EditBatch> uncommitted =
        batch -> batch.stamped(batch.stamp().committed(0, batch.stamp().timeMicros()));
    Set<EditBatch> known = backup.batches().stream().map(uncommitted).collect(Collectors.toSet());
    var delta = EditsDelta.newBuilder();
    here.batches().stream()
        .filter(batch -> !known.contains(uncommitted.apply(batch)))
        .forEach(batch -> delta.addBatches(batch.toProto()));
    return delta.build();
  }

  /** The entry that lets a snapshot replace a catalogue until its next commit. */
  public static Entry.Builder permit(CatalogueState here, byte[] snapshot) {
    return Entry.newBuilder()
        .setSetRegister(here.registers().change(REGISTER, value(here, ChunkId.of(snapshot))));
  }

  static boolean isPermitted(CatalogueState here, ChunkId snapshot) {
    Registers.Value permit = here.registers().get(REGISTER);
    return permit != null && permit.bytes().equals(value(here, snapshot));
  }

  private static ByteString value(CatalogueState here, ChunkId snapshot) {
    return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, here.commit()))
        .concat(ByteString.copyFrom(snapshot.hash()));
  }

  /**
   * Whether a restore, or a rename of a network, after a commit may have added keys with lower
   * commit numbers.
   */
  public static boolean mayFollow(CatalogueState state, long commit) {
    Registers.Value permit = state.registers().get(REGISTER);
    return commit < NameRegisters.lastRename(state.registers())
        || (permit != null
            && commit < state.commit()
            && commit <= permit.bytes().asReadOnlyByteBuffer().getLong());
  }
}
