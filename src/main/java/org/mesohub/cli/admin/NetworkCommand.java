package org.mesohub.cli.admin;

import java.time.Duration;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.RenameNetworkRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code network} command: renames a network. */
@Command(
    name = "network",
    description = "Rename a network, with its history: network rename OLD NEW.")
public final class NetworkCommand extends ClientCommand {
  /** The node sends nothing while it rewrites the rows, which may take hours. */
  private static final Duration TIMEOUT = Duration.ofHours(24);

  enum Action {
    RENAME
  }

  @Parameters(
      index = "0",
      paramLabel = "rename",
      description = "Rewrite its rows, while puts and reads continue.")
  Action action = Action.RENAME;

  @Parameters(index = "1", paramLabel = "OLD", description = "Its name, which stays an alias.")
  String network = "";

  @Parameters(index = "2", paramLabel = "NEW", description = "A name that no network has.")
  String name = "";

  public NetworkCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    try (NodeClient client = connection.connect(console)) {
      var request = RenameNetworkRequest.newBuilder().setNetwork(network).setNewName(name).build();
      var response = client.unary(SettingsServiceGrpcClient.RenameNetwork, request);
      client.await(response, TIMEOUT).getText().lines().forEach(console::line);
      return ExitCode.OK;
    } catch (CallException e) {
      throw e.ofChange();
    }
  }
}
