package org.mesohub.grpc;

import org.mesohub.grpc.wire.Messages;
import org.mesohub.http.StallWatch;
import org.mesohub.support.heap.HeapPlan;

/**
 * The resource limits and timeouts of the public port, for all clients together.
 *
 * @param connectionsMax connections open at once
 * @param callsMax calls in progress at once
 * @param firstRequestMillis how long a connection may take until its first request has its headers
 * @param nextRequestMillis how long an HTTP/1 connection may take from one response to the headers
 *     of the next request, and a short request until it is complete
 * @param idleMillis how long a connection may be without any traffic
 * @param unfinishedBytesMax bytes buffered for partially received messages
 * @param stalledMillis how long a client may leave a response unread before it is disconnected
 */
public record PortLimits(
    int connectionsMax,
    int callsMax,
    long firstRequestMillis,
    long nextRequestMillis,
    long idleMillis,
    long unfinishedBytesMax,
    long stalledMillis) {
  /** Enough for ten thousand stations with one connection each, plus a margin. */
  private static final int CONNECTIONS_MAX = 16_384;

  /** Allows for slow links; the headers fit in one packet. */
  private static final long FIRST_REQUEST_MS = 15_000;

  /** Longer than the usual scrape interval of monitoring. */
  private static final long NEXT_REQUEST_MS = 75_000;

  /** Clients of 2018 set no deadlines and hold their connections open. */
  private static final long IDLE_MS = 3_600_000;

  /** Heap for each call in progress, whatever it waits for. */
  private static final long HEAP_BYTES_PER_CALL = 64 << 10;

  /** Derives the limits from the heap size. */
  public static PortLimits of(long heapBytesMax) {
    return new PortLimits(
        CONNECTIONS_MAX,
        (int) Math.min(Integer.MAX_VALUE, heapBytesMax / HEAP_BYTES_PER_CALL),
        FIRST_REQUEST_MS,
        NEXT_REQUEST_MS,
        IDLE_MS,
        Math.max(4L * Messages.MESSAGE_BYTES_MAX, HeapPlan.MESSAGES.of(heapBytesMax)),
        StallWatch.ALLOWED_MS);
  }
}
