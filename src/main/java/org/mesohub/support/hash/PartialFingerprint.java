package org.mesohub.support.hash;

import java.util.HexFormat;

/** Marks the fingerprint of a day that describes only the networks which its reader may see. */
public final class PartialFingerprint {
  private static final String PREFIX = "visible-";

  private PartialFingerprint() {}

  public static String of(byte[] hash) {
    return PREFIX + HexFormat.of().formatHex(hash);
  }

  public static boolean is(String fingerprint) {
    return fingerprint.startsWith(PREFIX);
  }
}
