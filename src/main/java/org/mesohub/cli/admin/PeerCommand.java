package org.mesohub.cli.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.grpc.MessageJson;
import org.mesohub.proto.v1.AddPeerRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PeerSettings;
import org.mesohub.proto.v1.PeersRequest;
import org.mesohub.proto.v1.PeersResponse;
import org.mesohub.proto.v1.RemovePeerRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the other clusters as a node sees them, adds some and removes them. */
@Command(
    name = "peer",
    description = "Show, add and remove federation peers (other clusters) at runtime.",
    synopsisSubcommandLabel = "(status | add | remove)")
public final class PeerCommand implements Runnable {
  private static final String SYSTEM = "system";

  private final Console console;

  public PeerCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    throw CliException.usage("missing subcommand; see: mesohub peer --help");
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Show the state of each peer as this node sees it.")
  int status(
      @Mixin ConnectionOptions connection,
      @Option(names = "--json", description = "Print one JSON object.") boolean json) {
    try (NodeClient client = connection.connect(console)) {
      PeersResponse peers =
          client.call(FederationServiceGrpcClient.Peers, PeersRequest.getDefaultInstance());
      console.print(json ? MessageJson.object(peers) + "\n" : PeerStatusText.of(peers));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description = {
        "Add a peer or replace its settings. Any node accepts the change, and it applies to all"
            + " nodes.",
        "Omitted settings revert to their defaults."
      })
  int add(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "Name of the peer (its cluster.id).")
          String name,
      @Option(
              names = {"--endpoint", "-e"},
              paramLabel = "HOST:PORT",
              split = ",",
              description = "Public address of one of the peer's nodes. Repeatable.")
          @Nullable List<String> endpoints,
      @Option(
              names = "--dial",
              paramLabel = "HOW",
              description =
                  "out: this cluster is behind NAT or a firewall and opens a reverse tunnel; in:"
                      + " the peer opens one; contract: a legacy peer that supports only the 2018"
                      + " contract.")
          @Nullable String dial,
      @Option(
              names = "--peer-token-file",
              paramLabel = "FILE",
              description =
                  "File with the bearer token that authenticates this cluster to the peer. The"
                      + " token is stored in the catalogue and never displayed.")
          @Nullable Path token,
      @Option(
              names = "--fingerprint",
              paramLabel = "SHA-256",
              description = "Use TLS and trust only the certificate with this fingerprint.")
          @Nullable String fingerprint,
      @Option(
              names = "--authority",
              paramLabel = "FILE",
              description =
                  "Use TLS and trust this CA (PEM file), or \"system\": the node's system trust"
                      + " store.")
          @Nullable String authority) {
    var peer =
        PeerSettings.newBuilder()
            .setCluster(name)
            .addAllEndpoints(Objects.requireNonNullElse(endpoints, List.of()))
            .setDial(Objects.requireNonNullElse(dial, ""))
            .setToken(token == null ? "" : read("--peer-token-file", token))
            .setFingerprint(Objects.requireNonNullElse(fingerprint, ""))
            .setAuthority(
                authority == null || authority.equals(SYSTEM)
                    ? Objects.requireNonNullElse(authority, "")
                    : read("--authority", Path.of(authority)));
    try (NodeClient client = connection.connect(console)) {
      var request = AddPeerRequest.newBuilder().setPeer(peer).build();
      console.line(client.change(FederationServiceGrpcClient.AddPeer, request).getText());
      return ExitCode.OK;
    }
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description =
          "Remove a peer that was added with 'peer add'. Responses in flight are completed.")
  int remove(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "Name of the peer.") String name) {
    try (NodeClient client = connection.connect(console)) {
      var request = RemovePeerRequest.newBuilder().setCluster(name).build();
      console.line(client.change(FederationServiceGrpcClient.RemovePeer, request).getText());
      return ExitCode.OK;
    }
  }

  private static String read(String option, Path file) {
    try {
      return Files.readString(file, StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw CliException.usage(option + " '" + file + "' cannot be read (" + e + ")");
    }
  }
}
