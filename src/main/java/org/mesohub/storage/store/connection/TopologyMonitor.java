package org.mesohub.storage.store.connection;

import com.mongodb.connection.ClusterDescription;
import com.mongodb.connection.ClusterType;
import com.mongodb.connection.ServerDescription;
import com.mongodb.event.ClusterDescriptionChangedEvent;
import com.mongodb.event.ClusterListener;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the driver's view of the servers, to explain why none is writable. An operation only
 * waits for a server and times out; the cause is in the heartbeats. These take 20 s to notice a
 * hung server, so probes count too. Logs each outage and its end once. Thread-safe.
 */
public final class TopologyMonitor implements ClusterListener {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyMonitor.class);

  /** Shorter than the timeout of the readiness check, which would not name MongoDB. */
  private static final long PROBE_SECONDS = 4;

  private volatile boolean logsOutages;
  private volatile @Nullable String problem;
  private volatile @Nullable String probeFailure;
  private volatile boolean hasFailedConnection;
  private boolean outageLogged;

  public TopologyMonitor(boolean logsOutages) {
    this.logsOutages = logsOutages;
  }

  /** The state of each server and the next step; empty while one accepts writes. */
  public Optional<String> problem() {
    return Optional.ofNullable(problem).or(() -> Optional.ofNullable(probeFailure));
  }

  /** Whether the last heartbeat of some server failed, as opposed to being late. */
  public boolean hasFailedConnection() {
    return hasFailedConnection;
  }

  /** Records the outcome of a probe; if that fails or is late, fails without naming a server. */
  public Future<Void> watch(Future<Void> probe) {
    return probe
        .timeout(PROBE_SECONDS, TimeUnit.SECONDS)
        .transform(result -> probed(result.cause()));
  }

  private synchronized Future<Void> probed(@Nullable Throwable failure) {
    if (failure == null) {
      probeFailure = null;
      if (outageLogged && problem == null) {
        outageLogged = false;
        LOG.info("MongoDB is available");
      }
      return Future.succeededFuture();
    }
    String cause =
        failure instanceof StoreException
            ? DriverFailure.explain(Objects.requireNonNullElse(failure.getCause(), failure))
            : "no response within %d s. %s".formatted(PROBE_SECONDS, DriverFailure.CHECK_SERVER);
    probeFailure = StoreException.OUTAGE + cause;
    logOutage();
    return Future.failedFuture(StoreException.OUTAGE + "'mesohub status' shows the cause");
  }

  /** Stops logging: a probe that fails because its client closes is no outage. */
  public void close() {
    logsOutages = false;
  }

  private void logOutage() {
    if (logsOutages && !outageLogged) {
      outageLogged = true;
      LOG.warn("{}", problem().orElseThrow());
    }
  }

  @Override
  public synchronized void clusterDescriptionChanged(ClusterDescriptionChangedEvent event) {
    ClusterDescription cluster = event.getNewDescription();
    List<ServerDescription> servers = cluster.getServerDescriptions();
    hasFailedConnection = servers.stream().anyMatch(server -> server.getException() != null);
    // isPrimary() is also true of a standalone server and of mongos.
    if (servers.stream().anyMatch(ServerDescription::isPrimary)) {
      problem = null;
      return;
    }
    problem = StoreException.OUTAGE + describe(cluster);
    boolean allChecked =
        !servers.isEmpty() && servers.stream().allMatch(s -> s.isOk() || s.getException() != null);
    if (allChecked) {
      logOutage();
    }
  }

  private static String describe(ClusterDescription cluster) {
    Throwable lookup = cluster.getSrvResolutionException();
    if (lookup != null) {
      return DriverFailure.explain(lookup);
    }
    if (cluster.getServerDescriptions().isEmpty()) {
      return "no server matches the URI. Check its hosts and replicaSet.";
    }
    List<String> states = new ArrayList<>();
    Set<String> remedies = new LinkedHashSet<>();
    for (ServerDescription server : cluster.getServerDescriptions()) {
      Throwable failure = server.getException();
      if (failure != null) {
        states.add(server.getAddress() + ": " + DriverFailure.causes(failure));
        remedies.add(DriverFailure.remedy(failure));
      } else if (server.isOk()) {
        String role = server.getType().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        states.add(server.getAddress() + ": " + role);
        remedies.add(DriverFailure.CHECK_PRIMARY);
      } else {
        states.add(server.getAddress() + ": no usable response");
        remedies.add(DriverFailure.CHECK_SERVER);
        // The driver drops a server that is not a member without publishing an event.
        if (cluster.getType() == ClusterType.REPLICA_SET) {
          remedies.add("Check that it is a member of the replicaSet in the URI.");
        }
      }
    }
    return String.join("; ", states) + ". " + String.join(" ", remedies);
  }
}
