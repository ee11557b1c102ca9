package org.mesohub.grpc;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.ProbeResponse;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.PeerTls;
import org.mesohub.support.tls.TlsDiagnosis;

/** Opens a new connection to each port of a member, and verifies its certificate's names. */
record PortProbe(Vertx vertx, @Nullable PeerTls tls) {
  private static final int PORT_MS = 2_000;

  /** Longest duration of a probe, with a margin. */
  static final long TOTAL_MS = 5 * PORT_MS;

  Future<ProbeResponse> probe(Members members, String id) {
    String prefix = members.selfId() + " cannot reach " + id;
    var result = ProbeResponse.newBuilder();
    Member to = members.member(id).orElse(null);
    if (to == null) {
      return Future.succeededFuture(result.setObstacle(prefix + ": not listed there yet").build());
    }
    return connect("bus", to.host(), to.busPort(), tls)
        // A member whose name is a loopback alias here binds this port on its external address.
        .compose(ip ->
            ip.startsWith("127.") && !to.isLoopback()
                ? Future.succeededFuture()
                : connect("discovery", to.host(), to.discoveryPort(), null))
        .compose(ip -> connect("internal", to.host(), to.internalPort(), tls))
        .compose(ip ->
            connectPublic(to)
                .map(result)
                .otherwise(e -> result.setWarning(prefix + e.getMessage())))
        .otherwise(e -> result.setObstacle(prefix + e.getMessage()))
        .map(ProbeResponse.Builder::build);
  }

  private Future<String> connectPublic(Member to) {
    HostAndPort address = HostAndPort.parseAuthority(to.publicAddress(), -1);
    return to.contact() && address != null && address.port() > 0
        ? connect("public", address.host(), address.port(), null)
        : Future.succeededFuture();
  }

  /** Returns the IP address that accepted the connection. */
  private Future<String> connect(String kind, String host, int port, @Nullable PeerTls secure) {
    var options = new NetClientOptions().setHostnameVerificationAlgorithm("HTTPS");
    if (secure != null) {
      secure.secure(options);
    }
    NetClient client = vertx.createNetClient(options);
    return client
        .connect(port, host)
        .map(socket -> socket.remoteAddress().hostAddress())
        .timeout(PORT_MS, TimeUnit.MILLISECONDS)
        .andThen(done -> client.close())
        .recover(e ->
            Future.failedFuture(" at %s:%d (%s port): %s".formatted(host, port, kind, explain(e))));
  }

  private static String explain(Throwable failure) {
    String cause = failure instanceof TimeoutException ? "no response" : failure.getMessage();
    return TlsDiagnosis.MEMBER
        .explain(failure)
        .orElse(
            cause
                + "; check that it has started (see its log), its address, cluster.bind, and the firewalls");
  }
}
