package org.mesohub.support.heap;

import java.util.stream.Stream;

/**
 * The uses of the heap, each with the fraction that it may take. The parts add up to one heap;
 * every other use is a ceiling within a part. docs/reference/heap.md is generated from them.
 */
public enum HeapPlan {
  RESERVE(
      Kind.PART,
      3,
      16,
      "the runtime, the store, calls and garbage collection",
      "One concurrent call for each 64 KiB of heap."),
  PUT_TOKENS(
      Kind.PART,
      1,
      16,
      "idempotency keys of puts",
      "One for each 2 KiB of heap, and at most 1,000,000."),
  KEY_INDEX(Kind.PART, 1, 32, "the key index of puts", ""),
  CACHE_MINIMUM(Kind.PART, 1, 32, "the minimum of the caches", ""),
  POOL(Kind.PART, 11, 16, "the pool", "The uses and caches below share it."),

  STATIONS(Kind.POOLED, 1, 2, "stations", ""),
  PUT_ROWS(Kind.POOLED, 1, 4, "buffered rows of puts", "Beyond it, puts spill to disk."),
  READERS(
      Kind.POOLED,
      1,
      8,
      "buffers of concurrent readers",
      "Beyond it, puts get 429. Their station tables may take twice as much, and a lone put more."),
  MESSAGES(
      Kind.POOLED,
      1,
      8,
      "messages of requests",
      "Partly received or parsed. Beyond it, calls get 429."),
  RESPONSE_ROWS(
      Kind.POOLED,
      1,
      4,
      "buffered rows of responses",
      "Beyond it, responses spill to disk or get 429. A cell takes 32 bytes, and one response at most 4/5 of the share."),
  WORKING(
      Kind.POOLED,
      1,
      8,
      "concurrent requests for many stations",
      "Beyond it, requests wait or get 429."),
  UNREAD(
      Kind.POOLED,
      1,
      4,
      "responses that clients have not read",
      "Beyond it, or beyond half of the direct memory, requests get 429."),
  SHARED_RESULTS(
      Kind.POOLED,
      1,
      8,
      "results that several clients read",
      "Beyond it, slow clients continue alone."),
  UPLOADS(
      Kind.POOLED,
      1,
      8,
      "uploads of objects",
      "Beyond it, uploads get 429. Each takes 1 MiB, and 16 to 1,000 may run."),
  COMPACTION(Kind.POOLED, 1, 4, "compaction", "It merges as many runs at once as fit."),
  TILE_BUILD(
      Kind.POOLED, 1, 8, "building tiles", "It builds shorter periods if longer ones do not fit."),
  CHECKS(
      Kind.POOLED,
      1,
      10,
      "a group of stations that is being checked",
      "The group is as large as fits."),

  CHUNK_CACHE(Kind.CACHE, 1, 4, "the chunk cache", "At most `limits.cacheMemory`."),
  INDEX_CACHE(Kind.CACHE, 3, 32, "cached manifests and pages", "3/8 of the chunk cache."),
  TILE_CACHE(Kind.CACHE, 1, 12, "the tile cache", "At most `limits.cacheMemory`."),
  RESULT_CACHE(Kind.CACHE, 1, 8, "the result cache", "At most `cache.memory`."),

  RECORDS(Kind.LIMIT, 3, 8, "station records and rules", "They count as stations too."),
  PREPARED(Kind.LIMIT, 1, 8, "stations that are prepared without a request", ""),
  ONE_REQUEST(Kind.LIMIT, 1, 2, "one request", "No more than the stations leave of the pool."),
  ONE_CONTAINER(Kind.LIMIT, 1, 3, "one archive, workbook or Parquet file", ""),
  ONE_SCAN(
      Kind.LIMIT,
      1,
      8,
      "the cells that one scan cannot stream",
      "The latest rows, or the versions of one key. At least 64 MiB."),
  ONE_PLAN(
      Kind.LIMIT,
      1,
      4,
      "the distinct columns of one query",
      "Each takes 256 bytes, and at least 262,144 are allowed."),
  OBJECT_READS(Kind.LIMIT, 1, 6, "reads of objects", "Each takes 8 MiB, and at least 8 may run.");

  public enum Kind {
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

  public final Kind kind;
  public final int numerator;
  public final int denominator;
  public final String label;

  /** What else the manual says about it; may be empty. */
  public final String note;

  HeapPlan(Kind kind, int numerator, int denominator, String label, String note) {
    this.kind = kind;
    this.numerator = numerator;
    this.denominator = denominator;
    this.label = label;
    this.note = note;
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
