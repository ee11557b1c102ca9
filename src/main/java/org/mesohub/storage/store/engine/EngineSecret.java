package org.mesohub.storage.store.engine;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/** The password of one start of the embedded engine: 256 random bits, held in memory only. */
final class EngineSecret {
  private static final String USER = "mesohub";
  private static final int BYTES = 32;

  private final String password;

  EngineSecret() {
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    password = HexFormat.of().formatHex(random);
  }

  /** A URI that logs in to the engine at a loopback port. */
  String connectionString(int port) {
    return "mongodb://"
        + USER
        + ":"
        + password
        + "@127.0.0.1:"
        + port
        + "/?directConnection=true&authMechanism=PLAIN";
  }

  /**
   * Whether a SASL PLAIN message (RFC 4616) carries the password, compared in constant time. The
   * authorization identity before the user name is ignored.
   */
  boolean matches(byte[] message) {
    String text = new String(message, StandardCharsets.ISO_8859_1);
    return MessageDigest.isEqual(
        (USER + '\0' + password).getBytes(StandardCharsets.ISO_8859_1),
        text.substring(text.indexOf('\0') + 1).getBytes(StandardCharsets.ISO_8859_1));
  }
}
