package org.mesohub.storage.segment.merge;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/** One input of a k-way {@code Merge}: a cursor and its batches that are not fully consumed yet. */
public final class MergeInput {
  private final VersionCursor cursor;
  private final List<MergeInputBatch> sources = new ArrayList<>();
  private MergeStations.@Nullable Ranks ranks;

  /** Index of the first source that has rows which are not safe. */
  private int unsafe;

  private boolean ended;

  public MergeInput(VersionCursor cursor) {
    this.cursor = cursor;
  }

  /** Batches with rows left, in order. */
  public List<MergeInputBatch> sources() {
    return sources;
  }

  /** Whether the cursor has no more batches. */
  public boolean hasEnded() {
    return ended;
  }

  public MergeInputBatch head() {
    return sources.get(0);
  }

  public MergeInputBatch last() {
    return sources.getLast();
  }

  /** Reads one more batch; null at the end. It is to be given back with the ranks it needs. */
  public @Nullable VersionBatch read() {
    VersionBatch batch = cursor.next();
    while (batch != null && batch.rows().rows() == 0) {
      batch = cursor.next();
    }
    ended = batch == null;
    return batch;
  }

  /** Takes what was read. */
  public void add(VersionBatch batch, MergeStations.Ranks ranks) {
    this.ranks = ranks;
    sources.add(new MergeInputBatch(batch, ranks));
  }

  /** The ranks of the dictionary seen last, if any. */
  public MergeStations.@Nullable Ranks ranks() {
    return ranks;
  }

  /**
   * Makes rows safe.
   *
   * @param bound source whose last key the safe rows are below; null when all are safe
   * @return how many more are safe than before
   */
  public int advance(@Nullable MergeInputBatch bound) {
    int more = 0;
    for (; unsafe < sources.size(); unsafe++) {
      MergeInputBatch source = sources.get(unsafe);
      more += bound == null ? source.allSafe() : source.safeBelow(bound);
      if (source.safe() < source.rows()) {
        break;
      }
    }
    return more;
  }

  /** Forgets the safe rows. */
  public void dropSafe() {
    sources.forEach(MergeInputBatch::takeSafe);
    sources.subList(0, unsafe).clear();
    unsafe = 0;
  }

  /** Takes the first batch out whole. */
  public MergeInputBatch takeHead() {
    unsafe = Math.max(0, unsafe - 1);
    return sources.remove(0);
  }

  public void close() {
    cursor.close();
  }
}
