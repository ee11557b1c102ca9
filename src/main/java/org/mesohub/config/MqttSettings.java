package org.mesohub.config;

import org.mesohub.Internal;

/** SKELETON. */
@Internal(shared = true)
public record MqttSettings() {
  public static final MqttSettings NONE = new MqttSettings();

  /** These settings with the changes that a running node takes. */
  MqttSettings reloaded(MqttSettings next) {
    return next;
  }
}
