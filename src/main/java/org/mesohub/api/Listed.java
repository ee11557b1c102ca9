package org.mesohub.api;

import java.util.List;
import org.mesohub.Internal;

/**
 * A list that may be merged from several clusters.
 *
 * @param peers outcomes of the queried peers; empty if none was queried
 */
public record Listed<T>(List<T> items, List<PeerOutcome> peers) {
  /**
   * The items; fails as UNAVAILABLE, with {@code consequence} in its text, if a peer has failed.
   */
  @Internal(shared = true)
  public List<T> complete(String consequence) {
    for (PeerOutcome peer : peers) {
      if (peer.isIncomplete() && peer.state() != PeerOutcome.State.NOT_ASKED) {
        throw ApiException.unavailable(
            "cluster %s did not list its stations, so %s".formatted(peer.cluster(), consequence));
      }
    }
    return items;
  }

  /** A list of this cluster only. */
  public static <T> Listed<T> own(List<T> items) {
    return new Listed<>(items, List.of());
  }
}
