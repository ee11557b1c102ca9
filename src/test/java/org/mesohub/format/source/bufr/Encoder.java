package org.mesohub.format.source.bufr;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Builds a message from descriptors and raw bits, without the reader's tables. */
public final class Encoder {
  private final List<Integer> descriptors = new ArrayList<>();
  private final StringBuilder bits = new StringBuilder();
  int edition = 4;
  int category;
  int version = 30;
  int subsets = 1;
  boolean compressed;

  /** Begins with station 11001 at 12 UTC on 15 January 2024. */
  static Encoder report() {
    return new Encoder().describe(301001).bits(7, 11).bits(10, 1).time();
  }

  /** A whole message with one air temperature. */
  public static byte[] temperature(int centikelvin) {
    return report().element(12101, 16, centikelvin).bytes();
  }

  public static byte[] temperatureAndWind(int centikelvin, int decimetresPerSecond) {
    return report().element(12101, 16, centikelvin).element(11002, 12, decimetresPerSecond).bytes();
  }

  Encoder time() {
    return describe(301011, 301012).bits(12, 2024).bits(4, 1).bits(6, 15).bits(5, 12).bits(6, 0);
  }

  Encoder describe(int... more) {
    for (int descriptor : more) {
      descriptors.add(descriptor);
    }
    return this;
  }

  /** A value of -1 is missing. */
  Encoder bits(int width, long value) {
    for (int i = width - 1; i >= 0; i--) {
      bits.append(value >> i & 1);
    }
    return this;
  }

  Encoder text(String text) {
    text.chars().forEach(c -> bits(8, c));
    return this;
  }

  Encoder element(int descriptor, int width, long value) {
    return describe(descriptor).bits(width, value);
  }

  byte[] bytes() {
    var body = new ByteArrayOutputStream();
    var identification = new byte[edition == 3 ? 15 : 19];
    identification[edition == 3 ? 5 : 7] = (byte) category;
    identification[edition == 3 ? 7 : 10] = (byte) version;
    section(body, identification);
    var description = new Encoder().bits(8, 0).bits(16, subsets).bits(8, compressed ? 0xC0 : 0x80);
    descriptors.forEach(
        d -> description.bits(2, d / 100_000).bits(6, d / 1_000 % 100).bits(8, d % 1_000));
    section(body, packed(description.bits));
    section(body, packed("00000000" + bits));
    var message = new ByteArrayOutputStream();
    message.writeBytes(
        packed(new Encoder().text("BUFR").bits(24, body.size() + 12).bits(8, edition).bits));
    message.writeBytes(body.toByteArray());
    message.writeBytes("7777".getBytes(StandardCharsets.US_ASCII));
    return message.toByteArray();
  }

  private static void section(ByteArrayOutputStream out, byte[] content) {
    out.writeBytes(packed(new Encoder().bits(24, content.length + 3).bits));
    out.writeBytes(content);
  }

  private static byte[] packed(CharSequence bits) {
    String padded = bits + "0000000";
    var bytes = new byte[padded.length() / 8];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) Integer.parseInt(padded, i * 8, i * 8 + 8, 2);
    }
    return bytes;
  }
}
