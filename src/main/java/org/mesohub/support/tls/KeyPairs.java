package org.mesohub.support.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Private keys, and whether they belong to a certificate. */
final class KeyPairs {
  private static final Pattern PKCS8 =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

  /** Anything that can be signed. */
  private static final byte[] TEXT = "mesohub".getBytes(StandardCharsets.US_ASCII);

  private KeyPairs() {}

  /** Reads a certificate and its key; throws IllegalStateException unless they belong together. */
  static RotatingKeyManager.Material load(Path certificate, Path key) {
    List<X509Certificate> chain = chain(certificate);
    PublicKey shown = chain.get(0).getPublicKey();
    try {
      PrivateKey own = key(key, shown);
      if (!signs(own, shown)) {
        throw apart(certificate, key, null);
      }
      return new RotatingKeyManager.Material(chain, own);
    } catch (IOException | GeneralSecurityException e) {
      throw apart(certificate, key, e);
    }
  }

  /** Reads a certificate and the ones behind it that signed it; at least one. */
  static List<X509Certificate> chain(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      var chain = CertificateFactory.getInstance("X.509").generateCertificates(in);
      if (chain.isEmpty()) {
        throw new CertificateException("there is none in " + file);
      }
      return chain.stream().map(X509Certificate.class::cast).toList();
    } catch (IOException | CertificateException e) {
      throw new IllegalStateException(file + " holds no certificate in PEM: " + e, e);
    }
  }

  /**
   * Reads a private key.
   *
   * @param shown the public one that belongs to it
   */
  static PrivateKey key(Path file, PublicKey shown) throws IOException, GeneralSecurityException {
    Matcher pem = PKCS8.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!pem.find()) {
      throw new IllegalStateException(
          file + " holds no private key as PKCS #8 in PEM (-----BEGIN PRIVATE KEY-----)");
    }
    return KeyFactory.getInstance(shown.getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1))));
  }

  private static boolean signs(PrivateKey own, PublicKey shown) throws GeneralSecurityException {
    String algorithm =
        switch (shown.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> shown.getAlgorithm(); // Ed25519 and the like
        };
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(own);
    signature.update(TEXT);
    byte[] signed = signature.sign();
    signature.initVerify(shown);
    signature.update(TEXT);
    return signature.verify(signed);
  }

  private static IllegalStateException apart(
      Path certificate, Path key, @org.jspecify.annotations.Nullable Exception cause) {
    return new IllegalStateException(
        key + " is not the key of " + certificate + ": configure a matching certificate and key",
        cause);
  }
}
