package org.mesohub.config;

import java.nio.file.Path;

/** SKELETON. */
final class AlertReader {
  private AlertReader() {}

  static AlertSettings read(Section root, Path folder) {
    return AlertSettings.NONE;
  }

  static void render(StringBuilder out, AlertSettings settings) {}
}
