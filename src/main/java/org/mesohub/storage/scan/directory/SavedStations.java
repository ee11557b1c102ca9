package org.mesohub.storage.scan.directory;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.ChunkStations;
import org.mesohub.storage.scan.StationSummary;
import org.mesohub.storage.scan.SummaryStore;
import org.mesohub.storage.scan.directory.ListedChunks.Entry;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.support.hash.Sha256;

/**
 * The summaries of chunks and of segments in a {@link SummaryStore}. Each is named by a hash of all
 * its input, so a stale one is never found: {@code ID} for a chunk, {@code NAME} for what is left
 * of it, and {@code FIRST-COUNT-HASH} for a segment, after the {@link Entry#name}s of its chunks.
 * Thread-safe.
 *
 * <p>A summary outlives the loss of its chunk, so the directory stays complete until {@code repair
 * --drop-damaged} gives up the rows.
 */
public record SavedStations(SummaryStore store) {
  /** A smaller chunk is decoded about as quickly as a file is read, and soon compacted. */
  private static final int CHUNK_ROWS_MIN = 8_192;

  /** Keeps the summary of a chunk at a fraction of its size. */
  private static final int ROWS_PER_STATION_MIN = 16;

  /** Spares the segments of a live feed's newest rows, which change all the time. */
  private static final int SEGMENT_ROWS_MIN = 32_768;

  public boolean isEmpty() {
    return store.names().isEmpty();
  }

  public boolean has(Entry chunk) {
    return store.names().contains(chunk.id().hex());
  }

  /**
   * A summary of a chunk; decoded and saved if it is not stored.
   *
   * @param name the chunk's id or name
   */
  public ChunkStations chunk(Entry chunk, ChunkId name, Supplier<ChunkStations> decode) {
    if (chunk.rows() < CHUNK_ROWS_MIN) {
      return decode.get();
    }
    ChunkStations summary = read(name.hex());
    if (summary == null) {
      summary = decode.get();
      if (chunk.rows() / ROWS_PER_STATION_MIN >= summary.stations().size()) {
        store.write(name.hex(), SummaryCodec.encode(summary));
      }
    }
    return summary;
  }

  private @Nullable ChunkStations read(String file) {
    byte[] bytes = store.read(file);
    ChunkStations summary = bytes == null ? null : SummaryCodec.decode(bytes);
    if (bytes != null && summary == null) {
      store.remove(file);
    }
    return summary;
  }

  /**
   * The stored segments that are valid for some chunks.
   *
   * @param onRead takes the stations of each; may throw
   */
  public List<StationSegment> segments(List<Entry> entries, Consumer<List<StationSummary>> onRead) {
    var segments = new ArrayList<StationSegment>();
    validSegments(entries)
        .forEach((file, names) -> {
          ChunkStations sum = read(file);
          if (sum != null) {
            onRead.accept(sum.stations());
            segments.add(new StationSegment(names, sum.stations()));
          }
        });
    return segments;
  }

  /** The names of their chunks, by file. */
  private Map<String, List<ChunkId>> validSegments(List<Entry> entries) {
    List<ChunkId> names = entries.stream().map(Entry::name).toList();
    var positions = new HashMap<String, Integer>();
    for (int i = 0; i < names.size(); i++) {
      positions.put(names.get(i).hex(), i);
    }
    var valid = new HashMap<String, List<ChunkId>>();
    for (String file : store.names()) {
      String[] parts = file.split("-", -1);
      Integer from = parts.length == 3 ? positions.get(parts[0]) : null;
      if (from != null) {
        int count = Math.min(names.size() - from, Integer.parseInt(parts[1]));
        List<ChunkId> own = List.copyOf(names.subList(from, from + count));
        if (file(own).equals(file)) {
          valid.put(file, own);
        }
      }
    }
    return valid;
  }

  private static String file(List<ChunkId> names) {
    MessageDigest digest = Sha256.newDigest();
    names.forEach(name -> digest.update(name.hash()));
    return names.get(0).hex() + "-" + names.size() + "-" + ChunkId.ofHash(digest.digest()).hex();
  }

  /**
   * Removes the summaries of chunks that are no longer listed, and stores the segments.
   *
   * @param units of all chunks of a catalogue
   */
  public void update(List<SegmentPlan.Unit> units) {
    var wanted = new HashSet<String>();
    var unsummed = new ArrayList<Entry>();
    var segments = new HashMap<String, StationSegment>();
    for (SegmentPlan.Unit unit : units) {
      for (Entry entry : unit.entries()) {
        wanted.add(entry.id().hex());
        wanted.add(entry.name().hex());
      }
      StationSegment segment = unit.segment();
      if (segment == null) {
        unsummed.addAll(unit.entries());
      } else if (unit.rows() >= SEGMENT_ROWS_MIN
          && (unit.entries().size() > 1 || !has(unit.entries().get(0)))) {
        segments.put(file(segment.names()), segment);
      }
    }
    wanted.addAll(segments.keySet());
    wanted.addAll(validSegments(unsummed).keySet());
    store.names().stream().filter(file -> !wanted.contains(file)).toList().forEach(store::remove);
    segments.keySet().removeAll(store.names());
    segments.forEach(this::write);
  }

  private void write(String file, StationSegment segment) {
    var stations = new ArrayList<StationSummary>();
    segment.forEach(key -> true, stations::add);
    store.write(file, SummaryCodec.encode(new ChunkStations(stations, 0, new BitSet(), 0)));
  }
}
