package org.mesohub.format.source.bufr;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The sections of one message of surface reports (WMO No. 306, volume I.2, FM 94). */
final class BufrMessage {
  /** Section 0: the signature, the length and the edition. */
  static final int INDICATOR_BYTES = 8;

  /** Table A, without the surface data of land (0) and sea (1). */
  private static final Map<Integer, String> CATEGORIES =
      Map.of(
          2, "upper-air soundings",
          3, "satellite soundings",
          4, "aircraft or other upper-air reports",
          5, "satellite winds",
          6, "radar data",
          7, "synoptic features",
          11, "BUFR tables",
          12, "satellite surface data",
          21, "satellite radiances",
          31, "oceanographic data");

  /** The templates of CLIMAT and CLIMAT SHIP. */
  private static final Set<Integer> MONTHLY =
      Set.of(307071, 307072, 307073, 307076, 307077, 307078, 308011, 308012, 308013);

  final int tableVersion;

  /** 0 for an original, 1 for its first correction. */
  final int update;

  final boolean isMarine;
  final int subsets;
  final boolean isCompressed;
  final List<Integer> descriptors = new ArrayList<>();
  final int dataBits;

  private final byte[] bytes;
  private final int end;
  private final int data;

  /**
   * A view of a range of an array, from {@code BUFR} to {@code 7777}.
   *
   * @throws UnreadableMessage if it is damaged or has no surface reports
   */
  BufrMessage(byte[] bytes, int from, int to) {
    this.bytes = bytes;
    this.end = to - 4;
    int edition = unsigned(bytes, from + 7, 1);
    if (edition != 3 && edition != 4) {
      throw new UnreadableMessage(
          "it is of edition " + edition + ", not 3 or 4" + UnreadableMessage.CONVERT);
    }
    boolean old = edition == 3;
    int identification = from + INDICATOR_BYTES;
    int next = sectionEnd(identification, old ? 17 : 22);
    int category = unsigned(bytes, identification + (old ? 8 : 10), 1);
    if (category > 1 || bytes[identification + 3] != 0) {
      throw otherData(
          "%s (category %d)".formatted(CATEGORIES.getOrDefault(category, "other data"), category));
    }
    this.isMarine = category == 1;
    this.update = unsigned(bytes, identification + (old ? 6 : 8), 1);
    this.tableVersion = unsigned(bytes, identification + (old ? 10 : 13), 1);
    boolean hasLocalSection = bytes[identification + (old ? 7 : 9)] < 0;
    int description = hasLocalSection ? sectionEnd(next, 4) : next;
    next = sectionEnd(description, 7);
    this.subsets = unsigned(bytes, description + 4, 2);
    this.isCompressed = (bytes[description + 6] & 0x40) != 0;
    for (int at = description + 7; at + 2 <= next; at += 2) {
      int packed = unsigned(bytes, at, 2);
      descriptors.add((packed >> 14) * 100_000 + (packed >> 8 & 63) * 1_000 + (packed & 255));
    }
    if (descriptors.stream().anyMatch(MONTHLY::contains)) {
      throw otherData("monthly values (CLIMAT)");
    }
    this.data = next + 4;
    this.dataBits = (sectionEnd(next, 4) - data) * 8;
  }

  private static UnreadableMessage otherData(String content) {
    return new UnreadableMessage(
        "it holds " + content + ", and only surface reports from land and sea are read");
  }

  private int sectionEnd(int start, int bytesMin) {
    int length = start + 3 <= end ? unsigned(bytes, start, 3) : 0;
    if (length < bytesMin || length > end - start) {
      throw UnreadableMessage.damaged("a section has an impossible length");
    }
    return start + length;
  }

  static int unsigned(byte[] b, int at, int count) {
    int value = 0;
    for (int i = 0; i < count; i++) {
      value = value << 8 | (b[at + i] & 0xFF);
    }
    return value;
  }

  /** Up to 56 bits of the data section, which the caller knows to be there. */
  long bits(int position, int count) {
    int last = (position + count + 7) >> 3;
    long value = 0;
    for (int i = position >> 3; i < last; i++) {
      value = value << 8 | (bytes[data + i] & 0xFF);
    }
    return value >>> (last * 8 - position - count) & ((1L << count) - 1);
  }
}
