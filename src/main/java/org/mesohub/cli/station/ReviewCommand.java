package org.mesohub.cli.station;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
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
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.storage.catalog.EditCodec;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What the commands that review values share: adding, listing and withdrawing their edits. */
abstract class ReviewCommand implements Callable<Integer> {
  final Console console;
  final String kind;
  private final String effectOptions;

  @Spec @Nullable CommandSpec spec;
  @Mixin StationArguments station = new StationArguments();
  @Mixin PeriodOptions.Span times = new PeriodOptions.Span();
  @Mixin EditOptions options = new EditOptions();
  @Mixin RecordList.Options output = new RecordList.Options();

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
   * @param kind that of its edits
   * @param effectOptions the options that say what a new edit does, separated by blanks
   */
  ReviewCommand(Console console, String kind, String effectOptions) {
    this.console = console;
    this.kind = kind;
    this.effectOptions = effectOptions;
  }

  /** Commits what the options describe. Throws {@link CliException}. */
  abstract void add();

  /** Whether {@code --list} shows an edit of the listed kind. */
  abstract boolean isListed(Edit edit);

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
    refuse("--withdraw undoes a whole edit", "--from --to " + effectOptions);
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
              .filter(message -> isListed(EditCodec.read(message)))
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
}
