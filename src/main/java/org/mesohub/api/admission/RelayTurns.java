package org.mesohub.api.admission;

import java.util.Arrays;

/**
 * Per-hop admission queues: one fair queue ({@code Turns}) for each number of clusters that a query
 * has passed through. A forwarded query holds its slot here while it waits for a slot of the next
 * hop count elsewhere, so saturated clusters cannot deadlock. Each hop count has half the slots of
 * the one before; together they have as many again as clients do. Waits for these slots are short,
 * because a fan-out holds slots at some clusters while it waits at others.
 */
public final class RelayTurns {
  /** Clusters that a query comes through at most. */
  private static final int CLUSTERS_MAX = 16;

  private static final int PLACES_MIN = 4;
  private static final int WAIT_SECONDS = 2;

  private final Turns[] turns = new Turns[CLUSTERS_MAX + 1];

  /**
   * @param places for clients
   * @param what takes them, as in "16 queries are in progress"
   */
  public RelayTurns(int places, String what) {
    for (int i = 0; i < turns.length; i++) {
      turns[i] =
          i == 0
              ? new Turns(places, what)
              : new Turns(Math.max(PLACES_MIN, places >> i), what, WAIT_SECONDS, System::nanoTime);
    }
  }

  /**
   * Those of queries that came through so many clusters.
   *
   * @param clusters 0 for clients
   */
  public Turns of(int clusters) {
    return turns[Math.min(clusters, CLUSTERS_MAX)];
  }

  /** How long a client that came now would wait for a place, as far as the last turns tell. */
  public long expectedNanos(String caller) {
    return turns[0].expectedNanos(caller);
  }

  /** Places taken now. */
  public int taken() {
    return Arrays.stream(turns).mapToInt(Turns::taken).sum();
  }

  /** Whether somebody waits for a place. */
  public boolean isCrowded() {
    for (Turns some : turns) {
      if (some.waiting() > 0) {
        return true;
      }
    }
    return false;
  }
}
