package org.mesohub.cli.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.UsageException;
import org.mesohub.api.OptionGuard;
import org.mesohub.api.config.Units;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.grpc.MessageJson;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Wording;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.proto.v1.AlertDestination;
import org.mesohub.proto.v1.AlertReplay;
import org.mesohub.proto.v1.AlertRule;
import org.mesohub.proto.v1.AlertServiceGrpcClient;
import org.mesohub.proto.v1.AlertTestResult;
import org.mesohub.proto.v1.FiringStation;
import org.mesohub.proto.v1.ListAlertsRequest;
import org.mesohub.proto.v1.ListAlertsResponse;
import org.mesohub.proto.v1.RemoveAlertRequest;
import org.mesohub.proto.v1.TestAlertsRequest;
import org.mesohub.proto.v1.TestAlertsResponse;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code alerts} command. */
@Command(
    name = "alerts",
    description =
        "List the alert rules with their firing stations and undelivered messages, set or remove a rule, or send a test message.")
public final class AlertsCommand extends ClientCommand {
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin OutputOption output = new OutputOption();

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "Only this rule.")
  String name = "";

  @Option(
      names = "--test",
      description = "Send a test message to each destination; exit with 1 if one fails.")
  boolean test;

  @Option(names = "--json", description = "The same as --format json.")
  boolean json;

  @Option(names = "--remove", description = "Remove the rule NAME, which --set has stored.")
  boolean remove;

  @ArgGroup(exclusive = false)
  @Nullable Definition definition;

  /** Chosen when the command runs. */
  private OutputFormat format = OutputFormat.table;

  /** The keys of a rule. */
  static final class Definition {
    @Option(
        names = "--set",
        required = true,
        paramLabel = "WHEN",
        description =
            "Store or replace the rule NAME: a condition, silent, suspect or undelivered.")
    String when = "";

    @Option(names = "--for", paramLabel = "DURATION", description = "How long it must hold.")
    String lasting = "";

    @Option(names = "--margin", paramLabel = "NUMBER", description = "Distance that resolves it.")
    String margin = "";

    @Option(names = "--resolve-after", paramLabel = "DURATION", description = "Within the margin.")
    String resolveAfter = "";

    @Option(names = "--network", split = ",", paramLabel = "ID", description = "Its networks.")
    List<String> networks = new ArrayList<>();

    @Option(names = "--station", split = ",", paramLabel = "ID", description = "Its stations.")
    List<String> stations = new ArrayList<>();

    @Option(
        names = "--group",
        paramLabel = "NAME=VALUE",
        description = "Its stations by an attribute, such as county=Story.")
    List<String> groups = new ArrayList<>();

    @Option(names = "--scope", paramLabel = "SCOPE", description = "local, or all with peers.")
    String scope = "";

    @Option(names = "--webhook", paramLabel = "URL", description = "Post its messages there.")
    String webhook = "";

    @Option(names = "--body", paramLabel = "SERVICE", description = "slack, teams, ntfy and so on.")
    String body = "";

    @Option(names = "--mail", split = ",", paramLabel = "ADDRESS", description = "Mail them there.")
    List<String> mail = new ArrayList<>();

    @Option(names = "--notify", paramLabel = "RULE", description = "Use that rule's destinations.")
    String notify = "";

    @Option(names = "--no-messages", description = "Only list its alerts.")
    boolean noMessages;

    @Option(names = "--keep-webhook", description = "Keep the stored rule's URL.")
    boolean keepWebhook;

    @Option(names = "--dry-run", description = "Store nothing: replay the last 30 days, or --test.")
    boolean dryRun;

    AlertDefinition named(String name) {
      return AlertDefinition.newBuilder()
          .setName(name)
          .setWhen(when)
          .setFor(lasting)
          .setMargin(margin)
          .setResolveAfter(resolveAfter)
          .addAllNetworks(networks)
          .addAllStations(stations)
          .addAllStations(groups.isEmpty() ? List.of() : List.of(OptionGuard.LIMITS))
          .addAllGroups(groups)
          .setScope(scope)
          .setWebhook(webhook)
          .setBody(body)
          .addAllMail(mail)
          .setNotify(notify)
          .setNoMessages(noMessages)
          .setKeepWebhook(keepWebhook)
          .build();
    }
  }

  public AlertsCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    if (remove || (definition != null && !definition.dryRun)) {
      return change();
    }
    output.applyJson(json);
    format = output.format(console);
    try (NodeClient client = connection.connect(console)) {
      return test ? test(client) : definition == null ? list(client) : replay(client, definition);
    }
  }

  private int change() {
    if (name.isEmpty() || test || (remove && definition != null)) {
      throw new UsageException("give the rule's NAME and only one of --set, --remove and --test");
    }
    if (definition != null) {
      return SettingChanges.run(
          console, connection, AlertServiceGrpcClient.Set, definition.named(name));
    }
    var request = RemoveAlertRequest.newBuilder().setName(name).build();
    return SettingChanges.run(console, connection, AlertServiceGrpcClient.Remove, request);
  }

  private int list(NodeClient client) {
    ListAlertsResponse response =
        client.call(
            AlertServiceGrpcClient.List, ListAlertsRequest.newBuilder().setName(name).build());
    if (format == OutputFormat.json) {
      output.print(console, MessageJson.object(response) + "\n");
    } else {
      boolean peers =
          response.getRulesList().stream()
              .flatMap(rule -> rule.getStationsList().stream())
              .anyMatch(FiringStation::hasCluster);
      ListOutput list =
          new ListOutput(
              format,
              "alert,when,for,state,network,station,since:time,pending:number,failed"
                  + (peers ? ",cluster" : ""));
      response.getRulesList().forEach(rule -> addRows(list, rule, peers));
      output.write(console, list, guard.value());
    }
    if (response.getRulesCount() == 0) {
      console.message("there are no alert rules; add one with --set, or in the configuration");
    }
    for (AlertRule rule : response.getRulesList()) {
      if (!rule.getNote().isEmpty()) {
        console.message(rule.getName() + ": " + rule.getNote());
      }
      if (rule.getStationsCount() < rule.getFiring()) {
        console.message(
            "%s: %d of %d firing stations are listed%s"
                .formatted(
                    rule.getName(),
                    rule.getStationsCount(),
                    rule.getFiring(),
                    name.isEmpty() ? "; name the rule to see more" : ""));
      }
    }
    response.getProblemsList().forEach(console::message);
    return ExitCode.OK;
  }

  /** One row for each firing station, or one without a station. */
  private static void addRows(ListOutput list, AlertRule rule, boolean withCluster) {
    String lasting =
        rule.getForS() == 0 ? "" : Units.formatDuration(Duration.ofSeconds(rule.getForS()));
    long pending =
        rule.getDestinationsList().stream().mapToLong(AlertDestination::getPending).sum();
    String failed =
        rule.getDestinationsList().stream()
            .filter(to -> !to.getFailure().isEmpty())
            .map(AlertDestination::getName)
            .collect(Collectors.joining("; "));
    for (int i = 0; i < Math.max(1, rule.getStationsCount()); i++) {
      boolean listed = i < rule.getStationsCount();
      FiringStation station = listed ? rule.getStations(i) : FiringStation.getDefaultInstance();
      String[] cells = {
        rule.getName(),
        listed && station.getStation().isEmpty() ? "unreachable" : rule.getWhen(),
        lasting,
        rule.getState(),
        station.getNetwork(),
        station.getStation(),
        listed ? Timestamps.format(station.getSinceUs()) : "",
        Long.toString(pending),
        failed,
        station.getCluster()
      };
      list.row(withCluster ? cells : Arrays.copyOf(cells, cells.length - 1));
    }
  }

  private int replay(NodeClient client, Definition draft) {
    AlertReplay replay = client.call(AlertServiceGrpcClient.Replay, draft.named(name));
    if (format == OutputFormat.json) {
      output.print(console, MessageJson.object(replay) + "\n");
    } else {
      var list = new ListOutput(format, "network,station,time:time,value,unit");
      for (var one : replay.getLatestList()) {
        String time = Timestamps.format(one.getTimeUs());
        String unit = list.isTable() ? Wording.symbol(one.getUnit()) : one.getUnit();
        list.row(one.getNetwork(), one.getStation(), time, one.getValue(), unit);
      }
      output.write(console, list, guard.value());
    }
    console.message(
        replay.getTestedStations() == 0
            ? "how often it would have fired is unknown"
            : "alerts in the last 30 days: %d, at %d of %d tested stations; the newest are listed"
                .formatted(
                    replay.getTimes(), replay.getFiringStations(), replay.getTestedStations()));
    replay.getNotesList().forEach(console::message);
    replay.getWarningsList().forEach(text -> console.message("warning: " + text));
    return ExitCode.OK;
  }

  private int test(NodeClient client) {
    TestAlertsResponse response =
        definition != null
            ? client.call(AlertServiceGrpcClient.TestDraft, definition.named(name))
            : client.call(
                AlertServiceGrpcClient.Test, TestAlertsRequest.newBuilder().setName(name).build());
    if (format == OutputFormat.json) {
      output.print(console, MessageJson.object(response) + "\n");
    } else {
      ListOutput list = new ListOutput(format, "alert,destination,result,cause");
      for (AlertTestResult one : response.getResultsList()) {
        String result = one.getFailure().isEmpty() ? "delivered" : "failed";
        list.row(one.getAlert(), one.getDestination(), result, one.getFailure());
      }
      output.write(console, list, guard.value());
    }
    return response.getResultsList().stream().allMatch(one -> one.getFailure().isEmpty())
        ? ExitCode.OK
        : ExitCode.PARTIAL;
  }
}
