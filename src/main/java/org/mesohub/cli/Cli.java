package org.mesohub.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.mesohub.UsageException;
import org.mesohub.cli.admin.AccessCommand;
import org.mesohub.cli.admin.AlertsCommand;
import org.mesohub.cli.admin.CertCommand;
import org.mesohub.cli.admin.ClusterCommand;
import org.mesohub.cli.admin.CompactCommand;
import org.mesohub.cli.admin.ConsoleCommand;
import org.mesohub.cli.admin.DeliverCommand;
import org.mesohub.cli.admin.LeaderCommand;
import org.mesohub.cli.admin.NetworkCommand;
import org.mesohub.cli.admin.NodeCommand;
import org.mesohub.cli.admin.PeerCommand;
import org.mesohub.cli.admin.ScrubCommand;
import org.mesohub.cli.admin.StatusCommand;
import org.mesohub.cli.admin.TokenCommand;
import org.mesohub.cli.backup.BackupCommand;
import org.mesohub.cli.backup.RecoverCommand;
import org.mesohub.cli.backup.RepairCommand;
import org.mesohub.cli.backup.RestoreCommand;
import org.mesohub.cli.bench.BenchCommand;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.ClientPreload;
import org.mesohub.cli.demo.DemoCommand;
import org.mesohub.cli.export.ExportCommand;
import org.mesohub.cli.object.ObjectsCommand;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.overview.OverviewCommand;
import org.mesohub.cli.read.CheckCommand;
import org.mesohub.cli.read.CommitsCommand;
import org.mesohub.cli.read.DaysCommand;
import org.mesohub.cli.read.FormatsCommand;
import org.mesohub.cli.read.GetCommand;
import org.mesohub.cli.read.LatestCommand;
import org.mesohub.cli.read.StationsCommand;
import org.mesohub.cli.report.ReportCommand;
import org.mesohub.cli.report.WorkbookCommand;
import org.mesohub.cli.station.AdjustCommand;
import org.mesohub.cli.station.ApproveCommand;
import org.mesohub.cli.station.AsideCommand;
import org.mesohub.cli.station.EstimateCommand;
import org.mesohub.cli.station.FlagCommand;
import org.mesohub.cli.station.SensorsCommand;
import org.mesohub.cli.station.ShiftCommand;
import org.mesohub.cli.station.StationCommand;
import org.mesohub.cli.statistics.IndicesCommand;
import org.mesohub.cli.statistics.StatsCommand;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.write.DeleteCommand;
import org.mesohub.cli.write.GenerateCommand;
import org.mesohub.cli.write.PutCommand;
import org.mesohub.cli.write.RevertCommand;
import org.mesohub.cli.write.WatchCommand;
import org.mesohub.support.disk.NativeLibraries;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Finds and runs the command. Only the class of the command that runs is loaded, because starting
 * up is most of its time.
 */
public final class Cli {

  static final Map<String, Function<Console, Object>> COMMANDS = commands();

  /** Commands whose time is mostly start-up, and which connect through {@code connect} alone. */
  private static final Set<String> SHORT_READS =
      Set.of("get", "latest", "stats", "indices", "report", "status", "days", "stations");

  private Cli() {}

  private static Map<String, Function<Console, Object>> commands() {
    var commands = new LinkedHashMap<String, Function<Console, Object>>();
    commands.put("serve", ServeCommand::new);
    commands.put("put", PutCommand::new);
    commands.put("watch", WatchCommand::new);
    commands.put("get", GetCommand::new);
    commands.put("export", ExportCommand::new);
    commands.put("delete", DeleteCommand::new);
    commands.put("commits", CommitsCommand::new);
    commands.put("revert", RevertCommand::new);
    commands.put("latest", LatestCommand::new);
    commands.put("stats", StatsCommand::new);
    commands.put("indices", IndicesCommand::new);
    commands.put("report", ReportCommand::new);
    commands.put("workbook", WorkbookCommand::new);
    commands.put("stations", StationsCommand::new);
    commands.put("overview", OverviewCommand::new);
    commands.put("sensors", SensorsCommand::new);
    commands.put("console", ConsoleCommand::new);
    commands.put("alerts", AlertsCommand::new);
    commands.put("deliver", DeliverCommand::new);
    commands.put("station", StationCommand::new);
    commands.put("flag", FlagCommand::new);
    commands.put("adjust", AdjustCommand::new);
    commands.put("estimate", EstimateCommand::new);
    commands.put("shift", ShiftCommand::new);
    commands.put("approve", ApproveCommand::new);
    commands.put("aside", AsideCommand::new);
    commands.put("check", CheckCommand::new);
    commands.put("days", DaysCommand::new);
    commands.put("formats", FormatsCommand::new);
    commands.put("objects", ObjectsCommand::new);
    commands.put("status", StatusCommand::new);
    commands.put("leader", LeaderCommand::new);
    commands.put("node", NodeCommand::new);
    commands.put("cluster", ClusterCommand::new);
    commands.put("network", NetworkCommand::new);
    commands.put("peer", PeerCommand::new);
    commands.put("token", TokenCommand::new);
    commands.put("access", AccessCommand::new);
    commands.put("demo", console -> new DemoCommand(console, Cli::run));
    commands.put("generate", GenerateCommand::new);
    commands.put("bench", BenchCommand::new);
    commands.put("compact", CompactCommand::new);
    commands.put("scrub", ScrubCommand::new);
    commands.put("repair", RepairCommand::new);
    commands.put("backup", BackupCommand::new);
    commands.put("restore", RestoreCommand::new);
    commands.put("recover", RecoverCommand::new);
    commands.put("cert", CertCommand::new);
    commands.put("help", HelpCommand::new);
    return commands;
  }

