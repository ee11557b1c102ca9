package org.mesohub.api;

import java.util.List;

/**
 * The outcome of a request to a peer.
 *
 * @param rows its rows in the result, or the items of a list that it returned
 * @param text the error message; empty for none
 * @param endpoints where a redirected client can query it; otherwise empty
 */
public record PeerOutcome(
    String cluster, State state, long rows, String text, List<String> endpoints) {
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
}
