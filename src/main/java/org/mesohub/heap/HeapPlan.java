package org.mesohub.heap;

import java.util.stream.Stream;
import org.mesohub.Internal;

/**
 * The uses of the heap, each with the fraction that it may take. The parts add up to one heap;
 * every other use is a ceiling within a part. docs/operations/sizing.md has the same table.
 */
@Internal(shared = true)
public enum HeapPlan {
  RESERVE(Kind.PART, 3, 16, "the runtime, the store, calls and garbage collection"),
  PUT_TOKENS(Kind.PART, 1, 16, "put tokens"),
  KEY_INDEX(Kind.PART, 1, 32, "the key index of puts"),
  CACHE_MINIMUM(Kind.PART, 1, 32, "the minimum of the caches"),
  POOL(Kind.PART, 11, 16, "the pool"),

  STATIONS(Kind.POOLED, 1, 2, "stations"),
  PUT_ROWS(Kind.POOLED, 1, 4, "buffered rows of puts"),
  READERS(Kind.POOLED, 1, 8, "buffers of concurrent readers"),
  MESSAGES(Kind.POOLED, 1, 8, "partly received messages"),
  RESPONSE_ROWS(Kind.POOLED, 1, 4, "buffered rows of responses"),
  WORKING(Kind.POOLED, 1, 8, "concurrent requests for many stations"),
  UNREAD(Kind.POOLED, 1, 4, "responses that clients have not read"),
  SHARED_RESULTS(Kind.POOLED, 1, 8, "results that several clients read"),
  UPLOADS(Kind.POOLED, 1, 8, "uploads of objects"),
  COMPACTION(Kind.POOLED, 1, 4, "compaction"),
  TILE_BUILD(Kind.POOLED, 1, 8, "building tiles"),
  CHECKS(Kind.POOLED, 1, 10, "a group of stations that is being checked"),

  CHUNK_CACHE(Kind.CACHE, 1, 4, "the chunk cache"),
  INDEX_CACHE(Kind.CACHE, 3, 32, "cached manifests and pages"),
  TILE_CACHE(Kind.CACHE, 1, 12, "the tile cache"),
  RESULT_CACHE(Kind.CACHE, 1, 8, "the result cache"),

  RECORDS(Kind.LIMIT, 3, 8, "station records and rules"),
  PREPARED(Kind.LIMIT, 1, 8, "stations that are prepared without a request"),
  ONE_REQUEST(Kind.LIMIT, 1, 2, "one request"),
  ONE_CONTAINER(Kind.LIMIT, 1, 3, "one archive, workbook or Parquet file"),
  ONE_SCAN(Kind.LIMIT, 1, 8, "the cells that one scan cannot stream"),
  ONE_PLAN(Kind.LIMIT, 1, 4, "the distinct columns of one query"),
  OBJECT_READS(Kind.LIMIT, 1, 6, "reads of objects"),
  ONE_PACKET(Kind.LIMIT, 1, 16, "one MQTT packet");

  enum Kind {
    /** Set aside for this use alone. */
    PART,
    /** Charged to the {@link HeapPool}. */
    POOLED,
    /** Shrinks to what the pooled uses leave. */
    CACHE,
    /** Bounds one item of another use. */
    LIMIT
  }

  /** The maximum heap of this process. */
  public static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** Whether the heap is that of a small machine, on which a node trades speed for resources. */
  public static final boolean IS_SMALL = HEAP_BYTES <= 256 << 20;

  final Kind kind;
  final int numerator;
  final int denominator;
  final String label;

  HeapPlan(Kind kind, int numerator, int denominator, String label) {
    this.kind = kind;
    this.numerator = numerator;
    this.denominator = denominator;
    this.label = label;
  }

  /** Its bytes in this process. */
  public long bytes() {
    return of(HEAP_BYTES);
  }

  /** Its bytes in a heap of some size. */
  public long of(long heapBytes) {
    return heapBytes / denominator * numerator;
  }

  /**
   * The error message for something that exceeds this use.
   *
   * @param subject what needs the memory
   * @param remedy the client's next step
   */
  public String exceededBy(String subject, String remedy) {
    return "%s would exceed the limit of %d MiB for %s (%d/%d of the node's heap); %s, or raise -Xmx"
        .formatted(subject, bytes() >> 20, label, numerator, denominator, remedy);
  }

  /** Whether a message says that a list does not fit; a peer's failure arrives only as text. */
  public static boolean refusesList(String message) {
    return Stream.of(STATIONS, POOL)
        .anyMatch(use -> message.contains(" MiB for " + use.label + " ("));
  }
}
