package org.mesohub.http.wire.mesonet;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.StationKey;

/** The numbers by which the API knows stations and networks; clients read them as such. */
final class ApiIds {
  /** Where numbers of networks begin whose id is a name: far above those of the original. */
  private static final long NAMED_MIN = 1_000_000_000;

  private static final int DIGITS_MAX = 9;

  private ApiIds() {}

  /** Made of the key, of 32 bits, and always the same. */
  static String station(StationKey key) {
    return Long.toString(checksum(key.toString()));
  }

  /**
   * A network's id where it is a number; else a number of 31 bits that is made of it and always the
   * same.
   */
  static String network(String id) {
    return id.isEmpty() || isNumber(id) ? id : Long.toString(NAMED_MIN + checksum(id) % NAMED_MIN);
  }

  /** What tells a network to people; where its id is a name, that. */
  static String shortName(Site site) {
    String id = site.key().network();
    return site.networkName().isEmpty() || !isNumber(id) ? id : site.networkName();
  }

  static boolean isNumber(String id) {
    return id.length() <= DIGITS_MAX && id.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  private static long checksum(String text) {
    var crc = new CRC32();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return crc.getValue();
  }
}
