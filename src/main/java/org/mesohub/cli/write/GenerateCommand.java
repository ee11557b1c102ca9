package org.mesohub.cli.write;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.OutputFile;
import org.mesohub.cli.terminal.QuietOption;
import org.mesohub.format.GeneratedParts;
import org.mesohub.format.MesoWestGenerator;
import org.mesohub.format.MesonetGenerator;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code generate} command: writes synthetic MesoWest files, or a regional network. */
@Command(
    name = "generate",
    description =
        "Generate synthetic MesoWest files, or a regional network. The same options produce the same files; --mesonet also needs --to for that.")
public final class GenerateCommand implements Callable<Integer> {
  private static final int HOURS_PER_DAY = 24;
  private static final int DAYS_MAX = 36_525;
  private static final int STATIONS_MAX = 1_000_000;

  /** Rows of a file under --rows alone: about as many as a real snapshot has. */
  private static final int ROWS_PER_FILE = 50_000;

  /** More would be more bytes than an array holds. */
  private static final int ROWS_PER_FILE_MAX = 10_000_000;

  private static final int MESONET_STATIONS = 40;
  private static final int MESONET_DAYS = 400;

  private final Console console;

  @Spec @Nullable CommandSpec spec;

  @Option(
      names = "--mesonet",
      description =
          "Write the network 'demo' as CSV, with a station list: 40 invented stations in Spain, 400 days of weather until now, and a few planted faults.")
  boolean mesonet;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "With --mesonet: the end, exclusive (default: now).")
  String to = "now";

  @Option(
      names = "--stations",
      paramLabel = "N",
      description = "Stations (default: 19397, as in a real snapshot; --mesonet: 40).")
  int stations = MesoWestGenerator.Plan.DEFAULT.stations();

  @Option(
      names = "--networks",
      paramLabel = "N",
      description = "Networks (default: 142, or as many as stations).")
  int networks = -1;

  @Option(names = "--days", paramLabel = "N", description = "Days (default: 1; --mesonet: 400).")
  @Nullable Integer days;

  @Option(names = "--hours", paramLabel = "N", description = "Hours, instead of days.")
  @Nullable Integer hours;

  @Option(
      names = "--rows",
      paramLabel = "N",
      description =
          "Exact number of rows, in files of 50,000 or of --rows-per-file; an upper limit with"
              + " --days or --hours. Default: about 52,000 per hour.")
  @Nullable Long rows;

  @Option(
      names = "--rows-per-file",
      paramLabel = "N",
      description = "Split files by row count instead of by hour, for puts of a fixed size.")
  @Nullable Integer rowsPerFile;

  @Option(
      names = "--from",
      paramLabel = "DAY",
      description = "First UTC day (default: 2018-03-16).")
  String from = MesoWestGenerator.Plan.DEFAULT.firstDay().toString();

  @Option(
      names = "--interval",
      paramLabel = "MINUTES",
      description =
          "Minutes between the reports of every station (default: 0, the mix of a real snapshot; --mesonet: 60, and 10 at every tenth station).")
  int intervalMinutes;

  @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
  long seed = 1;

  @Option(names = "--daily", description = "One file per day (default: one per hour).")
  boolean daily;

  @Option(names = "--gzip", description = "Compress the files.")
  boolean gzip;

  @Option(
      names = {"--output", "-o"},
      paramLabel = "FOLDER",
      description = "Output folder (default: the current folder).")
  Path output = Path.of(".");

  private long rowsWritten;
  private long filesWritten;

  @Mixin QuietOption quiet = new QuietOption();

  public GenerateCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    check();
    if (mesonet) {
      writeMesonet();
    } else {
      writeMesoWest();
    }
    return ExitCode.OK;
  }

  private void writeMesoWest() throws IOException {
    var generator = new MesoWestGenerator(plan());
    createFolder();
    if (rows != null || rowsPerFile != null) {
      writeParts(generator);
    } else {
      writeHours(generator);
    }
    report(List.of());
  }

  private void writeMesonet() throws IOException {
    long end = TimeArgument.bound("--to", to, SelectionOptions.nowMicros());
    long start = end - hours() * (Day.MICROS / HOURS_PER_DAY);
    if (start < 0) {
      throw CliException.usage(
          "--mesonet cannot begin before 1970; use a later --to or fewer --days");
    }
    int count = given("--stations") ? stations : MESONET_STATIONS;
    MesonetGenerator network;
    try {
      network = new MesonetGenerator(seed, count, intervalMinutes, new TimeRange(start, end));
    } catch (IllegalArgumentException e) {
      throw CliException.usage("--interval " + intervalMinutes + ": " + e.getMessage());
    }
    createFolder();
    write("stations.csv", network::writeStations);
    for (int minutes : network.intervals()) {
      write(
          "weather-" + minutes + "min.csv",
          out -> rowsWritten += network.writeReports(minutes, out));
    }
    report(network.faults());
  }

  private void createFolder() {
    try {
      Files.createDirectories(output);
    } catch (IOException e) {
      throw CliException.usage("-o " + output + ": not a writable folder: " + e);
    }
  }

  private void report(List<String> faults) {
    if (!quiet.quiet) {
      console.line(
          Numbers.count(rowsWritten, "row")
              + " in "
              + Numbers.count(filesWritten, "file")
              + " in "
              + output);
      if (!faults.isEmpty()) {
        console.line("Planted faults:");
      }
      faults.forEach(fault -> console.line("  " + fault));
    }
  }

  private boolean given(String option) {
    return spec != null && spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  private void check() {
    if (!mesonet && given("--to")) {
      throw CliException.usage("--to needs --mesonet; otherwise use --from and --days");
    }
    for (String option : List.of("--from", "--networks", "--rows", "--rows-per-file", "--daily")) {
      if (mesonet && given(option)) {
        throw CliException.usage(
            option
                + " does not apply to --mesonet; use --stations, --days or --hours, --to and --interval");
      }
    }
    if (stations < 1 || stations > STATIONS_MAX) {
      throw CliException.usage("expected --stations from 1 to " + STATIONS_MAX);
    }
    if (hours != null && days != null) {
      throw CliException.usage("specify --hours or --days, not both");
    }
    if (hours() < 1 || hours() > (long) DAYS_MAX * HOURS_PER_DAY) {
      throw CliException.usage("expected 1 hour to " + DAYS_MAX + " days");
    }
    if (daily && (hours != null || rows != null || rowsPerFile != null)) {
      throw CliException.usage("--daily can only be used with --days");
    }
    if ((rows != null && rows < 1)
        || (rowsPerFile != null && (rowsPerFile < 1 || rowsPerFile > ROWS_PER_FILE_MAX))) {
      throw CliException.usage(
          "expected --rows of at least 1, --rows-per-file from 1 to " + ROWS_PER_FILE_MAX);
    }
  }

  private long hours() {
    int defaultDays = mesonet ? MESONET_DAYS : 1;
    return hours != null ? hours : (days == null ? defaultDays : days) * (long) HOURS_PER_DAY;
  }

  private void writeHours(MesoWestGenerator generator) throws IOException {
    long files = daily ? hours() / HOURS_PER_DAY : hours();
    for (long i = 0; i < files; i++) {
      write(daily ? generator.nextDay() : generator.nextHour());
    }
  }

  private void writeParts(MesoWestGenerator generator) throws IOException {
    boolean open = rows != null && hours == null && days == null;
    var parts =
        new GeneratedParts(
            generator,
            rowsPerFile == null ? ROWS_PER_FILE : rowsPerFile,
            open ? Long.MAX_VALUE : hours(),
            rows == null ? Long.MAX_VALUE : rows);
    for (MesoWestGenerator.File file = parts.next(); file.rows() > 0; file = parts.next()) {
      write(file);
    }
  }

  private MesoWestGenerator.Plan plan() {
    int among =
        networks >= 0 ? networks : Math.min(stations, MesoWestGenerator.Plan.DEFAULT.networks());
    Day first = Day.of(TimeArgument.parse("--from", from, SelectionOptions.nowMicros()));
    try {
      return new MesoWestGenerator.Plan(seed, stations, among, first, intervalMinutes);
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }

  private void write(MesoWestGenerator.File file) throws IOException {
    write(file.name(), out -> out.write(file.bytes()));
    rowsWritten += file.rows();
  }

  private interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private void write(String name, Content content) throws IOException {
    try (OutputFile target = OutputFile.create(output.resolve(name + (gzip ? ".gz" : "")))) {
      OutputStream out = gzip ? new GZIPOutputStream(target.stream()) : target.stream();
      content.writeTo(out);
      out.close();
      target.commit();
    }
    filesWritten++;
  }
}
