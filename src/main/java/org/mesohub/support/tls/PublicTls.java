package org.mesohub.support.tls;

import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.TrustOptions;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a node proves itself with on its public port, and as a client of other clusters: files in
 * PEM.
 *
 * @param certificate of the name that clients call, with the ones that signed it, if any
 * @param key its private key, PKCS #8
 */
public record PublicTls(Path certificate, Path key) {
  static final Set<String> PROTOCOLS = Set.of("TLSv1.3", "TLSv1.2");

  /** The type of a subject alternative name that is a DNS name (RFC 5280). */
  private static final Integer DNS_NAME = 2;

  /**
   * Makes a server speak TLS only.
   *
   * @param callers clusters that it knows by their certificates; others need show none
   */
  public void secure(HttpServerOptions options, ClusterTrusts callers) {
    options
        .setSsl(true)
        .setUseAlpn(true)
        .setKeyCertOptions(identity())
        .setEnabledSecureTransportProtocols(PROTOCOLS)
        .setClientAuth(ClientAuth.REQUEST) // clusters may become known while the port is open
        .setTrustOptions(TrustOptions.wrap(callers));
  }

  /** Makes a client show who it is. */
  void present(HttpClientOptions options) {
    options.setKeyCertOptions(identity());
  }

  /** Throws IllegalStateException with what is wrong unless the key is the certificate's. */
  public void check() {
    KeyPairs.load(certificate, key);
  }

  /** The DNS names that the certificate is for; throws IllegalStateException if unreadable. */
  public List<String> hostNames() {
    try {
      var names = KeyPairs.chain(certificate).get(0).getSubjectAlternativeNames();
      return names == null
          ? List.of()
          : names.stream()
              .filter(name -> name.get(0).equals(DNS_NAME))
              .map(name -> (String) name.get(1))
              .toList();
    } catch (CertificateException e) {
      throw new IllegalStateException(certificate + " holds no certificate in PEM: " + e, e);
    }
  }

  /** As {@link PeerTls#prepareRotation}; an expired certificate is refused. */
  public Consumer<Vertx> prepareRotation(PublicTls next) {
    RotatingKeyManager.Material material = next.identity().load();
    try {
      material.chain().get(0).checkValidity();
    } catch (CertificateException e) {
      throw new IllegalStateException(
          "%s is not valid now (%s): replace it".formatted(next.certificate, e.getMessage()), e);
    }
    return vertx -> identity().rotate(vertx, material);
  }

  private PemIdentity identity() {
    return new PemIdentity("public", certificate, key);
  }
}
