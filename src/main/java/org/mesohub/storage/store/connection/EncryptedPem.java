package org.mesohub.storage.store.connection;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts the private key of a PEM file: PKCS #8 with PBES2 (RFC 8018), or OpenSSL's traditional
 * format. The JDK's {@code EncryptedPrivateKeyInfo} reads neither that format nor PBES2 with triple
 * DES, which {@code openssl req} 3.0 writes by default.
 */
final class EncryptedPem {
  private static final String BODY = "(?<body>[A-Za-z0-9+/=\\s]+)-----END [A-Z ]+-----";
  private static final Pattern PKCS8 =
      Pattern.compile("-----BEGIN ENCRYPTED PRIVATE KEY-----" + BODY);
  private static final Pattern TRADITIONAL =
      Pattern.compile(
          "-----BEGIN (?<label>[A-Z]+ PRIVATE KEY)-----\\s+Proc-Type: 4,ENCRYPTED\\s+"
              + "DEK-Info: (?<cipher>[\\w-]+),(?<iv>\\p{XDigit}+)\\s"
              + BODY);

  // Object identifiers are given as their DER contents in hex.
  private static final String PBES2 = "2a864886f70d01050d";
  private static final String PBKDF2 = "2a864886f70d01050c";
  private static final Map<String, String> DIGESTS =
      Map.of(
          "2a864886f70d0207", "SHA1",
          "2a864886f70d0209", "SHA256",
          "2a864886f70d020a", "SHA384",
          "2a864886f70d020b", "SHA512");
  private static final List<Scheme> SCHEMES =
      List.of(
          new Scheme("AES-128-CBC", "608648016503040102", "AES", 16),
          new Scheme("AES-192-CBC", "608648016503040116", "AES", 24),
          new Scheme("AES-256-CBC", "60864801650304012a", "AES", 32),
          new Scheme("DES-EDE3-CBC", "2a864886f70d0307", "DESede", 24));

  private record Scheme(String name, String oid, String algorithm, int keyBytes) {
    static Scheme of(String nameOrOid) throws NoSuchAlgorithmException {
      return SCHEMES.stream()
          .filter(scheme -> scheme.name.equals(nameOrOid) || scheme.oid.equals(nameOrOid))
          .findFirst()
          .orElseThrow(NoSuchAlgorithmException::new);
    }

    byte[] decrypt(byte[] key, byte[] iv, byte[] encrypted) throws GeneralSecurityException {
      Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
      cipher.init(
          Cipher.DECRYPT_MODE,
          new SecretKeySpec(key, 0, keyBytes, algorithm),
          new IvParameterSpec(iv));
      byte[] plain = cipher.doFinal(encrypted);
      // One wrong password in 256 yields valid padding.
      if (elements(plain).size() != 1) {
        throw new GeneralSecurityException("not a private key");
      }
      return plain;
    }
  }

  private EncryptedPem() {}

  static boolean isEncrypted(String pem) {
    return PKCS8.matcher(pem).find() || TRADITIONAL.matcher(pem).find();
  }

  /**
   * The same file with its key in the clear.
   *
   * @throws NoSuchAlgorithmException if the encryption scheme is not supported
   * @throws GeneralSecurityException if the password is wrong or the key is damaged
   */
  static String decrypt(String pem, String password) throws GeneralSecurityException {
    try {
      Matcher key = PKCS8.matcher(pem);
      if (key.find()) {
        return replace(key, "PRIVATE KEY", pkcs8(body(key), password));
      }
      key = TRADITIONAL.matcher(pem);
      return key.find() ? replace(key, key.group("label"), traditional(key, password)) : pem;
    } catch (IndexOutOfBoundsException | IllegalArgumentException | ArithmeticException e) {
      throw new GeneralSecurityException("malformed key", e);
    }
  }

  private static byte[] pkcs8(byte[] der, String password) throws GeneralSecurityException {
    List<byte[]> info = elements(elements(der).get(0));
    List<byte[]> pbes2 = parameters(info.get(0), PBES2);
    // Salt, iterations, then optionally a key length (one byte) and a digest.
    List<byte[]> pbkdf2 = parameters(pbes2.get(0), PBKDF2);
    byte[] last = pbkdf2.getLast();
    String digest = pbkdf2.size() > 2 && last.length > 1 ? DIGESTS.get(oid(last)) : "SHA1";
    if (digest == null) {
      throw new NoSuchAlgorithmException();
    }
    Scheme scheme = Scheme.of(oid(pbes2.get(1)));
    int iterations = new BigInteger(pbkdf2.get(1)).intValueExact();
    var derivation =
        new PBEKeySpec(password.toCharArray(), pbkdf2.get(0), iterations, 8 * scheme.keyBytes);
    byte[] key =
        SecretKeyFactory.getInstance("PBKDF2WithHmac" + digest)
            .generateSecret(derivation)
            .getEncoded();
    return scheme.decrypt(key, elements(pbes2.get(1)).get(1), info.get(1));
  }

  /** The key is OpenSSL's EVP_BytesToKey with MD5, salted with the first 8 bytes of the IV. */
  private static byte[] traditional(Matcher pem, String password) throws GeneralSecurityException {
    byte[] iv = HexFormat.of().parseHex(pem.group("iv"));
    MessageDigest md5 = MessageDigest.getInstance("MD5");
    var key = ByteBuffer.allocate(32);
    byte[] block = {};
    while (key.hasRemaining()) {
      md5.update(block);
      md5.update(password.getBytes(StandardCharsets.UTF_8));
      md5.update(iv, 0, 8);
      block = md5.digest();
      key.put(block);
    }
    return Scheme.of(pem.group("cipher")).decrypt(key.array(), iv, body(pem));
  }

  private static List<byte[]> parameters(byte[] algorithm, String expected)
      throws NoSuchAlgorithmException {
    if (!oid(algorithm).equals(expected)) {
      throw new NoSuchAlgorithmException();
    }
    return elements(elements(algorithm).get(1));
  }

  private static String oid(byte[] algorithm) {
    return HexFormat.of().formatHex(elements(algorithm).get(0));
  }

  /** The contents of consecutive DER values, without their tags. */
  private static List<byte[]> elements(byte[] der) {
    List<byte[]> contents = new ArrayList<>();
    int at = 0;
    while (at < der.length) {
      int length = der[at + 1] & 0xff;
      at += 2;
      if (length >= 0x80) {
        int lengthBytes = length - 0x80;
        length = new BigInteger(1, der, at, lengthBytes).intValueExact();
        at += lengthBytes;
      }
      if (length > der.length - at) {
        throw new IllegalArgumentException("truncated DER value");
      }
      contents.add(Arrays.copyOfRange(der, at, at + length));
      at += length;
    }
    return contents;
  }

  private static byte[] body(Matcher pem) {
    return Base64.getMimeDecoder().decode(pem.group("body"));
  }

  private static String replace(Matcher pem, String label, byte[] der) {
    return pem.replaceFirst(
        "-----BEGIN %s-----\n%s\n-----END %s-----"
            .formatted(label, Base64.getMimeEncoder().encodeToString(der), label));
  }
}
