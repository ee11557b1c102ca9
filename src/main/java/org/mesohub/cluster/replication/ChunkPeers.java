package org.mesohub.cluster.replication;

import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.tls.PeerTls;

/** Maintains a chunk store client for each other member, following membership changes. */
public final class ChunkPeers implements AutoCloseable {
  /** Windows below this halve the rate of uploads even on loopback. */
  private static final int STREAM_WINDOW_BYTES = 4 << 20;

  private static final int CONNECTION_WINDOW_BYTES = 8 << 20;

  private final Vertx vertx;
  private final @Nullable PeerTls tls;
  private final ReplicationLimits limits;
  private final HttpClientOptions options;
  private volatile List<RemoteReplica> peers = List.of();

  /**
   * @param tls this node's credentials; null for plaintext, which is allowed only on loopback
   */
  public ChunkPeers(
      Vertx vertx, Membership membership, @Nullable PeerTls tls, ReplicationLimits limits) {
    this.vertx = vertx;
    this.tls = tls;
    this.limits = limits;
    this.options = options(limits);
    if (tls != null) {
      tls.secure(options);
    }
    membership.now().others().forEach(this::requireTlsOrLoopback);
    membership.onChange(this::onMembershipChange);
  }

  private void requireTlsOrLoopback(Member member) {
    if (tls == null && !member.isLoopback()) {
      throw new IllegalArgumentException(
          "members on other hosts must authenticate: create certificates with 'mesohub cert'");
    }
  }

  /** Updates the clients; unchanged members retain their connections. */
  private void onMembershipChange(Members members) {
    List<RemoteReplica> before = peers;
    List<RemoteReplica> updated = new ArrayList<>();
    for (Member member : members.others()) {
      if (tls != null || member.isLoopback()) {
        updated.add(
            before.stream()
                .filter(peer -> peer.member().equals(member))
                .findFirst()
                .orElseGet(() -> new RemoteReplica(vertx, member, options, limits)));
      }
    }
    peers = List.copyOf(updated);
    before.stream().filter(peer -> !updated.contains(peer)).forEach(RemoteReplica::close);
  }

  private static HttpClientOptions options(ReplicationLimits limits) {
    return new HttpClientOptions()
        .setProtocolVersion(HttpVersion.HTTP_2)
        .setHttp2ClearTextUpgrade(false)
        .setConnectTimeout(limits.connectMs())
        .setSslHandshakeTimeout(limits.callMs())
        .setSslHandshakeTimeoutUnit(java.util.concurrent.TimeUnit.MILLISECONDS)
        .setInitialSettings(new Http2Settings().setInitialWindowSize(STREAM_WINDOW_BYTES))
        .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES);
  }

  /** The clients, in membership order. */
  List<RemoteReplica> all() {
    return peers;
  }

  @Override
  public void close() {
    peers.forEach(RemoteReplica::close);
  }
}
