package org.mesohub.cli.option;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.Units;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.ClientPreload;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.support.net.WebAddress;
import org.mesohub.support.tls.ClusterTrust;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How to reach the node; mixed into every client command. */
public final class ConnectionOptions {
  @Option(
      names = "--node",
      paramLabel = "HOST:PORT[,...]",
      description =
          "Address or URL of a node, or of several nodes of one cluster for failover (default:"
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
              + " plaintext (default: MESOHUB_CA, else plaintext, or system for an https URL).")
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
    List<HostPort> nodes = addresses(console).map(ConnectionOptions::node).toList();
    var maxCopyAge = command == null ? null : command.findOption(ScopeOption.MAX_COPY_AGE);
    return new NodeClient(nodes, secret(console), trust(console), silence(), connections)
        .acceptingCopies(maxCopyAge == null ? null : maxCopyAge.getValue());
  }

  /** Connects to a member at the address that the cluster reports for it. */
  public NodeClient connectTo(HostPort address, Console console) {
    if (address.isLoopback() && addresses(console).noneMatch(one -> isThisMachine(node(one)))) {
      throw CallException.lost(address + " is a loopback address: run the command on that machine");
    }
    return new NodeClient(List.of(address), secret(console), trust(console), silence(), 1);
  }

  private static boolean isThisMachine(HostPort node) {
    try {
      InetAddress ip = InetAddress.getByName(node.host());
      return ip.isLoopbackAddress()
          || ip.isAnyLocalAddress()
          || NetworkInterface.getByInetAddress(ip) != null;
    } catch (IOException e) {
      return false;
    }
  }

  private Stream<String> addresses(Console console) {
    String named = node != null ? node : variable(console, "MESOHUB_NODE");
    return Stream.of((named != null ? named : "127.0.0.1:8080").split(",", -1)).map(String::strip);
  }

  private @Nullable ClusterTrust trust(Console console) {
    boolean https = addresses(console).anyMatch(one -> one.matches("(?i)https://.*"));
    String named = authority != null ? authority : variable(console, "MESOHUB_CA");
    String file = named != null ? named : https ? "system" : "none";
    boolean plaintext = file.equals("none");
    if (plaintext ? https : addresses(console).anyMatch(one -> one.matches("(?i)http://.*"))) {
      throw CliException.usage(
          "--node and --ca (or MESOHUB_CA) disagree on TLS: use only https:// with a CA, or only http:// with --ca none");
    }
    if (plaintext) {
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
        .orElseThrow(() ->
            CliException.usage(
                "--timeout '" + timeout + "': expected a duration such as 500ms, 30s or 2m"));
  }

  private static HostPort node(String address) {
    return HostPort.parse(WebAddress.isUrl(address) ? hostPort(address) : address)
        .filter(a -> a.port() > 0)
        .orElseThrow(
            () -> CliException.usage("--node '" + address + "': expected host:port or a URL"));
  }

  private static String hostPort(String text) {
    WebAddress url =
        WebAddress.tryParse(text)
            .filter(one -> one.userInfo().isEmpty())
            .orElseThrow(() ->
                CliException.usage(
                    "--node: expected http[s]://host[:port]; pass a token with MESOHUB_TOKEN"));
    if (!text.matches("\\w+://[^/?#]*/?")) {
      throw CliException.usage(
          "--node '"
              + url
              + "': a path cannot be used, because gRPC is served at the server's root; omit it");
    }
    return url.host() + ":" + url.port();
  }
}
