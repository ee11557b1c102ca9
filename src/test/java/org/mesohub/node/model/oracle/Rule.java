package org.mesohub.node.model.oracle;

import java.util.List;

/** A flag or an adjustment. */
public record Rule(Kind kind, List<Variable> variables, Span span, double amount) {
  /** The grade of a flag, or the operation of an adjustment. */
  public enum Kind {
    BAD,
    SUSPECT,
    GOOD,
    OFFSET,
    GAIN,
    ROTATE
  }

  public boolean isFlag() {
    return kind == Kind.BAD || kind == Kind.SUSPECT || kind == Kind.GOOD;
  }

  double apply(double value) {
    return switch (kind) {
      case OFFSET -> value + amount;
      case GAIN -> value * amount;
      case ROTATE -> value + amount > 360 ? value + amount - 360 : value + amount;
      case BAD, SUSPECT, GOOD -> value;
    };
  }
}
