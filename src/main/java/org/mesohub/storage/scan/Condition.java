package org.mesohub.storage.scan;

import java.util.List;
import org.mesohub.observation.ValueKind;

/**
 * A comparison of a variable with constants. Rows where the variable has no value do not match,
 * whatever the operator.
 *
 * @param variable a dictionary id, a source's name ({@code TMPF}) or the name of a user's own
 *     column; one that implies an interval ({@code P24I}) stands for values of that interval only
 * @param values decimal numbers as text, or texts for text variables; exactly one unless {@code op}
 *     is IN
 * @param unit unit of the values, empty for the one that the name implies; see {@link Conditions}
 */
public record Condition(String variable, Op op, List<String> values, String unit) {
  /** Less than any value, in every unit. */
  public static final String LOWEST = "-1e30";

  /** The condition that a variable has a value. */
  public static Condition anyValue(String variable, ValueKind kind) {
    return kind == ValueKind.TEXT
        ? new Condition(variable, Op.NE, List.of(""), "")
        : new Condition(variable, Op.GE, List.of(LOWEST), "");
  }

  /** Operators; numbers compare by value. */
  public enum Op {
    EQ,
    NE,
    LT,
    LE,
    GT,
    GE,
    /** Equal to one of the values. */
    IN
  }
}
