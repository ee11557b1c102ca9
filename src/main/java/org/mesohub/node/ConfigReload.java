package org.mesohub.node;

import java.util.Map;
import org.mesohub.api.access.Audit;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.Reconfiguration;
import org.mesohub.node.log.AuditFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies a changed configuration file to a running node. */
final class ConfigReload {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigReload.class);

  private ConfigReload() {}

  /** Returns the configuration now in effect: {@code running} if the reload failed. Blocks. */
  static ConfigSource.Loaded apply(ConfigSource source, ConfigSource.Loaded running, Node node) {
    try {
      ConfigSource.Loaded read = source.read();
      Reconfiguration change =
          Reconfiguration.of(running.config(), read.config(), node.security().hasStoredAdmin());
      NodeConfig next = change.effective();
      AuditFile.check(next.log().audit());
      node.reload(next);
      Logging.apply(next.log());
      if (!change.needRestart().isEmpty()) {
        LOG.warn(
            "changes under {} in {} take effect only at a restart",
            String.join(", ", change.needRestart()),
            source);
      }
      LOG.info(
          "reloaded tokens, certificates, alerts, senders, brokers and log settings from {}",
          source);
      Audit.record(
          "reload",
          Audit.SYSTEM,
          "",
          "OK",
          Map.of(
              "principals",
              next.tokens().stream().map(NodeConfig.Token::principal).toList(),
              "anonymous",
              next.access().anonymousRead(),
              "needRestart",
              String.join(", ", change.needRestart())));
      return new ConfigSource.Loaded(next, read.shared());
    } catch (ConfigException | RuntimeException e) {
      node.security().reloadFailed();
      LOG.error(
          "the configuration was not reloaded, and the previous settings stay in effect: {}",
          String.valueOf(e.getMessage()).replace("\n", "; "));
      Audit.record("reload", Audit.SYSTEM, "", "FAILED", Map.of());
      return running;
    }
  }
}
