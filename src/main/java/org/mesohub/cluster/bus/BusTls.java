package org.mesohub.cluster.bus;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.impl.clustered.ClusteredEventBus;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import org.mesohub.support.tls.PeerTls;

/**
 * Lets the event bus follow certificate rotations. Vert.x copies the bus's TLS options through
 * JSON, which drops a custom key manager, and exposes neither its server nor its client.
 */
public final class BusTls {
  private BusTls() {}

  /** Replaces the options of a running bus with the rotating ones; connections stay open. */
  public static Future<?> followRotations(Vertx clustered, PeerTls tls) {
    var server = new NetServerOptions();
    var client = new NetClientOptions().setHostnameVerificationAlgorithm("");
    tls.secure(server);
    tls.secure(client);
    return Future.all(
        field(clustered, "server", NetServer.class).updateSSLOptions(server.getSslOptions(), true),
        field(clustered, "client", NetClient.class).updateSSLOptions(client.getSslOptions(), true));
  }

  private static <T> T field(Vertx clustered, String name, Class<T> type) {
    try {
      var field = ClusteredEventBus.class.getDeclaredField(name);
      field.setAccessible(true);
      return type.cast(field.get(clustered.eventBus()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "this Vert.x release has no event bus field '"
              + name
              + "'; restart the node to load certificates",
          e);
    }
  }
}
