package org.mesohub.cli.admin;

import io.vertx.grpc.common.ServiceMethod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.OptionGuard;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.proto.v1.Delivery;
import org.mesohub.proto.v1.DeliveryName;
import org.mesohub.proto.v1.ListDeliveriesRequest;
import org.mesohub.proto.v1.ListDeliveriesResponse.Status;
import org.mesohub.proto.v1.SettingChange;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the stored deliveries. */
@Internal
@Command(
    name = "deliver",
    description = "Send new and corrected rows, or reports, to a recipient on a schedule.",
    synopsisSubcommandLabel = "(set | list | remove)")
public final class DeliverCommand extends ClientCommand {
  @Parameters(paramLabel = "NAME", arity = "0..1", description = "The delivery to test.")
  @Nullable String tested;

  @Option(
      names = "--test",
      description = "Send a file now: the waiting rows, or else the latest ones.")
  boolean tests;

  public DeliverCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    if (tested == null || !tests) {
      throw CliException.usage(
          "expected set, list, remove or NAME --test; see: mesohub deliver --help");
    }
    return test(connection, tested);
  }

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description = "Store a delivery, or replace it. The leader runs it.")
  int set(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "It begins the name of each file.")
          String name,
      @Mixin DeliveryOptions options,
      @Option(names = "--test", description = "Then send a file at once.") boolean test) {
    change(connection, SettingsServiceGrpcClient.SetDelivery, options.delivery(name));
    return test ? test(connection, name) : ExitCode.OK;
  }

  private int test(ConnectionOptions connection, String name) {
    return change(
        connection,
        SettingsServiceGrpcClient.TestDelivery,
        DeliveryName.newBuilder().setName(name).build());
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description = "Remove a delivery, with its backlog.")
  int remove(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "NAME", description = "The delivery.") String name) {
    return change(
        connection,
        SettingsServiceGrpcClient.RemoveDelivery,
        DeliveryName.newBuilder().setName(name).build());
  }

  /** The last line is the result, and the others are warnings. */
  private <Q> int change(
      ConnectionOptions connection, ServiceMethod<SettingChange, Q> method, Q request) {
    try (NodeClient client = connection.connect(console)) {
      List<String> lines = client.change(method, request).getText().lines().toList();
      lines.subList(0, lines.size() - 1).forEach(console::message);
      console.line(lines.getLast());
      return ExitCode.OK;
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the deliveries with their last success, backlog and failure.")
  int list(
      @Mixin ConnectionOptions connection,
      @Mixin OutputOption output,
      @Mixin FormulaGuardOption guard) {
    var list =
        new ListOutput(
            output.format(console),
            "name,state,last_success:time,backlog,every,to,sends,failing_since:time,failure");
    try (NodeClient client = connection.connect(console)) {
      var request = ListDeliveriesRequest.getDefaultInstance();
      for (Status one :
          client.call(SettingsServiceGrpcClient.ListDeliveries, request).getDeliveriesList()) {
        Delivery delivery = one.getDelivery();
        list.row(
            delivery.getName(),
            one.getState(),
            time(one.getLastSuccessUs()),
            one.getBacklog() + (one.getBacklogIsLarger() ? "+" : ""),
            delivery.getEvery(),
            delivery.getDestination().getUrl(),
            content(delivery),
            time(one.getFailingSinceUs()),
            one.getFailure());
        one.getWarningsList()
            .forEach(text -> console.message("delivery " + delivery.getName() + ": " + text));
        if (list.isTable() && !one.getFailure().isEmpty()) {
          console.message("delivery " + delivery.getName() + ": " + one.getFailure());
        }
      }
    }
    output.write(console, list, guard.value());
    return ExitCode.OK;
  }

  private static String content(Delivery delivery) {
    var selection = delivery.getSelection();
    var names = new ArrayList<>(selection.getNetworksList());
    names.addAll(OptionGuard.unmark(selection.getStationsList()));
    names.addAll(selection.getGroupsList());
    return (delivery.getFormat() + (delivery.getReport() ? " reports of " : " rows of "))
            .stripLeading()
        + String.join(" ", names);
  }

  private static String time(long micros) {
    return micros == 0 ? "" : Instant.ofEpochSecond(micros / 1_000_000).toString();
  }
}
