package org.mesohub.cli.station;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.cli.terminal.CliException;

/**
 * A number with its unit, as a user has typed it.
 *
 * @param unit empty for none
 */
record Amount(BigDecimal number, String unit) {
  private static final Pattern TEXT =
      Pattern.compile("([-+]?(?:[0-9]+(?:\\.[0-9]*)?|\\.[0-9]+))\\s*([^0-9.,\\s].*|)");

  /**
   * Throws {@link CliException}.
   *
   * @param name of the option or the cell, for the message
   */
  static Amount parse(String name, String text, boolean mayHaveUnit, String expected) {
    Matcher parts = TEXT.matcher(text.strip().replace('\u2212', '-'));
    if (!parts.matches() || (!mayHaveUnit && !parts.group(2).isEmpty())) {
      throw CliException.usage("%s '%s': expected %s".formatted(name, text, expected));
    }
    return new Amount(new BigDecimal(parts.group(1)), parts.group(2));
  }
}
