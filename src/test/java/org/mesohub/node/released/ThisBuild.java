package org.mesohub.node.released;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.RecoveryRig.Ran;

/** The code under test, in this process. */
final class ThisBuild implements Release {

  @Override
  public <T> T withNode(Path data, Instant now, Visit<T> visit) throws IOException {
    NodeConfig config;
    try {
      config = ConfigFile.read(RecoveryRig.configure(data, ""));
    } catch (ConfigException e) {
      throw new IllegalStateException(e);
    }
    try (var node = new NodeFixture(config, () -> now.toEpochMilli() * 1_000)) {
      return visit.at(node);
    }
  }

  @Override
  public Ran run(NodeFixture node, String... arguments) {
    return RecoveryRig.run(node, arguments);
  }
}
