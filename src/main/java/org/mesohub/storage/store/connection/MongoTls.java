package org.mesohub.storage.store.connection;

import static org.mesohub.storage.store.connection.MongoUri.CA_FILE;
import static org.mesohub.storage.store.connection.MongoUri.KEY_FILE;
import static org.mesohub.storage.store.connection.MongoUri.KEY_PASSWORD;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Builds the TLS context from the PEM files that a connection string names. Blocks. */
final class MongoTls {
  /** Several times a system's whole CA bundle. */
  private static final int FILE_BYTES_MAX = 4 << 20;

  private MongoTls() {}

  /** Throws IllegalArgumentException, naming the option and the file, if a file is unusable. */
  static SSLContext context(Vertx vertx, MongoUri uri) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(identity(vertx, uri), trust(vertx, uri), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM does not provide TLS", e);
    }
  }

  /** Null selects the JVM's trust store. */
  private static TrustManager @Nullable [] trust(Vertx vertx, MongoUri uri) {
    if (uri.acceptsAnyCertificate()) {
      return InsecureTrustManagerFactory.INSTANCE.getTrustManagers();
    }
    String file = uri.tlsValue(CA_FILE);
    if (file == null) {
      return null;
    }
    var options = new PemTrustOptions().addCertValue(Buffer.buffer(read(CA_FILE, file)));
    try {
      return options.getTrustManagerFactory(vertx).getTrustManagers();
    } catch (Exception e) {
      throw unusable(CA_FILE, file, "must hold certificates in PEM: " + e.getMessage(), e);
    }
  }

  private static KeyManager @Nullable [] identity(Vertx vertx, MongoUri uri) {
    String file = uri.tlsValue(KEY_FILE);
    if (file == null) {
      return null;
    }
    Buffer pem = Buffer.buffer(decrypted(file, uri.tlsValue(KEY_PASSWORD)));
    var options = new PemKeyCertOptions().setCertValue(pem).setKeyValue(pem);
    try {
      return options.getKeyManagerFactory(vertx).getKeyManagers();
    } catch (Exception e) {
      throw unusable(
          KEY_FILE,
          file,
          "must hold a certificate and its RSA or EC key in PEM: " + e.getMessage(),
          e);
    }
  }

  private static String decrypted(String file, @Nullable String password) {
    String pem = read(KEY_FILE, file);
    if (!EncryptedPem.isEncrypted(pem)) {
      return pem;
    }
    if (password == null) {
      throw unusable(KEY_FILE, file, "is encrypted. Add " + KEY_PASSWORD + ".", null);
    }
    try {
      return EncryptedPem.decrypt(pem, password);
    } catch (NoSuchAlgorithmException e) {
      throw unusable(
          KEY_FILE,
          file,
          "uses an unsupported encryption. Convert the key with openssl pkcs8 -topk8 -v2 aes256.",
          e);
    } catch (GeneralSecurityException e) {
      throw unusable(
          KEY_FILE,
          file,
          "cannot be decrypted. Check " + KEY_PASSWORD + " and its percent-encoding.",
          e);
    }
  }

  private static String read(String option, String file) {
    try (var in = new FileInputStream(file)) {
      return new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "%s cannot be read: %s. Give an absolute path that the node's user can read."
              .formatted(option, e.getMessage()),
          e);
    }
  }

  private static IllegalArgumentException unusable(
      String option, String file, String problem, @Nullable Exception cause) {
    return new IllegalArgumentException(option + " " + file + " " + problem, cause);
  }
}
