package org.mesohub.support.tls;

import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** A key that others recognize by the fingerprint of its certificate alone. */
public record PinnedKey(Certified certified) {
  /** From 1970 on, so that a wrong clock cannot invalidate the key. */
  private static final Duration VALIDITY = Duration.ofDays(1_000 * 365);

  public static PinnedKey create() {
    return new PinnedKey(
        Authority.create("Mesohub", Instant.EPOCH, VALIDITY, new SecureRandom())
            .node("cluster", List.of("mesohub.invalid"), Instant.EPOCH, VALIDITY));
  }

  public static PinnedKey read(String certificatePem, String keyPem) {
    return new PinnedKey(Authority.read(certificatePem, keyPem));
  }

  /** SHA-256 of the certificate, in hexadecimal. */
  public String fingerprint() {
    try {
      return ClusterTrust.fingerprint(certified.certificate());
    } catch (CertificateException e) {
      throw new IllegalStateException("a parsed certificate cannot be encoded", e);
    }
  }

  /** The fingerprint of a client of a server that {@link #secure} has configured. */
  public static String fingerprint(SSLSession session) {
    try {
      return ClusterTrust.fingerprint((X509Certificate) session.getPeerCertificates()[0]);
    } catch (CertificateException | SSLPeerUnverifiedException e) {
      throw new IllegalStateException("the handshake requires a client certificate", e);
    }
  }

  /** Makes a server present this key, and accept every client that proves to have any key. */
  public HttpServerOptions secure(HttpServerOptions options) {
    return options
        .setSsl(true)
        .setUseAlpn(true)
        .setKeyCertOptions(identity())
        .setEnabledSecureTransportProtocols(Set.of("TLSv1.3"))
        .setClientAuth(ClientAuth.REQUIRED)
        .setTrustOptions(TrustOptions.wrap(ClusterTrusts.NONE));
  }

  public KeyCertOptions identity() {
    return KeyCertOptions.wrap(
        new RotatingKeyManager(
            new RotatingKeyManager.Material(List.of(certified.certificate()), certified.key())));
  }
}
