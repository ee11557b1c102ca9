package org.mesohub.cli.backup;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.DamageText;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.node.backup.folder.BackupFolder;
import org.mesohub.proto.v1.BackupChunk;
import org.mesohub.proto.v1.BackupServiceGrpcClient;
import org.mesohub.proto.v1.DamageReport;
import org.mesohub.proto.v1.DropReport;
import org.mesohub.proto.v1.RepairCheck;
import org.mesohub.proto.v1.RepairDrop;
import org.mesohub.proto.v1.RepairRequest;
import org.mesohub.proto.v1.RepairResponse;
import org.mesohub.proto.v1.RestoreChunks;
import org.mesohub.storage.segment.ChunkId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Finds lost chunks, refills them from a backup, and drops those that cannot be refilled. */
@Command(
    name = "repair",
    description = {
      "Repair lost chunks while the node runs: refill them from a backup, or drop them.",
      "Without options it reads every chunk and reports. Exits with 1 while damage is left."
    })
public final class RepairCommand extends ClientCommand {
  /** The node is silent while it reads every chunk, which takes hours on a full disk. */
  static final Duration PATIENCE = Duration.ofHours(24);

  /** Limits of one request; one chunk has at most 2 MiB. */
  private static final int REFILL_CHUNKS_MAX = 64;

  private static final int REFILL_BYTES_MAX = 3 << 20;

  @Option(
      names = "--from",
      paramLabel = "BACKUP_DIR",
      description = "Refill lost chunks from this backup folder.")
  @Nullable Path from;

  @Option(
      names = "--drop-damaged",
      description =
          "Drop the rows and objects of lost chunks (after --from, those still lost), so that"
              + " their source files can be put again.")
  boolean dropDamaged;

  @Option(
      names = "--dry-run",
      description = "Only report what would be refilled and what would be lost.")
  boolean dryRun;

  @Option(
      names = {"--yes", "-y"},
      description = "Do not prompt before dropping.")
  boolean yes;

