package org.mesohub.config;

import java.nio.file.Path;

/** SKELETON. */
final class SenderReader {
  private SenderReader() {}

  static SenderSettings read(Section root, Path folder) {
    return SenderSettings.NONE;
  }

  static void render(StringBuilder out, SenderSettings settings) {}
}
