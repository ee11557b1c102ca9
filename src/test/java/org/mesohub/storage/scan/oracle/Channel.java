package org.mesohub.storage.scan.oracle;

import java.util.Comparator;

/**
 * A column. Its cells are {@link Digits}, floats, texts with a leading quote, or "-" if missing.
 */
public record Channel(
    String variable, String level, int sensor, int seconds, String unit, Kind kind) {
  public enum Kind {
    DECIMAL,
    FLOAT32,
    TEXT
  }

  static final Object MISSING = "-";

  static final Comparator<Channel> ORDER =
      Comparator.comparing(Channel::variable)
          .thenComparing(Channel::level)
          .thenComparingInt(Channel::sensor)
          .thenComparingInt(Channel::seconds)
          .thenComparing(Channel::unit)
          .thenComparing(Channel::kind);

  static Channel decimal(String variable, String unit) {
    return new Channel(variable, "", 0, 0, unit, Kind.DECIMAL);
  }

  static Channel text(String variable) {
    return new Channel(variable, "", 0, 0, "", Kind.TEXT);
  }

  boolean isText() {
    return kind == Kind.TEXT;
  }

  Channel in(String otherUnit) {
    return new Channel(variable, level, sensor, seconds, otherUnit, kind);
  }

  /** The column of the source's flags for this one. */
  Channel flags() {
    return new Channel(variable + "_qc", level, sensor, seconds, "", Kind.TEXT);
  }

  /** Whether a value takes the place of an older one of the same sensor, or of its flags. */
  public boolean replaces(Channel older) {
    return !isText()
        && level.equals(older.level)
        && sensor == older.sensor
        && seconds == older.seconds
        && older.variable.equals(older.isText() ? variable + "_qc" : variable);
  }
}
