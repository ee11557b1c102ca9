package org.mesohub.cli.admin;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.proto.v1.AnswerServiceGrpcClient;
import org.mesohub.proto.v1.ForgetAnswerRequest;
import org.mesohub.proto.v1.ListAnswersRequest;
import org.mesohub.proto.v1.SetAnswersRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the answers that the cluster remembers. */
@Internal
@Command(
    name = "answers",
    description = "List, set and forget what the cluster remembers about columns and fields.",
    synopsisSubcommandLabel = "(list | set | forget)")
public record AnswersCommand(Console console) implements Runnable {
  @Override
  public void run() {
    throw CliException.usage("missing subcommand; see: mesohub answers --help");
  }

  @Command(name = "list", mixinStandardHelpOptions = true, description = "List the answers.")
  int list(
      @Mixin ConnectionOptions connection,
      @Mixin OutputOption output,
      @Mixin FormulaGuardOption guard,
      @Option(
              names = "--network",
              paramLabel = "NAME",
              defaultValue = "",
              description = "Only those of this network.")
          String network) {
    var list = new ListOutput(output.format(console), "id,network,answer,headings");
    try (NodeClient client = connection.connect(console)) {
      var request = ListAnswersRequest.newBuilder().setNetwork(network).build();
      for (var one : client.call(AnswerServiceGrpcClient.List, request).getAnswersList()) {
        var lines = new ArrayList<>(one.getLinesList());
        one.getZonesMap().forEach((id, zone) -> lines.add("zone of " + id + " : " + zone));
        String headings = String.join(" | ", one.getHeadingsList());
        lines.forEach(line -> list.row(one.getId(), one.getNetwork(), line, headings));
      }
    }
    output.write(console, list, guard.value());
    return ExitCode.OK;
  }

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description = "State what fields of senders mean. For a table, use put --remember.")
  int set(
      @Mixin ConnectionOptions connection,
      @Option(
              names = "--network",
              paramLabel = "NAME",
              required = true,
              description = "The network of the senders.")
          String network,
      @Parameters(
              paramLabel = "LINE",
              arity = "1..*",
              description = "'VARIABLE[UNIT] = FIELD', 'scale FIELD : FACTOR' or 'ignore : FIELD'.")
          List<String> lines) {
    var request = SetAnswersRequest.newBuilder().setNetwork(network).addAllLines(lines).build();
    try (NodeClient client = connection.connect(console)) {
      client.change(AnswerServiceGrpcClient.Set, request).getText().lines().forEach(console::line);
      return ExitCode.OK;
    }
  }

  @Command(name = "forget", mixinStandardHelpOptions = true, description = "Remove an answer.")
  int forget(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "ID", description = "As the list shows it.") String id) {
    var request = ForgetAnswerRequest.newBuilder().setId(id).build();
    return SettingChanges.run(console, connection, AnswerServiceGrpcClient.Forget, request);
  }
}
