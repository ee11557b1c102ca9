package org.mesohub.config;

import org.mesohub.Internal;

/** SKELETON. */
@Internal(shared = true)
public record SenderSettings() {
  public static final SenderSettings NONE = new SenderSettings();

  /** These settings with the changes that a running node takes. */
  SenderSettings reloaded(SenderSettings next) {
    return next;
  }
}
