package org.mesohub.format.source.bufr;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The location of an element's value in the data section. In a compressed message it stands for the
 * values of all subsets: a minimum, then an increment for each.
 *
 * @param element as the operators in force have changed it
 * @param position of the value or the minimum, in bits
 * @param incrementBits 0 if there are no increments
 */
record BitField(int descriptor, Tables.Element element, int position, int incrementBits) {
  /** Bits that give the width of the increments. */
  static final int WIDTH_BITS = 6;

  /** Null if it is missing, which is all ones. */
  @Nullable BigDecimal number(BufrMessage message, int subset) {
    long value = message.bits(position, element.bits());
    if (incrementBits > 0) {
      long increment = message.bits(increment(subset), incrementBits);
      if (increment == (1L << incrementBits) - 1) {
        return null;
      }
      value += increment;
    }
    return value == (1L << element.bits()) - 1
        ? null
        : BigDecimal.valueOf(value + element.reference(), element.scale());
  }

  /** The printable ASCII characters, without blanks around them; empty if it is missing. */
  String text(BufrMessage message, int subset) {
    int from = incrementBits > 0 ? increment(subset) : position;
    int bits = incrementBits > 0 ? incrementBits : element.bits();
    var text = new StringBuilder();
    for (int at = 0; at + 8 <= bits; at += 8) {
      char c = (char) message.bits(from + at, 8);
      if (c >= ' ' && c <= '~') {
        text.append(c);
      }
    }
    return text.toString().strip();
  }

  private int increment(int subset) {
    return position + element.bits() + WIDTH_BITS + subset * incrementBits;
  }
}