  /** Runs one command line; returns the exit code or {@link ExitCode#STILL_RUNNING}. */
  public static int run(String[] args, Console console) {
    List<String> ordered = Arguments.commandFirst(args);
    if (!ordered.get(0).equals("serve")) {
      QuietLogging.install();
      NativeLibraries.fallBackTo(
          Path.of(System.getProperty("user.home"), ".cache", "mesohub", NativeLibraries.FOLDER));
    }
    if (SHORT_READS.contains(ordered.get(0))) {
      ClientPreload.start();
    }
    return commandLine(ordered.get(0), console).execute(ordered.toArray(String[]::new));
  }

  /** The parser of one command, or of all if {@code command} names none. */
  static CommandLine commandLine(String command, Console console) {
    CommandLine root = new CommandLine(new Root());
    String version = Cli.class.getPackage().getImplementationVersion();
    COMMANDS.forEach((name, make) -> {
      if (name.equals(command) || !COMMANDS.containsKey(command)) {
        Object made = make.apply(console.escaping());
        CommandSpec spec = CommandSpec.forAnnotatedObject(made);
        if (made instanceof RefusesOptions restricted) {
          restricted.refuseIn(spec);
        }

        root.addSubcommand(name, new CommandLine(spec.mixinStandardHelpOptions(true)));
      }
    });
    setVersion(root, "mesohub " + (version == null ? "(built from source)" : version));
    root.setOut(new PrintWriter(console.out(), true, java.nio.charset.StandardCharsets.UTF_8));
    root.setErr(new PrintWriter(console.err(), true));
    root.setHelpSectionKeys(List.of("page")).setHelpSectionMap(Map.of("page", Help::page));
    root.setUsageHelpAutoWidth(true);
    root.setCaseInsensitiveEnumValuesAllowed(true);
    root.setParameterExceptionHandler((e, args) -> wrongUsage(e, console));
    root.setExecutionExceptionHandler((e, line, parsed) -> failed(e, console));
    return root;
  }

  private static void setVersion(CommandLine command, String version) {
    command.getCommandSpec().version(version);
    command.getSubcommands().values().forEach(below -> setVersion(below, version));
  }

  private static int wrongUsage(ParameterException e, Console console) {
    console.message(
        e instanceof CommandLine.UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()
            ? UnknownWords.explain(
                e.getCommandLine().getCommandSpec(), unmatched.getUnmatched().get(0))
            : text(e));
    console.message("see: " + e.getCommandLine().getCommandSpec().qualifiedName() + " --help");
    return ExitCode.USAGE;
  }

  /** Exit code and message of whatever a command threw. */
  static int failed(Throwable e, Console console) {
    if (e instanceof Console.BrokenPipe) {
      return ExitCode.OK;
    }
    if (e instanceof CliException known) {
      console.message(text(known));
      return known.exitCode();
    }
    if (e instanceof UsageException) {
      console.message(text(e));
      return ExitCode.USAGE;
    }
    if (e instanceof CallException call) {
      console.message(text(call));
      return call.exitCodeOfRead();
    }
    if (e instanceof IOException || e instanceof UncheckedIOException) {
      console.message("a file cannot be read or written: " + e);
      return ExitCode.PARTIAL;
    }
    if (e instanceof InvalidPathException named) {
      console.message(
          "'%s' is not a valid file name (%s); for non-ASCII names set LC_ALL=C.UTF-8"
              .formatted(named.getInput(), named.getReason()));
      return ExitCode.USAGE;
    }
    var trace = new StringWriter();
    e.printStackTrace(new PrintWriter(trace));
    console.message("this is a bug, please report it: " + trace);
    return ExitCode.REFUSED;
  }

  private static String text(Throwable e) {
    return String.valueOf(e.getMessage());
  }

  /** The command above all commands. */
  @Command(
      name = "mesohub",
      description = "Stores and serves surface weather observations. The default command is serve.",
      mixinStandardHelpOptions = true,
      synopsisSubcommandLabel = "COMMAND")
  static final class Root implements Runnable {
    @Override
    public void run() {
      throw CliException.usage("no command given; see: mesohub --help");
    }
  }
}
