package org.mesohub.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.FirstToken;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.cli.terminal.CliException;

/**
 * Gives a new node its administrator's token: that of the environment, or else a new one if other
 * machines can reach the node.
 *
 * @param created the secret to show; null if the environment has supplied it
 */
record FirstStart(NodeConfig config, @Nullable String created) {
  private static final String VARIABLE = "MESOHUB_ADMIN_TOKEN";
  private static final String FILE_VARIABLE = VARIABLE + "_FILE";

  /** Only a fast hash of the token is stored, so it must be too long to guess. */
  private static final int CHARS_MIN = 16;

  /** Returns null if the node gets no token. */
  static @Nullable FirstStart begin(ConfigSource source, Map<String, String> environment)
      throws ConfigException, IOException {
    if (!source.allowsFirstToken()) {
      // One that an interrupted start has left would be stored again after its revocation.
      new FirstToken(source.member().data()).finish();
      return null;
    }
    String supplied = supplied(environment);
    if (supplied == null && !source.needsFirstToken()) {
      return null;
    }
    // An invalid configuration must leave the folder empty.
    NodeConfig config = source.read().config();
    String secret = supplied == null ? StoredAccess.newSecret() : supplied;
    new FirstToken(config.data()).begin(secret);
    return new FirstStart(config, supplied == null ? secret : null);
  }

  private static @Nullable String supplied(Map<String, String> environment) {
    String file = environment.getOrDefault(FILE_VARIABLE, "");
    String text = environment.getOrDefault(VARIABLE, "");
    if (file.isEmpty() && text.isEmpty()) {
      return null;
    }
    try {
      String secret = (file.isEmpty() ? text : Files.readString(Path.of(file))).strip();
      if (!secret.matches("[!-~]{" + CHARS_MIN + ",1024}")) {
        throw CliException.usage(
            "%s: expected %d to 1,024 visible ASCII characters, such as the output of openssl rand -hex 24"
                .formatted(file.isEmpty() ? VARIABLE : file, CHARS_MIN));
      }
      return secret;
    } catch (IOException e) {
      throw CliException.usage(
          "%s: %s cannot be read (%s); check its path and permissions"
              .formatted(FILE_VARIABLE, file, e.getClass().getSimpleName()));
    }
  }

  /** Shows the token of a node that has started. */
  void finish(Console console, int port) throws IOException {
    if (created != null) {
      HostPort listen = config.listen();
      var address = new HostPort(listen.isWildcard() ? "localhost" : listen.host(), port);
      console.print(
          """
          This node is new. Keep its administrator's token, which is not shown again:
            MESOHUB_TOKEN=%s
          This link signs a browser in; change its host and port if you reach the node by others:
            %s://%s/#token=%s
          """
              .formatted(created, config.secure() == null ? "http" : "https", address, created));
    }
    new FirstToken(config.data()).finish();
  }
}
