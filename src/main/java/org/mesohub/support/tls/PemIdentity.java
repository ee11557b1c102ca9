package org.mesohub.support.tls;

import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A certificate and its key, read once for all clients and servers of a Vert.x instance, and
 * replaceable while they run. Vert.x's own PEM options cannot be replaced, and take a tenth of a
 * second for each client.
 *
 * @param role separates uses that begin with the same files
 * @param certificate in PEM, with the ones that signed it, if any
 * @param key PKCS #8 in PEM
 */
record PemIdentity(String role, Path certificate, Path key) implements KeyCertOptions {
  @Override
  public KeyCertOptions copy() {
    return this;
  }

  @Override
  public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
    return KeyCertOptions.wrap(manager(vertx, this::load)).getKeyManagerFactory(vertx);
  }

  @Override
  public @Nullable Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) {
    return null; // one name, one certificate
  }

  RotatingKeyManager.Material load() {
    return KeyPairs.load(certificate, key);
  }

  void rotate(Vertx vertx, RotatingKeyManager.Material next) {
    manager(vertx, () -> next).rotate(next);
  }

  private RotatingKeyManager manager(Vertx vertx, Supplier<RotatingKeyManager.Material> first) {
    return vertx
        .sharedData()
        .<String, RotatingKeyManager>getLocalMap("mesohub.tls.identities")
        .computeIfAbsent(toString(), absent -> new RotatingKeyManager(first.get()));
  }
}
