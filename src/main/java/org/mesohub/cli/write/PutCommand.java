package org.mesohub.cli.write;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.Units;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.object.ObjectOptions;
import org.mesohub.cli.object.ObjectPuts;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.IdempotencyOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.ProgressText;
import org.mesohub.cli.terminal.QuietOption;
import org.mesohub.input.feed.Globs;
import org.mesohub.input.feed.fetch.Fetcher;
import org.mesohub.input.feed.fetch.Validators;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.support.net.FetchException;
import org.mesohub.support.net.WebAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code put} command: stores files, each as one atomic put. */
@Command(
    name = "put",
    description =
        "Store files, folders or URLs, each file as one put. An interrupted put is retried, and"
            + " nothing is stored twice.")
public final class PutCommand extends ClientCommand {
  /** More only makes the node wait for its disk. */
  private static final int PARALLEL_MAX = 64;

  /** Fewer files gain little from a series, and keep a commit each. */
  private static final int SERIES_FILES_MIN = 32;

  /** A larger file shares no commit, and would stall its series beyond the idle timeout. */
  private static final long SERIES_FILE_BYTES_MAX = 16 << 20;

  private final UndoHint undo = new UndoHint();
  private final AtomicLong bytesSent = new AtomicLong();
  private final AtomicLong rows = new AtomicLong();
  private final AtomicLong withoutPosition = new AtomicLong();
  private final AtomicInteger filesDone = new AtomicInteger();
  private final SeenMessages printed = new SeenMessages();

  /** Null unless a person can be asked. */
  private @Nullable PutDialog dialog;

