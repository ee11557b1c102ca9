package org.mesohub.http.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.mesohub.support.hash.Sha256;

/** Hashes texts with SHA-256 for use in cache keys. */
public final class TextHash {
  private TextHash() {}

  public static String of(Stream<String> texts) {
    MessageDigest digest = Sha256.newDigest();
    texts.forEachOrdered(text -> {
      digest.update(text.getBytes(UTF_8));
      digest.update((byte) 0);
    });
    return HexFormat.of().formatHex(digest.digest());
  }
}
