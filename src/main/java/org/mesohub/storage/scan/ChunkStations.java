package org.mesohub.storage.scan;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.directory.ListedChunks;
import org.mesohub.storage.scan.plan.OpenSlice;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Tombstone;

/**
 * The stations of a chunk, and what tells whether all of its rows still count.
 *
 * @param stations ascending
 * @param firstDay UTC day of the first row, days since 1970
 * @param days UTC days with rows, counted from the first
 * @param oldestCommit least commit that an origin names; Long.MAX_VALUE where all rows are of the
 *     commit that brought the chunk
 */
public record ChunkStations(
    List<StationSummary> stations, int firstDay, BitSet days, long oldestCommit) {
  private static final int[] NONE = {};

  static ChunkStations of(Chunk chunk) {
    return of(chunk, StationSummary.of(chunk));
  }

  /** Only the stations with some ids. It decodes the cells of no other blocks than theirs. */
  static ChunkStations of(Chunk chunk, Set<String> ids) {
    var wanted = new BitSet();
    ids.forEach(id -> chunk.markStations(id, wanted));
    int others = chunk.stations().size();
    var counting = new int[chunk.blocks()][];
    for (int b = 0; b < counting.length; b++) {
      Block block = chunk.block(b);
      counting[b] = wanted.isEmpty() || block.rowsOf(wanted).length == 0 ? NONE : block.station();
      for (int row = 0; row < counting[b].length; row++) {
        counting[b][row] = wanted.get(counting[b][row]) ? counting[b][row] : others;
      }
    }
    return of(chunk, wanted.isEmpty() ? List.of() : StationSummary.of(chunk, counting));
  }

  private static ChunkStations of(Chunk chunk, List<StationSummary> stations) {
    int firstDay = Day.epochDayOf(chunk.block(0).timeMinMicros());
    var days = new BitSet();
    for (int b = 0; b < chunk.blocks(); b++) {
      Block block = chunk.block(b);
      if (OpenSlice.days(block) == 0) {
        days.set(Day.epochDayOf(block.timeMinMicros()) - firstDay);
      } else {
        Arrays.stream(block.timeMicros()).forEach(t -> days.set(Day.epochDayOf(t) - firstDay));
      }
    }
    long oldest =
        chunk.origins().stream()
            .mapToLong(Origin::commit)
            .filter(commit -> commit != Origin.OWN)
            .min()
            .orElse(Long.MAX_VALUE);
    return new ChunkStations(stations, firstDay, days, oldest);
  }

  /** Those of its days that are among some. */
  BitSet daysIn(ListedChunks.Days some) {
    var in = new BitSet();
    some.offsets().stream()
        .map(day -> some.first() + day - firstDay)
        .filter(day -> day >= 0 && days.get(day))
        .forEach(in::set);
    return in;
  }

  /** Deletions that may hide rows of it, as a run has it. */
  List<Tombstone> deletions(List<Tombstone> all, RunRef run) {
    long from = new Day(firstDay).startMicros();
    long last = new Day(firstDay + days.length()).startMicros() - 1;
    return all.stream()
        .filter(t -> t.commit() > Math.min(oldestCommit, run.commit()))
        .filter(t -> t.range().overlapsClosed(from, last))
        .filter(t -> stations.stream().anyMatch(station -> touches(t, station)))
        .toList();
  }

  private static boolean touches(Tombstone deletion, StationSummary station) {
    return deletion.range().overlapsClosed(station.firstMicros(), station.lastMicros())
        && deletion.covers(station.key());
  }

  /** Stations some of whose rows may not count. */
  Set<StationKey> touched(boolean all, List<Tombstone> deletions) {
    return stations.stream()
        .filter(one -> all || deletions.stream().anyMatch(t -> touches(t, one)))
        .map(StationSummary::key)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Stations all of whose rows one deletion hides, whatever their origins. */
  Set<StationKey> deleted(List<Tombstone> deletions, RunRef run) {
    List<Tombstone> plain =
        deletions.stream()
            .filter(t -> t.commit() > run.commit() && t.cluster().isEmpty() && !t.retracts())
            .toList();
    return stations.stream()
        .filter(one -> plain.stream().anyMatch(t -> contains(t, one)))
        .map(StationSummary::key)
        .collect(Collectors.toSet());
  }

  private static boolean contains(Tombstone deletion, StationSummary station) {
    return deletion.range().contains(station.firstMicros())
        && deletion.range().contains(station.lastMicros())
        && deletion.covers(station.key());
  }

  /**
   * What is left of some stations by the rows that count.
   *
   * @param chunk that this is of
   * @param listed those of its days that list the run
   * @param deletions that may hide rows
   */
  ChunkStations left(
      Chunk chunk,
      ListedChunks.Entry entry,
      BitSet listed,
      List<Tombstone> deletions,
      Set<StationKey> some) {
    RunRef run = entry.run();
    List<StationKey> keys = chunk.stations();
    List<Origin> origins = chunk.origins(run.commit(), run.commitTimeMicros()).list();
    var wanted = new BitSet();
    for (int s = 0; s < keys.size(); s++) {
      wanted.set(s, some.contains(keys.get(s)));
    }
    var counting = new int[chunk.blocks()][];
    for (int b = 0; b < counting.length; b++) {
      Block block = chunk.block(b);
      int[] station = block.station();
      counting[b] = NONE;
      if (Arrays.stream(station).noneMatch(wanted::get)) {
        continue;
      }
      long[] time = block.timeMicros();
      int[] origin = block.origin();
      for (int row = 0; row < station.length; row++) {
        boolean counts =
            wanted.get(station[row])
                && listed.get(Day.epochDayOf(time[row]) - firstDay)
                && origins.get(origin[row]).commit() <= entry.commit()
                && !isDeleted(
                    deletions, keys.get(station[row]), time[row], origins.get(origin[row]));
        if (counts) {
          counting[b] = station;
        } else {
          station[row] = keys.size();
        }
      }
    }
    return new ChunkStations(StationSummary.of(chunk, counting), firstDay, listed, oldestCommit);
  }

  private static boolean isDeleted(
      List<Tombstone> deletions, StationKey station, long timeMicros, Origin origin) {
    for (Tombstone deletion : deletions) {
      if (deletion.hides(origin)
          && deletion.range().contains(timeMicros)
          && deletion.covers(station)) {
        return true;
      }
    }
    return false;
  }
}
