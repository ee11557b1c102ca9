package org.mesohub.node.upkeep;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counters of background maintenance since the node started.
 *
 * @param compacted days that were rewritten; one counts each time
 * @param collected chunks that nothing referred to and that were removed
 * @param dropped days that were older than rows are kept
 * @param failures rounds that failed, to be tried again
 */
public record UpkeepCounters(
    LongAdder compacted, LongAdder collected, LongAdder dropped, LongAdder failures) {
  UpkeepCounters() {
    this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
  }
}
