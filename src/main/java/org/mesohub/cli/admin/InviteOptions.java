package org.mesohub.cli.admin;

import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.proto.v1.InvitePeerRequest;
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
      names = "--replace",
      description =
          "Invite a partner again, after either side was restored or reinstalled. Whoever uses the invitation gets its shares, and can take back the copies of its networks.")
  private boolean replace;

  @Mixin private InvitationOptions options = new InvitationOptions();

  int invite(ConnectionOptions connection, Console console) {

    var request =
        InvitePeerRequest.newBuilder()
            .setCluster(name)
            .setReplace(replace)
            .addAllShares(shares.shares())
            .addAllAddresses(options.addresses)
            .setValidSeconds(options.validSeconds());
    try (NodeClient client = connection.connect(console)) {
      return InvitationOptions.print(
          client.change(SettingsServiceGrpcClient.InvitePeer, request.build()), console);
    }
  }
}
