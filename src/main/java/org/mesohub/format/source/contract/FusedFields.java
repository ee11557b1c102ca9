package org.mesohub.format.source.contract;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Repairs CSV rows made by splitting a fixed-width MesoWest record at blanks. A value that fills
 * all nine characters of its column touches the one before it: {@code 86.37200241.00} is 86.37 and
 * 200241.00.
 */
public final class FusedFields {
  private static final int WIDTH = 9;
  private static final int FIELDS = 16;

  /** The station and the time come first. */
  private static final int FIRST_NUMBER = 2;

  private static final Pattern FUSED =
      Pattern.compile("-?\\d{1,6}\\.\\d\\d(?:[-1-9]\\d{5}\\.\\d\\d){1,13}");

  private FusedFields() {}

  /** The row with its fused fields separated; null if it has none or that does not give 16. */
  public static byte @Nullable [] split(byte[] bytes, int offset, int length) {
    if (!hasFieldWithTwoPoints(bytes, offset, length)) {
      return null;
    }
    String[] fields = new String(bytes, offset, length, StandardCharsets.ISO_8859_1).split(",", -1);
    // Fixed-width records have no empty values, so an empty last field is a trailing comma.
    int given = fields[fields.length - 1].isBlank() ? fields.length - 1 : fields.length;
    int count = given;
    for (int i = FIRST_NUMBER; i < given; i++) {
      var field = new StringBuilder(fields[i].strip());
      if (FUSED.matcher(field).matches()) {
        for (int at = field.length() - WIDTH; at > 0; at -= WIDTH) {
          field.insert(at, ',');
          count++;
        }
        fields[i] = field.toString();
      }
    }
    return count == FIELDS && count > given
        ? String.join(",", Arrays.copyOf(fields, given)).getBytes(StandardCharsets.ISO_8859_1)
        : null;
  }

  private static boolean hasFieldWithTwoPoints(byte[] bytes, int offset, int length) {
    int points = 0;
    for (int i = offset; i < offset + length && points < 2; i++) {
      points = bytes[i] == ',' ? 0 : points + (bytes[i] == '.' ? 1 : 0);
    }
    return points == 2;
  }
}
