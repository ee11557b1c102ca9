package org.mesohub.cli.write;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.object.ObjectPuts;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.IdempotencyOptions;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.proto.v1.CopyHolder;
import org.mesohub.proto.v1.DeleteObjectRequest;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.DeleteResponse;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code delete} command: reports how many rows match, then deletes them. */
@Command(
    name = "delete",
    description =
        "Delete rows by station, network and time. Earlier commits stay readable with get --as-of.")
public final class DeleteCommand implements Callable<Integer> {
  private final Console console;

  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin SelectionOptions keys = new SelectionOptions();
  @Mixin IdempotencyOptions tokens = new IdempotencyOptions();

  @Option(
      names = {"--yes", "-y"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  @Option(names = "--dry-run", description = "Only count the matching rows.")
  boolean dryRun;

  @Option(
      names = "--retries",
      paramLabel = "N",
      description = "Number of retries when the node is unreachable or overloaded (default: 6).")
  int retries = 6;

  @Option(
      names = "--object",
      paramLabel = "ID",
      description = "Permanently delete an object instead of rows.")
  @Nullable String object;

  public DeleteCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    String id = object;
    if (id != null) {
      return deleteObject(id);
    }
    if (keys.isEmpty()) {
      throw CliException.usage(
          "specify what to delete with --station, --network, --from or --to; to delete all rows,"
              + " use --from 1800-01-01");
    }
    boolean canAsk = console.inTerminal() && console.errTerminal();
    if (!yes && !dryRun && !canAsk) {
      throw CliException.usage(
          "no terminal for confirmation: pass --yes, or --dry-run to count the rows");
    }
    DeleteRequest.Builder request =
        DeleteRequest.newBuilder().setSelection(keys.selection(SelectionOptions.nowMicros()));
    try (NodeClient client = connection.connect(console)) {
      DeleteResponse preview = send(client, request.setDryRun(true).build());
      long rows = preview.getDeleted();
      if (rows > 0) {
        preview.getCopiesList().forEach(copy -> console.message(describe(copy)));
      }
      if (dryRun || rows == 0) {
        console.line(Numbers.grouped(rows) + " rows match");
        return ExitCode.OK;
      }
      if (!yes && !ConfirmationPrompt.ask(console, "delete " + Numbers.grouped(rows) + " rows?")) {
        console.message("nothing deleted");
        return ExitCode.OK;
      }
      return delete(client, request.setDryRun(false).setToken(tokens.token()).build());
    }
  }

  static String describe(CopyHolder copy) {
    String effect =
        switch (copy.getEffect()) {
          case DELETES -> "deletes its copies with the next push or pull";
          case KEEPS ->
              "keeps its copies, which merged results hide; to remove them, delete there too, or"
                  + " add this cluster to its federation.acceptDeletionsFrom";
          case HAS_ORIGINALS ->
              "keeps the rows that were copied from it, and queries still return them; delete there too";
          case UNKNOWN, UNRECOGNIZED ->
              "did not respond; it keeps its copies unless its federation.acceptDeletionsFrom"
                  + " names this cluster";
        };
    return "cluster " + copy.getCluster() + " " + effect;
  }

  private int deleteObject(String id) {
    try (NodeClient client = connection.connect(console)) {
      ObjectInfo there = ObjectPuts.stat(client, id);
      if (dryRun) {
        console.line(Numbers.bytes(there.getSize()) + "  " + id);
        return ExitCode.OK;
      }
      var request = DeleteObjectRequest.newBuilder().setId(id).build();
      client.change(ObjectServiceGrpcClient.Delete, request);
      console.report(Numbers.bytes(there.getSize()) + " deleted  " + id);
      return ExitCode.OK;
    }
  }

  private Integer delete(NodeClient client, DeleteRequest request) {
    try {
      DeleteResponse done =
          new Retries(retries, client::moveOn, console::message, Retries::sleep)
              .run(() -> send(client, request));
      console.report(
          Numbers.grouped(done.getDeleted()) + " rows deleted, commit " + done.getCommit());
      return ExitCode.OK;
    } catch (CallException e) {
      throw new CliException(
          e.kind().exitCode(), e.getMessage() + IdempotencyOptions.hint(e, request.getToken()));
    }
  }

  private static DeleteResponse send(NodeClient client, DeleteRequest request) {
    return client.call(ObservationServiceGrpcClient.Delete, request);
  }
}
