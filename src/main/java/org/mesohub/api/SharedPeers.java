package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import org.mesohub.observation.notice.Notice;

/**
 * Manages the peers that are added at run time, in addition to the configured ones, and replicated
 * to all members. Call it on the leader. Threading and failures are those of {@link NodeApi}.
 */
public interface SharedPeers {
  /**
   * Adds or updates a peer and returns a confirmation message. Fails as INVALID for a bad setting
   * or a peer that is in the configuration.
   */
  Future<String> add(PeerSettings peer);

  /**
   * Removes a peer and returns a confirmation message. Fails as NOT_FOUND unless {@link #add} added
   * it.
   */
  Future<String> remove(String cluster);

  /** As {@link #remove}, with the lines of the result as data. */
  default Future<List<Notice>> removal(String cluster) {
    return remove(cluster).map(Notice::notes);
  }
}
