package org.mesohub.grpc.proxy;

/** The HTTP/2 limits that both ends of the internal port rely on. */
public final class InternalPortLimits {
  /** The flow-control window of a stream. */
  public static final int STREAM_WINDOW_BYTES = 512 * 1024;

  /**
   * Most concurrent calls per connection; one client's thousand calls leave capacity for others.
   */
  public static final int CONCURRENT_STREAMS_MAX = 1_250;

  /**
   * The flow-control window of a connection: the sum of its streams' windows, so that one stalled
   * client cannot block the others.
   */
  public static final int CONNECTION_WINDOW_BYTES = CONCURRENT_STREAMS_MAX * STREAM_WINDOW_BYTES;

  private InternalPortLimits() {}
}