  @Mixin PutOptionsGroup options = new PutOptionsGroup();
  @Mixin IdempotencyOptions tokens = new IdempotencyOptions();
  @Mixin ObjectOptions objects = new ObjectOptions();

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description =
          "A file, pattern, archive, folder (its files, recursively) or http[s] URL. Format and"
              + " compression are detected from the content. - is standard input.")
  List<String> files = List.of();

  @Option(
      names = "--parallel",
      paramLabel = "N",
      description =
          "Number of concurrent puts (default: 2; 1 with a folder, so that later files correct"
              + " earlier ones). Without this option, 32 or more files are stored in order and"
              + " share commits, which is faster.")
  @Nullable Integer parallel;

  @Option(
      names = "--every",
      paramLabel = "DURATION",
      description = "Poll the URLs at this interval, such as 5m, and put them when they change.")
  @Nullable String every;

  @Option(
      names = "--url-ca",
      paramLabel = "FILE",
      description = "Trust this CA (PEM file) for https URLs (default: the system trust store).")
  @Nullable Path urlAuthority;

  @Option(
      names = "--retries",
      paramLabel = "N",
      description =
          "Number of retries when the node or a URL is unreachable or overloaded (default: 6).")
  int retries = 6;

  @Option(names = "--dry-run", description = "Parse, validate and count rows without storing them.")
  boolean dryRun;

  @Option(
      names = "--save-mapping",
      paramLabel = "FILE",
      description =
          "With --dry-run: write the complete mapping of the table to a new file; - shows it.")
  @Nullable String savedMapping;

  @Option(names = "--strict", description = "Exit with 1 when rows or cells were rejected.")
  boolean strict;

  @Option(
      names = "--json",
      description = "Print one JSON object per file instead of a line of text.")
  boolean json;

  @Mixin QuietOption quiet = new QuietOption();

  public PutCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    if (parallel != null && (parallel < 1 || parallel > PARALLEL_MAX)) {
      throw CliException.usage("--parallel " + parallel + ": expected 1 to " + PARALLEL_MAX);
    }
    List<WebAddress> urls =
        files.stream().filter(WebAddress::isUrl).map(WebAddress::parse).toList();
    checkUrlOptions(urls);
    List<String> expanded = files.stream().flatMap(file -> expand(file).stream()).toList();
    objects.check(expanded.size());
    if (savedMapping != null
        && (!dryRun
            || expanded.size() > 1
            || every != null
            || objects.wanted
            || (json && savedMapping.equals("-")))) {
      throw CliException.usage(
          "--save-mapping needs --dry-run and one table, and with --json a file name");
    }
    long total = urls.isEmpty() ? expanded.stream().mapToLong(PutCommand::size).sum() : 0;
    if (objects.wanted) {
      return putObjects(expanded, total);
    }
    checkReplacedSources(expanded);
    options.tellDoubts(console);
    int threads =
        parallel != null ? parallel : files.stream().anyMatch(PutCommand::isFolder) ? 1 : 2;
    var fetcher = new Fetcher(connection.silence(), console.environment(), urlAuthority);
    if (every != null) {
      return poll(every, urls, fetcher, threads);
    }
    ExecutorService pool = Executors.newFixedThreadPool(Math.min(threads, expanded.size()));
    try (NodeClient client = connection.connect(console);
        ProgressMeter meter =
            new ProgressMeter(
                console,
                !quiet.quiet,
                seconds ->
                    ProgressText.upload(
                        bytesSent.get(),
                        total,
                        rows.get(),
                        seconds,
                        filesDone.get(),
                        expanded.size()))) {
      boolean isTerminal = console.inTerminal() && console.outTerminal() && console.errTerminal();
      // Answering sends a file again, which a pipe does not allow.
      if (isTerminal
          && !json
          && expanded.stream().allMatch(file -> WebAddress.isUrl(file) || isRegularFile(file))) {
        dialog = new PutDialog(console, client, meter, expanded.size() > 1);
      }
      var codes = new ArrayList<Integer>();
      List<Input> inputs = expanded.stream().map(file -> new Input(file, meter, codes)).toList();
      if ((options.accept || dialog != null) && !dryRun && inputs.size() > 1) {
        codes.add(put(client, fetcher, inputs.get(0))); // the others follow its sensor records
      }
      if (parallel == null && !dryRun && !options.header("").getReplace()) {
        putSeries(client, fetcher, inputs, codes);
      }
      List<Future<Integer>> results =
          inputs.subList(codes.size(), inputs.size()).stream()
              .map(input -> pool.submit(() -> put(client, fetcher, input)))
              .toList();
      results.forEach(result -> codes.add(code(result)));
      int code = exitCode(codes);
      if (withoutPosition.get() > 0 && !dryRun && !json) {
        meter.aside(() -> MissingPositionWarning.of(client).tell(console, withoutPosition.get()));
      }
      if (!json) {
        undo.text().ifPresent(text -> meter.aside(() -> text.lines().forEach(console::message)));
      }
      return code;
    } finally {
      pool.shutdownNow();
    }
  }

  /** An argument after expansion, with the token of all its attempts. */
  private final class Input implements SeriesUpload.Input {
    final String argument;
    final PutToken token = tokens.token();
    final ProgressMeter meter;
    final List<Integer> codes;
    final long bytes;

    /** Whether a series that broke off may have stored it. */
    boolean inDoubt;

    Input(String argument, ProgressMeter meter, List<Integer> codes) {
      this.argument = argument;
      this.meter = meter;
      this.codes = codes;
      this.bytes = !WebAddress.isUrl(argument) && isRegularFile(argument) ? size(argument) : 0;
    }

    boolean fitsSeries() {
      return bytes > 0 && bytes <= SERIES_FILE_BYTES_MAX;
    }

    @Override
    public Path path() {
      return Path.of(argument);
    }

    @Override
    public PutHeader header() {
      var header = options.header(String.valueOf(path().getFileName())).setToken(token);
      return (dialog == null ? header : dialog.asking(header)).build();
    }

    @Override
    public void stored(PutResponse done) {
      bytesSent.addAndGet(bytes);
      rows.addAndGet(done.getStored() + done.getUnchanged() + done.getCorrected());
      undo.add(done, true);
      codes.add(report(meter, argument, done));
    }
  }

  /**
   * Puts many files in order, and adds their exit codes. Leaves the files to the caller if they are
   * few. The file at which a series ends is put alone, with retries and its own message. Series
   * that store nothing are retried with exponential backoff, counted in files.
   */
  private void putSeries(
      NodeClient client, Fetcher fetcher, List<Input> inputs, List<Integer> codes) {
    if (inputs.stream().filter(Input::fitsSeries).count()
        < Math.max(SERIES_FILES_MIN, inputs.size() / 2)) {
      return;
    }
    int alone = 1;
    while (codes.size() < inputs.size() && (dialog == null || !dialog.hasEnded())) {
      List<Input> series =
          inputs.subList(codes.size(), inputs.size()).stream()
              .takeWhile(Input::fitsSeries)
              .toList();
      if (series.size() > 1) {
        SeriesUpload.Result result = SeriesUpload.send(client, series);

        series.stream()
            .skip(result.stored())
            .limit(result.inDoubt())
            .forEach(input -> input.inDoubt = true);
        alone = result.stored() > 0 ? 1 : Math.min(2 * alone, SERIES_FILES_MIN);
      }
      for (int i = 0; i < alone && codes.size() < inputs.size(); i++) {
        codes.add(put(client, fetcher, inputs.get(codes.size())));
      }
    }
  }

  private void checkUrlOptions(List<WebAddress> urls) {
    if (every != null && urls.size() < files.size()) {
      throw CliException.usage(
          "--every polls URLs only; for files that grow, use mesohub watch --follow");
    }
    if (every != null && tokens.isGiven()) {
      throw CliException.usage("--every makes its own tokens; omit --client and --sequence");
    }
    if (urlAuthority != null && urls.isEmpty()) {
      throw CliException.usage("--url-ca applies to URLs only; the node's CA is --ca");
    }
    if (objects.wanted && !urls.isEmpty()) {
      throw CliException.usage("--object takes files, not URLs; download the file first");
    }
  }

  /** Files of one source would replace each other, such as equal names in two subfolders. */
  private void checkReplacedSources(List<String> expanded) {
    if (!options.header("").getReplace()) {
      return;
    }
    var sources = new HashSet<String>();
    for (String file : expanded) {
      String name =
          WebAddress.isUrl(file)
              ? WebAddress.parse(file).name()
              : String.valueOf(Path.of(file).getFileName());
      String source = options.header(name).getSource();
      if (!sources.add(source)) {
        throw CliException.usage(
            "--replace: several inputs have the source name %s and might replace each other; put each in a command of its own"
                .formatted(source));
      }
    }
  }

  private List<String> expand(String argument) {
    if (WebAddress.isUrl(argument)) {
      return List.of(argument);
    }
    // Objects are named after their files, which would collide between subfolders.
    return isFolder(argument) && !objects.wanted
        ? Globs.below(Path.of(argument))
        : Globs.expand(List.of(argument));
  }

  private static boolean isFolder(String argument) {
    return !WebAddress.isUrl(argument)
        && !argument.isEmpty()
        && !argument.equals(Globs.STDIN)
        && Files.isDirectory(Path.of(argument));
  }

  private int poll(String interval, List<WebAddress> urls, Fetcher fetcher, int threads) {
    Duration pause =
        Units.duration(interval)
            .filter(d -> !d.isZero())
            .orElseThrow(() ->
                CliException.usage("--every " + interval + ": expected a duration such as 5m"));
    try (NodeClient client = connection.connect(console)) {
      client.learnMembers();
      return new UrlPoller(
              console,
              client,
              fetcher,
              new FeedReport(console, client, options, json, dryRun),
              name -> options.header(name).setDryRun(dryRun).build(),
              pause,
              retries)
          .run(urls, threads);
    }
  }

  private int putObjects(List<String> expanded, long total) {
    var puts = new ObjectPuts(console, objects, retries, json);
    try (NodeClient client = connection.connect(console);
        ProgressMeter meter =
            new ProgressMeter(
                console, !quiet.quiet, seconds -> puts.progress(total, expanded.size(), seconds))) {
      return exitCode(expanded.stream().map(file -> puts.put(client, meter, file)).toList());
    }
  }

  private static long size(String file) {
    try {
      return file.equals(Globs.STDIN) ? 0 : Files.size(Path.of(file));
    } catch (IOException e) {
      return 0;
    }
  }

  /** Exit code of one file, after its result was printed. */
  private int put(NodeClient client, Fetcher fetcher, Input input) {
    String argument = input.argument;
    ProgressMeter meter = input.meter;
    PutToken token = input.token;
    WebAddress url = WebAddress.isUrl(argument) ? WebAddress.parse(argument) : null;
    String file = url == null ? argument : url.toString();
    String name =
        url != null
            ? url.name()
            : isRegularFile(file) ? String.valueOf(input.path().getFileName()) : "stdin";
    try {
      return put(
          meter,
          file,
          options.header(name).setDryRun(dryRun).setToken(token),
          header ->
              url == null
                  ? upload(client, meter, file, header, input.inDoubt)
                  : download(client, fetcher, meter, url, header));
    } catch (CallException e) {
      String text =
          url == null
              ? e.getMessage() + IdempotencyOptions.hint(e, token)
              : e.ofChange().getMessage();
      meter.aside(() -> console.message(file + ": " + text));
      return e.kind().exitCode();
    } catch (FetchException e) {
      long seconds = e.retryAfter().toSeconds();
      String later = seconds > 0 ? "; try again in " + seconds + " s" : "";
      meter.aside(() -> console.message(file + ": " + e.getMessage() + later));
      return e.isTemporary() ? ExitCode.UNAVAILABLE : ExitCode.REFUSED;
    } catch (CliException e) {
      meter.aside(() -> console.message(file + ": " + e.getMessage()));
      return e.exitCode();
    }
  }

  private int put(
      ProgressMeter meter,
      String file,
      PutHeader.Builder header,
      Function<PutHeader, PutResponse> send) {
    PutDialog person = dialog;
    header.setReportQuestions(person != null).setPreview(savedMapping != null);
    PutResponse done = person == null ? send.apply(header.build()) : person.put(file, header, send);
    String target = savedMapping;
    String refusal = done.getPreview().getRefusal();
    if (target != null && (refusal.isEmpty() || done.getPreview().getTablesCount() == 1)) {
      meter.aside(() -> PutReport.saveMapping(console, done.getPreview(), target));
    }
    if (!refusal.isEmpty()) {

      throw new CliException(ExitCode.REFUSED, refusal);
    }
    undo.add(done, false);
    int code = report(meter, file, done);
    if (person != null && !dryRun) {
      meter.aside(() -> person.followUp(file, header, done, send));
    }
    return code;
  }

  /** Prints the response to a file, and gives its exit code. */
  private int report(ProgressMeter meter, String file, PutResponse done) {
    filesDone.incrementAndGet();
    withoutPosition.addAndGet(done.getWithoutPosition());
    meter.aside(() -> PutReport.print(console, file, withNewNotes(done), json, dryRun));
    boolean lostAny = done.getRejected() + done.getRejectedCells() > 0;
    return (strict && lostAny) || PutReport.isUnreadable(done) ? ExitCode.PARTIAL : ExitCode.OK;
  }

  /** Omits the notes that an earlier file had, such as the explanation of the same headings. */
  private PutResponse withNewNotes(PutResponse done) {
    return json
        ? done
        : options
            .withoutDoubts(done)
            .clearNotes()
            .addAllNotes(printed.unseen(done.getNotesList()))
            .build();
  }

  private PutResponse download(
      NodeClient client, Fetcher fetcher, ProgressMeter meter, WebAddress url, PutHeader header) {
    return new UrlPut(
            client,
            fetcher,
            retries,
            text -> meter.aside(() -> console.message(url + ": " + text)),
            time -> Retries.sleep(time.toMillis()),
            bytesSent::addAndGet)
        .put(url, header, Validators.NONE)
        .orElseThrow()
        .response();
  }

  private PutResponse upload(
      NodeClient client, ProgressMeter meter, String file, PutHeader header, boolean inDoubt) {
    boolean repeatable = isRegularFile(file);
    double rowsPerByte =
        repeatable && meter.isVisible() ? RowEstimate.rowsPerByte(Path.of(file)) : 0;
    var attempts =
        new Retries(
            repeatable ? retries : 0,
            client::moveOn,
            text -> meter.aside(() -> console.message(file + ": " + text)),
            Retries::sleep);
    return attempts.run(
        () -> {
          var sentNow = new AtomicLong();
          var rowsNow = new AtomicLong();
          try (InputStream in = open(file)) {
            PutResponse done =
                new PutUpload(
                        client,
                        n -> {
                          sentNow.addAndGet(n);
                          bytesSent.addAndGet(n);
                          long some = (long) (n * rowsPerByte);
                          rowsNow.addAndGet(some);
                          rows.addAndGet(some);
                        })
                    .send(header, in);
            if (done.hasPreview() || !header.hasToken()) {
              bytesSent.addAndGet(-sentNow.get()); // a file that is sent several times counts once
            }
            rows.addAndGet(
                done.getStored() + done.getUnchanged() + done.getCorrected() - rowsNow.get());
            return done;
          } catch (IOException e) {
            throw CliException.usage("cannot be read: " + e.getMessage());
          } catch (CallException e) {
            bytesSent.addAndGet(-sentNow.get());
            rows.addAndGet(-rowsNow.get());
            throw e;
          }
        },
        inDoubt);
  }

  private static boolean isRegularFile(String file) {
    return !file.equals(Globs.STDIN) && Files.isRegularFile(Path.of(file));
  }

  private InputStream open(String file) throws IOException {
    return file.equals(Globs.STDIN) ? console.in() : Files.newInputStream(Path.of(file));
  }

  /** One failure of several files is a partial failure; if all failed alike, their common code. */
  private static int exitCode(List<Integer> results) {
    int worst = results.stream().reduce(ExitCode.OK, Math::max);
    boolean allAlike = results.stream().allMatch(code -> code == worst);
    return allAlike || worst == ExitCode.INDETERMINATE ? worst : ExitCode.PARTIAL;
  }

  private static int code(Future<Integer> result) {
    try {
      return result.get();
    } catch (InterruptedException e) {
      throw CliException.interrupted();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException known
          ? known
          : new IllegalStateException("a put failed unexpectedly", e.getCause());
    }
  }
}
