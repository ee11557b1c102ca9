package org.mesohub.federation.sync;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.observation.Day;

/**
 * Tracks what was replicated beyond a round that is stuck at a day with a lost chunk. It only saves
 * repeats: the cursor stays before that day, so that everything is sent again after the repair.
 * Thread-safe.
 */
public final class SentAheadTracker {
  /** Maximum number of tracked peers; at the limit, all entries are dropped. */
  private static final int PEERS_MAX = 1_024;

  /** A round and the day that it is stuck at. */
  record Stuck(PassCursor.ChoiceId choice, long after, long round, Day day) {}

  private record Sent(Stuck stuck, long upTo) {}

  private final Map<String, Sent> byPeer = new HashMap<>();

  /** Commit up to which the intact days were sent; empty when they were not. */
  synchronized OptionalLong upTo(String peer, Stuck stuck) {
    Sent sent = byPeer.get(peer);
    return sent != null && sent.stuck.equals(stuck)
        ? OptionalLong.of(sent.upTo)
        : OptionalLong.empty();
  }

  synchronized void sent(String peer, Stuck stuck, long upTo) {
    if (byPeer.size() >= PEERS_MAX) {
      byPeer.clear();
    }
    byPeer.put(peer, new Sent(stuck, upTo));
  }
}
