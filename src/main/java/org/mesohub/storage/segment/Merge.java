package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TextLengths;
import org.mesohub.storage.segment.merge.MergeInput;
import org.mesohub.storage.segment.merge.MergeInputBatch;
import org.mesohub.storage.segment.merge.MergeStations;
import org.mesohub.storage.segment.merge.MergeStep;

/**
 * Merges at most {@link ChunkLimits#FAN_IN_MAX} sorted cursors into one: key order, and within a
 * key ascending commit, then the order of the inputs. Promise: all versions of one key are in one
 * batch (a batch grows past 8,192 rows only for that).
 *
 * <p>Rather than row by row, it works in steps: of the batches at hand, all rows below the least of
 * their last keys are complete whatever comes later; they are sorted by radix as one and laid out
 * column by column. A batch whose rows all come before those of the other inputs goes through
 * untouched.
 */
public final class Merge implements VersionCursor {
  /**
   * Batches are read until a step has this many rows, so that batches are not handed on much
   * smaller.
   */
  private static final int STEP_ROWS_MIN = 4_096;

  /** Fewest rows of a batch handed on untouched; smaller ones are joined with what follows. */
  private static final int UNTOUCHED_ROWS_MIN = 2_048;

  /** What an input has read, and its place among dictionaries that are new; -1 for a known one. */
  private record Loaded(MergeInput input, VersionBatch batch, int dictionary) {}

  private final List<MergeInput> inputs = new ArrayList<>();
  private final MergeStations stations = new MergeStations();
  private @Nullable MergeStep step;

  /** Cells of all batches read, and of those that are not narrow; long texts count as cells. */
  private long cellsRead;

  private long wideCellsRead;

  public Merge(List<? extends VersionCursor> inputs) {
    if (inputs.size() > ChunkLimits.FAN_IN_MAX) {
      throw new IllegalArgumentException(
          "a merge takes at most "
              + ChunkLimits.FAN_IN_MAX
              + " inputs, not "
              + inputs.size()
              + ": merge some of them into a run first");
    }
    inputs.forEach(cursor -> this.inputs.add(new MergeInput(cursor)));
  }

  /**
   * The limit of a merge on the versions of one key, for other producers that keep them together.
   *
   * @throws org.mesohub.observation.CellLimitException when they are too large to be held
   */
  public static void checkKey(RowKey key, int versions, int columns, long textBytes) {
    MergeStep.checkKey(MergeStep.cells(versions, columns) + textBytes / CellLimits.CELL_BYTES, key);
  }

  @Override
  public @Nullable VersionBatch next() {
    MergeStep pending = step;
    if (pending == null) {
      fill();
      VersionBatch untouched = untouched();
      if (untouched != null) {
        return untouched;
      }
      pending = collect();
      if (pending == null) {
        return null;
      }
    }
    VersionBatch batch = pending.next();
    step = pending.isDone() ? null : pending;
    return batch;
  }

  @Override
  public void close() {
    step = null;
    inputs.forEach(MergeInput::close);
  }

  /** Reads on where nothing is left. */
  private void fill() {
    load(input -> input.sources().isEmpty());
  }

  /** Reads one more batch of each input that wants one and has not ended. */
  private void load(Predicate<MergeInput> wants) {
    var loaded = new ArrayList<Loaded>();
    var dictionaries = new ArrayList<List<StationKey>>();
    for (MergeInput input : inputs) {
      VersionBatch batch = input.hasEnded() || !wants.test(input) ? null : input.read();
      if (batch != null) {
        count(batch.rows());
        List<StationKey> dictionary = batch.rows().stations();
        MergeStations.Ranks last = input.ranks();
        boolean isKnown = last != null && last.isOf(dictionary);
        loaded.add(new Loaded(input, batch, isKnown ? -1 : dictionaries.size()));
        if (!isKnown) {
          dictionaries.add(dictionary);
        }
      }
    }
    List<MergeStations.Ranks> added = stations.add(dictionaries, this::ranksInUse);
    for (Loaded one : loaded) {
      MergeStations.Ranks last = one.input.ranks();
      one.input.add(
          one.batch, one.dictionary < 0 && last != null ? last : added.get(one.dictionary));
    }
  }

