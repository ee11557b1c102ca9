package org.mesohub.support.tls;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Explains a connection failure caused by TLS: the cause, then the next step. In the texts, "it" is
 * the server.
 */
public enum TlsDiagnosis {
  /** For the connection to another cluster. */
  PEER(
      "set tls.authority of this peer to the CA that signed it",
      "add tls: {authority: FILE} to this peer",
      "remove tls from this peer, or set tls.public there",
      "set tls.public here to a valid certificate that it trusts"),
  /** For the command line's connection to a node. */
  CLI(
      "pass the CA that signed it with --ca or MESOHUB_CA",
      "pass its CA with --ca FILE or MESOHUB_CA, or use --ca system",
      "use --ca none, or set tls.public on the node",
      "the command line sends none, so use an address that accepts tokens"),
  /** For the connection to another member of this cluster. */
  MEMBER(
      "issue all members' certificates from one authority",
      "configure tls on all members",
      "configure tls on all members",
      "reissue this member's certificate");

  private static final int PROBE_MS = 2_500;
  private static final int CAUSES_MAX = 16;

  /** Vert.x has no exception type for a connection closed before the HTTP/2 settings. */
  private static final String CLOSED = "Connection was closed";

  /** The JDK has no exception types for these two. */
  private static final Pattern WRONG_NAME =
      Pattern.compile("No (subject alternative|name matching)");

  private static final Pattern CLIENT_REFUSED =
      Pattern.compile("Received fatal alert: \\w*(certificate|unknown_ca)");

  private final String trustAdvice;
  private final String enableAdvice;
  private final String disableAdvice;
  private final String identityAdvice;

  TlsDiagnosis(
      String trustAdvice, String enableAdvice, String disableAdvice, String identityAdvice) {
    this.trustAdvice = trustAdvice;
    this.enableAdvice = enableAdvice;
    this.disableAdvice = disableAdvice;
    this.identityAdvice = identityAdvice;
  }

  /**
   * Explains a failure to connect; empty if TLS is not the cause. Never fails. A TLS server closes
   * a plaintext connection without a reason, so that case is confirmed by a handshake with the same
   * address, over which no data is sent.
   *
   * @param usedTls whether the failed connection used TLS
   */
  public Future<Optional<String>> diagnose(
      Vertx vertx, SocketAddress server, boolean usedTls, Throwable failure) {
    Optional<String> explained = explain(failure);
    if (explained.isPresent() || !wasClosed(failure)) {
      return Future.succeededFuture(explained);
    }
    if (usedTls) {
      // In TLS 1.3 a client certificate is refused after the handshake, and Vert.x drops the alert.
      return Future.succeededFuture(
          Optional.of(
              "it closed the new TLS connection, so it is stopping, overloaded or requires another client certificate; in the last case, "
                  + identityAdvice));
    }
    return speaksTls(vertx, server)
        .map(tls ->
            tls
                ? Optional.of("it expects TLS, but the connection was plaintext; " + enableAdvice)
                : Optional.empty());
  }

  /** Explains an exception by its chain of causes; empty if TLS is not the cause. */
  public Optional<String> explain(Throwable failure) {
    if (!has(failure, SSLException.class) || has(failure, SslHandshakeTimeoutException.class)) {
      return Optional.empty();
    }
    if (has(failure, NotSslRecordException.class)) {
      return Optional.of("it answered the TLS handshake in plaintext; " + disableAdvice);
    }
    Throwable root = causes(failure).reduce(failure, (outer, inner) -> inner);
    String detail = Objects.toString(root.getMessage(), "the connection was closed");
    if (CLIENT_REFUSED.matcher(detail).find()) {
      return Optional.of(
          "it refused the client certificate or requires one (%s); %s"
              .formatted(detail, identityAdvice));
    }
    if (has(failure, GeneralSecurityException.class)) {
      return Optional.of(certificateProblem(failure, detail));
    }
    return has(failure, SSLHandshakeException.class)
        ? Optional.of(
            "the TLS handshake failed (%s); check that it is up and serves TLS 1.2 or 1.3 and whether it requires a client certificate"
                .formatted(detail))
        : Optional.empty();
  }

  /** The explanation of a TLS failure, or the message of any other. */
  public String cause(Throwable failure) {
    return explain(failure).orElse(Objects.toString(failure.getMessage(), failure.toString()));
  }

  private String certificateProblem(Throwable failure, String detail) {
    if (has(failure, CertificateExpiredException.class)) {
      return "its TLS certificate has expired (%s); renew it, or check this machine's clock"
          .formatted(detail);
    }
    if (has(failure, CertificateNotYetValidException.class)) {
      return "its TLS certificate is not valid yet (%s); check both clocks".formatted(detail);
    }
    if (has(failure, ClusterTrust.FingerprintMismatch.class)) {
      return detail + "; if it was replaced, update tls.fingerprint of this peer";
    }
    if (WRONG_NAME.matcher(detail).find()) {
      return "its TLS certificate is for another host name (%s); connect by a name in the certificate, or reissue it with this one"
          .formatted(detail);
    }
    return has(failure, CertPathBuilderException.class)
            || has(failure, CertPathValidatorException.class)
        ? "its TLS certificate is not signed by a trusted CA (%s); %s"
            .formatted(detail, trustAdvice)
        : "its TLS certificate was rejected (%s); reissue it".formatted(detail);
  }

  private static Future<Boolean> speaksTls(Vertx vertx, SocketAddress server) {
    var options =
        new NetClientOptions()
            .setSsl(true)
            .setHostnameVerificationAlgorithm("HTTPS")
            .setConnectTimeout(PROBE_MS)
            .setSslHandshakeTimeout(PROBE_MS)
            .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
    return Future.succeededFuture()
        .compose(start -> {
          NetClient client = vertx.createNetClient(options);
          return client.connect(server).andThen(done -> client.close());
        })
        .map(true)
        .otherwise(e -> has(e, GeneralSecurityException.class)); // it presented a certificate
  }

  /** Whether the server presented another certificate than the pinned one. */
  public static boolean isOtherKey(Throwable failure) {
    return has(failure, ClusterTrust.FingerprintMismatch.class);
  }

  /** Whether the connection ended without a TLS error, even if it did so during the handshake. */
  public static boolean isDisconnect(Throwable failure) {
    return CLOSED.equals(failure.getMessage())
        || has(failure, ClosedChannelException.class)
        || has(failure, SocketException.class);
  }

  private static boolean wasClosed(Throwable failure) {
    return (CLOSED.equals(failure.getMessage()) || has(failure, IOException.class))
        && !has(failure, SslHandshakeTimeoutException.class)
        && !neverConnected(failure);
  }

  private static boolean neverConnected(Throwable failure) {
    return has(failure, ConnectException.class)
        || has(failure, NoRouteToHostException.class)
        || has(failure, UnknownHostException.class);
  }

  private static boolean has(Throwable failure, Class<? extends Throwable> type) {
    return causes(failure).anyMatch(type::isInstance);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX);
  }
}
