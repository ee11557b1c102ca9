package org.mesohub.cli.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.ConfigOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.DamageText;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.recovery.FolderAccess;
import org.mesohub.node.recovery.OwnerGuard;
import org.mesohub.node.recovery.offline.Recovery;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a stopped node start again whose log, store file or quorum is lost. */
@Command(
    name = "recover",
    description = {
      "Recover a stopped node whose log, store file or quorum is lost; see docs/operations/recovery.md.",
      "Reports what it found and what would be lost, and keeps every file that it replaces."
          + " Exits with 1 when chunks are still lost afterwards."
    })
public final class RecoverCommand extends ClientCommand {
  @Mixin ConfigOptions config = new ConfigOptions();

  @Option(names = "--dry-run", description = "Only report; change nothing.")
  boolean dryRun;

  @Option(
      names = {"--yes", "-y"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  @Option(
      names = "--log",
      paramLabel = "DIR",
      description =
          "Recover from this 'raft' folder, such as data/set-aside/TIME/raft, instead of the"
              + " node's log and checkpoint.")
  @Nullable Path log;

  @Option(
      names = "--from",
      paramLabel = "BACKUP_DIR",
      description = "On a running node: the same as 'mesohub repair --from'.")
  @Nullable Path from;

  @Option(
      names = "--drop-damaged",
      description = "On a running node: the same as 'mesohub repair --drop-damaged'.")
  boolean dropDamaged;

  @Option(
      names = "--clock",
      description = "This machine's clock is right: date back the commits that lie in the future.")
  boolean clock;

  public RecoverCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() throws IOException {
    if (from != null || dropDamaged) {
      return repair();
    }
    if (connection.node != null) {
      throw CliException.usage(
          "--node requires --from or --drop-damaged; to recover a stopped node, pass its --config");
    }
    NodeConfig settings = config.read();
    Optional<String> denied = FolderAccess.problem(settings.data());
    if (denied.isPresent()) {
      throw new CliException(ExitCode.UNAVAILABLE, "cannot recover: " + denied.get());
    }
    try (var owner = OwnerGuard.of(settings.data(), FolderAccess.entries())) {
      Optional<String> foreign = owner.problem(FolderAccess.entries());
      int exitCode = recover(settings);
      foreign.ifPresent(console::message);
      return exitCode;
    }
  }

  private int recover(NodeConfig settings) throws IOException {
    try (var recovery = new Recovery(settings, log, clock)) {
      Recovery.Report report = recovery.report();
      print(report);
      if (dryRun) {
        console.report("dry run: nothing was changed");
        return ExitCode.OK;
      }
      if (report.actions().isEmpty()) {
        return remaining(report);
      }
      if (!yes && !confirmed()) {
        console.message("nothing was changed");
        return ExitCode.PARTIAL;
      }
      console.report("recovered; the replaced files are in " + recovery.apply());
      console.report("start the node with the same configuration");
      return remaining(report);
    } catch (IllegalStateException | ApiException e) {
      throw new CliException(ExitCode.UNAVAILABLE, "cannot recover: " + e.getMessage());
    }
  }

  private boolean confirmed() {
    if (!console.inTerminal() || !console.errTerminal()) {
      throw CliException.usage("no terminal for confirmation: pass --yes to recover as reported");
    }
    return ConfirmationPrompt.ask(console, "recover as reported?");
  }

  private void print(Recovery.Report report) {
    console.report(report.subject());
    section("problems", report.problems());
    section("found", report.notes());
    section("plan", report.actions());
    if (report.actions().isEmpty()) {
      console.report("nothing to recover offline");
    } else {
      section("lost", report.losses().isEmpty() ? List.of("no commit") : report.losses());
    }
  }

  private void section(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      console.report(title + ":");
      lines.forEach(line -> console.report("  - " + line));
    }
  }

  private int remaining(Recovery.Report report) {
    if (report.lostChunks() == 0) {
      return ExitCode.OK;
    }
    console.message(
        "this node lacks chunks. Start it; if 'mesohub status' reports damage, "
            + DamageText.REMEDY);
    return ExitCode.PARTIAL;
  }

  private int repair() {
    if (log != null || clock) {
      throw CliException.usage(
          (clock ? "--clock" : "--log")
              + " is for a stopped node, --from and --drop-damaged for a running one: do not"
              + " combine them");
    }
    if (config.isGiven() && connection.node == null) {
      HostPort listen = config.read().listen();
      boolean wildcard = listen.host().equals("0.0.0.0") || listen.host().equals("::");
      connection.node =
          new HostPort(wildcard ? "127.0.0.1" : listen.host(), listen.port()).toString();
    }
    var repair = new RepairCommand(console);
    repair.connection = connection;
    repair.from = from;
    repair.dropDamaged = dropDamaged;
    repair.dryRun = dryRun;
    repair.yes = yes;
    return repair.call();
  }
}
