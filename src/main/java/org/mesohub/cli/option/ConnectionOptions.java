package org.mesohub.cli.option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.ClientPreload;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.config.HostPort;
import org.mesohub.config.Units;
import org.mesohub.tls.ClusterTrust;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How to reach the node; mixed into every client command. */
public final class ConnectionOptions {
  @Option(
      names = "--node",
      paramLabel = "HOST:PORT[,...]",
      description =
          "Node to connect to, or several nodes of one cluster for failover (default:"
              + " MESOHUB_NODE or 127.0.0.1:8080).")
  public @Nullable String node;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description = "Bearer token (default: MESOHUB_TOKEN, which does not show in process lists).")
  public @Nullable String token;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description =
          "Use TLS and trust this CA (PEM file); 'system': the system trust store; 'none':"
              + " plaintext (default: MESOHUB_CA, else plaintext).")
  public @Nullable String authority;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      defaultValue = "60s",
      description =
          "Maximum time to wait for data from the node or a URL, such as 500ms or 2m (default: 60s).")
  public String timeout = "60s";

  @Spec(Spec.Target.MIXEE)
  @Nullable CommandSpec command;

  /** Connects lazily: nothing is sent before the first call. */
  public NodeClient connect(Console console) {
    return connect(console, 1);
  }

  /**
   * The same.
   *
   * @param connections to each node
   */
  public NodeClient connect(Console console, int connections) {
    ClientPreload.await();
    String named = node != null ? node : variable(console, "MESOHUB_NODE");
    String address = named != null ? named : "127.0.0.1:8080";
    List<HostPort> nodes =
        Arrays.stream(address.split(",", -1)).map(ConnectionOptions::node).toList();
    var maxCopyAge = command == null ? null : command.findOption(ScopeOption.MAX_COPY_AGE);
    return new NodeClient(nodes, secret(console), trust(console), silence(), connections)
        .acceptingCopies(maxCopyAge == null ? null : maxCopyAge.getValue());
  }

  /** Connects to one node, whatever the options say of others. */
  public NodeClient connectTo(HostPort address, Console console) {
    return new NodeClient(List.of(address), secret(console), trust(console), silence(), 1);
  }

  private @Nullable ClusterTrust trust(Console console) {
    String file = authority != null ? authority : variable(console, "MESOHUB_CA");
    if (file == null || file.equals("none")) {
      return null;
    }
    if (file.equals("system")) {
      return new ClusterTrust("", null, null);
    }
    Path path = Path.of(file);
    if (!Files.isReadable(path)) {
      throw CliException.usage("--ca '" + file + "' cannot be read; expected a PEM file");
    }
    var trust = new ClusterTrust("", path.toString(), null);
    try {
      trust.check();
    } catch (IllegalStateException e) {
      throw CliException.usage("--ca '" + file + "' contains no usable certificates");
    }
    return trust;
  }

  private @Nullable String secret(Console console) {
    return token != null ? token : variable(console, "MESOHUB_TOKEN");
  }

  /** One that is empty counts as one that is not set. */
  public static @Nullable String variable(Console console, String name) {
    String value = console.environment().get(name);
    return value == null || value.isBlank() ? null : value.strip();
  }

  /** The value of {@code --timeout}. */
  public Duration silence() {
    return Units.duration(timeout)
        .filter(d -> !d.isZero())
        .orElseThrow(
            () ->
                CliException.usage(
                    "--timeout '" + timeout + "': expected a duration such as 500ms, 30s or 2m"));
  }

  private static HostPort node(String address) {
    return HostPort.parse(address.strip())
        .filter(a -> a.port() > 0)
        .orElseThrow(() -> CliException.usage("--node '" + address + "': expected host:port"));
  }
}
