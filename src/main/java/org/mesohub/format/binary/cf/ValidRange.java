package org.mesohub.format.binary.cf;

import org.mesohub.format.RowSink;
import org.mesohub.format.text.FieldText;

/**
 * The valid values of a variable (CF 2.5.1 and 8.1).
 *
 * @param mayBeUnpacked whether the limits are floating-point numbers and the values integers. CF
 *     demands packed limits, but such files usually state unpacked ones, so either reading counts.
 */
public record ValidRange(double min, double max, boolean mayBeUnpacked) {
  public boolean excludes(double packed, double unpacked) {
    return excludes(packed) && (!mayBeUnpacked || excludes(unpacked));
  }

  private boolean excludes(double value) {
    return value < min || value > max;
  }

  /** Reports that a variable has excluded values. */
  public static void warn(String variable, RowSink sink) {
    sink.warn(
        "values of %s outside its valid_range, valid_min or valid_max are not stored"
            .formatted(FieldText.quote(variable)));
  }
}
