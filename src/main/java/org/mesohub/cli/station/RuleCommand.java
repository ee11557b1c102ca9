package org.mesohub.cli.station;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.storage.scan.RuleNames;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * What {@code flag}, {@code adjust} and {@code estimate} share: adding, listing and withdrawing
 * rules.
 */
abstract class RuleCommand implements Callable<Integer> {
  final Console console;
  private final String kind;
  private final String effectOptions;

  @Spec @Nullable CommandSpec spec;
  @Mixin StationArguments station = new StationArguments();
  @Mixin PeriodOptions.Span times = new PeriodOptions.Span();
  @Mixin EditOptions options = new EditOptions();
  @Mixin RecordList.Options output = new RecordList.Options();

  @Option(
      names = {"--var", "-v"},
      paramLabel = "NAME",
      split = ",",
      description =
          "Variables, named as in get; one level or sensor as air_temperature@2#1. flag also takes"
              + " all. Repeatable or comma-separated.")
  List<String> variables = new ArrayList<>();

  @Option(
      names = "--list",
      description = "List those in force; stations, variables and times filter them.")
  boolean list;

  @Option(names = "--withdrawn", description = "With --list: include withdrawn ones.")
  boolean withdrawn;

  @Option(
      names = "--withdraw",
      paramLabel = "ID",
      split = ",",
      description = "Withdraw one, or all of one command, by its id. Repeatable.")
  List<String> ids = new ArrayList<>();

  /**
   * @param kind the name of the command, and of its edits
   * @param effectOptions the options that say what a new rule does, separated by blanks
   */
  RuleCommand(Console console, String kind, String effectOptions) {
    this.console = console;
    this.kind = kind;
    this.effectOptions = effectOptions;
  }

  /** The new rule for a variable. Throws {@link CliException}. */
  abstract Change.Rule rule(String variable, TimeRange period);

  /** Whether {@code --list} shows a rule of a listed variable. */
  abstract boolean isListed(Change.Rule rule);

  @Override
  public Integer call() {
    if (list) {
      refuse("--list changes nothing", "--withdraw --reason --public --dry-run");
      list();
      return ExitCode.OK;
    }
    refuse("it needs --list", "--withdrawn --as-of --format --output");
    if (ids.isEmpty()) {
      add();
      return ExitCode.OK;
    }
    refuse("--withdraw undoes a whole rule", "--var --from --to " + effectOptions);
    if (!station.any().isEmpty() || !station.network.isEmpty()) {
      throw CliException.usage("--withdraw takes only ids; remove the station and network");
    }
    try (EditRun run = options.connect(console, times.zone())) {
      run.withdraw(ids);
    }
    return ExitCode.OK;
  }

  void refuse(String reason, String names) {
    RefusesOptions.refuseGiven(Objects.requireNonNull(spec), reason, names.split(" ", -1));
  }

  void add() {
    List<StationKey> keys = station.some();
    // The options are checked before any node is asked for a zone.
    var unused = rule("", times.outline());
    if (variables.isEmpty()) {
      throw CliException.usage("no variable given; name one, as in --var air_temperature");
    }
    if (options.reason.isBlank()) {
      throw CliException.usage("no reason given; add --reason TEXT");
    }
    var edits = new ArrayList<Edit>();
    var zones = new HashSet<ZoneId>();
    for (StationKey key : keys) {
      times.resolveAsLocal(console, options.connection, key);
      TimeRange period = times.period();
      zones.add(times.zone());
      // The node decides whose days lie between two instants.
      String days =
          times.isLocal() && Assignment.isWholeDays(period, times.zone())
              ? zoneId(times.zone())
              : "";
      variables.forEach(name ->
          edits.add(
              new Edit(key, period, rule(name, period).inDaysOf(days), options.reason)
                  .marked(options.isPublic)));
    }
    try (EditRun run =
        options.connect(console, zones.size() == 1 ? times.zone() : ZoneOffset.UTC)) {
      run.commit(edits, "mesohub " + kind + " --withdraw", edit -> CoveredValues.report(run, edit));
    }
  }

  static String zoneId(ZoneId zone) {
    return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
  }

  private void list() {
    if (ZoneOption.needsStations(times.zone)) {
      times.resolve(console, options.connection, station.one());
    }
    var request =
        ListEditsRequest.newBuilder()
            .addKinds(kind)
            .setWithdrawn(withdrawn)
            .setAsOfCommit(output.past.resolve(console, options.connection, times.zone, false));
    station.any().forEach(key -> request.addStations(StationArguments.selector(key)));
    if (!station.network.isEmpty()) {
      request.addNetworks(station.network);
    }
    EditCodec.bounds(times.period(), request::setFromUs, request::setToUs);
    var rules = new RecordList(times.zone());
    try (NodeClient client = options.connection.connect(console)) {
      List<StationEdit> listed =
          StationCalls.list(client, request.build()).stream()
              .filter(message ->
                  EditCodec.read(message).change() instanceof Change.Rule rule
                      && isListed(rule)
                      && hasVariable(rule))
              .toList();
      listed.forEach(rules::add);
      StationCalls.overlaps(listed).forEach(console::message);
      StationCalls.unmarkedJoins(client, request.build()).forEach(console::message);
    }
    rules.print(console, output);
    if (rules.isEmpty()) {
      console.message("this cluster has none that match");
    }
  }

  boolean hasVariable(Change.Rule rule) {
    Target target = Objects.requireNonNull(Target.parse(rule.variable()));
    return variables.isEmpty()
        || variables.stream()
            .flatMap(name -> RuleNames.resolve(name).stream())
            .anyMatch(target::overlaps);
  }
}
