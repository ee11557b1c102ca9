package org.mesohub.node.upkeep;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.InlineChunks;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.store.StoreException;

/** Rows of runs by day, from manifests: those of a chunk of several days are divided evenly. */
final class RunSizes implements CompactionPlan.RunRows {
  /** Encoded bytes of a row in a small chunk, about. */
  private static final int INLINE_ROW_BYTES = 16;

  private final ChunkSource chunks;
  private final InlineChunks inline;

  /** Not looked for again: it takes time, in a cluster that of all members. */
  private final Set<ChunkId> lost = new HashSet<>();

  RunSizes(ChunkSource chunks, InlineChunks inline) {
    this.chunks = chunks;
    this.inline = inline;
  }

  @Override
  public long of(RunRef run, Day day) {
    if (run.body() instanceof RunRef.Body.Inline small) {
      return 1L + small.chunk().length / INLINE_ROW_BYTES / Math.max(1, inline.daysOf(small.id()));
    }
    long rows = 0;
    for (List<ChunkSummary> summaries : runs(((RunRef.Body.Stored) run.body()).manifest())) {
      for (ChunkSummary chunk : summaries) {
        int first = Day.epochDayOf(chunk.first().timeMicros());
        int last = Day.epochDayOf(chunk.last().timeMicros());
        if (first <= day.epochDay() && day.epochDay() <= last) {
          rows += chunk.rows() / (last - first + 1);
        }
      }
    }
    return rows;
  }

  /** None where the manifest is lost: the other days are compacted all the same. */
  private List<List<ChunkSummary>> runs(ChunkId manifest) {
    if (lost.contains(manifest)) {
      return List.of();
    }
    try {
      return chunks.manifest(manifest).runs();
    } catch (RuntimeException e) {
      if (StoreException.isDamage(e)) {
        lost.add(manifest);
        return List.of();
      }
      throw e;
    }
  }
}
