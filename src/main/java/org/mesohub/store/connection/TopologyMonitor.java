package org.mesohub.store.connection;

import com.mongodb.connection.ClusterDescription;
import com.mongodb.connection.ClusterType;
import com.mongodb.connection.ServerDescription;
import com.mongodb.event.ClusterDescriptionChangedEvent;
import com.mongodb.event.ClusterListener;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the driver's view of the servers, to explain why none is writable. An operation only
 * waits for a server and times out; the cause is in the heartbeats. Thread-safe.
 */
public final class TopologyMonitor implements ClusterListener {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyMonitor.class);

  private final boolean logsOutages;
  private volatile @Nullable String problem;
  private boolean outageLogged;

  public TopologyMonitor(boolean logsOutages) {
    this.logsOutages = logsOutages;
  }

  /** The state of each server and the next step; empty while one accepts writes. */
  public Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  @Override
  public synchronized void clusterDescriptionChanged(ClusterDescriptionChangedEvent event) {
    ClusterDescription cluster = event.getNewDescription();
    List<ServerDescription> servers = cluster.getServerDescriptions();
    // isPrimary() is also true of a standalone server and of mongos.
    if (servers.stream().anyMatch(ServerDescription::isPrimary)) {
      problem = null;
      if (outageLogged) {
        outageLogged = false;
        LOG.info("MongoDB is available");
      }
      return;
    }
    problem = describe(cluster);
    boolean allChecked =
        !servers.isEmpty() && servers.stream().allMatch(s -> s.isOk() || s.getException() != null);
    if (logsOutages && allChecked && !outageLogged) {
      outageLogged = true;
      LOG.warn("{}", problem);
    }
  }

  private static String describe(ClusterDescription cluster) {
    Throwable lookup = cluster.getSrvResolutionException();
    if (lookup != null) {
      return "MongoDB is unavailable: " + DriverFailure.explain(lookup);
    }
    if (cluster.getServerDescriptions().isEmpty()) {
      return "MongoDB is unavailable: no server matches the URI. Check its hosts and replicaSet.";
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
    return "MongoDB is unavailable: %s. %s"
        .formatted(String.join("; ", states), String.join(" ", remedies));
  }
}
