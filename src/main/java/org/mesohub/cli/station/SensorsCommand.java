package org.mesohub.cli.station;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.GivenColumns;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.format.ColumnText;
import org.mesohub.format.ControlCodes;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Wording;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.proto.v1.ForgetSensorsRequest;
import org.mesohub.proto.v1.ListSensorsRequest;
import org.mesohub.proto.v1.ListSensorsResponse;
import org.mesohub.proto.v1.SensorInfo;
import org.mesohub.proto.v1.SensorServiceGrpcClient;
import org.mesohub.proto.v1.SetSensorsRequest;
import org.mesohub.proto.v1.SetSensorsResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code sensors} command: lists and corrects what headings and fields mean. */
@Internal
@Command(
    name = "sensors",
    description =
        "List and correct what the headings and fields of a station mean, also in its stored values.",
    synopsisSubcommandLabel = "(list | set | gauge | forget)")
public record SensorsCommand(Console console) implements Runnable {
  private static final String TABLE_HELP =
      "Only this table, as the list shows it, or 'senders' for the fields of senders.";

  /** A station, or a whole network. */
  static final class Owner {
    @Option(
        names = {"--station", "-s"},
        paramLabel = "ID",
        description = "The station, in place of the first argument.")
    String station = "";

    @Option(
        names = {"--network", "-n"},
        paramLabel = "ID",
        description = "Its network. Without a station: the records of the network.")
    String network = "";

    /** Takes the station from the first argument, if that is one. Returns the other arguments. */
    List<String> take(@Nullable List<String> arguments, boolean isFirstStation) {
      List<String> all = arguments == null ? List.of() : arguments;
      boolean takes = station.isEmpty() && !all.isEmpty() && isFirstStation;
      StationSelector named = StationSelector.parse(takes ? all.get(0) : station);
      if (!network.isEmpty() && !named.network().isEmpty() && !named.network().equals(network)) {
        throw CliException.usage(
            "the station is not in --network %s; remove one of the networks".formatted(network));
      }
      station = named.station();
      network = network.isEmpty() ? named.network() : network;
      return all.subList(takes ? 1 : 0, all.size());
    }
  }

