package org.mesohub.http.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.mesohub.http.wire.table.Rounding;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * The node's own regular expressions on arguments that made them backtrack for hours; the timeout
 * only ends such a run.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LongArgumentsTest {
  @Test
  void anIntervalWithManyBlanks() {
    String blanks = " ".repeat(16_000);
    assertThatThrownBy(() -> Rounding.parse("orderByMean", "1" + blanks + "!", true))
        .isInstanceOf(InvalidQueryException.class);
    assertThat(Rounding.parse("orderByMean", "1" + blanks + "day ", true).step()).isEqualTo(86_400);
  }

  @Test
  void aColumnLabelWithManyDigits() {
    assertThat(VariableDictionary.byLabel("x[m]@" + "1".repeat(2_000_000) + "?")).isEmpty();
    assertThat(VariableDictionary.byLabel("x[m]@-2.5")).get().extracting("level").isEqualTo("-2.5");
  }
}
