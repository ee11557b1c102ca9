package org.mesohub.cli.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.config.Units;
import org.mesohub.proto.v1.InvitePeerRequest;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments and the action of {@code peer invite}. */
final class InviteOptions {
  @Parameters(
      paramLabel = "NAME",
      description = "Name of the invited cluster. One without a name takes it.")
  private String name = "";

  @Mixin private ShareOptions shares = new ShareOptions();

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT|URL",
      split = ",",
      description =
          "Where the peer reaches this cluster, once for each member (default: their public addresses).")
  private List<String> addresses = new ArrayList<>();

  @Option(
      names = "--expires",
      paramLabel = "DURATION",
      defaultValue = "7d",
      description = "How long the invitation is valid (default: 7d).")
  private String expires = "";

  int invite(ConnectionOptions connection, Console console) {
    long seconds =
        Units.duration(expires)
            .map(Duration::toSeconds)
            .filter(value -> value > 0)
            .orElseThrow(
                () ->
                    CliException.usage(
                        "--expires '" + expires + "': expected a duration such as 30m or 7d"));
    var request =
        InvitePeerRequest.newBuilder()
            .setCluster(name)
            .addAllShares(shares.shares())
            .addAllAddresses(addresses)
            .setValidSeconds(seconds);
    try (NodeClient client = connection.connect(console)) {
      IssuedSecret issued = client.change(SettingsServiceGrpcClient.InvitePeer, request.build());
      issued.getText().lines().forEach(console::message);
      console.line(issued.getToken());
      return ExitCode.OK;
    }
  }
}
