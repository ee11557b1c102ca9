package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.TileStore;
import org.mesohub.storage.scan.decode.ScanPipeline;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.tile.Tile;
import org.mesohub.storage.scan.tile.TileIndex;
import org.mesohub.storage.scan.tile.TileLayout;
import org.mesohub.storage.scan.tile.TileReader;
import org.mesohub.storage.scan.tile.Transposer;

/**
 * Builds the keys and some columns of a period in one pass. Slabs of days are read by an ordinary
 * scan, which resolves versions and deletions, or their blocks are copied from earlier files.
 */
final class TileBuilder {
  /** What builds work with. */
  record Parts(
      TileStore store,
      TileReader reader,
      TileSettings settings,
      ChunkSource chunks,
      ChunkScans scans) {

    private static final int HEAP_BYTES_MIN = 8 << 20;

    /** The heap for one pass. */
    long heapBytes() {
      return Math.max(
          HEAP_BYTES_MIN, (long) TileSettings.HEAP_BYTES_PER_ROW * settings.periodRowsMax());
    }
  }

  /** The pass needs more heap than it may take. */
  static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooLargeException() {
      super("a column has too many rows, stations or sources for this heap");
    }
  }

  private final Parts parts;
  private final CatalogueState at;
  private final Runnable checkpoint;

  /** The keys, then the columns. */
  private final List<FileBuilder> files;

  private final Set<Column> columns = new HashSet<>();
  private final AtomicLong heapBytes = new AtomicLong();
  private final List<Tile[]> encoded = new ArrayList<>();

  TileBuilder(Parts parts, CatalogueState at, List<FileBuilder> files, Runnable checkpoint) {
    this.parts = parts;
    this.at = at;
    this.files = files;
    this.checkpoint = checkpoint;
    files.stream().map(file -> file.column).filter(Objects::nonNull).forEach(columns::add);
  }

  /** Reads and encodes slabs, on this thread and on one of the executor's. */
  void encode(List<TimeRange> slabs, Executor helper) {
    var results = new AtomicReferenceArray<Tile[]>(slabs.size());
    var next = new AtomicInteger();
    Runnable work =
        () -> {
          try {
            for (int slab; (slab = next.getAndIncrement()) < slabs.size(); ) {
              results.set(slab, encode(slabs.get(slab)));
            }
          } finally {
            next.set(slabs.size());
          }
        };
    CompletableFuture<Void> other = CompletableFuture.runAsync(work, helper);
    try {
      work.run();
    } finally {
      await(other);
    }
    for (int slab = 0; slab < slabs.size(); slab++) {
      encoded.add(results.get(slab));
    }
  }

  private static void await(CompletableFuture<Void> work) {
    try {
      work.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private Tile[] encode(TimeRange slab) {
    long expected = TilePeriods.rows(at.daysBetween(slab.firstDay(), slab.lastDay()));
    var rows = new Transposer(files.size(), (int) Math.max(0, expected));
    List<ScanTask> tasks = parts.scans.currentRows(at, slab, columns);
    long held = 0;
    try (var scan = new ScanPipeline<Hits>(tasks, parts.chunks, hits -> hits, null, 0)) {
      for (Hits hits; (hits = scan.next()) != null; ) {
        add(hits, rows);
        held += account(rows.heapBytes() - held);
        checkpoint.run();
      }
    }
    var tiles = new Tile[files.size()];
    for (int i = 0; i < tiles.length; i++) {
      tiles[i] = rows.encode(i, files.get(i).kind(), parts.settings.blockRows());
      held += account(rows.heapBytes() - held);
      account(tiles[i].heapBytes());
      checkpoint.run();
    }
    account(-held);
    return tiles;
  }

  private long account(long bytes) {
    long all = heapBytes.addAndGet(bytes);
    for (FileBuilder file : files) {
      all += file.dictionaryBytes();
    }
    if (all > parts.heapBytes() || files.get(0).isTooLarge()) {
      throw new TooLargeException();
    }
    return bytes;
  }

  private void add(Hits hits, Transposer rows) {
    int count = hits.count();
    int[] picks = hits.picks();
    int[] station = picks == null ? hits.station() : SelectionVector.gather(hits.station(), picks);
    long[] times =
        picks == null ? hits.timeMicros() : SelectionVector.gather(hits.timeMicros(), picks);
    RowSources newest = hits.sources(Set::of);
    rows.add(hits.stations(), station, count);
    rows.set(0, times, flags(hits), files.get(0).sources(newest, null, count));
    boolean oneSource = FileBuilder.areEqual(newest, hits.sources(() -> columns), count);
    for (int i = 1; i < files.size(); i++) {
      FileBuilder file = files.get(i);
      Column column = Objects.requireNonNull(file.column);
      ColumnVector cells = file.isTooLarge() ? null : hits.picked(column);
      if (cells != null) {
        int[] own =
            oneSource ? null : file.sources(hits.sources(() -> Set.of(column)), newest, count);
        rows.set(i, file.numbers(cells, count), cells.states(), own);
      }
    }
  }

  private static byte[] flags(Hits hits) {
    int[] picks = hits.picks();
    byte[] all = hits.flags();
    var flags = new byte[hits.count()];
    for (int row = 0; all != null && row < flags.length; row++) {
      flags[row] = all[picks == null ? row : picks[row]];
    }
    return flags;
  }

  /**
   * Writes the files that have a name and are not too large.
   *
   * @param kept the slabs whose blocks are copied
   * @param names empty for a file that exists
   */
  void write(Collection<TimeRange> kept, Function<FileBuilder, String> names) throws IOException {
    List<Tile> keys = parts(0);
    var blocks = new ArrayList<TileLayout.Block>();
    var copied = new ArrayList<TileLayout.Block>();
    for (int part = 0; part < keys.size(); part++) {
      for (int number = 0; number < keys.get(part).blocks(); number++) {
        long micros = keys.get(part).firstMicros(number);
        if (part < encoded.size()) {
          blocks.add(new TileLayout.Block(part, keys.get(part), number));
        } else if (kept.stream().anyMatch(slab -> slab.contains(micros))) {
          copied.add(new TileLayout.Block(part, keys.get(part), number));
        }
      }
    }
    blocks.addAll(copied);
    var layout = new TileLayout(blocks, parts.settings.tileRows());
    for (int i = 0; i < files.size(); i++) {
      FileBuilder file = files.get(i);
      String name = names.apply(file);
      if (!name.isEmpty() && !file.isTooLarge()) {
        List<Tile> own = i == 0 ? keys : parts(i);
        parts.store.write(name, out -> file.write(name, layout, own, copied, out));
        parts.reader.forget(name);
        checkpoint.run();
      }
    }
  }

  /** The encoded slabs of a file, followed by the tiles of its earlier version. */
  private List<Tile> parts(int file) throws IOException {
    var tiles = new ArrayList<Tile>();
    encoded.forEach(slab -> tiles.add(slab[file]));
    TileIndex earlier = files.get(file).earlier;
    for (int tile = 0; tile < files.get(0).earlier.tiles().size(); tile++) {
      tiles.add(parts.reader.uncached(earlier, tile));
    }
    return tiles;
  }
}