  @Override
  public void run() {
    throw CliException.usage("missing subcommand; see: mesohub sensors --help");
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the sensors of a station, or without one the records of networks.")
  void list(
      @Mixin ConnectionOptions connection,
      @Mixin OutputOption output,
      @Mixin FormulaGuardOption guard,
      @Mixin Owner owner,
      @Parameters(
              arity = "0..1",
              paramLabel = "STATION",
              description = "ROOF, or campus/ROOF with its network.")
          @Nullable String station) {
    if (!owner.take(station == null ? null : List.of(station), true).isEmpty()) {
      throw CliException.usage(
          "unexpected argument '%s': --station names the station".formatted(station));
    }
    var list =
        new ListOutput(
            output.format(console),
            "name,meaning,scale,basis,from:time,to:time,values:number,latest,table,network,station,column");
    try (NodeClient client = connection.connect(console)) {
      var request =
          ListSensorsRequest.newBuilder()
              .setNetwork(owner.network)
              .setStation(owner.station)
              .build();
      ListSensorsResponse found = client.call(SensorServiceGrpcClient.List, request);
      List<SensorInfo> sensors = new ArrayList<>(found.getSensorsList());
      sensors.addAll(found.getRememberedList());
      if (list.isTable()) {
        output.print(
            console,
            table(sensors, owner.station.isEmpty()).render(output.width(console))
                + gauges(client, owner));
        return;
      }
      sensors.forEach(one ->
          list.row(
              one.getName(),
              one.getMeaning(),
              one.getScale(),
              one.getBasis(),
              one.hasFromUs() ? Timestamps.format(one.getFromUs()) : "",
              one.hasToUs() ? Timestamps.format(one.getToUs()) : "",
              owner.station.isEmpty() ? "" : Long.toString(one.getValues()),
              one.getLatest(),
              one.getTable(),
              one.getNetwork(),
              one.getStation(),
              one.hasColumn()
                  ? ColumnText.label(BatchCodec.columns(List.of(one.getColumn())).get(0))
                  : ""));
    }
    output.write(console, list, guard.value());
  }

  /** A line for each declaration of the station's rain gauges. */
  private static String gauges(NodeClient client, Owner owner) {
    if (owner.station.isEmpty()) {
      return "";
    }
    var lines = new StringBuilder();
    for (KnownStation station :
        KnownStation.asOf(client, List.of(new StationKey(owner.network, owner.station)), 0)
            .values()) {
      GaugeRecord.of(station.history())
          .kinds()
          .forEach((name, texts) ->
              texts.forEach((from, text) -> {
                long to =
                    Objects.requireNonNullElse(texts.higherKey(from), TimeRange.TIME_END_MICROS);
                if (!text.isEmpty()) {
                  lines
                      .append(
                          ControlCodes.inLine(
                              "%s: %s, %s"
                                  .formatted(
                                      name,
                                      text,
                                      new EditText(ZoneOffset.UTC)
                                          .period(new TimeRange(from, to)))))
                      .append('\n');
                }
              }));
    }
    return lines.toString();
  }

  private static TextTable table(List<SensorInfo> sensors, boolean ofNetworks) {
    var table = new TextTable(true);
    table.row(
        "NAME",
        "MEANING",
        "BASIS",
        ofNetworks ? "NETWORK" : "VALUES",
        ofNetworks ? "STATION" : "LATEST",
        "TABLE");
    for (SensorInfo one : sensors) {
      table.row(
          name(one),
          meaning(one, ZoneOffset.UTC),
          one.getBasis(),
          ofNetworks ? one.getNetwork() : Long.toString(one.getValues()),
          ofNetworks ? one.getStation() : one.getLatest(),
          one.getTable());
    }
    return table;
  }

  /** Values without a heading go by their column's caption, which {@code set} accepts too. */
  private static String name(SensorInfo sensor) {
    if (!sensor.hasColumn()) {
      return sensor.getName();
    }
    Column column = BatchCodec.columns(List.of(sensor.getColumn())).get(0);
    return sensor.getName().equals(ColumnText.label(column))
        ? Wording.caption(column)
        : sensor.getName();
  }

  private static String meaning(SensorInfo sensor, ZoneId zone) {
    var period =
        new TimeRange(
            sensor.hasFromUs() ? sensor.getFromUs() : TimeRange.TIME_MIN_MICROS,
            sensor.hasToUs() ? sensor.getToUs() : TimeRange.TIME_END_MICROS);
    return sensor.getMeaning()
        + (sensor.getScale().isEmpty() ? "" : ", times " + sensor.getScale())
        + (period.equals(TimeRange.ALL) ? "" : " " + new EditText(zone).period(period));
  }

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description =
          "Change what headings or fields mean, for later input and with --apply for the stored values too.")
  void set(
      @Mixin ConnectionOptions connection,
      @Mixin Owner owner,
      @Mixin PeriodOptions.Span times,
      @Option(
              names = "--apply",
              description =
                  "Also correct the stored values of the period, in one commit. Needs the delete right.")
          boolean apply,
      @Option(names = "--dry-run", description = "Show what would change.") boolean dryRun,
      @Option(names = "--table", paramLabel = "ID", defaultValue = "", description = TABLE_HELP)
          String table,
      @Option(
              names = "--source",
              paramLabel = "PATTERN",
              defaultValue = "",
              description = "Correct only the values of these sources, such as 'barn*'.")
          String source,
      @Parameters(
              arity = "1..*",
              paramLabel = "[STATION] NAME=MEANING",
              description =
                  "Such as temp=degF, 'rain=precipitation_since_local_midnight', 'tips=rain mm * 0.2', temp2=indoor, door=private or rssi=ignore.")
          List<String> arguments) {
    List<String> changes = owner.take(arguments, !arguments.get(0).contains("="));
    if (changes.isEmpty() || (owner.station + owner.network).isEmpty()) {
      throw CliException.usage(
          "expected a station or --network, and then NAME=MEANING, as in: mesohub sensors set ROOF temp=degF");
    }
    if (!owner.station.isEmpty()) {
      times.resolve(console, connection, new StationKey(owner.network, owner.station));
    }
    TimeRange period = times.period();
    var request =
        SetSensorsRequest.newBuilder()
            .setNetwork(owner.network)
            .setStation(owner.station)
            .setTable(table)
            .setSource(source)
            .setApply(apply)
            .setDryRun(dryRun)
            .setFromUs(period.fromMicros())
            .setToUs(period.toMicros());
    for (String change : changes) {
      try {
        Map.Entry<String, String> parts = GivenColumns.split(change);
        request.addChangesBuilder().setName(parts.getKey()).setMeaning(parts.getValue());
      } catch (IllegalArgumentException e) {
        throw CliException.usage("'" + change + "': " + e.getMessage());
      }
    }
    try (NodeClient client = connection.connect(console)) {
      SetSensorsResponse done = client.change(SensorServiceGrpcClient.Set, request.build());
      report(done, times.zone(), dryRun);
      if (!apply && !dryRun && done.getMovesCount() > 0) {
        if (console.inTerminal()
            && console.errTerminal()
            && ConfirmationPrompt.ask(console, "correct these stored values now?")) {
          reportCommit(client.change(SensorServiceGrpcClient.Set, request.setApply(true).build()));
        } else {
          console.message(
              "warning: the stored values keep their meaning; to correct them as shown, repeat the command with --apply");
        }
      }
    }
  }

