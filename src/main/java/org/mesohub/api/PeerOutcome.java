package org.mesohub.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * The outcome of a request to a peer.
 *
 * @param rows its rows in the result, or the items of a list that it returned
 * @param text the error message, or with OK a note or a warning; empty for none
 * @param endpoints where a redirected client can query it; otherwise empty
 * @param copyMicros if it is down and a local copy covers the request, when that copy was last
 *     known to be complete; otherwise 0
 */
public record PeerOutcome(
    String cluster,
    State state,
    long rows,
    String text,
    List<String> endpoints,
    @Internal(shared = true) long copyMicros) {
  private static final String WARNING = "warning: ";

  @Internal(shared = true)
  public PeerOutcome {}

  /** Without a copy. */
  public PeerOutcome(String cluster, State state, long rows, String text, List<String> endpoints) {
    this(cluster, state, rows, text, endpoints, 0);
  }

  /** Without a redirect. */
  public PeerOutcome(String cluster, State state, long rows, String text) {
    this(cluster, state, rows, text, List.of());
  }

  /** How completely the peer responded. */
  public enum State {
    /** Complete response. */
    OK,
    /** Only some of the rows arrived. */
    PARTIAL,
    /** No rows before the peer timeout or the deadline. */
    TIMEOUT,
    /** It rejected the request or responded invalidly, or a limit prevented the request. */
    REFUSED,
    /** It could not be reached. */
    UNREACHABLE,
    /** It received the same request by another route, and responds there. */
    DUPLICATE,
    /** The client is redirected to it. */
    NOT_ASKED
  }

  /** Whether the result may lack rows of this peer. */
  public boolean isIncomplete() {
    return state != State.OK && state != State.DUPLICATE;
  }

  /** What every interface must show beside a complete result; empty for nothing. */
  @Internal(shared = true)
  public String warning() {
    return text.startsWith(WARNING) ? text.substring(WARNING.length()) : "";
  }

  @Internal(shared = true)
  public PeerOutcome withWarning(String warning) {
    return new PeerOutcome(
        cluster, state, rows, WARNING + warning + (text.isEmpty() ? "" : "; " + text));
  }

  /**
   * States the age of the copy, if there is one, and lets it stand in for the peer if it is recent
   * enough.
   *
   * @param maxAge null to keep the state
   */
  @Internal(shared = true)
  public PeerOutcome acceptingCopy(@Nullable Duration maxAge, Instant now) {
    if (copyMicros == 0) {
      return this;
    }
    Instant complete = Instant.ofEpochSecond(copyMicros / 1_000_000);
    Duration age = Duration.ofSeconds(now.getEpochSecond() + 1 - complete.getEpochSecond());
    String copy =
        "cluster %s is down, and its rows are from a copy that is %d s old (complete at %s)"
            .formatted(cluster, age.toSeconds(), complete);
    boolean accepted =
        !complete.isAfter(now) && (maxAge == null ? state == State.OK : age.compareTo(maxAge) <= 0);
    String remedy =
        "; to accept it, allow that age with --max-copy-age, max-copy-age= in a URL (ERDDAP: .max-copy-age=), or federation.maxCopyAge";
    return accepted
        ? new PeerOutcome(cluster, State.OK, rows, WARNING + copy, endpoints, copyMicros)
        : new PeerOutcome(cluster, State.UNREACHABLE, rows, copy + remedy, endpoints, copyMicros);
  }
}
