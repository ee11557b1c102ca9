package org.mesohub.cli.read;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.quality.check.CheckSuite;
import org.mesohub.quality.check.CheckedSite;
import org.mesohub.quality.check.FailedRead;
import org.mesohub.query.VariableNames;
import org.mesohub.station.Change.Grade;
import org.mesohub.station.Edit;
import org.mesohub.web.table.OutputFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists values that fail a quality check, and can flag them. */
@Command(
    name = "check",
    description =
        "Find faulty sensors: stuck, jumping or inconsistent values, and those that disagree with"
            + " the station's history or its neighbours. Reads every selected row, so limit the"
            + " time range.")
public final class CheckCommand implements Callable<Integer>, RefusesOptions {
  private final Console console;

  @Mixin ReadOptions read = new ReadOptions();

  @Option(
      names = "--unchecked",
      description = "List what could not be checked, and why, instead of the findings.")
  boolean unchecked;

  @Option(names = "--flag", description = "Store the findings as flags, which can be withdrawn.")
  boolean flag;

  @Option(
      names = "--as",
      paramLabel = "GRADE",
      description = "With --flag: bad (the default) or suspect.")
  @Nullable String grade;

  @Option(names = "--dry-run", description = "With --flag: count the flags without storing them.")
  boolean dryRun;

  public CheckCommand(Console console) {
    this.console = console;
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of(
        "--where", "the checks compare consecutive rows, and a condition would remove some",
        "--derive", "the checks test sensors, not computed values");
  }

  @Override
  public Integer call() {
    Set<String> variables = variables();
    Grade flagged = grade();
    QueryRequest query =
        read.query()
            .setUnits(read.filter.units("dictionary"))
            .setQuality(read.filter.summaryQuality(Quality.QUALITY_KEEP))
            .build();
    OutputOptions output = read.output;
    OutputFormat format = output.summaryFormat(console);
    RowStyle style = output.style(format, read.filter.keys.zone());
    var contents = new ResultContents(query);
    try (NodeClient client = read.connect(console, query)) {
      var node = new NodeObservations(client, query, contents);
      CheckOutcomes outcomes = run(node, query, variables);
      var spans = new SpanListing(format, style);
      ListOutput listing =
          unchecked
              ? spans.ofUnchecked(outcomes.unchecked())
              : spans.ofFindings(outcomes.findings());
      output.write(console, listing.renderLikeStatistics(style, output.guard()));
      if (!output.quiet) {
        outcomes.summary(!unchecked).forEach(console::message);
      }
      if (flag && PeerOutcomeText.isIncomplete(node.end().getPeersList())) {
        console.message("nothing flagged: a peer failed; try again, or add --scope local");
      } else if (flag) {
        new FindingFlags(console, client, flagged, dryRun).store(outcomes.findings());
      }
      node.failures().forEach(console::message);
      int code =
          new ReadNotices(
                  console, client, query, style.zone(), output.quiet || !node.failures().isEmpty())
              .print(node.end(), contents, "");
      return node.failures().isEmpty() ? code : ExitCode.PARTIAL;
    }
  }

  private CheckOutcomes run(NodeObservations node, QueryRequest query, Set<String> variables) {
    if (!node.hasRows()) {
      return new CheckOutcomes();
    }
    Selection selection = query.getSelection();
    boolean isNamed = selection.getStationsCount() + selection.getNetworksCount() > 0;
    Map<StationKey, StationInfo> all =
        isNamed ? node.neighbours(console::message) : node.stations(Selection.getDefaultInstance());
    Set<StationKey> selected = all.keySet();
    if (selection.hasBbox() || query.getAsOfCommit() != 0) {
      // A listing has only the current ids, positions and periods of record.
      Map<StationKey, StationInfo> surveyed = node.stationsOfRows();
      surveyed.forEach((key, station) -> all.merge(key, station, StationSites::widened));
      selected = surveyed.keySet();
    } else if (isNamed) {
      selected = node.stations(selection).keySet();
    }
    List<CheckedSite> sites =
        all.values().stream().flatMap(one -> StationSites.of(one).stream()).toList();
    TimeRange range =
        selection.getFromUs() == 0 && selection.getToUs() == 0
            ? TimeRange.ALL
            : new TimeRange(selection.getFromUs(), selection.getToUs());
    List<Edit> flags = flags(node);
    while (true) {
      var outcomes = new CheckOutcomes();
      List<CheckedSite> readable =
          sites.stream().filter(site -> !node.hasFailed(site.station())).toList();
      try {
        new CheckSuite(node, readable, flags).run(selected::contains, variables, range, outcomes);
        return outcomes;
      } catch (FailedRead e) {
        node.isolate(e);
      }
    }
  }

  private List<Edit> flags(NodeObservations node) {
    try {
      return node.flags();
    } catch (CallException e) {
      if (flag || !e.isCallerRefused()) {
        throw e;
      }
      if (!read.output.quiet) {
        console.message(
            "flags are ignored, because listing them needs a token; --qc remove leaves out bad values");
      }
      return List.of();
    }
  }

  private Grade grade() {
    if (!flag && (grade != null || dryRun)) {
      throw CliException.usage((dryRun ? "--dry-run" : "--as") + " applies to --flag; add it");
    }
    if (flag && (read.filter.raw || read.filter.asOf() != 0)) {
      throw CliException.usage(
          "--flag must judge the values as they are now; remove --raw and --as-of");
    }
    return switch (grade == null ? "bad" : grade) {
      case "bad" -> Grade.BAD;
      case "suspect" -> Grade.SUSPECT;
      default -> throw CliException.usage("--as " + grade + ": use bad or suspect");
    };
  }

  /** The dictionary ids of {@code --var}; all that have checks without it. */
  private Set<String> variables() {
    List<String> checked = CheckSuite.variables();
    var ids = new TreeSet<>(read.filter.variables.isEmpty() ? checked : List.of());
    for (String name : read.filter.variables) {
      String id = VariableNames.find(name).map(named -> named.variable().id()).orElse(name);
      List<String> meant =
          Stream.concat(Stream.of(id), VariableNames.common(name).stream())
              .filter(checked::contains)
              .toList();
      if (meant.isEmpty()) {
        throw CliException.usage(
            "--var %s has no checks; use %s".formatted(name, String.join(", ", checked)));
      }
      ids.addAll(meant);
    }
    return ids;
  }
}
