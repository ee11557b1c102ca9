package org.mesohub.cli.admin;

import org.mesohub.Internal;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.proto.v1.ListAccessRequest;
import org.mesohub.proto.v1.PublishRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the readers of networks, and makes networks public. */
@Internal
@Command(
    name = "access",
    description = "List who can read what, and make a network public or private.",
    synopsisSubcommandLabel = "(list | publish)")
public record AccessCommand(Console console) implements Runnable {
  @Override
  public void run() {
    throw CliException.usage("missing subcommand; see: mesohub access --help");
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the readers of each network that is stored here or shared by a partner.")
  int list(
      @Mixin ConnectionOptions connection,
      @Mixin OutputOption output,
      @Mixin FormulaGuardOption guard) {
    var list = new ListOutput(output.format(console), "network,access,principals,clusters");
    try (NodeClient client = connection.connect(console)) {
      var request = ListAccessRequest.getDefaultInstance();
      for (var row : client.call(SettingsServiceGrpcClient.ListAccess, request).getNetworksList()) {
        list.row(
            row.getNetwork(),
            row.getAnonymous() ? "public" : "private",
            String.join(" ", row.getPrincipalsList()),
            String.join(" ", row.getClustersList().stream().map(one -> one.getCluster()).toList()));
      }
    }
    output.write(console, list.render(guard.value()));
    return ExitCode.OK;
  }

  @Command(
      name = "publish",
      mixinStandardHelpOptions = true,
      description = "Let everyone read a network without a token.")
  int publish(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NETWORK", description = "A network of this cluster.") String name,
      @Option(names = "--stop", description = "Make it private again.") boolean stop) {
    var request = PublishRequest.newBuilder().setNetwork(name).setStop(stop).build();
    return SettingChanges.run(console, connection, SettingsServiceGrpcClient.Publish, request);
  }
}
