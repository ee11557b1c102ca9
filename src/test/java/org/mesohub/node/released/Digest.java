package org.mesohub.node.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The first 48 bits of a SHA-256. */
final class Digest {
  private final MessageDigest sha;

  Digest() {
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static String of(String text) {
    return new Digest().add(text).hex();
  }

  Digest add(CharSequence line) {
    return add((line + "\n").getBytes(UTF_8));
  }

  Digest add(byte[] bytes) {
    sha.update(bytes);
    return this;
  }

  /** Ends the digest. */
  String hex() {
    return HexFormat.of().formatHex(sha.digest(), 0, 6);
  }
}
