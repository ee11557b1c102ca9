package org.mesohub.input.mqtt;

import java.nio.file.Path;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.MqttSettings.Broker;

/** Makes settings from YAML. */
final class Brokers {
  private Brokers() {}

  /** A broker with one subscription to {@code wx/#} for the network {@code home}. */
  static Broker with(String keys) {
    String yaml = "mqtt: [{url: 'mqtt://127.0.0.1:1', topic: 'wx/#', network: home, " + keys + "}]";
    try {
      return ConfigFile.parse("test", yaml, Path.of(".")).mqtt().brokers().get(0);
    } catch (ConfigException e) {
      throw new AssertionError(e);
    }
  }
}
