package org.mesohub.cli.station;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.grpc.CheckCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.CheckEvent;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.CheckServiceGrpcClient;
import org.mesohub.proto.v1.OverviewRequest;
import org.mesohub.proto.v1.OverviewServiceGrpcClient;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.scan.RuleNames;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Reviews;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code station dismiss}, which stores a note for each event that they select. */
final class DismissOptions {
  @Mixin StationArguments station = new StationArguments();
  @Mixin PeriodOptions.Span times = new PeriodOptions.Span();
  @Mixin EditOptions options = new EditOptions();

  @Option(
      names = "--check",
      paramLabel = "CHECK",
      split = ",",
      description = "Only findings of these checks: ${COMPLETION-CANDIDATES}.")
  List<Check> checks = new ArrayList<>();

  @Option(
      names = {"--var", "-v"},
      paramLabel = "NAME",
      split = ",",
      description = "Only findings of these variables.")
  List<String> variables = new ArrayList<>();

  void run(Console console, String undo) {
    StationKey key = station.one();
    times.resolveAsLocal(console, options.connection, key);
    try (EditRun run = options.connect(console, times.zone())) {
      var edits = new ArrayList<Edit>();
      for (Event event :
          events(run, key).stream().map(CheckCodec::read).filter(this::selects).toList()) {
        var period =
            new TimeRange(event.fromMicros(), event.toMicros() + 1).intersect(times.period());
        Edit edit = run.edit(event.cause().station(), period, Reviews.dismissal(event));
        if (!edits.contains(edit)) {
          edits.add(edit);
          run.report(event.text());
        }
      }
      if (edits.isEmpty()) {
        throw CliException.refused(
            "station '%s' has no such finding of the checks; see 'mesohub overview --station %1$s', and give --from for an older one"
                .formatted(StationArguments.selector(key)));
      }
      StationArguments.requireOneNetwork(key, edits);
      run.commit(edits, undo, edit -> {});
    }
  }

  private List<CheckEvent> events(EditRun run, StationKey key) {
    var events = new ArrayList<CheckEvent>();
    var rows = Selection.newBuilder().addStations(StationArguments.selector(key));
    run.client()
        .forEach(
            OverviewServiceGrpcClient.List,
            OverviewRequest.newBuilder().setSelection(rows).setScope(Scope.SCOPE_ALL).build(),
            page -> page.getRowsList().forEach(row -> events.addAll(row.getEventsList())));
    if (times.from != null) {
      RangeCodec.write(times.period(), rows);
      run.client()
          .forEach(
              CheckServiceGrpcClient.Check,
              CheckRequest.newBuilder().setSelection(rows).build(),
              page -> events.addAll(page.getEventsList()));
    }
    return events;
  }

  private boolean selects(Event event) {
    var targets = variables.stream().flatMap(name -> RuleNames.resolve(name).stream());
    return times.period().overlapsClosed(event.fromMicros(), event.toMicros())
        && event.findings().stream()
            .anyMatch(one -> times.period().overlapsClosed(one.fromMicros(), one.toMicros()))
        && (checks.isEmpty() || checks.contains(event.cause().check()))
        && (variables.isEmpty()
            || targets.anyMatch(
                target -> event.findings().stream().anyMatch(one -> target.covers(one.column()))));
  }
}
