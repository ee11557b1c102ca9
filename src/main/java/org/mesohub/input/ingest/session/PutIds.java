package org.mesohub.input.ingest.session;

import java.security.SecureRandom;
import java.util.function.LongSupplier;

/**
 * Ids of puts: 26 characters of Crockford's base 32, 48 bits of time in milliseconds, then 80
 * random bits; so they sort by time.
 */
public final class PutIds {
  private static final char[] ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ".toCharArray();

  private final SecureRandom random = new SecureRandom();
  private final LongSupplier clockMicros;

  public PutIds(LongSupplier clockMicros) {
    this.clockMicros = clockMicros;
  }

  public String next() {
    long millis = clockMicros.getAsLong() / 1_000;
    var id = new char[26];
    for (int i = 9; i >= 0; i--) {
      id[i] = ALPHABET[(int) (millis & 31)];
      millis >>>= 5;
    }
    var randomBytes = new byte[16];
    random.nextBytes(randomBytes);
    for (int i = 10; i < 26; i++) {
      id[i] = ALPHABET[randomBytes[i - 10] & 31];
    }
    return new String(id);
  }
}
