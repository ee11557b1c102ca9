package org.mesohub.cli.backup;

import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.QuietOption;
import org.mesohub.node.backup.folder.BackupCheck;
import org.mesohub.node.backup.folder.BackupFolder;
import org.mesohub.node.backup.folder.BackupLabel;
import org.mesohub.node.backup.folder.Generations;
import org.mesohub.node.backup.folder.RemovalLock;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.RestoreRequest;
import org.mesohub.proto.v1.RestoreResponse;
import org.mesohub.storage.segment.ChunkId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup into a new cluster. */
@Command(
    name = "restore",
    description =
        "Restore a backup, with its name, tokens, rules and partners, into a new cluster, keeping the rows that feeds have put there. The whole backup is verified first.")
public final class RestoreCommand extends ClientCommand {

  @Parameters(paramLabel = "DIR", description = "Folder written by 'backup'.")
  @Nullable Path folder;

  @Option(
      names = "--generation",
      paramLabel = "N",
      description = "Generation to restore, as numbered by --list (default: the newest).")
  @Nullable Long generation;

  @Mixin GenerationListing listing = new GenerationListing();

  @Option(
      names = "--check",
      description = "Only verify the backup: every generation, or that of --generation.")
  boolean check;

  @Option(
      names = "--merge",
      description =
          "Restore even if the cluster holds other data. Its rows are kept, without their history;"
              + " of two values, the later put prevails.")
  boolean merge;

  @Option(
      names = "--without-access",
      description =
          "Leave out tokens, console keys, publications, shares and links, as for a trial copy.")
  boolean withoutAccess;

  @Mixin QuietOption quiet = new QuietOption();

  public RestoreCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    Path source = Objects.requireNonNull(folder);
    if (merge && (check || listing.isRequested())) {
      throw CliException.usage("--merge cannot be combined with --check or --list");
    }
    if (listing.isRequested()) {
      if (check || generation != null) {
        throw CliException.usage("--list cannot be combined with --check or --generation");
      }
      return listing.print(console, source);
    }
    try (RemovalLock unused = RemovalLock.forReading(source)) {
      return run(source, Generations.readExisting(source));
    } catch (IOException | UncheckedIOException e) {
      throw CliException.usage(source + ": cannot be read: " + e);
    }
  }

  private List<Generations.Entry> chosen(Generations generations) {
    if (generation != null) {
      return List.of(generations.numbered(generation));
    }
    return check ? generations.all() : List.of(generations.newest().orElseThrow());
  }

  private int run(Path source, Generations generations) throws IOException {
    boolean several = generations.all().size() > 1;
    var verifier = new BackupCheck(source, Set.of());
    int exitCode = ExitCode.OK;
    for (Generations.Entry entry : chosen(generations)) {
      String name = (several ? "generation " + entry.number() + " of " : "") + source;
      if (entry.content() == null && !several) {
        throw CliException.usage(entry.fault());
      }
      try {
        Set<ChunkId> chunks = verify(verifier, entry);
        List<String> leftOut = entry.generation().leftOut();
        if (!leftOut.isEmpty()) {
          console.message(name + " omits lost chunks:\n" + String.join("\n", leftOut));
        }
        if (check) {
          BackupLabel label = entry.label();
          console.line(
              "%s is intact: commit %s of cluster %s, %s chunks"
                  .formatted(
                      name, label.commit(), label.cluster(), Numbers.grouped(label.chunks())));
        } else {
          send(source, entry, chunks);
        }
      } catch (BackupCheck.Damaged e) {
        console.message(
            "%s: this backup is incomplete or damaged, nothing was sent: %s; %s%s"
                .formatted(
                    name,
                    e.getMessage(),
                    BackupCheck.remedy(entry),
                    several && !check ? "; --generation restores another one" : ""));
        exitCode = ExitCode.USAGE;
      }
    }
    return exitCode;
  }

  private Set<ChunkId> verify(BackupCheck verifier, Generations.Entry entry)
      throws BackupCheck.Damaged {
    var checked = new AtomicLong();
    try (var meter =
        ProgressMeter.ofBytes(
            console, !quiet.quiet, checked, entry.content() == null ? 0 : entry.label().bytes())) {
      return verifier.verify(entry, checked::addAndGet);
    }
  }

  private void send(Path source, Generations.Entry entry, Set<ChunkId> chunks) throws IOException {
    BackupLabel label = entry.label();
    var first =
        RestoreRequest.newBuilder()
            .setHeader(label.header())
            .setMerge(merge)
            .setWithoutAccess(withoutAccess);
    var sent = new AtomicLong();
    try (NodeClient client = connection.connect(console);
        var restore = new RestoreStream(client, first, sent::addAndGet);
        var meter = ProgressMeter.ofBytes(console, !quiet.quiet, sent, label.bytes())) {
      byte[] catalogue = Files.readAllBytes(entry.catalogue());
      restore.catalogue(UnsafeByteOperations.unsafeWrap(catalogue));
      for (ChunkId id : chunks) {
        restore.chunk(id, Files.readAllBytes(BackupFolder.chunk(source, id)));
      }
      RestoreResponse restored = finish(restore);
      meter.aside(() -> console.line(text(label.commit(), restored, client.node().toString())));
      if (merge) {
        meter.aside(() -> warnOfOverlaps(client));
      }
    }
  }

  /** A failure is only reported, because the restore is committed. */
  private void warnOfOverlaps(NodeClient client) {
    try {
      var request = ListEditsRequest.newBuilder().addKinds("adjust").build();
      StationCalls.overlaps(StationCalls.list(client, request)).forEach(console::message);
    } catch (CallException | CliException e) {
      console.message("the merged adjustments cannot be checked for overlaps: " + e.getMessage());
    }
  }

  /** The end of a restore; after it was sent nobody knows what became of a call that breaks. */
  static RestoreResponse finish(RestoreStream restore) {
    try {
      return restore.finish();
    } catch (CallException e) {
      throw e.kind() == CallException.Kind.INDETERMINATE
          ? new CliException(
              ExitCode.INDETERMINATE,
              e.getMessage()
                  + "; the restore may have succeeded: run it again, which a restored cluster refuses")
          : e;
    }
  }

  static String text(long backupCommit, RestoreResponse restored, String node) {
    return "commit "
        + backupCommit
        + " restored: "
        + Numbers.grouped(restored.getRows())
        + " rows on "
        + Numbers.grouped(restored.getDays())
        + " days, "
        + Numbers.chunks(restored.getChunks(), restored.getBytes())
        + "  "
        + node
        + "\ncommit numbers continue from "
        + restored.getCommit()
        + restored.getSettingsList().stream()
            .map(line -> "\n" + line)
            .collect(Collectors.joining());
  }
}
