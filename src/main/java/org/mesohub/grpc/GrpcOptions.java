package org.mesohub.grpc;

import org.jspecify.annotations.Nullable;
import org.mesohub.support.tls.ClusterTrusts;
import org.mesohub.support.tls.PublicTls;

/**
 * The settings of a listening port.
 *
 * @param host address or name of the interface to listen on
 * @param port port, 0 for any free one
 * @param drainMillis how long running calls may continue during a graceful shutdown
 * @param tls null for plaintext
 * @param contractOnly whether only the contract of 2018 is served
 * @param hosts the names by which the port may be addressed while the node has no tokens
 */
public record GrpcOptions(
    String host,
    int port,
    long drainMillis,
    @Nullable Tls tls,
    boolean contractOnly,
    AllowedHosts hosts) {

  public static final long DRAIN_MS = 10_000;

  /**
   * TLS of a public port.
   *
   * @param callers clusters that are authenticated by their certificates
   */
  public record Tls(PublicTls identity, ClusterTrusts callers) {}

  public GrpcOptions {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " is not in 0..65535");
    }
  }

  /** A port that may be addressed by any host. */
  public GrpcOptions(
      String host, int port, long drainMillis, @Nullable Tls tls, boolean contractOnly) {
    this(host, port, drainMillis, tls, contractOnly, AllowedHosts.ANY);
  }

  /** Configures a plaintext port that serves all services. */
  public GrpcOptions(String host, int port, long drainMillis) {
    this(host, port, drainMillis, null, false);
  }
}
