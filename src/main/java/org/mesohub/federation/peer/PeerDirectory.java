package org.mesohub.federation.peer;

import java.util.List;
import java.util.Map;

/** The current peers and their clients. Thread-safe. */
public interface PeerDirectory {
  List<PeerTracker> trackers();

  /** The clients for queries, by cluster name. */
  Map<String, PeerClient> clients();
}
