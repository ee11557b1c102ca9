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
import org.mesohub.proto.v1.CopyRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PeerNetworks;
import org.mesohub.proto.v1.PeerSettings;
import org.mesohub.proto.v1.PeersRequest;
import org.mesohub.proto.v1.PeersResponse;
import org.mesohub.proto.v1.RemovePeerRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import org.mesohub.proto.v1.ShareRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the other clusters as a node sees them, adds some and removes them. */
@Command(
    name = "peer",
    description = "Connect to other clusters, and choose what they may read.",
    synopsisSubcommandLabel = "COMMAND")
public record PeerCommand(Console console) implements Runnable {
  private static final String SYSTEM = "system";

  @Override
  public void run() {
    throw CliException.usage("missing subcommand; see: mesohub peer --help");
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Show the state of each peer as this node sees it.")
  int status(@Mixin ConnectionOptions connection, @Mixin StatusOutput output) {
    boolean json = output.isJson(console);
    try (NodeClient client = connection.connect(console)) {
      PeersResponse peers =
          client.call(FederationServiceGrpcClient.Peers, PeersRequest.getDefaultInstance());
      output.target.print(
          console, json ? MessageJson.object(peers) + "\n" : PeerStatusText.of(peers));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "invite",
      mixinStandardHelpOptions = true,
      description = "Print an invitation with which another cluster can become a partner, once.")
  int invite(@Mixin ConnectionOptions connection, @Mixin InviteOptions options) {
    return options.invite(connection, console);
  }

  @Command(
      name = "join",
      mixinStandardHelpOptions = true,
      description =
          "Become a partner of the cluster that has issued an invitation, also from behind NAT.")
  int join(@Mixin ConnectionOptions connection, @Mixin JoinOptions options) throws IOException {
    return options.join(connection, console);
  }

  @Command(
      name = "reclaim",
      mixinStandardHelpOptions = true,
      description =
          "Take this cluster's networks back from a partner's copy, with their rules and station records.")
  int reclaim(@Mixin ConnectionOptions connection, @Mixin ReclaimOptions options) {
    return options.reclaim(connection, console);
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
      description = "Remove a peer that was invited, joined or added, or cancel an invitation.")
  int remove(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "Name of the peer.") String name) {
    try (NodeClient client = connection.connect(console)) {
      var request = RemovePeerRequest.newBuilder().setCluster(name).build();
      console.line(client.change(FederationServiceGrpcClient.RemovePeer, request).getText());
      return ExitCode.OK;
    }
  }

  @Command(
      name = "separate",
      mixinStandardHelpOptions = true,
      description =
          "Make a partner of a peer, or of a cluster that holds a token: its networks stay apart from this cluster's, as NETWORK@NAME, and it reads only what is shared with it.")
  int separate(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "Name of the peer.") String name,
      @Mixin ShareOptions options,
      @Option(
              names = "--in-advance",
              description = "Limit a cluster before it is given a token, added or configured.")
          boolean inAdvance) {
    var request =
        ShareRequest.newBuilder()
            .setCluster(name)
            .addAllShares(options.shares())
            .setInAdvance(inAdvance);
    return SettingChanges.run(
        console, connection, SettingsServiceGrpcClient.SeparatePeer, request.build());
  }

  @Command(
      name = "share",
      mixinStandardHelpOptions = true,
      description = "Let a partner read networks, or replace their grants.")
  int share(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "Name of the partner.") String name,
      @Parameters(
              paramLabel = "NETWORK",
              arity = "1..*",
              split = ",",
              description = "An own network, another partner's (NETWORK@OWNER), or 'objects'.")
          List<String> networks,
      @Option(
              names = "--allow",
              paramLabel = "GRANT",
              split = ",",
              description = ShareOptions.ALLOW)
          @Nullable List<String> allowed,
      @Option(
              names = "--joint",
              description =
                  "Merge them with the partner's networks of the same name, until unshared.")
          boolean joint) {
    var request = ShareRequest.newBuilder().setCluster(name);
    for (String network : networks) {
      request.addShares(ShareOptions.share(network, allowed == null ? List.of() : allowed, joint));
    }
    return SettingChanges.run(
        console, connection, SettingsServiceGrpcClient.Share, request.build());
  }

  @Command(
      name = "unshare",
      mixinStandardHelpOptions = true,
      description = "End a partner's access to networks, including its open streams.")
  int unshare(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "Name of the partner.") String name,
      @Parameters(
              paramLabel = "NETWORK",
              arity = "1..*",
              split = ",",
              description = "A shared network.")
          List<String> networks) {
    var request = PeerNetworks.newBuilder().setCluster(name).addAllNetworks(networks);
    return SettingChanges.run(
        console, connection, SettingsServiceGrpcClient.Unshare, request.build());
  }

  @Command(
      name = "copy",
      mixinStandardHelpOptions = true,
      description = "Keep a copy of a partner's networks, which needs its grant 'copy'.")
  int copy(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "Name of the partner.") String name,
      @Parameters(
              paramLabel = "NETWORK",
              arity = "1..*",
              split = ",",
              description = "One of its networks.")
          List<String> networks,
      @Option(names = "--stop", description = "Stop updating the copy, which stays stored.")
          boolean stop) {
    var request = CopyRequest.newBuilder().setCluster(name).addAllNetworks(networks).setStop(stop);
    return SettingChanges.run(console, connection, SettingsServiceGrpcClient.Copy, request.build());
  }

  private static String read(String option, Path file) {
    try {
      return Files.readString(file, StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw CliException.usage(option + " '" + file + "' cannot be read (" + e + ")");
    }
  }
}