  private void report(SetSensorsResponse done, ZoneId zone, boolean dryRun) {
    var text = new EditText(zone);
    done.getSensorsList()
        .forEach(one ->
            line(
                "'%s' %s %s"
                    .formatted(one.getName(), dryRun ? "would be" : "is", meaning(one, zone))));
    for (SetSensorsResponse.Move move : done.getMovesList()) {
      line(
          "  %s stored values of %s, %s to %s, from sources such as %s"
              .formatted(
                  Numbers.grouped(move.getValues()),
                  move.getFrom(),
                  text.time(move.getFirstUs()),
                  text.time(move.getLastUs()),
                  String.join(", ", move.getSourcesList())));
      line(
          move.getTo().isEmpty()
              ? "    withdrawn"
              : "    as %s; the first, %s, becomes %s"
                  .formatted(move.getTo(), move.getExampleFrom(), move.getExampleTo()));
    }
    if (done.getRules() > 0) {
      line("  flags and adjustments that follow them: " + done.getRules());
    }
    done.getWarningsList().forEach(warning -> console.message("warning: " + warning));
    if (dryRun) {
      line("dry run: nothing changed");
    } else if (done.getMovesCount() == 0) {
      line("no stored values change");
    }
    reportCommit(done);
  }

  private void reportCommit(SetSensorsResponse done) {
    if (done.getCommit() > 0) {
      line("commit %d; undo with: mesohub revert --commit %1$d".formatted(done.getCommit()));
    }
  }

  private void line(String text) {
    console.report(ControlCodes.inLine(text));
  }

  @Command(
      name = "gauge",
      mixinStandardHelpOptions = true,
      description =
          "Declare how a station's rain gauge reports. Without --from and --to it holds at all times. Stored values do not change.")
  void gauge(
      @Mixin StationArguments station,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "KIND",
              description =
                  "tipping or weighing for a running total; daily for a total since a time of day; increments or rolling for amounts that come faster than their interval.")
          @Nullable String kind,
      @Mixin GaugeOptions gauge,
      @Mixin PeriodOptions.Span times,
      @Mixin EditOptions options) {
    Change.Describe declaration = gauge.declaration(station.operand(kind));
    StationKey key = station.one();
    times.resolve(console, options.connection, key);
    try (EditRun run = options.connect(console, times.zone())) {
      run.commit(
          List.of(run.edit(key, times.period(), declaration)),
          "mesohub station withdraw",
          edit -> {});
    }
  }

  @Command(
      name = "forget",
      mixinStandardHelpOptions = true,
      description =
          "Remove records, so that the next file is read like a first one. Stored values stay.")
  void forget(
      @Mixin ConnectionOptions connection,
      @Mixin Owner owner,
      @Option(names = "--table", paramLabel = "ID", defaultValue = "", description = TABLE_HELP)
          String table,
      @Parameters(
              arity = "1..*",
              paramLabel = "[STATION] NAME",
              description =
                  "A heading, a field, a setting such as zone, or * for all. With --network, name a station by --station.")
          List<String> arguments) {
    List<String> names = owner.take(arguments, owner.network.isEmpty());
    if (names.isEmpty()) {
      throw CliException.usage(
          "expected a station or --network, and then a name, as in: mesohub sensors forget ROOF temp");
    }
    try (NodeClient client = connection.connect(console)) {
      var request =
          ForgetSensorsRequest.newBuilder()
              .setNetwork(owner.network)
              .setStation(owner.station)
              .setTable(table)
              .addAllNames(names)
              .build();
      line(
          "records forgotten: %d; stored values keep their columns"
              .formatted(client.change(SensorServiceGrpcClient.Forget, request).getForgotten()));
    }
  }
}
