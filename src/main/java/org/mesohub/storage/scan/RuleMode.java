package org.mesohub.storage.scan;

/** What flags and adjustments do to a result. */
public enum RuleMode {
  /** Values are adjusted, and flags count as the query's {@link Quality} says. */
  APPLY,
  /** As {@link #APPLY}, and values flagged as bad are missing whatever the quality. */
  WITHOUT_BAD,

  /**
   * As {@link #WITHOUT_BAD}, but the reports of precipitation stay on days that are flagged as bad.
   * The reader must leave out their amounts by {@link GaugeRules}. The reports are needed because a
   * counter's value at the end of a flagged day is the first level of the next.
   */
  FOR_TOTALS,
  /** Nothing. */
  RAW;

  public boolean removesBad() {
    return this == WITHOUT_BAD || this == FOR_TOTALS;
  }

  /** The mode that does the same to all but precipitation. */
  public RuleMode general() {
    return this == FOR_TOTALS ? WITHOUT_BAD : this;
  }
}
