package org.mesohub.storage.segment.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;

class ColumnMatcherTest {
  private static final Column MM = Column.decimal("precipitation", 3_600, "mm");
  private static final Column INCH = Column.decimal("precipitation", 3_600, "[in_i]");

  private static boolean isSame(long mm, int mmScale, long inches, int inchScale) {
    List<ColumnVector> incoming = List.of(cell(MM, mm, mmScale));
    return new ColumnMatcher(incoming, List.of(cell(INCH, inches, inchScale))).isSame(0, 0, 0);
  }

  private static ColumnVector cell(Column column, long unscaled, int scale) {
    return new ColumnVector.Decimals(column, 1, new byte[] {(byte) scale}, new long[] {unscaled});
  }

  @Test
  void a_zero_without_digits_after_the_point_is_nothing_at_all() {
    assertThat(isSame(254, 1, 1, 0)).as("25.4 mm, 1 in").isTrue();
    assertThat(isSame(5, 0, 0, 0)).as("5 mm, 0 in").isFalse();
    assertThat(isSame(0, 1, 0, 0)).as("0.0 mm, 0 in").isTrue();
    assertThat(isSame(0, 0, 12, 2)).as("0 mm, 0.12 in").isFalse();
    assertThat(isSame(1, 1, 0, 2)).as("0.1 mm, 0.00 in").isTrue();
  }
}