  private void count(ObservationBatch rows) {
    long cells = MergeStep.cells(rows.rows(), rows.columns().size());
    cellsRead += cells;
    wideCellsRead += rows.columns().size() > CellLimits.NARROW_COLUMNS_MAX ? cells : 0;
    var texts = new TextLengths(rows);
    long excess = 0;
    for (int row = 0; !texts.isEmpty() && row < rows.rows(); row++) {
      excess += TextLengths.excess(texts.of(row));
    }
    cellsRead += excess / CellLimits.CELL_BYTES;
    wideCellsRead += excess / CellLimits.CELL_BYTES;
  }

  private Collection<MergeStations.Ranks> ranksInUse() {
    Set<MergeStations.Ranks> inUse = Collections.newSetFromMap(new IdentityHashMap<>());
    for (MergeInput input : inputs) {
      MergeStations.Ranks ranks = input.ranks();
      if (ranks != null) {
        inUse.add(ranks);
      }
      input.sources().forEach(source -> inUse.add(source.ranks()));
    }
    return inUse;
  }

  /** The batch that comes before everything else, if there is one and its last key ends with it. */
  private @Nullable VersionBatch untouched() {
    MergeInput first = null;
    MergeInput second = null;
    for (MergeInput input : inputs) {
      if (input.sources().isEmpty()) {
        continue;
      }
      if (first == null || compareHeads(input, first) < 0) {
        second = first;
        first = input;
      } else if (second == null || compareHeads(input, second) < 0) {
        second = input;
      }
    }
    if (first == null) {
      return null;
    }
    MergeInputBatch head = first.head();
    int last = head.rows() - 1;
    int left = head.rows() - head.from();
    if (left < UNTOUCHED_ROWS_MIN
        || left > MergeStep.BATCH_ROWS_MAX
        || (second != null && head.compare(last, second.head(), second.head().from()) >= 0)) {
      return null;
    }
    if (first.sources().size() == 1) {
      MergeInput alone = first;
      load(input -> input == alone);
    }
    if (first.sources().size() > 1 && head.compare(last, first.sources().get(1), 0) == 0) {
      return null;
    }
    VersionBatch batch = Batches.slice(first.takeHead().batch(), head.from(), head.rows());
    return new VersionBatch(
        Batches.ascendingColumns(batch.rows()), batch.origins(), batch.origin());
  }

  private static int compareHeads(MergeInput a, MergeInput b) {
    return a.head().compare(a.head().from(), b.head(), b.head().from());
  }

  /** Reads until enough rows are safe to hand on; null at the end. */
  private @Nullable MergeStep collect() {
    int rows = 0;
    long wideBefore = wideCellsRead;
    long readAtProgress = cellsRead;
    while (true) {
      MergeInputBatch bound = bound();
      int before = rows;
      for (MergeInput input : inputs) {
        rows += input.advance(bound);
      }
      if (bound == null
          || rows >= STEP_ROWS_MIN
          || (rows > 0 && wideCellsRead - wideBefore >= CellLimits.BATCH_CELLS_MAX)) {
        break;
      }
      // What is read without making a row safe belongs to the key of the bound.
      readAtProgress = rows > before ? cellsRead : readAtProgress;
      MergeStep.checkKey(
          cellsRead - readAtProgress, RowKey.of(bound.batch().rows(), bound.rows() - 1));

      load(input -> input.last().compareLast(bound) == 0);
    }
    if (rows == 0) {
      return null;
    }
    var sources = new ArrayList<MergeInputBatch>();
    for (MergeInput input : inputs) {
      for (MergeInputBatch source : input.sources()) {
        if (source.safe() > source.from()) {
          sources.add(source);
        }
      }
    }
    var collected = new MergeStep(stations.keys(), sources, rows);
    inputs.forEach(MergeInput::dropSafe);
    return collected;
  }

  /**
   * The source with the least last key among those read last from inputs that may have more; null
   * when none has.
   */
  private @Nullable MergeInputBatch bound() {
    MergeInputBatch bound = null;
    for (MergeInput input : inputs) {
      if (!input.hasEnded() && (bound == null || input.last().compareLast(bound) < 0)) {
        bound = input.last();
      }
    }
    return bound;
  }
}
