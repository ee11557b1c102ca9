package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.tile.Tile;

/**
 * The selected blocks of a period in the order of their stations. Visiting them for one day gives
 * key order without holding or sorting that day, but decodes a block once for each of its days.
 */
final class StationsInTurn {
  /** About this many rows are decoded from tiles in the time that one is read from chunks. */
  private static final int SPEEDUP = 4;

  /** The heap of a place, in cells of {@link TileSettings#windowCells}. */
  private static final int PLACE_CELLS = 8;

  private record Place(StationKey station, int tile, int block, TimeRange times) {}

  private final PeriodRead read;
  private final List<Place> places;
  private int next;

  private StationsInTurn(PeriodRead read, List<Place> places) {
    this.read = read;
    this.places = places;
  }

  /** Null if chunks are faster: the stations are too many, or their tiles do not stay cached. */
  static @Nullable StationsInTurn of(PeriodRead read, List<Integer> tiles, TileSettings settings)
      throws IOException {
    if (read.bytes(tiles) > settings.cacheBytes() / 2) {
      return null;
    }
    RowPredicate predicate = read.scan().predicate();
    var places = new ArrayList<Place>();
    long stored = 0;
    long decoded = 0;
    for (int tile : tiles) {
      OpenTile tested = read.open(tile, List.copyOf(predicate.columns()));
      Tile keys = tested.keys;
      for (int block = 0; block < keys.blocks(); block++) {
        stored += keys.rows(block);
        if (read.selects(keys, block, read.range())
            && predicate.valuesMayMatch(new SeriesBlock(tested, block))) {
          var times = new TimeRange(keys.firstMicros(block), keys.lastMicros(block) + 1);
          decoded += (long) keys.rows(block) * TilePeriod.days(times);
          places.add(new Place(keys.station(block), tile, block, times));
        }
      }
      if (places.size() > settings.windowCells() / PLACE_CELLS) {
        return null;
      }
    }
    if (decoded > SPEEDUP * stored * read.index().tiles().size() / tiles.size()) {
      return null;
    }
    places.sort(Comparator.comparing(Place::station)); // stable, so blocks stay in time order
    return new StationsInTurn(read, places);
  }

  /** Begins another day. */
  void rewind() {
    next = 0;
  }

  /** The blocks of the next station that has any in a range; empty after the last. */
  List<SeriesBlock> next(TimeRange range) throws IOException {
    var blocks = new ArrayList<SeriesBlock>();
    int at = next;
    for (; at < places.size(); at++) {
      Place place = places.get(at);
      if (!blocks.isEmpty() && !place.station.equals(places.get(at - 1).station)) {
        break;
      }
      if (!place.times.intersect(range).isEmpty()) {
        blocks.add(new SeriesBlock(read.open(place.tile), place.block));
      }
    }
    next = at;
    return blocks;
  }

  /** The stations that {@link #next} has passed since the day began. */
  Set<StationKey> passed() {
    return places.subList(0, next).stream().map(Place::station).collect(Collectors.toSet());
  }
}
