package org.mesohub.query.alerts;

import java.nio.file.Path;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;

/** Rules for tests, written as in a configuration. */
final class Rules {
  private Rules() {}

  /** A rule named r, with a webhook. */
  static Rule of(String keys) {
    return exactly("name: r, webhook: 'http://127.0.0.1/', " + keys);
  }

  static Rule exactly(String keys) {
    String yaml = "mail: {host: 127.0.0.1, from: a@b}\nalerts: [{" + keys + "}]";
    try {
      return ConfigFile.parse("test", yaml, Path.of("")).alerts().rules().get(0);
    } catch (ConfigException e) {
      throw new AssertionError(e);
    }
  }
}
