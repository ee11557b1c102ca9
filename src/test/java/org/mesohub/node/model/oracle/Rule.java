package org.mesohub.node.model.oracle;

import java.util.List;

/**
 * A flag, an adjustment or an estimate.
 *
 * @param slope by how much an offset grows with each slot of its span
 */
public record Rule(Kind kind, List<Variable> variables, Span span, double amount, double slope) {
  public Rule(Kind kind, List<Variable> variables, Span span, double amount) {
    this(kind, variables, span, amount, 0);
  }

  /** The grade of a flag, the operation of an adjustment, or an estimate. */
  public enum Kind {
    BAD,
    SUSPECT,
    GOOD,
    OFFSET,
    GAIN,
    ROTATE,
    ESTIMATE
  }

  public boolean isFlag() {
    return kind == Kind.BAD || kind == Kind.SUSPECT || kind == Kind.GOOD;
  }

  double apply(double value, int slot) {
    return switch (kind) {
      case OFFSET -> value + amount + slope * (slot - span.from());
      case GAIN -> value * amount;
      case ROTATE -> value + amount > 360 ? value + amount - 360 : value + amount;
      case BAD, SUSPECT, GOOD, ESTIMATE -> value;
    };
  }
}
