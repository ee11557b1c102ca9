package org.mesohub.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.proto.internal.v1.EditsDelta;
import org.mesohub.proto.internal.v1.StoredEdits;
import org.mesohub.quality.Rules;
import org.mesohub.segment.ChunkId;
import org.mesohub.station.Ledger;
import org.mesohub.station.Stamp;

/**
 * The station records and rules of a catalogue. Immutable, and shared by all states between two
 * changes, so its indexes are built once.
 */
@Internal(shared = true)
public final class Edits {
  public static final Edits NONE = new Edits(List.of(), 0, 0);

  /** Of the inline edits, which are in every snapshot. */
  public static final int BYTES_MAX = 32 << 20;

  private record Index(Ledger ledger, Rules rules) {}

  private final List<EditBatch> batches;
  private final long commit;
  private final long bytes;
  private volatile @Nullable Index index;

  private Edits(List<EditBatch> batches, long commit, long bytes) {
    this.batches = batches;
    this.commit = commit;
    this.bytes = bytes;
  }

  /** In the order of their commits. */
  public List<EditBatch> batches() {
    return batches;
  }

  public boolean isEmpty() {
    return batches.isEmpty();
  }

  /** The commit of the last change; 0 for none. */
  public long commit() {
    return commit;
  }

  /** The inline edits, which include all rules, renames and withdrawals. */
  public Ledger ledger() {
    return index().ledger;
  }

  public Rules rules() {
    return index().rules;
  }

  /** The rules in force after a commit. */
  public Rules rulesAsOf(long asOf) {
    return asOf >= commit ? rules() : Rules.of(ledger().asOf(asOf));
  }

  /** Whether {@link #ledger} and {@link #rules} take no time. */
  public boolean isIndexed() {
    return batches.isEmpty() || index != null;
  }

  private Index index() {
    Index known = index;
    if (known == null) {
      var ledger = new Ledger(batches.stream().flatMap(one -> one.inline().stream()).toList());
      index = known = new Index(ledger, Rules.of(ledger));
    }
    return known;
  }

  /** The stored pages of all batches. */
  public Set<ChunkId> pages() {
    return batches.stream().flatMap(one -> one.pages().stream()).collect(Collectors.toSet());
  }

  /** Why a change cannot be applied; null if it can. */
  @Nullable String refusal(EditsDelta delta) {
    long more = delta.getBatchesList().stream().mapToLong(Edits::bytes).sum();
    boolean onlyWithdraws =
        delta.getBatchesList().stream()
            .flatMap(batch -> batch.getInlineList().stream())
            .allMatch(edit -> edit.hasWithdraw());
    return bytes + more <= BYTES_MAX || onlyWithdraws
        ? null
        : "the records and rules of stations would exceed %d MiB; nothing was changed: use fewer rules with longer periods"
            .formatted(BYTES_MAX >> 20);
  }

  private static long bytes(StoredEdits batch) {
    return batch.toBuilder().clearStamp().build().getSerializedSize();
  }

  /**
   * Applies a change as a commit. A batch without a time is new, and is stamped later than all
   * others, whatever the clocks of their clusters said.
   */
  Edits with(EditsDelta delta, long number, long timeMicros) {
    var shortened = new HashSet<String>();
    delta.getShortenedList().forEach(batch -> shortened.add(batch.getStamp().getBatch()));
    var next = new ArrayList<EditBatch>();
    long size = bytes;
    long latest = timeMicros - 1;
    for (EditBatch batch : batches) {
      latest = Math.max(latest, batch.stamp().timeMicros());
      if (shortened.contains(batch.stamp().batch())) {
        size -= bytes(batch.toProto());
      } else {
        next.add(batch);
      }
    }
    for (StoredEdits stored : delta.getShortenedList()) {
      if (stored.getSize() > 0) {
        next.add(EditBatch.fromProto(stored));
        size += bytes(stored);
      }
    }
    for (StoredEdits stored : delta.getBatchesList()) {
      EditBatch batch = EditBatch.fromProto(stored);
      long time = batch.stamp().timeMicros();
      boolean isNew = time == Stamp.NONE.timeMicros();
      next.add(batch.stamped(batch.stamp().committed(number, isNew ? ++latest : time)));
      size += bytes(stored);
    }
    next.sort(Comparator.comparingLong(batch -> batch.stamp().commit()));
    return new Edits(List.copyOf(next), number, size);
  }

  static Edits fromProto(List<StoredEdits> stored) {
    List<EditBatch> batches = stored.stream().map(EditBatch::fromProto).toList();
    return batches.isEmpty()
        ? NONE
        : new Edits(
            batches,
            batches.get(batches.size() - 1).stamp().commit(),
            stored.stream().mapToLong(Edits::bytes).sum());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other == this
        || (other instanceof Edits edits
            && commit == edits.commit
            && batches.equals(edits.batches));
  }

  @Override
  public int hashCode() {
    return Long.hashCode(commit);
  }
}
