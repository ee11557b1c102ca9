package org.mesohub.node.upkeep;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.RevertDiff;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * The versions that a purge erases: those of a selection that a tombstone hides. Erasing them
 * cannot change the current rows, whatever is committed meanwhile.
 *
 * <p>A purge does not reach the small puts in the log and in checkpoints. They go when the log is
 * trimmed, and two newer snapshots and checkpoints exist.
 *
 * @param selector covers the versions that the selection had when the purge began
 * @param deletions the tombstones when the purge began
 */
record Erasure(Tombstone selector, List<Tombstone> deletions) {
  /** Keeps the response small. */
  private static final int SOURCES_MAX = 1_000;

  /**
   * What is left to erase.
   *
   * @param days every day that lists a run with such versions. A run's chunks are collected only
   *     when no day lists it, so these may lie outside the selection.
   * @param versions their number, without the stale copies in runs that their day no longer lists
   * @param sources the objects among their sources, at most {@link #SOURCES_MAX}
   */
  record Survey(Set<Day> days, long versions, List<String> sources) {}

  /** What the deletions of a state hide of a selection. */
  static Erasure ofDeleted(Selection selection, CatalogueState state) {
    return new Erasure(
        selector(selection, state.commit() + 1),
        state.tombstones().stream()
            .filter(deletion -> !deletion.range().intersect(selection.range()).isEmpty())
            .toList());
  }

  /** Every version of a selection, as if it had been deleted. For a dry run. */
  static Erasure ofAll(Selection selection) {
    Tombstone all = selector(selection, Long.MAX_VALUE);
    return new Erasure(all, List.of(all));
  }

  private static Tombstone selector(Selection selection, long commit) {
    return new Tombstone(commit, selection.range(), selection.networks(), selection.stations());
  }

  /** The versions that stay; null if none does. */
  @Nullable VersionBatch retain(VersionBatch versions) {
    BitSet kept = RevertDiff.visible(versions, List.of(selector));
    kept.or(RevertDiff.visible(versions, deletions));
    if (kept.cardinality() == versions.rows().rows()) {
      return versions;
    }
    int[] rows = kept.stream().toArray();
    return rows.length == 0 ? null : Batches.gather(versions, rows, rows.length);
  }

  /**
   * Reads the selection's time range in every run. Blocks.
   *
   * @param state pinned by the caller
   * @param between runs after each batch
   */
  Survey survey(CatalogueState state, QueryEngine engine, Runnable between) {

    Set<Day> days = new HashSet<>();
    var sources = new TreeSet<String>();
    long count = 0;
    for (Map.Entry<RunRef, SortedSet<Day>> run : state.daysByRun().entrySet()) {
      boolean affected = false;
      try (VersionCursor versions = engine.versions(List.of(run.getKey()), selector.range())) {
        for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
          BitSet deleted = RevertDiff.hidden(batch, deletions);
          for (int row : RevertDiff.hidden(batch, List.of(selector)).stream().toArray()) {
            if (!run.getValue().contains(Day.of(batch.rows().timeMicros()[row]))) {
              affected = true;
            } else if (deleted.get(row)) {
              affected = true;
              count++;
              addIfArchived(sources, batch.origins().get(batch.origin()[row]).source());
            }
          }
          between.run();
        }
      }
      if (affected) {
        days.addAll(run.getValue());
      }
    }
    return new Survey(days, count, List.copyOf(sources));
  }

  private static void addIfArchived(Set<String> sources, String source) {
    if (source.startsWith(NodeApi.Erased.SOURCE_FOLDER) && sources.size() < SOURCES_MAX) {
      sources.add(source);
    }
  }
}
