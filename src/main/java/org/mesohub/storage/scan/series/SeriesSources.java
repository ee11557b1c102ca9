package org.mesohub.storage.scan.series;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.mesohub.observation.CellState;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.tile.TileBlock;

/**
 * Attributes rows of tiles as a scan of chunks does: to the sources of their returned cells or, if
 * they have none, to that of their newest version. Not thread-safe.
 */
final class SeriesSources {
  private final List<Source> ofRows;
  private final int[] returned;
  private final List<List<Source>> sets = new ArrayList<>();
  private final Map<List<Source>, Integer> mixed = new HashMap<>();

  /** For each of {@link #ofRows}, the position of its set plus one; 0 until it is used. */
  private final int[] single;

  SeriesSources(List<Source> ofRows, int[] returned) {
    this.ofRows = ofRows;
    this.returned = returned;
    this.single = new int[ofRows.size()];
  }

  /** Writes the position of each row's set. */
  void copy(SeriesBlock block, int from, int to, int[] into, int at) {
    block.keys().sources(from, to, this::position, into, at);
    for (int column : returned) {
      TileBlock cells = block.cells(column);
      if (cells != null && cells.hasOwnSources()) {
        for (int row = from; row < to; row++) {
          if (cells.source(row) != TileBlock.ROW_SOURCE) {
            into[at + row - from] = mixed.computeIfAbsent(ofCells(block, row), this::add);
          }
        }
      }
    }
  }

  /** The position of the set that has only one source of rows. */
  int position(int source) {
    if (single[source] == 0) {
      single[source] = 1 + add(List.of(ofRows.get(source)));
    }
    return single[source] - 1;
  }

  private int add(List<Source> set) {
    sets.add(set);
    return sets.size() - 1;
  }

  private List<Source> ofCells(SeriesBlock block, int row) {
    var set = new TreeSet<Source>();
    for (int column : returned) {
      TileBlock cells = block.cells(column);
      if (cells != null && cells.state(row) != CellState.ABSENT) {
        int source = cells.source(row);
        set.add(
            source == TileBlock.ROW_SOURCE
                ? ofRows.get(block.keys().source(row))
                : block.tile.indexes[column].sources().get(source));
      }
    }
    return List.copyOf(set);
  }

  RowSources of(int[] positions) {
    return new RowSources(sets, sets.size() == 1 ? null : positions);
  }
}
