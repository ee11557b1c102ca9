package org.mesohub.format.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CellKindsTest {
  @Test
  void a_number_has_digits_and_at_most_one_decimal_mark() {
    assertThat(List.of("0", "-12", "903,7", ".5", "-,5", "5.", "+1", "1.234,5", "1e-3"))
        .allMatch(CellKinds::isNumber);
    assertThat(List.of("", "-", ".", "-.", "--1", "1-", "1.2.3", "1,,2", "2024/01/01"))
        .noneMatch(CellKinds::isNumber);
  }
}
