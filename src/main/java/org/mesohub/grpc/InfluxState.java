package org.mesohub.grpc;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state that the instances of a port share for InfluxDB's clients. Thread-safe. */
public final class InfluxState {
  private static final int DATABASES_MAX = 1_000;
  private static final int WARNINGS_PER_HOUR_MAX = 200;
  private static final Logger LOG = LoggerFactory.getLogger(InfluxState.class);
  private static final Pattern VALUE = Pattern.compile("(?<=[ =])-?[0-9][0-9.,:TZ-]*");

  private final Cache<String, Boolean> logged =
      Caffeine.newBuilder().expireAfterWrite(Duration.ofHours(1)).executor(Runnable::run).build();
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

  /** Logs a warning once an hour, whichever values it quotes: few senders show their responses. */
  public void log(String network, String warning) {
    String key = network + " " + VALUE.matcher(warning).replaceAll("");
    logged.cleanUp();
    if (logged.estimatedSize() < WARNINGS_PER_HOUR_MAX
        && logged.asMap().putIfAbsent(key, true) == null) {
      LOG.warn("InfluxDB lines of network {}: {}", network, warning.replaceAll("\\p{Cntrl}", "?"));
    }
  }

  /** The databases that were created or written since the start. */
  public synchronized List<String> databases() {
    return List.copyOf(databases);
  }
}
