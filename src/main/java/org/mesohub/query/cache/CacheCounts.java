package org.mesohub.query.cache;

import java.util.concurrent.atomic.LongAdder;

/**
 * What became of reads since the node started. Thread-safe.
 *
 * @param hits answered from what was kept
 * @param misses computed
 * @param shared answered by what somebody else was being answered
 * @param bytes sent of what was kept
 * @param savedNanos what it took to make the answers that were kept, less what getting them took
 */
record CacheCounts(
    LongAdder hits, LongAdder misses, LongAdder shared, LongAdder bytes, LongAdder savedNanos) {
  CacheCounts() {
    this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
  }
}
