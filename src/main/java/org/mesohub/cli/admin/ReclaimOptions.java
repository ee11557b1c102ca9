package org.mesohub.cli.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.PeerNetworks;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import picocli.CommandLine.Parameters;

/** The arguments and the action of {@code peer reclaim}. */
final class ReclaimOptions {
  /** The node sends nothing while it stores the rows, which may take hours. */
  private static final Duration TIMEOUT = Duration.ofHours(24);

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The partner, which has invited or joined this cluster with --replace.")
  private String name = "";

  @Parameters(
      index = "1..*",
      paramLabel = "NETWORK",
      split = ",",
      description =
          "A network, or one of its copies such as soil.old25 (default: the newest copy of each network).")
  private List<String> networks = new ArrayList<>();

  int reclaim(ConnectionOptions connection, Console console) {
    var request = PeerNetworks.newBuilder().setCluster(name).addAllNetworks(networks).build();
    try (NodeClient client = connection.connect(console)) {
      console.line(
          client
              .await(client.unary(SettingsServiceGrpcClient.Reclaim, request), TIMEOUT)
              .getText());
      return ExitCode.OK;
    } catch (CallException e) {
      throw e.ofChange();
    }
  }
}
