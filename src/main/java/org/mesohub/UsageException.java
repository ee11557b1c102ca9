package org.mesohub;

/** A path, URL or other argument of the user cannot be used. The message says what to change. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UsageException(String message) {
    super(message);
  }
}
