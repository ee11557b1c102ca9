package org.mesohub.http.wire;

import java.util.Locale;
import org.mesohub.format.FormulaGuard;
import org.mesohub.storage.scan.InvalidQueryException;

/** The switch of the formula guard in URLs. */
public final class FormulaGuardParam {
  private FormulaGuardParam() {}

  /**
   * Parses {@code on}, {@code off}, or an empty value, which is on.
   *
   * @throws InvalidQueryException for any other value
   */
  public static FormulaGuard parse(String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "", "on" -> FormulaGuard.ON;
      case "off" -> FormulaGuard.OFF;
      default ->
          throw new InvalidQueryException("formulaGuard: '" + value + "' is neither on nor off");
    };
  }
}
