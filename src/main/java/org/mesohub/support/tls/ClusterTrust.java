package org.mesohub.support.tls;

import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.TrustOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * How another cluster is known by its certificates: those that its authority signed, or the one
 * with a fingerprint. Without either, those of the public authorities that this machine trusts, and
 * then it is not known when it calls.
 *
 * @param cluster its name
 * @param authority certificates of its authority, which signs for no other cluster: in PEM, or the
 *     path of a file in PEM; null: none of its own
 * @param fingerprint SHA-256 of its certificate, lower-case hexadecimal; null: any of the
 *     authority's
 */
public record ClusterTrust(
    String cluster, @Nullable String authority, @Nullable String fingerprint) {
  private static final int FINGERPRINT_CHARS = 64;

  /** How text in PEM begins, and no path. */
  private static final String PEM = "-----BEGIN ";

  /** Whether a text is certificates, rather than where they are. */
  public static boolean isPem(String text) {
    return text.startsWith(PEM);
  }

  /** Reads a fingerprint as tools print it; empty when it is none. */
  public static Optional<String> fingerprint(String text) {
    String hex = text.toLowerCase(Locale.ROOT).replaceFirst("^sha-?256[:=]", "").replace(":", "");
    return hex.length() == FINGERPRINT_CHARS && hex.matches("[0-9a-f]+")
        ? Optional.of(hex)
        : Optional.empty();
  }

  static String fingerprint(X509Certificate certificate) throws CertificateException {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
    } catch (GeneralSecurityException e) {
      throw new CertificateException(e);
    }
  }

  /**
   * Makes a client believe this cluster only.
   *
   * @param own what the client shows; null: nothing
   * @param verifyHost whether its certificate must name the host that is called; not asked of a
   *     pinned one
   */
  public void secure(HttpClientOptions options, @Nullable PublicTls own, boolean verifyHost) {
    options
        .setSsl(true)
        .setUseAlpn(true)
        .setVerifyHost(verifyHost && fingerprint == null)
        .setEnabledSecureTransportProtocols(PublicTls.PROTOCOLS);
    if (authority != null || fingerprint != null) {
      options.setTrustOptions(TrustOptions.wrap(manager()));
    }
    if (own != null) {
      own.present(options);
    }
  }

  /** Throws IllegalStateException when the authority's file cannot be used. */
  public void check() {
    if (authority != null) {
      manager();
    }
  }

  /**
   * The same with the content of the authority's file, so that later changes of the file have no
   * effect. Throws IllegalStateException when it cannot be used.
   */
  public ClusterTrust loaded() {
    if (authority == null || isPem(authority)) {
      return this;
    }
    var pem = new StringBuilder();
    for (X509Certificate one :
        Stream.of(manager().getAcceptedIssuers())
            .sorted(Comparator.comparing(X509Certificate::getSerialNumber))
            .toList()) {
      try {
        pem.append(PEM + "CERTIFICATE-----\n")
            .append(Base64.getMimeEncoder().encodeToString(one.getEncoded()))
            .append("\n-----END CERTIFICATE-----\n");
      } catch (CertificateException e) {
        throw new IllegalStateException(authority + " cannot be used: " + e, e);
      }
    }
    return new ClusterTrust(cluster, pem.toString(), fingerprint);
  }

  /** Judges certificates by this cluster's authority, or its fingerprint. */
  X509TrustManager manager() {
    String pinned = fingerprint;
    if (pinned != null) {
      return new Pinned(pinned);
    }
    String signer = authority;
    if (signer == null) {
      throw new IllegalStateException("cluster " + cluster + " has no certificates of its own");
    }
    try (InputStream in =
        isPem(signer)
            ? new ByteArrayInputStream(signer.getBytes(StandardCharsets.US_ASCII))
            : Files.newInputStream(Path.of(signer))) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      int count = 0;
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("authority" + count++, one);
      }
      if (count == 0) {
        throw new CertificateException("it holds no certificate");
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      for (TrustManager made : factory.getTrustManagers()) {
        if (made instanceof X509TrustManager manager) {
          return manager;
        }
      }
      throw new IllegalStateException("this Java has no trust manager for X.509");
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(
          "the authority of cluster "
              + cluster
              + (isPem(signer) ? "" : ", " + signer + ",")
              + " cannot be used: "
              + e,
          e);
    }
  }

  /** A certificate other than the pinned one was presented. */
  static final class FingerprintMismatch extends CertificateException {
    private static final long serialVersionUID = 1;

    FingerprintMismatch(String presented, String pinned) {
      super("its TLS certificate has the fingerprint " + presented + ", not the pinned " + pinned);
    }
  }

  /** Believes one certificate, whoever signed it. */
  private record Pinned(String fingerprint) implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      check(chain);
    }

    private void check(X509Certificate[] chain) throws CertificateException {
      String shown = ClusterTrust.fingerprint(chain[0]);
      if (!shown.equals(fingerprint)) {
        throw new FingerprintMismatch(shown, fingerprint);
      }
      chain[0].checkValidity();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
