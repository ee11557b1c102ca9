package org.mesohub.observation;

/**
 * Rows that cannot be split any further need more cells or bytes than a limit allows. Retrying does
 * not help; the message names the limit and the next step.
 */
public final class CellLimitException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public CellLimitException(String message) {
    super(message);
  }
}
