package org.mesohub.observation.notice;

import org.jspecify.annotations.Nullable;

/** A check of a pure module has refused a value, for a cause that has a code. */
public final class InvalidValueException extends IllegalArgumentException implements Noticed {
  private static final long serialVersionUID = 1;

  private final transient Notice notice;

  public InvalidValueException(Notice notice) {
    super(notice.text());
    this.notice = notice;
  }

  @Override
  public @Nullable Notice notice() {
    return notice;
  }
}
