package org.mesohub.support.tls;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;

/** How long certificates hold. */
public final class Validity {
  private Validity() {}

  /**
   * When the first of the certificates in a file ends.
   *
   * @param pem of X.509 certificates; IllegalStateException when there is none
   */
  public static Instant end(Path pem) {
    return KeyPairs.chain(pem).stream()
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }
}
