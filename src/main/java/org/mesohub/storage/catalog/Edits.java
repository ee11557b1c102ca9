package org.mesohub.storage.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Approvals;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Shifts;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.EditsDelta;
import org.mesohub.proto.internal.v1.StoredEdits;
import org.mesohub.storage.segment.ChunkId;

/**
 * The station records and rules of a catalogue. Immutable, and shared by all states between two
 * changes, so its indexes are built once.
 */
public final class Edits {
  public static final Edits NONE = new Edits(List.of(), 0, 0, List.of());

  /** Of {@link #bytes}. Withdrawals are accepted beyond it. */
  public static final int BYTES_MAX = 32 << 20;

  private record Index(Ledger ledger, Rules rules, Approvals approvals, Shifts shifts) {
    Index(Ledger ledger, Rules rules) {
      this(ledger, rules, new Approvals(ledger), new Shifts(ledger));
    }
  }

  private final List<EditBatch> batches;
  private final long bytes;
  private final long listBytes;
  private final List<Edit> guests;
  private volatile @Nullable Index index;
  private volatile Map.@Nullable Entry<Long, Index> past;

  private Edits(List<EditBatch> batches, long bytes, long listBytes, List<Edit> guests) {
    this.guests = guests;
    this.batches = batches;
    this.bytes = bytes;
    this.listBytes = listBytes;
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
    return batches.isEmpty() ? 0 : batches.getLast().stamp().commit();
  }

  /** What they add to every snapshot: all but the content of pages. */
  public long bytes() {
    return bytes;
  }

  /** The share of station lists in {@link #bytes}. */
  public long listBytes() {
    return listBytes;
  }

  /** The time of a new batch, which is later than all others whatever their clocks said. */
  public long nextTime(long nowMicros) {
    long next = nowMicros;
    for (EditBatch batch : batches) {
      next = Math.max(next, batch.stamp().timeMicros() + 1);
    }
    return next;
  }

  /** The inline edits, which include all rules, approvals, shifts, renames and withdrawals. */
  public Ledger ledger() {
    return index().ledger;
  }

  public Rules rules() {
    return index().rules;
  }

  public Approvals approvals() {
    return index().approvals;
  }

  public Shifts shifts() {
    return index().shifts;
  }

  /**
   * Whether the approvals or shifts may have changed after a commit. False until this cluster has
   * made one, because only then is every member known to ask this.
   */
  public boolean rebindsPutsAfter(long commit) {
    return commit() > commit
        && batches.stream()
            .filter(batch -> batch.stamp().commit() > commit)
            .flatMap(batch -> batch.inline().stream())
            .anyMatch(edit -> edit.bindsPuts() || edit.change() instanceof Change.Withdraw)
        && batches.stream()
            .anyMatch(batch -> Snapshots.levelOf(batch.inline()) >= Snapshots.WITH_APPROVALS);
  }

  /**
   * A view for one question of a partner, in which that partner's rules apply too. They are only in
   * {@link #rules} and {@link #guests}, so that nothing which is shared between reads has them.
   */
  Edits withGuests(List<Edit> rules) {
    return new Edits(batches, bytes, listBytes, List.copyOf(rules));
  }

  /** The rules of a partner that apply beside those of the {@link #ledger}. */
  public List<Edit> guests() {
    return guests;
  }

  /** The rules in force after a commit. */
  public Rules rulesAsOf(long asOf) {
    return indexAsOf(asOf).rules;
  }

  /** The {@link #ledger} after a commit. */
  public Ledger ledgerAsOf(long asOf) {
    return indexAsOf(asOf).ledger;
  }

  /** Caches the last past index, which a read needs several times and an export for each day. */
  private Index indexAsOf(long asOf) {
    if (asOf >= commit()) {
      return index();
    }
    Map.Entry<Long, Index> known = past;
    if (known == null || known.getKey() != asOf) {
      Ledger ledger = ledger().asOf(asOf);
      past = known = Map.entry(asOf, new Index(ledger, Rules.of(ledger)));
    }
    return known.getValue();
  }

  /** Whether {@link #ledger} and {@link #rules} take no time. */
  public boolean isIndexed() {
    return (batches.isEmpty() && guests.isEmpty()) || index != null;
  }

  private Index index() {
    Index known = index;
    if (known == null) {
      var ledger = new Ledger(batches.stream().flatMap(one -> one.inline().stream()).toList());
      index = known = new Index(ledger, Rules.of(ledger.with(guests)));
    }
    return known;
  }

  /** The stored pages of all batches. */
  public Set<ChunkId> pages() {
    var pages = new HashSet<ChunkId>();
    batches.forEach(batch -> pages.addAll(batch.pages()));
    return pages;
  }

  /** Why a change cannot be applied; null if it can. */
  @Nullable String refusal(EditsDelta delta) {
    if (delta.getBatchesCount() == 0) {
      return "a change of station records has no edits; nothing was changed";
    }
    long more = delta.getBatchesList().stream().mapToLong(StoredEdits::getSerializedSize).sum();
    boolean onlyWithdraws =
        delta.getBatchesList().stream()
            .flatMap(batch -> batch.getInlineList().stream())
            .allMatch(edit -> edit.hasWithdraw());
    return bytes + more <= BYTES_MAX || onlyWithdraws
        ? null
        : "the records and rules of stations would exceed %d MiB; nothing was changed: use fewer rules with longer periods"
            .formatted(BYTES_MAX >> 20);
  }

  /** Applies a change as a commit. A batch without a time is new, and gets {@link #nextTime}. */
  Edits with(EditsDelta delta, long number, long timeMicros) {
    var shortened = new HashSet<String>();
    delta.getShortenedList().forEach(batch -> shortened.add(batch.getStamp().getBatch()));
    var added = new ArrayList<EditBatch>();
    for (StoredEdits stored : delta.getShortenedList()) {
      if (stored.getSize() > 0) {
        added.add(EditBatch.fromProto(stored));
      }
    }
    long next = nextTime(timeMicros);
    for (StoredEdits stored : delta.getBatchesList()) {
      EditBatch batch = EditBatch.fromProto(stored);
      long time = batch.stamp().timeMicros();
      boolean isNew = time == Stamp.NONE.timeMicros();
      added.add(batch.stamped(batch.stamp().committed(number, isNew ? next++ : time)));
    }
    return replacing(shortened, added);
  }

  private Edits replacing(Set<String> ids, List<EditBatch> added) {
    var next = new ArrayList<EditBatch>(batches.size() + added.size());
    var removed = new ArrayList<EditBatch>();
    batches.forEach(batch -> (ids.contains(batch.stamp().batch()) ? removed : next).add(batch));
    next.addAll(added);
    next.sort(Comparator.comparingLong(batch -> batch.stamp().commit()));
    return new Edits(
        List.copyOf(next),
        bytes + bytes(added, false) - bytes(removed, false),
        listBytes + bytes(added, true) - bytes(removed, true),
        List.of());
  }

  private static long bytes(List<EditBatch> batches, boolean onlyLists) {
    return batches.stream()
        .filter(batch -> !onlyLists || batch.stamp().isOfList())
        .mapToLong(EditBatch::bytes)
        .sum();
  }

  static Edits fromProto(List<StoredEdits> stored) {
    return stored.isEmpty()
        ? NONE
        : NONE.replacing(Set.of(), stored.stream().map(EditBatch::fromProto).toList());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other == this
        || (other instanceof Edits edits
            && commit() == edits.commit()
            && batches.equals(edits.batches));
  }

  @Override
  public int hashCode() {
    return Long.hashCode(commit());
  }
}
