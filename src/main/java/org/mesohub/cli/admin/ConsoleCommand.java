package org.mesohub.cli.admin;

import java.time.Instant;
import org.mesohub.Internal;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.observation.StationSelector;
import org.mesohub.proto.v1.ConsoleServiceGrpcClient;
import org.mesohub.proto.v1.CreateConsoleRequest;
import org.mesohub.proto.v1.ListConsolesRequest;
import org.mesohub.proto.v1.RevokeConsoleRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Manages the stored keys of weather consoles. */
@Internal
@Command(
    name = "console",
    description = "Create, list and revoke the keys of weather consoles.",
    synopsisSubcommandLabel = "(create | list | revoke)")
public record ConsoleCommand(Console console) implements Runnable {
  @Override
  public void run() {
    throw CliException.usage("missing subcommand; see: mesohub console --help");
  }

  @Command(name = "create", mixinStandardHelpOptions = true, description = "Print a new key.")
  int create(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NETWORK/ID", description = "The station that it writes.")
          String name) {
    StationSelector station = StationSelector.parse(name);
    var request = CreateConsoleRequest.newBuilder().setNetwork(station.network());
    request.setStation(station.station());
    try (NodeClient client = connection.connect(console)) {
      var created = client.change(ConsoleServiceGrpcClient.Create, request.build());
      console.line(created.getToken());
      console.message(
          "key %s cannot be shown again; for the console's settings, see: mesohub console create --help"
              .formatted(created.getConsole().getId()));
      return ExitCode.OK;
    }
  }

  @Command(name = "list", mixinStandardHelpOptions = true, description = "List the stored keys.")
  int list(
      @Mixin ConnectionOptions connection,
      @Mixin OutputOption output,
      @Mixin FormulaGuardOption guard) {
    var list = new ListOutput(output.format(console), "id,network,station,created:time,created_by");
    try (NodeClient client = connection.connect(console)) {
      var request = ListConsolesRequest.getDefaultInstance();
      for (var one : client.call(ConsoleServiceGrpcClient.List, request).getConsolesList()) {
        String created = Instant.ofEpochSecond(one.getCreatedUs() / 1_000_000).toString();
        list.row(one.getId(), one.getNetwork(), one.getStation(), created, one.getCreatedBy());
      }
    }
    output.write(console, list, guard.value());
    return ExitCode.OK;
  }

  @Command(name = "revoke", mixinStandardHelpOptions = true, description = "Revoke a key.")
  int revoke(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "ID", description = "As the list shows it.") String id) {
    var request = RevokeConsoleRequest.newBuilder().setId(id).build();
    return SettingChanges.run(console, connection, ConsoleServiceGrpcClient.Revoke, request);
  }
}
