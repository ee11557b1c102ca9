package org.mesohub.storage.scan.decode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.MergeGroup;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.SortedKeys;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.result.Vectors;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.FoldedBatch;

/**
 * An unordered scan of the stored rows that a put is compared with. As order does not matter, the
 * chunks of a day's hourly files, whose keys interleave, need no merge.
 */
public final class StoredRowScan {
  private static final Comparator<ChunkSlice> BY_TIME =
      Comparator.comparingLong(StoredRowScan::timeMin);

  private StoredRowScan() {}

  /** Every slice of a plan by itself. */
  public static List<ScanTask> parts(QueryPlan plan, ScanContext scan) {
    return plan.slices().stream().map(slice -> whole(slice, scan)).toList();
  }

  /** The work of a plan: chunks that share no time share no key and are read one by one. */
  public static List<ScanTask> works(QueryPlan plan, ScanContext scan) {
    var works = new ArrayList<ScanTask>();
    for (MergeGroup unit : plan.units()) {
      for (List<ChunkSlice> sharing : byTime(unit.slices())) {
        for (MergeGroup part : MergeGroup.split(sharing)) {
          if (part.isSolo()) {
            works.add(whole(part.slices().get(0), scan));
          } else {
            ScanTask.addUnit(part, scan, works);
          }
        }
      }
    }
    return works;
  }

  private static ScanTask whole(ChunkSlice slice, ScanContext scan) {
    if (ScanTask.isWide(slice, scan)) {
      return ScanTask.pulled(new MergeGroup(List.of(slice)), scan);
    }
    List<ChunkId> chunk =
        slice.part().inline() == null ? List.of(slice.part().summary().id()) : List.of();
    return new ScanTask(() -> new BlockScan(scan, slice, 0, Integer.MAX_VALUE), true, chunk);
  }

  /** Groups of slices such that no time is in two of them. */
  private static List<List<ChunkSlice>> byTime(List<ChunkSlice> slices) {
    var sorted = new ArrayList<>(slices);
    sorted.sort(BY_TIME);
    var groups = new ArrayList<List<ChunkSlice>>();
    long end = Long.MIN_VALUE;
    List<ChunkSlice> group = List.of();
    for (ChunkSlice slice : sorted) {
      if (group.isEmpty() || timeMin(slice) > end) {
        group = new ArrayList<>();
        groups.add(group);
      }
      group.add(slice);
      end = Math.max(end, slice.lastMicros());
    }
    return groups;
  }

  private static long timeMin(ChunkSlice slice) {
    return Math.max(slice.range().fromMicros(), slice.part().summary().timeMinMicros());
  }

  /** The rows found, with the stations of the keys, without the columns that have no cell. */
  public static List<FoldedBatch> batches(
      List<Hits> hits, SortedKeys keys, Collection<Column> columns) {
    return hits.stream().map(some -> batch(some, keys, columns)).toList();
  }

  private static FoldedBatch batch(Hits hits, SortedKeys keys, Collection<Column> columns) {
    int[] picks = hits.picks();
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (Column column : columns) {
      ColumnVector cells = hits.column(column);
      if (cells != null) {
        vectors.add(picks == null ? cells : Vectors.gather(cells, picks));
      }
    }
    List<StationKey> dictionary = hits.stations();
    int[] numbers = keys.numbersOf(dictionary);
    var station = new int[hits.count()];
    for (int i = 0; i < station.length; i++) {
      int index = hits.station()[picks == null ? i : picks[i]];
      station[i] = keys.number(dictionary, numbers, index);
    }
    long[] time =
        picks == null ? hits.timeMicros() : SelectionVector.gather(hits.timeMicros(), picks);
    byte[] flags = hits.flags();
    return new FoldedBatch(
        new ObservationBatch(hits.count(), keys.stations(), station, time, vectors),
        picks == null || flags == null ? flags : SelectionVector.gather(flags, picks));
  }
}