  public RepairCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    Path backup = from;
    if (backup != null && !Files.isDirectory(backup.resolve(BackupFolder.CHUNKS))) {
      throw CliException.usage(
          "--from "
              + backup
              + ": not a backup folder; specify one that 'mesohub backup' has written");
    }
    if (dropDamaged && !yes && !dryRun && !(console.inTerminal() && console.errTerminal())) {
      throw CliException.usage(
          "no terminal for confirmation: pass --yes, or --dry-run to see what would be lost");
    }
    try (NodeClient client = connection.connect(console)) {
      RepairResponse found = check(client, true);
      console.report("damage: " + DamageText.summary(found.getDamage()));
      if (found.getLostIdsCount() == 0) {
        return verdict(found.getDamage());
      }
      console.report(DamageText.details(found.getDamage()).stripTrailing());
      if (dryRun) {
        preview(client, found.getLostIdsList());
        return ExitCode.PARTIAL;
      }
      if (backup != null) {
        found = refill(client, backup, found);
      }
      if (dropDamaged) {
        found = drop(client, found);
      }
      if (backup != null || dropDamaged) {
        console.report("damage now: " + DamageText.full(found.getDamage()));
      }
      return verdict(found.getDamage());
    }
  }

  private int verdict(DamageReport damage) {
    if (DamageText.lost(damage) > 0) {
      console.message(
          from == null || dropDamaged
              ? "chunks are lost: " + DamageText.REMEDY
              : from
                  + " lacks the chunks that are still lost: they were written or compacted after that backup. Try a newer backup, or run 'mesohub repair --drop-damaged' and put the source files again");
      return ExitCode.PARTIAL;
    }
    if (damage.getUnreachableChunks() > 0) {
      console.message(
          "some chunks could not be checked: start the members or the database that do not"
              + " respond, then run this again");
      return ExitCode.UNAVAILABLE;
    }
    return ExitCode.OK;
  }

  private void preview(NodeClient client, List<ByteString> lost) {
    Path backup = from;
    List<ByteString> left = lost;
    if (backup != null) {
      left = lost.stream().filter(id -> read(backup, id) == null).toList();
      console.report(
          "%s of %s lost chunks would be refilled from %s"
              .formatted(
                  Numbers.grouped(lost.size() - left.size()),
                  Numbers.grouped(lost.size()),
                  backup));
    }
    if (!left.isEmpty()) {
      reportLoss(client, left);
    }
    console.report("dry run: nothing was changed");
  }

  private void reportLoss(NodeClient client, List<ByteString> ids) {
    console.report(
        "--drop-damaged would drop, also in earlier commits:\n"
            + DamageText.dropped(drop(client, ids, true)).stripTrailing());
  }

  /** A refilled manifest may name more lost chunks, so this goes on until a round refills none. */
  private RepairResponse refill(NodeClient client, Path backup, RepairResponse found) {
    Set<ByteString> tried = new HashSet<>();
    RepairResponse now = found;
    long refilled = 0;
    while (true) {
      long sent = send(client, backup, now.getLostIdsList().stream().filter(tried::add).toList());
      if (sent == 0) {
        break;
      }
      refilled += sent;
      now = check(client, false);
      if (tried.containsAll(now.getLostIdsList())) {
        now = check(client, true);
      }
    }
    console.report(Numbers.grouped(refilled) + " chunks refilled from " + backup);
    return now;
  }

  private long send(NodeClient client, Path backup, List<ByteString> ids) {
    var batch = RestoreChunks.newBuilder();
    int bytes = 0;
    long sent = 0;
    for (ByteString id : ids) {
      ByteString data = read(backup, id);
      if (data == null) {
        continue;
      }
      if (batch.getChunksCount() == REFILL_CHUNKS_MAX || bytes + data.size() > REFILL_BYTES_MAX) {
        step(client, RepairRequest.newBuilder().setRefill(batch));
        batch.clear();
        bytes = 0;
      }
      batch.addChunks(BackupChunk.newBuilder().setId(id).setData(data));
      bytes += data.size();
      sent++;
    }
    if (batch.getChunksCount() > 0) {
      step(client, RepairRequest.newBuilder().setRefill(batch));
    }
    return sent;
  }

  /** Null when the backup has no intact copy. */
  private @Nullable ByteString read(Path backup, ByteString hash) {
    ChunkId id = ChunkId.ofHash(hash.toByteArray());
    Path file = BackupFolder.chunk(backup, id);
    try {
      byte[] bytes = Files.readAllBytes(file);
      if (ChunkId.of(bytes).equals(id)) {
        return ByteString.copyFrom(bytes);
      }
      console.message(file + " is damaged too, and is not used");
      return null;
    } catch (NoSuchFileException e) {
      return null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RepairResponse drop(NodeClient client, RepairResponse found) {
    Set<ByteString> tried = new HashSet<>();
    RepairResponse now = found;
    while (tried.addAll(now.getLostIdsList())) {
      if (!yes) {
        reportLoss(client, now.getLostIdsList());
        if (!ConfirmationPrompt.ask(console, "drop this permanently?")) {
          console.message("nothing dropped");
          break;
        }
      }
      console.report(
          "dropped:\n"
              + DamageText.dropped(drop(client, now.getLostIdsList(), false)).stripTrailing());
      now = check(client, false);
    }
    return now;
  }

  private static DropReport drop(NodeClient client, List<ByteString> ids, boolean dryRun) {
    return step(
            client,
            RepairRequest.newBuilder()
                .setDrop(RepairDrop.newBuilder().addAllIds(ids).setDryRun(dryRun)))
        .getDropped();
  }

  private static RepairResponse check(NodeClient client, boolean readAll) {
    return step(
        client, RepairRequest.newBuilder().setCheck(RepairCheck.newBuilder().setReadAll(readAll)));
  }

  private static RepairResponse step(NodeClient client, RepairRequest.Builder request) {
    try {
      return client.await(client.unary(BackupServiceGrpcClient.Repair, request.build()), PATIENCE);
    } catch (CallException e) {
      throw request.hasDrop() && !request.getDrop().getDryRun() ? e.ofChange() : e;
    }
  }
}
