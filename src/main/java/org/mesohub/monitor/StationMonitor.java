package org.mesohub.monitor;

import io.vertx.core.Future;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.overview.Health;

/** SKELETON. */
@Internal(shared = true)
public final class StationMonitor {
  /** This cluster's stations in key order, with every acknowledged write. Fails on a follower. */
  public Future<List<Health>> health() {
    return Future.failedFuture("SKELETON");
  }
}
