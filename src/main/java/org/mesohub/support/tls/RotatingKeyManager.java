package org.mesohub.support.tls;

import io.vertx.core.shareddata.Shareable;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the latest of a series of certificates. Each has its own alias, so a handshake that
 * overlaps a rotation still gets the key of the certificate that it chose. Thread-safe.
 */
final class RotatingKeyManager extends X509ExtendedKeyManager implements Shareable {
  record Material(List<X509Certificate> chain, PrivateKey key) {}

  private final List<Material> series = new CopyOnWriteArrayList<>();

  RotatingKeyManager(Material first) {
    series.add(first);
  }

  void rotate(Material next) {
    if (!next.equals(series.get(series.size() - 1))) {
      series.add(next);
    }
  }

  private @Nullable String alias(String... keyTypes) {
    int latest = series.size() - 1;
    String algorithm = series.get(latest).chain.get(0).getPublicKey().getAlgorithm();
    // A type such as EC_RSA also names the issuer's algorithm.
    return Stream.of(keyTypes)
            .anyMatch(type -> type != null && type.split("_", 2)[0].equals(algorithm))
        ? Integer.toString(latest)
        : null;
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
    String alias = alias(keyType);
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
    return getClientAliases(keyType, issuers);
  }

  @Override
  public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return alias(keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return alias(keyType);
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal[] issuers, SSLEngine engine) {
    return alias(keyTypes);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal[] issuers, SSLEngine engine) {
    return alias(keyType);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return series.get(Integer.parseInt(alias)).chain.toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return series.get(Integer.parseInt(alias)).key;
  }
}
