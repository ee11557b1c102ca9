package org.mesohub.grpc;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.Internal;

/** The state that the instances of a port share for InfluxDB's clients. Thread-safe. */
@Internal(shared = true)
public final class InfluxState {
  private static final int DATABASES_MAX = 1_000;

  private final Set<String> databases = new LinkedHashSet<>();
  private volatile String stationTag = "station";

  /** The tags that name the station of a line. */
  public String stationTag() {
    return stationTag;
  }

  public void stationTag(String tags) {
    stationTag = tags;
  }

  /**
   * Records a database name. Networks need no creation, but clients look for a database after they
   * have created it.
   */
  public synchronized void remember(String database) {
    if (databases.add(database) && databases.size() > DATABASES_MAX) {
      databases.remove(databases.iterator().next());
    }
  }

  /** The databases that were created or written since the start. */
  public synchronized List<String> databases() {
    return List.copyOf(databases);
  }
}
