package org.mesohub.support.tls;

import io.netty.util.NetUtil;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.ClientOptionsBase;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SSLEngineOptions;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a node needs for mutual TLS with the others: files in PEM.
 *
 * @param certificate of this node, signed by the cluster's authority
 * @param key private key of the certificate, PKCS #8
 * @param authority certificate of the cluster's authority: whoever it signed is a node
 */
public record PeerTls(Path certificate, Path key, Path authority) {
  private static final Set<String> PROTOCOLS = Set.of("TLSv1.3", "TLSv1.2");

  /**
   * Makes a client show who this node is, and believe only nodes of this cluster at the host it
   * called.
   */
  public void secure(ClientOptionsBase options) {
    options
        .setSsl(true)
        .setSslEngineOptions(engine())
        .setKeyCertOptions(rotatingIdentity())
        .setTrustOptions(new PemAuthority(authority))
        .setEnabledSecureTransportProtocols(PROTOCOLS);
    if (options instanceof HttpClientOptions http) {
      http.setUseAlpn(true).setVerifyHost(true);
    }
  }

  /** Makes a server refuse everybody but nodes of this cluster. */
  public void secure(NetServerOptions options) {
    options
        .setSsl(true)
        .setSslEngineOptions(engine())
        .setKeyCertOptions(rotatingIdentity())
        .setTrustOptions(new PemAuthority(authority))
        .setClientAuth(ClientAuth.REQUIRED)
        .setEnabledSecureTransportProtocols(PROTOCOLS);
    if (options instanceof HttpServerOptions http) {
      http.setUseAlpn(true);
    }
  }

  /**
   * BoringSSL where its library loads, else the JDK's. That one is as quick only once the second
   * compiler has been over it, and nodes copy most when they have just started.
   */
  public static SSLEngineOptions engine() {
    return OpenSSLEngineOptions.isAvailable()
        ? new OpenSSLEngineOptions()
        : new JdkSSLEngineOptions();
  }

  /** Throws IllegalStateException with what is wrong unless the key is the certificate's. */
  public void check() {
    KeyPairs.load(certificate, key);
  }

  /** Why other members will reject this certificate at a host; empty if it names the host. */
  public Optional<String> nameProblem(String host) {
    X509Certificate own = KeyPairs.load(certificate, key).chain().get(0);
    InetAddress ip = NetUtil.createInetAddressFromIpAddressString(host);
    String exact = ip == null ? host : ip.getHostAddress();
    String wildcard = host.replaceFirst("^[^.]+", "*");
    try {
      List<String> names =
          Stream.ofNullable(own.getSubjectAlternativeNames())
              .flatMap(Collection::stream)
              .map(name -> String.valueOf(name.get(1)))
              .toList();
      return names.stream().anyMatch(n -> n.equalsIgnoreCase(exact) || n.equalsIgnoreCase(wildcard))
          ? Optional.empty()
          : Optional.of(
              "the TLS certificate %s names %s, not this member's host %s, so other members cannot send it chunks: reissue it with 'mesohub cert'"
                  .formatted(certificate, names, host));
    } catch (CertificateException e) {
      return Optional.of(certificate + " has invalid names: " + e.getMessage());
    }
  }

  /** What this node shows on the event bus, whose options must be of Vert.x' own kinds. */
  public PemKeyCertOptions identity() {
    return new PemKeyCertOptions().setCertPath(certificate.toString()).setKeyPath(key.toString());
  }

  /** Whom it believes. */
  public PemTrustOptions trust() {
    return new PemTrustOptions().addCertPath(authority.toString());
  }

  /**
   * Reads replacement files. Throws IllegalStateException unless other members would accept them.
   *
   * @return makes all that this object has secured on a Vert.x instance use them for new
   *     connections
   */
  public Consumer<Vertx> prepareRotation(PeerTls next) {
    RotatingKeyManager.Material material = next.rotatingIdentity().load();
    var trust = new PemAuthority(next.authority).load();
    try {
      trust.checkClientTrusted(
          material.chain().toArray(X509Certificate[]::new), material.key().getAlgorithm());
    } catch (CertificateException e) {
      throw new IllegalStateException(
          "%s is not valid under the authority %s (%s): issue it again with mesohub cert"
              .formatted(next.certificate, next.authority, e.getMessage()),
          e);
    }
    return vertx -> {
      new PemAuthority(authority).rotate(vertx, trust);
      rotatingIdentity().rotate(vertx, material);
    };
  }

  private PemIdentity rotatingIdentity() {
    return new PemIdentity("member", certificate, key);
  }
}
