package org.mesohub.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.pcollections.TreePMap;

/**
 * Who made the latest commits, and what they changed. No transition reads it, so members may have
 * journals of different lengths after an upgrade. Immutable.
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

  /** Null if the commit is not recorded. */
  public @Nullable CommitRecord get(long commit) {
    ByteString record = records.get(commit);
    return record == null ? null : parse(record);
  }

  /** The newest record at or before a commit; null for none. */
  public @Nullable CommitRecord atOrBefore(long commit) {
    Map.Entry<Long, ByteString> entry = records.floorEntry(commit);
    return entry == null ? null : parse(entry.getValue());
  }

  /** The commits of a put, ascending; only one that replaces its source has several. */
  public List<CommitRecord> ofPut(String id) {
    return all().filter(r -> r.getPutsList().stream().anyMatch(p -> p.getId().equals(id))).toList();
  }

  /** All records, ascending. */
  public Stream<CommitRecord> all() {
    return records.values().stream().map(Journal::parse);
  }

  Journal plus(CommitRecord record) {
    ByteString added = record.toByteString();
    TreePMap<Long, ByteString> kept = records.plus(record.getCommit(), added);
    long size = bytes + added.size() + OVERHEAD_BYTES;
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
