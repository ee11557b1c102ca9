package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Bisection;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.Repeats;
import org.pcollections.TreePMap;

/**
 * Who made the latest commits, and what they changed. No other state depends on it, so members may
 * have journals of different lengths after an upgrade. Immutable.
 *
 * @param records serialized, by commit
 * @param bytes their size on the heap
 */
public record Journal(TreePMap<Long, ByteString> records, long bytes) {
  /** The format in the outcome of a put whose rows another cluster replicated. */
  public static final String COPY_FORMAT = "stamped";

  static final Journal EMPTY = new Journal(TreePMap.empty(), 0);

  /** Beyond this size the oldest records are dropped. */
  static final int BYTES_MAX = 8 << 20;

  private static final int OVERHEAD_BYTES = 96;

  /** Beyond this size a record only notes that the repeats of later puts are omitted. */
  private static final int RECORD_BYTES_MAX = 1 << 20;

  /** Null if the commit is not recorded. */
  public @Nullable CommitRecord get(long commit) {
    ByteString record = records.get(commit);
    return record == null ? null : parse(record);
  }

  /** Whether a commit is known to have replaced values, as the correction of a sensor does. */
  public boolean isReplacement(long commit) {
    CommitRecord record = get(commit);
    return record != null && record.getKind() == CommitRecord.Kind.REPLACE;
  }

  /** The newest record at or before a commit; null for none. */
  public @Nullable CommitRecord atOrBefore(long commit) {
    Map.Entry<Long, ByteString> entry = records.floorEntry(commit);
    return entry == null ? null : parse(entry.getValue());
  }

  /** The newest record at or before a time; null for none. */
  @Nullable CommitRecord upTo(long timeMicros) {
    List<ByteString> all = List.copyOf(records.values());
    int later = Bisection.first(0, all.size(), i -> parse(all.get(i)).getTimeUs() > timeMicros);
    return later == 0 ? null : parse(all.get(later - 1));
  }

  /** The commits of a put, ascending; only one that replaces its source has several. */
  public List<CommitRecord> ofPut(String id) {
    return all().filter(r -> r.getPutsList().stream().anyMatch(p -> p.getId().equals(id))).toList();
  }

  /** The source of one put of a commit. */
  public static String source(CommitRecord record, RecordedPut put) {
    return put.getSource().isEmpty() ? record.getSource() : put.getSource();
  }

  /** All records, ascending. */
  public Stream<CommitRecord> all() {
    return records.values().stream().map(Journal::parse);
  }

  Journal plus(CommitRecord record) {
    ByteString added = record.toByteString();
    return trimmed(records.plus(record.getCommit(), added), bytes + added.size() + OVERHEAD_BYTES);
  }

  /** Appends the repeats of an entry to the record of the latest commit, if there is one. */
  Journal plus(List<Repeats> repeats, long commit, long timeMicros) {
    ByteString old = records.get(commit);
    if (old == null || repeats.isEmpty()) {
      return this;
    }
    var more = CommitRecord.newBuilder();
    boolean full = old.size() > RECORD_BYTES_MAX;
    for (Repeats one : full ? List.of(Repeats.getDefaultInstance()) : repeats) {
      more.addRepeats(
          one.toBuilder().setCommit(commit).setTimeUs(one.getPutId().isEmpty() ? 0 : timeMicros));
    }
    ByteString added = more.build().toByteString();
    return full && old.endsWith(added)
        ? this
        : trimmed(records.plus(commit, old.concat(added)), bytes + added.size());
  }

  private static Journal trimmed(TreePMap<Long, ByteString> all, long bytes) {
    TreePMap<Long, ByteString> kept = all;
    long size = bytes;
    while (size > BYTES_MAX) {
      size -= Objects.requireNonNull(kept.firstEntry()).getValue().size() + OVERHEAD_BYTES;
      kept = kept.minusFirstEntry();
    }
    return new Journal(kept, size);
  }

  static Journal of(List<ByteString> records) {
    Journal journal = EMPTY;
    for (ByteString record : records) {
      journal = journal.plus(parse(record));
    }
    return journal;
  }

  private static CommitRecord parse(ByteString record) {
    try {
      return CommitRecord.parseFrom(record);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a record of the commit journal is damaged", e);
    }
  }
}
