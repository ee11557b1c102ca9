package org.mesohub.config;

import org.mesohub.Internal;

/** A path, URL or other argument of the user cannot be used. The message says what to change. */
@Internal(shared = true)
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UsageException(String message) {
    super(message);
  }
}
