package org.mesohub.cli.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.format.RowStyle;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.StuckValues;
import org.mesohub.query.VariableNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists sensors that are stuck, and values that jump. */
@Command(
    name = "check",
    description =
        "List stuck sensors (persistence check) and values that jumped within an hour (step"
            + " check). Reads every selected row, so limit the time range.")
public final class CheckCommand implements Callable<Integer>, RefusesOptions {
  /** Spans listed; a listing of more helps nobody. */
  private static final int SPANS_MAX = 100_000;

  private final Console console;

  @Mixin ReadOptions read = new ReadOptions();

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
    read.filter.variables.forEach(CheckCommand::requireChecked);
    QueryRequest query =
        read.query()
            .setUnits(read.filter.units("dictionary"))
            .setQuality(read.filter.summaryQuality(Quality.QUALITY_KEEP))
            .build();
    OutputOptions output = read.output;
    ResultFormat format = output.summaryFormat(console);
    RowStyle style = output.style(format, read.filter.keys.zone());
    var contents = new ResultContents(query);
    List<StuckValues.Span> spans = new ArrayList<>();
    var checks =
        new StuckValues(
            span -> {
              if (spans.size() == SPANS_MAX) {
                throw CliException.usage(
                    "more than " + SPANS_MAX + " spans; select fewer days or stations");
              }
              spans.add(span);
            });
    try (NodeClient client = read.connect(console, query);
        var answer = QueryResultReader.open(client, ObservationServiceGrpcClient.Query, query)) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        checks.take(batch.rows());
        contents.add(batch.rows());
      }
      checks.finish();
      spans.sort(
          Comparator.comparing(StuckValues.Span::station)
              .thenComparing(StuckValues.Span::column)
              .thenComparing(StuckValues.Span::fromMicros));
      output.write(console, new SpanListing(spans, style).render(console, format, output.guard()));
      if (spans.isEmpty() && contents.rows() > 0 && !output.quiet) {
        console.message(
            "no stuck sensor and no jump in " + Numbers.grouped(contents.rows()) + " rows");
      }
      return new ReadNotices(console, client, query, style.zone(), output.quiet)
          .print(answer.end(), contents, "");
    }
  }

  private static void requireChecked(String name) {
    String id = VariableNames.find(name).map(named -> named.variable().id()).orElse(name);
    List<String> checked = StuckValues.variables();
    if (!checked.contains(id) && VariableNames.common(name).stream().noneMatch(checked::contains)) {
      throw CliException.usage(
          "--var %s has no checks; use %s".formatted(name, String.join(", ", checked)));
    }
  }
}
