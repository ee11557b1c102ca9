package org.mesohub.storage.segment.merge;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.vector.ColumnGather;
import org.mesohub.storage.segment.vector.StationUnion;

/**
 * The combined station dictionary of a merge, ascending. It grows as batches arrive and is rebuilt
 * from the live ones when most of it is unused.
 */
public final class MergeStations {
  /** A dictionary and where its stations stand among all, kept up to date as these grow. */
  public static final class Ranks {
    private final List<StationKey> dictionary;
    private int[] rank = {};

    private Ranks(List<StationKey> dictionary) {
      this.dictionary = dictionary;
    }

    public boolean isOf(List<StationKey> other) {
      return dictionary == other;
    }

    int[] rank() {
      return rank;
    }
  }

  private List<StationKey> keys = List.of();

  /** All stations, ascending; a later change makes a new list. */
  public List<StationKey> keys() {
    return keys;
  }

  /**
   * Takes in dictionaries, all at once: each change costs as much as all stations known.
   *
   * @param live what was returned before and is still in use
   */
  public List<Ranks> add(List<List<StationKey>> dictionaries, Supplier<Collection<Ranks>> live) {
    var added = new ArrayList<Ranks>();
    boolean areKnown = true;
    for (List<StationKey> dictionary : dictionaries) {
      if (!StationUnion.isAscending(dictionary)) {
        throw new IllegalArgumentException(
            "the stations of a merge input do not ascend: sort its batches first");
      }
      var ranks = new Ranks(dictionary);
      int[] known = areKnown ? StationUnion.ranksIfAll(keys, dictionary) : null;
      areKnown = known != null;
      ranks.rank = known == null ? ranks.rank : known;
      added.add(ranks);
    }
    if (!areKnown) {
      grow(dictionaries, live.get());
      added.forEach(ranks -> ranks.rank = StationUnion.ranks(keys, ranks.dictionary));
    }
    return added;
  }

  private void grow(List<List<StationKey>> dictionaries, Collection<Ranks> live) {
    List<StationKey> before = keys;
    var inUse = new ArrayList<>(dictionaries);
    live.forEach(ranks -> inUse.add(ranks.dictionary));
    var all = new ArrayList<>(dictionaries);
    all.add(before);
    keys = StationUnion.of(all);
    if (keys.size() > 2 * inUse.stream().mapToLong(List::size).sum()) {
      keys = StationUnion.of(inUse);
      live.forEach(ranks -> ranks.rank = StationUnion.ranks(keys, ranks.dictionary));
      return;
    }
    int[] moved = StationUnion.ranks(keys, before);
    live.forEach(ranks -> ranks.rank = ColumnGather.ints(moved, ranks.rank, ranks.rank.length));
  }
}
