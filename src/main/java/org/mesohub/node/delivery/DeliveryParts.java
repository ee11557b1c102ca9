package org.mesohub.node.delivery;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.settings.Settings;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.federation.LocalCommits;
import org.mesohub.query.alerts.Transport;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.statistics.Workspace;

/**
 * What deliveries use of a node.
 *
 * @param node serves a caller within its scope
 * @param data the node's data folder
 */
public record DeliveryParts(
    Context context,
    NodeApi node,
    FederationApi federation,
    LocalCommits commits,
    CatalogueLog catalogue,
    NetworkDescriptions networks,
    Supplier<Workspace> workspaces,
    Supplier<Transport> transport,
    Path data,
    LongSupplier clockMicros) {
  /** Longer than the largest file may take to be sent. */
  private static final int WAIT_MINUTES = 15;

  Settings settings() {
    return new Settings(catalogue);
  }

  long now() {
    return clockMicros.getAsLong();
  }

  /** Makes a call on the context, blocks until it ends, and throws its failure. */
  <T extends @Nullable Object> T await(Supplier<Future<T>> call) {
    try {
      return Future.<T>future(
              end -> context.runOnContext(started -> Futures.attempt(call).onComplete(end)))
          .await(WAIT_MINUTES, TimeUnit.MINUTES);
    } catch (TimeoutException e) {
      throw ApiException.unavailable(
          "a read or a transfer has not ended within %d minutes; it is tried again"
              .formatted(WAIT_MINUTES));
    }
  }
}
