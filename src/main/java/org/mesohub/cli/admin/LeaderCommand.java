package org.mesohub.cli.admin;

import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.ClusterServiceGrpcClient;
import org.mesohub.proto.v1.TransferLeadershipRequest;
import org.mesohub.proto.v1.TransferLeadershipResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code leader} command: transfers leadership to another node. */
@Command(name = "leader", description = "Change the cluster's leader: leader transfer NODE.")
public final class LeaderCommand extends ClientCommand {
  /** What can be done with a leader. */
  enum Action {
    TRANSFER
  }

  @Parameters(
      index = "0",
      paramLabel = "transfer",
      description = "Transfer leadership to another node.")
  Action action = Action.TRANSFER;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      defaultValue = "",
      description = "Id of the new leader (default: the node with the most recent log).")
  String node = "";

  public LeaderCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    try (NodeClient client = connection.connect(console)) {
      TransferLeadershipResponse moved =
          client.change(
              ClusterServiceGrpcClient.TransferLeadership,
              TransferLeadershipRequest.newBuilder().setNode(node).build());
      console.line(moved.getLeader() + " leads, term " + moved.getTerm());
      return ExitCode.OK;
    }
  }
}
