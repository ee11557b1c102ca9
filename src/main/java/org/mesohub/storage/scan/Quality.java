package org.mesohub.storage.scan;

import java.util.List;
import org.mesohub.observation.Column;

/** What becomes of values that fail a check, in an answer; what is stored stays as it is. */
public enum Quality {
  /** They are given like all others. */
  KEEP,
  /** They are given, and a text column tells which of a row failed, and what. */
  MARK,
  /** They are missing, also to the conditions of the query. */
  REMOVE;

  /**
   * The column that {@link #MARK} adds behind all others: which values of a row failed, {@code
   * air_temperature[K]:range RELH:source}. {@link #REMOVE} adds it if the query names it.
   */
  public static final Column FAILED_CHECKS = Column.text("failed_checks");

  /**
   * The column that a result has last if an adjustment or an estimate may apply to it, whatever its
   * quality: the labels of a row's adjusted values, and {@code LABEL:estimated}.
   */
  public static final Column ADJUSTED = Column.text("adjusted");

  /** The quality of a client's read that names none: the reviewed record, unless it is raw. */
  public static Quality byDefault(boolean raw) {
    return raw ? KEEP : REMOVE;
  }

  /** Whether the result of a query for these variables has {@link #FAILED_CHECKS}. */
  public boolean marks(List<String> variables) {
    return this == MARK || (this == REMOVE && variables.contains(FAILED_CHECKS.variable()));
  }

  /** The variables of a query without the name of a column that the checks add. */
  public List<String> stored(List<String> variables) {
    return marks(variables)
        ? variables.stream().filter(name -> !name.equals(FAILED_CHECKS.variable())).toList()
        : variables;
  }
}
