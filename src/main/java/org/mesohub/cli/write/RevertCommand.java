package org.mesohub.cli.write;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.proto.v1.CopyHolder;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.RevertRequest;
import org.mesohub.proto.v1.RevertResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code revert} command: reports what would change, then commits it. */
@Command(
    name = "revert",
    description =
        "Undo a commit, a put or all puts of a source with one new commit: remove the rows that it"
            + " added and restore the values that it changed or deleted. Later changes stay."
            + " Station lists, station edits, flags and adjustments are withdrawn.")
public final class RevertCommand extends ClientCommand {
  /** The node sends nothing while it reads, as at the end of a put. */
  private static final int TIMEOUTS = 60;

  @Option(
      names = "--commit",
      paramLabel = "N",
      description =
          "The commit; see mesohub commits. A list such as 5-7,9 is reverted one by one, newest first.")
  @Nullable String commit;

  @Option(
      names = "--put",
      paramLabel = "ID",
      description = "One put, even if it shares its commit with others.")
  @Nullable String put;

  @Option(names = "--source", paramLabel = "NAME", description = "All puts of this source.")
  @Nullable String source;

  @Option(
      names = "--all-sources",
      description = "With --commit: revert it even if puts of several sources share it.")
  boolean allSources;

  @Option(
      names = {"--yes", "-y"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  @Option(names = "--dry-run", description = "Only count what would change.")
  boolean dryRun;

  @Option(
      names = "--retries",
      paramLabel = "N",
      description = "Number of retries when the node is unreachable or overloaded (default: 6).")
  int retries = 6;

  public RevertCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    RevertRequest request = request();
    CommitRanges commits = commit == null ? new CommitRanges() : CommitRanges.parse(commit);
    boolean several = commits.size() > 1;
    if (several && put != null) {
      throw CliException.usage("--put belongs to one commit; omit --commit");
    }
    if (!yes && !dryRun && !(console.inTerminal() && console.errTerminal())) {
      throw CliException.usage(
          "no terminal for confirmation: pass --yes, or --dry-run to count the rows");
    }
    String question =
        "revert %s commits one by one, newest first?".formatted(Numbers.grouped(commits.size()));
    if (several && !yes && !dryRun && !ConfirmationPrompt.ask(console, question)) {
      console.message("nothing reverted");
      return ExitCode.OK;
    }
    try (NodeClient client = connection.connect(console)) {
      if (commit == null) {
        run(client, request.toBuilder(), yes);
      }
      commits.forEachNewestFirst(
          number -> run(client, request.toBuilder().setCommit(number), yes || several));
      return ExitCode.OK;
    }
  }

  /** Throws if the node would refuse {@link #revertPut}. */
  static void checkPut(Console console, NodeClient client, String id) {
    var command = new RevertCommand(console);
    command.put = id;
    send(client, command.request().toBuilder().setDryRun(true).build());
  }

  /** Acts as {@code revert --put ID --yes}. */
  static void revertPut(Console console, NodeClient client, String id) {
    var command = new RevertCommand(console);
    command.put = id;
    command.run(client, command.request().toBuilder(), true);
  }

  private void run(NodeClient client, RevertRequest.Builder request, boolean confirmed) {
    String target = target(request.getCommit());
    RevertResponse preview = send(client, request.setDryRun(true).build());
    if (preview.getAlreadyReverted()) {
      console.line(target + " is already reverted");
      return;
    }
    warn(preview, target);
    nameLaterPuts(preview, target);

    String plan =
        "reverting "
            + target
            + " would "
            + counts("remove %s rows, restore %s and correct %s", "undo %s", preview);
    if (dryRun) {
      console.line(plan);
    } else if (confirmed || ConfirmationPrompt.ask(console, plan + "; continue?")) {
      request.setDryRun(false).setUpToCommit(source == null ? 0 : preview.getBasis());
      revert(client, request.build(), target);
    } else {
      console.message("nothing reverted");
    }
  }

  /** Without the commit. */
  private RevertRequest request() {
    if ((source == null) == (commit == null && put == null)) {
      throw CliException.usage(
          "specify either --commit or --put, or --source; mesohub commits lists them");
    }
    if ("".equals(put) || "".equals(source)) {
      throw CliException.usage("--put and --source must not be empty");
    }
    return RevertRequest.newBuilder()
        .setAllSources(allSources)
        .setPutId(put == null ? "" : put)
        .setSource(source == null ? "" : source)
        .build();
  }

  private String target(long number) {
    return source != null ? "source " + source : put != null ? "put " + put : "commit " + number;
  }

  private void warn(RevertResponse preview, String target) {
    if (preview.getChangedLater() > 0) {
      console.message(Numbers.grouped(preview.getChangedLater()) + " rows keep later changes");
    }
    if (preview.getEndsCorrection()) {
      console.message(
          "values that were put after this correction get the former meaning too, unless release 0.5.0 has stored them");
    }
    if (preview.getDroppedDays() > 0) {
      console.message(
          "retention, a purge or a repair has dropped %d days of %s; they do not return"
              .formatted(preview.getDroppedDays(), target));
    }
    if (preview.getRemoved() + preview.getCorrected() > 0) {
      preview.getCopiesList().stream()
          .filter(copy -> copy.getEffect() != CopyHolder.Effect.HAS_ORIGINALS)
          .forEach(copy -> console.message(DeleteCommand.describe(copy)));
    }
  }

  private void nameLaterPuts(RevertResponse preview, String target) {
    if (preview.getKept() > 0) {
      console.message(
          Numbers.grouped(preview.getKept())
              + " rows keep values that these later files repeated; if one is wrong too, revert it with --source:"
              + lines(preview.getKeptSourcesList()));
    }
    if (preview.getRemoved() + preview.getCorrected() == 0) {
      return;
    }
    if (preview.getPutAgainCount() > 0) {
      console.message(
          "these later files may have repeated values that are not kept; after the revert, put them again in this order:"
              + lines(preview.getPutAgainList()));
    }
    if (!preview.getLaterPutsKnown()) {
      console.message(
          "not all later puts are recorded; after the revert, put any file that overlaps "
              + target
              + " again");
    }
  }

  private static String lines(List<String> sources) {
    return sources.stream()
        .map(name -> "\n  " + (name.isEmpty() ? "(no source)" : name))
        .collect(Collectors.joining());
  }

  private void revert(NodeClient client, RevertRequest request, String target) {
    RevertResponse done;
    try {
      done =
          new Retries(retries, client::moveOn, console::message, Retries::sleep)
              .run(() -> send(client, request));
    } catch (CallException e) {
      boolean unknown = e.kind() == CallException.Kind.INDETERMINATE;
      throw new CliException(
          e.kind().exitCode(),
          e.getMessage() + (unknown ? "; mesohub commits shows whether it was reverted" : ""));
    }
    console.report(
        done.getAlreadyReverted()
            ? target + " is already reverted"
            : "reverted %s: %s, commit %d"
                .formatted(
                    target,
                    counts("%s rows removed, %s restored, %s corrected", "%s undone", done),
                    done.getCommit()));
  }

  /** A source may have both rows and station lists. */
  private static String counts(String ofRows, String ofEdits, RevertResponse outcome) {
    String rows =
        ofRows.formatted(
            Numbers.grouped(outcome.getRemoved()),
            Numbers.grouped(outcome.getRestored()),
            Numbers.grouped(outcome.getCorrected()));
    if (outcome.getEdits() == 0) {
      return rows;
    }
    String edits =
        ofEdits.formatted(
            Numbers.count(outcome.getEdits(), "edit")
                + " of station records, flags or adjustments");
    boolean hasRows = outcome.getRemoved() + outcome.getRestored() + outcome.getCorrected() > 0;
    return hasRows ? rows + ", and " + edits : edits;
  }

  private static RevertResponse send(NodeClient client, RevertRequest request) {
    return client.await(
        client.unary(ObservationServiceGrpcClient.Revert, request),
        client.silenceMax().multipliedBy(TIMEOUTS));
  }
}
