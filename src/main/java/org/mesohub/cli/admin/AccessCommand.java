package org.mesohub.cli.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.proto.v1.DiscloseRequest;
import org.mesohub.proto.v1.ListAccessRequest;
import org.mesohub.proto.v1.PublishRequest;
import org.mesohub.proto.v1.PublishRequest.Indoor;
import org.mesohub.proto.v1.ResumeAccessRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the readers of networks, and makes networks public. */
@Internal
@Command(
    name = "access",
    description = "List who can read what, make a network public, and choose what it shows.",
    synopsisSubcommandLabel = "(list | publish | show | withhold | resume)")
public record AccessCommand(Console console) implements Runnable {
  private static final String ITEMS =
      "A variable or heading, attribute:NAME, indoor (all indoor sensors), or unknown (all present columns of unknown meaning).";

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
    var list = new ListOutput(output.format(console), "network,access,principals,clusters,indoor");
    try (NodeClient client = connection.connect(console)) {
      var request = ListAccessRequest.getDefaultInstance();
      for (var row : client.call(SettingsServiceGrpcClient.ListAccess, request).getNetworksList()) {
        list.row(
            row.getNetwork(),
            row.getAnonymous() ? "public" : "private",
            String.join(" ", row.getPrincipalsList()),
            String.join(" ", row.getClustersList().stream().map(one -> one.getCluster()).toList()),
            row.getAnonymous() ? indoor(row.getIndoorWithheld()) : "");
      }
    }
    output.write(console, list, guard.value());
    return ExitCode.OK;
  }

  private static String indoor(boolean withheld) {
    return withheld ? "withheld" : "shown";
  }

  @Command(
      name = "publish",
      mixinStandardHelpOptions = true,
      description =
          "Let everyone read a network without a token, by default without its indoor sensors.")
  int publish(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NETWORK", description = "A network of this cluster.") String name,
      @Option(
              names = "--indoor",
              paramLabel = "withhold|show",
              description =
                  "What readers outside the organisation get of indoor sensors. They are withheld until shown.")
          @Nullable String indoor,
      @Option(names = "--dry-run", description = "Only list what would be public.") boolean dryRun,
      @Option(names = "--stop", description = "Make it private again.") boolean stop) {
    if (stop && (dryRun || indoor != null)) {
      throw CliException.usage("--stop takes neither --indoor nor --dry-run");
    }
    var request =
        PublishRequest.newBuilder()
            .setNetwork(name)
            .setStop(stop)
            .setIndoor(choice(indoor))
            .build();
    if (!dryRun) {
      return SettingChanges.run(console, connection, SettingsServiceGrpcClient.Publish, request);
    }
    try (NodeClient client = connection.connect(console)) {
      console.line(client.call(SettingsServiceGrpcClient.PreviewPublication, request).getText());
      return ExitCode.OK;
    }
  }

  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      description =
          "Show parts of a network to visitors and partners, and in packages. Without items, list what they get.")
  int show(
      @Mixin ConnectionOptions connection,
      @Parameters(index = "0", paramLabel = "NETWORK", description = "A network.") String name,
      @Parameters(index = "1..*", arity = "0..*", paramLabel = "ITEM", description = ITEMS)
          @Nullable List<String> items) {
    return disclose(
        connection,
        DiscloseRequest.newBuilder()
            .setNetwork(name)
            .addAllShow(items == null ? List.of() : items));
  }

  @Command(
      name = "withhold",
      mixinStandardHelpOptions = true,
      description = "Withhold parts of a network from visitors and partners, and from packages.")
  int withhold(
      @Mixin ConnectionOptions connection,
      @Parameters(index = "0", paramLabel = "NETWORK", description = "A network.") String name,
      @Parameters(index = "1..*", arity = "1..*", paramLabel = "ITEM", description = ITEMS)
          List<String> items) {
    return disclose(
        connection, DiscloseRequest.newBuilder().setNetwork(name).addAllWithhold(items));
  }

  private int disclose(ConnectionOptions connection, DiscloseRequest.Builder request) {
    try (NodeClient client = connection.connect(console)) {
      console.line(client.call(SettingsServiceGrpcClient.Disclose, request.build()).getText());
      return ExitCode.OK;
    }
  }

  private static Indoor choice(@Nullable String indoor) {
    if (indoor == null) {
      return Indoor.INDOOR_UNSPECIFIED;
    }
    return switch (indoor) {
      case "withhold" -> Indoor.INDOOR_WITHHOLD;
      case "show" -> Indoor.INDOOR_SHOW;
      default -> throw CliException.usage("--indoor '" + indoor + "': expected withhold or show");
    };
  }

  @Command(
      name = "resume",
      mixinStandardHelpOptions = true,
      description =
          "Confirm the shares, publications and tokens that a restore has brought back paused.")
  int resume(
      @Mixin ConnectionOptions connection,
      @Option(names = "--dry-run", description = "Only list what is paused.") boolean dryRun) {
    var request = ResumeAccessRequest.newBuilder().setDryRun(dryRun).build();
    return SettingChanges.run(console, connection, SettingsServiceGrpcClient.ResumeAccess, request);
  }
}
