package org.mesohub.config;

import java.nio.file.Path;

/** SKELETON. */
final class MqttReader {
  private MqttReader() {}

  static MqttSettings read(Section root, Path folder) {
    return MqttSettings.NONE;
  }

  static void render(StringBuilder out, MqttSettings settings) {}
}
