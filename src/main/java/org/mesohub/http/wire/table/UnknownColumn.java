package org.mesohub.http.wire.table;

import org.mesohub.storage.scan.InvalidQueryException;

/** Marks the errors of a query that a more complete list of columns may resolve. */
public final class UnknownColumn extends Exception {
  private static final long serialVersionUID = 1;

  private UnknownColumn() {
    super(null, null, false, false);
  }

  /** The error for a name that is not among the columns. */
  public static InvalidQueryException error(String message) {
    var error = new InvalidQueryException(message);
    error.initCause(new UnknownColumn());
    return error;
  }

  /** Whether a failure was made by {@link #error}. */
  public static boolean caused(Throwable failure) {
    return failure.getCause() instanceof UnknownColumn;
  }
}
