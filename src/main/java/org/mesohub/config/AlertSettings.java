package org.mesohub.config;

import org.mesohub.Internal;

/** SKELETON. */
@Internal(shared = true)
public record AlertSettings() {
  public static final AlertSettings NONE = new AlertSettings();

  /** These settings with the changes that a running node takes. */
  AlertSettings reloaded(AlertSettings next) {
    return next;
  }
}
