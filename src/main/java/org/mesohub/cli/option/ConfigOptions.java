package org.mesohub.cli.option;

import java.nio.file.Path;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.terminal.CliException;
import picocli.CommandLine.Option;

/** The options that locate the configuration and the data folder of a node. */
public final class ConfigOptions {
  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's YAML file; see conf/node.yaml.")
  private @Nullable Path config;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Its data folder (default: as in the file, or ./data).")
  private @Nullable String data;

  /**
   * @param listen overrides the key of that name
   */
  public ConfigSource source(@Nullable String listen) throws ConfigException {
    var options = new HashMap<String, String>();
    options.compute("data", (key, absent) -> data);
    options.compute("listen", (key, absent) -> listen);
    return ConfigSource.open(config, options);
  }

  public NodeConfig read() {
    try {
      return source(null).read().config();
    } catch (ConfigException e) {
      throw CliException.of(e);
    }
  }

  public boolean isGiven() {
    return config != null || data != null;
  }
}
