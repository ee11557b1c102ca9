package org.mesohub.storage.scan.oracle;

import java.math.BigDecimal;

/** A decimal as its source wrote it, which may be a zero with a minus sign. */
public record Digits(BigDecimal value, boolean isNegativeZero) {
  Digits(BigDecimal value) {
    this(value, false);
  }
}
