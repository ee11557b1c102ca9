package org.mesohub.cli.read;

import java.io.IOException;
import java.time.ZoneId;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.object.ObjectGet;
import org.mesohub.cli.option.ExplainOption;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.ReadDefaults;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.ProgressText;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Reads rows. */
@Command(
    name = "get",
    description =
        "Read rows, in order of UTC day, network, station and time. Ranges are half-open: --to is"
            + " excluded.")
public final class GetCommand implements Callable<Integer> {
  /** Options that apply only to stored rows. */
  private static final String ROW_OPTIONS =
      "--explain --zone --headings --as-of --units --qc --derive --raw --history --count";

  private static final String OBJECT_REFUSES =
      "--station --network --from --to --bbox --where --var --format --limit --rejects";

  private final Console console;

  @Spec @Nullable CommandSpec spec;
  @Mixin ReadOptions read = new ReadOptions(ReadDefaults.ROWS);
  @Mixin ExplainOption explain = new ExplainOption();
  @Mixin ObjectGet object = new ObjectGet();

  @Option(
      names = "--history",
      description = "Every version of each row, with its commit and source.")
  boolean history;

  @Option(names = "--principal", description = "With --history: show who made each commit.")
  boolean principal;

  @Option(
      names = "--deletions",
      description =
          "With --history: include deleted and reverted versions, with the commit that removed them.")
  boolean deletions;

  @Option(names = "--limit", paramLabel = "N", description = "Stop after N rows.")
  long limit;

  @Option(names = "--count", description = "Print only the number of rows.")
  boolean count;

  @Option(names = "--rejects", description = "List rows that puts rejected.")
  boolean rejects;

  @Option(
      names = "--put",
      paramLabel = "ID",
      description = "With --rejects: only those of one put.")
  String putId = "";

  public GetCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    OutputOptions output = read.output;
    checkCombination();
    String id = object.id;
    if (id != null) {
      try (NodeClient client = read.connection.connect(console)) {
        return object.run(
            client, console, id, read.scope.value(), output.target.path(), output.quiet);
      }
    }
    ZoneId zone = read.zone(console);
    QueryRequest.Builder rows = read.query(zone);
    if (history) {
      rows.setQuality(read.filter.quality(/* copies= */ true));
    }
    QueryRequest query =
        rows.setHistory(history)
            .setDeletions(deletions)
            .setLimit(limit)
            .setCountOnly(count)
            .build();
    OutputFormat format = format();
    RowStyle style = output.style(format, zone, query.getQuality());
    if (format.has(Trait.BINARY) && (count || rejects)) {
      throw CliException.usage(
          "--count and --rejects write text, not " + format + "; change --format or -o");
    }
    try (NodeClient client = read.connect(console, query)) {
      if (rejects) {
        output.target.write(
            console, RejectsListing.of(client, console, putId, limit, format), output.guard());
        return ExitCode.OK;
      }
      var notices = new ReadNotices(console, client, query, zone, output.quiet);
      var contents = new ResultContents(query);
      if (count) {
        try (QueryResultReader answer = QueryResultReader.query(client, query)) {
          print(answer.header().getCount() + "\n");
          answer.next(); // no rows, but the outcomes of peers
          explain.print(console, answer.serverTiming());
          if (answer.header().getCount() == 0) {
            return notices.print(answer.end(), contents, "");
          }
          new NoticeLines(console, output.quiet).received(answer.end().getTypedNoticesList());
          return PeerOutcomeText.tell(console, answer.peers(), output.quiet);
        }
      }
      var stations = StationTimelines.of(format, client, query);
      QueryEnd end =
          output.write(
              console,
              contents::rows,
              out ->
                  write(
                      client,
                      query,
                      new ResultWriter(
                          format,
                          output.guard(),
                          style,
                          output.target.width(console),
                          history,
                          contents,
                          stations,
                          out),
                      contents));
      return notices.print(end, contents, "");
    }
  }

  private OutputFormat format() {
    OutputOption target = read.output.target;
    // A count is a bare number, and rejected rows are CSV even on a terminal.
    if (count || (rejects && target.given() == null && target.path() == null)) {
      return target.requested().orElse(OutputFormat.csv);
    }
    OutputFormat format = target.format(console);
    if (rejects && format.has(Trait.FIXED)) {
      throw CliException.usage("--format " + format + " holds only observations; use csv");
    }
    return format;
  }

  private void checkCombination() {
    OutputFormat format = read.output.target.given();
    if (limit < 0) {
      throw CliException.usage("--limit: expected a positive number");
    }
    if ((principal || deletions) && (!history || count || format == OutputFormat.mesowest)) {
      throw CliException.usage(
          "--principal and --deletions require --history, without --count or --format mesowest");
    }
    if (history && (format == OutputFormat.wis2box || format == OutputFormat.shef)) {
      throw CliException.usage(
          "--format " + format + " has one version of each row; remove --history, or use csv");
    }
    if (!rejects && !putId.isEmpty()) {
      throw CliException.usage("--put requires --rejects");
    }
    if (rejects && !read.filter.isEmpty()) {
      throw CliException.usage(
          "--rejects lists all rejected rows, or those of one --put: remove row filters");
    }
    if (object.id == null && object.range != null) {
      throw CliException.usage("--range requires --object");
    }
    if (object.id != null) {
      refuse("--object returns a file as it was stored", ROW_OPTIONS + " " + OBJECT_REFUSES);
    } else if (rejects) {
      refuse("--rejects lists lines of input that were not stored", ROW_OPTIONS);
    } else if (count) {
      refuse("--count prints only a number", "--headings");
    }
  }

  private void refuse(String reason, String options) {
    RefusesOptions.refuseGiven(Objects.requireNonNull(spec), reason, options.split(" ", -1));
  }

  private void print(String text) {
    read.output.target.print(console, text);
  }

  private QueryEnd write(
      NodeClient client, QueryRequest query, ResultWriter writer, ResultContents contents)
      throws IOException {
    boolean showProgress = !read.output.target.isTerminal(console) && !read.output.quiet;
    try (QueryResultReader answer = QueryResultReader.query(client, query);
        var meter =
            new ProgressMeter(
                console,
                showProgress,
                seconds -> ProgressText.download(contents.rows(), seconds))) {

      writer.write(answer, principal ? principals() : null);
      if (showProgress && console.errTerminal()) {
        double seconds = meter.seconds();
        meter.aside(() -> console.message(ProgressText.download(contents.rows(), seconds)));
      }
      meter.aside(() -> explain.print(console, answer.serverTiming()));
      return answer.end();
    }
  }

  /** Uses its own connection, since unread rows may fill the window of the query's. */
  private PrincipalColumns principals() {
    try (NodeClient client = read.connection.connect(console)) {
      return new PrincipalColumns(client, deletions);
    }
  }
}
