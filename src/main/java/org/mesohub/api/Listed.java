package org.mesohub.api;

import java.util.List;

/**
 * A list that may be merged from several clusters.
 *
 * @param peers outcomes of the queried peers; empty if none was queried
 */
public record Listed<T>(List<T> items, List<PeerOutcome> peers) {

  /** A list of this cluster only. */
  public static <T> Listed<T> own(List<T> items) {
    return new Listed<>(items, List.of());
  }
}
