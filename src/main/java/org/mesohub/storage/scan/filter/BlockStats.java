package org.mesohub.storage.scan.filter;

import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.observation.rules.Rules;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.Chunk;

/** Min/max statistics (a zone map) of some blocks of a chunk, from their headers. */
public record BlockStats(Chunk chunk, ToIntFunction<Column> indexOf, int fromBlock, int toBlock)
    implements ZoneMap {
  @Override
  public boolean isAbsent(Column column) {
    int index = indexOf.applyAsInt(column);
    for (int b = fromBlock; b < toBlock && index >= 0; b++) {
      if (!chunk.block(b).isAbsent(index)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean isFull(Column column) {
    int index = indexOf.applyAsInt(column);
    return index >= 0 && chunk.isFull(index);
  }

  @Override
  public double min(Column column) {
    double min = Double.NaN;
    int index = indexOf.applyAsInt(column);
    for (int b = fromBlock; b < toBlock && index >= 0; b++) {
      double value = chunk.block(b).min(index);
      min = Double.isNaN(min) || value < min ? value : min;
    }
    return min;
  }

  @Override
  public double max(Column column) {
    double max = Double.NaN;
    int index = indexOf.applyAsInt(column);
    for (int b = fromBlock; b < toBlock && index >= 0; b++) {
      double value = chunk.block(b).max(index);
      max = Double.isNaN(max) || value > max ? value : max;
    }
    return max;
  }

  @Override
  public Bounds reviewed(Bounds stored, Column column, Rules rules) {
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    for (int b = fromBlock; b < toBlock; b++) {
      first = Math.min(first, chunk.block(b).timeMinMicros());
      last = Math.max(last, chunk.block(b).timeMaxMicros());
    }
    // Stations ascend only within a day.
    boolean oneDay = Day.epochDayOf(first) == Day.epochDayOf(last);
    List<StationKey> stations = chunk.stations();
    return rules.bounds(
        stored,
        column,
        stations.get(oneDay ? chunk.block(fromBlock).firstStation() : 0),
        stations.get(oneDay ? chunk.block(toBlock - 1).lastStation() : stations.size() - 1),
        first,
        last);
  }

  /** Whether a block has a day that a version read does not filter. */
  boolean overlaps(VersionRead read) {
    return IntStream.range(fromBlock, toBlock)
        .mapToObj(chunk::block)
        .anyMatch(block ->
            read.overlaps(
                Day.epochDayOf(block.timeMinMicros()), Day.epochDayOf(block.timeMaxMicros())));
  }
}
