package org.mesohub.cluster.bus;

import java.time.Duration;
import java.util.Set;

/** The message type of a frame, with its timeout and the executor (lane) that handles it. */
enum FrameKind {
  /** Checks liveness and reads the peer's clock. Served by the endpoint itself. */
  PING(1, Lane.NONE, Duration.ofMillis(1_000)),
  VOTE(2, Lane.VOTES, Duration.ofMillis(300)),
  START_ELECTION(3, Lane.VOTES, Duration.ofMillis(300)),
  /** An append without entries. */
  HEARTBEAT(4, Lane.HEARTBEATS, Duration.ofMillis(300)),
  APPEND(5, Lane.ENTRIES, Duration.ofMillis(1_000)),
  /** The last chunk makes the receiver load the state, hence the longer wait. */
  SNAPSHOT(6, Lane.ENTRIES, Duration.ofMillis(5_000)),
  REPLY(7, Lane.NONE, Duration.ofMillis(1_000)),
  /** The join handshake, which checks a node's incarnation before it takes part in Raft. */
  GREETING(8, Lane.GREETINGS, Duration.ofMillis(2_000)),
  /** Reads the peer's Raft term. Served by the endpoint itself. */
  TERM(9, Lane.NONE, Duration.ofMillis(300)),
  /** Requests confirmation that the leader's process has exited. */
  SUSPICION(10, Lane.VOTES, Duration.ofMillis(200));

  /** The receiver's executors; separate, so that votes and heartbeats never wait for entries. */
  enum Lane {
    NONE,
    VOTES,
    HEARTBEATS,
    ENTRIES,
    GREETINGS
  }

  /** The kinds that the Raft server handles. */
  static final Set<FrameKind> RAFT = Set.of(VOTE, START_ELECTION, HEARTBEAT, APPEND, SNAPSHOT);

  private final byte code;
  private final Lane lane;
  private final Duration timeout;

  FrameKind(int code, Lane lane, Duration timeout) {
    this.code = (byte) code;
    this.lane = lane;
    this.timeout = timeout;
  }

  byte code() {
    return code;
  }

  Lane lane() {
    return lane;
  }

  /** The request timeout, which is also a frame's time to live. */
  Duration timeout() {
    return timeout;
  }

  static FrameKind of(byte code) {
    for (FrameKind kind : values()) {
      if (kind.code == code) {
        return kind;
      }
    }
    throw new IllegalArgumentException(
        "unknown frame kind %d: the peer runs a newer release".formatted(code));
  }
}
