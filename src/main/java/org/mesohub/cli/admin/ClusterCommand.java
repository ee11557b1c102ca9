package org.mesohub.cli.admin;

import org.mesohub.cli.Console;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.proto.v1.NameClusterRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code cluster} command: names a cluster whose id was generated. */
@Command(
    name = "cluster",
    description = "Name a cluster whose id was generated: cluster name NAME.")
public final class ClusterCommand extends ClientCommand {
  enum Action {
    NAME
  }

  @Parameters(
      index = "0",
      paramLabel = "name",
      description = "Name the cluster, without a restart.")
  Action action = Action.NAME;

  @Parameters(index = "1", paramLabel = "NAME", description = "The name by which peers know it.")
  String name = "";

  public ClusterCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    var request = NameClusterRequest.newBuilder().setName(name).build();
    return SettingChanges.run(console, connection, SettingsServiceGrpcClient.NameCluster, request);
  }
}
