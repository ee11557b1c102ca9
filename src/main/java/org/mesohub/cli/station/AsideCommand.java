package org.mesohub.cli.station;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.StationEdits;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Wording;
import org.mesohub.proto.v1.AsideRequest;
import org.mesohub.proto.v1.AsideRequest.Action;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.storage.catalog.EditCodec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code aside} command. */
@Command(
    name = "aside",
    description =
        "List, store or discard the rows that puts have set aside because they would change a final"
            + " period, or have the wrong clock of a shifted one.")
public final class AsideCommand implements Callable<Integer> {
  private final Console console;

  @Spec @Nullable CommandSpec spec;
  @Mixin StationArguments station = new StationArguments();
  @Mixin PeriodOptions.Span times = new PeriodOptions.Span();
  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin OutputOption output = new OutputOption();

  @Option(names = "--source", paramLabel = "NAME", description = "Only the rows of this source.")
  String source = "";

  @Option(names = "--values", description = "List the first 1,000 values instead of a summary.")
  boolean values;

  @Option(
      names = "--apply",
      description =
          "Store the rows, except those whose period is still final. Values that were put after them prevail.")
  boolean apply;

  @Option(names = "--discard", description = "Remove the rows permanently.")
  boolean discard;

  public AsideCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (apply || discard) {
      RefusesOptions.refuseGiven(
          Objects.requireNonNull(spec),
          apply ? "--apply only stores rows" : "--discard only removes rows",
          (apply ? "--discard --values --format --output" : "--values --format --output")
              .split(" ", -1));
    }
    AsideRequest request = request();
    AsideResponse found;
    try (NodeClient client = connection.connect(console)) {
      found = StationCalls.aside(client, request);
    }
    if (request.getAction() == Action.LIST) {
      list(found);
      return ExitCode.OK;
    }
    long held = apply ? found.getFinalRows() : 0;
    console.report(
        (apply ? "applied " : "discarded ")
            + Wording.count(found.getRows() - held, "row")
            + (found.getCommitsCount() == 0
                ? ""
                : found.getCommitsList().stream()
                    .map(String::valueOf)
                    .collect(
                        Collectors.joining(",", "; undo with: mesohub revert --commit ", ""))));
    if (held > 0) {
      console.message(
          "still set aside: %s of a final period; reopen it with: mesohub approve --withdraw %s"
              .formatted(
                  Wording.count(held, "row"),
                  found.getGroupsList().stream()
                      .map(AsideResponse.Group::getApproval)
                      .filter(id -> !id.isEmpty())
                      .distinct()
                      .collect(Collectors.joining(","))));
    }
    return held > 0 ? ExitCode.PARTIAL : ExitCode.OK;
  }

  private AsideRequest request() {
    List<StationKey> keys = station.any();
    if (keys.size() == 1) {
      times.resolveAsLocal(console, connection, keys.getFirst());
    } else if (ZoneOption.needsStations(times.zone)) {
      times.resolve(console, connection, station.one());
    }
    var request = AsideRequest.newBuilder().setSource(source).setAction(action());
    keys.forEach(key -> request.addStations(StationArguments.selector(key)));
    if (!station.network.isEmpty()) {
      request.addNetworks(station.network);
    }
    EditCodec.bounds(times.period(), request::setFromUs, request::setToUs);
    return request.build();
  }

  private Action action() {
    if (apply) {
      return Action.APPLY;
    }
    return discard ? Action.DISCARD : Action.LIST;
  }

  private void list(AsideResponse found) {
    output.write(console, values ? valueList(found) : groupList(found), guard.value());
    if (found.getRows() == 0) {
      console.message("no rows that match are set aside");
    } else if (values
        ? found.getValuesCount() == StationEdits.Aside.VALUES_MAX
        : found.getGroupsCount() == StationEdits.Aside.GROUPS_MAX) {
      console.message("there may be more; select fewer with --station, --from and --to");
    }
  }

  private ListOutput valueList(AsideResponse found) {
    var list =
        new ListOutput(
            output.format(console), "network,station,time,column,value,source", times.zone());
    for (AsideResponse.Value one : found.getValuesList()) {
      list.row(
          one.getNetwork(),
          one.getStation(),
          list.time(one.getTimeUs()),
          one.getColumn(),
          one.getValue(),
          one.getSource());
    }
    return list;
  }

  private ListOutput groupList(AsideResponse found) {
    var list =
        new ListOutput(
            output.format(console),
            "network,station,source,rows:number,first,last,sent,approval",
            times.zone());
    for (AsideResponse.Group one : found.getGroupsList()) {
      list.row(
          one.getNetwork(),
          one.getStation(),
          one.getSource(),
          Long.toString(one.getRows()),
          list.time(one.getFirstUs()),
          list.time(one.getLastUs()),
          list.time(one.getSentUs() / 1_000_000 * 1_000_000),
          one.getApproval());
    }
    return list;
  }
}
