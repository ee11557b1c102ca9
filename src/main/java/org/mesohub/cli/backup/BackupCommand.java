package org.mesohub.cli.backup;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.Units;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.DamageText;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.QuietOption;
import org.mesohub.node.backup.folder.BackupCheck;
import org.mesohub.node.backup.folder.BackupCleanup;
import org.mesohub.node.backup.folder.BackupFolder;
import org.mesohub.node.backup.folder.BackupLabel;
import org.mesohub.node.backup.folder.BackupWriter;
import org.mesohub.node.backup.folder.DurableFiles;
import org.mesohub.node.backup.folder.Generations;
import org.mesohub.node.recovery.BackupLineage;
import org.mesohub.node.recovery.BackupLineage.Relation;
import org.mesohub.node.recovery.OwnerGuard;
import org.mesohub.proto.v1.BackupHeader;
import org.mesohub.proto.v1.RestoreRequest;
import org.mesohub.proto.v1.RestoreResponse;
import org.mesohub.storage.segment.ChunkId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code backup} command: takes an online backup of a whole cluster. */
@Command(
    name = "backup",
    description =
        "Back up a consistent snapshot to a folder or into another, empty cluster, without"
            + " blocking puts.")
public final class BackupCommand extends ClientCommand {
  /** How often a node hears that the client is still there while files are checked. */
  private static final Duration STILL_HERE = Duration.ofMinutes(1);

  private final DurableFiles disk = new DurableFiles();
  private long bytesPerSecond;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description =
          "Backup folder. Backups are incremental: existing chunks are not fetched again.")
  @Nullable Path folder;

  @Option(
      names = "--keep",
      paramLabel = "N",
      description =
          "Keep the newest N backups as generations that share chunks, and remove older ones. Later"
              + " backups without --keep add a generation and remove none.")
  @Nullable Integer keep;

  @Mixin GenerationListing listing = new GenerationListing();

  @Option(
      names = "--to",
      paramLabel = "HOST:PORT",
      description = "Node of an empty cluster to restore into directly, without a folder.")
  @Nullable String to;

  @Option(
      names = "--to-token",
      paramLabel = "TOKEN",
      description =
          "Bearer token for --to (default: MESOHUB_TO_TOKEN, which does not show in process"
              + " lists, else the token for --node).")
  @Nullable String toToken;

  @Option(
      names = "--to-ca",
      paramLabel = "FILE",
      description = "Trusted CA for --to (default: the value of --ca).")
  @Nullable String toAuthority;

  @Option(
      names = "--verify",
      description = "Verify every chunk in the folder and fetch it again if damaged.")
  boolean verify;

  @Option(names = "--prune", description = "Afterwards, remove chunks that no kept backup uses.")
  boolean prune;

  @Option(
      names = "--replace",
      description = "Overwrite a backup of another cluster or of a later commit.")
  boolean replace;

  @Option(
      names = "--skip-damaged",
      description = "Skip and list the rows and objects of lost chunks instead of failing.")
  boolean skipDamaged;

  @Option(
      names = "--with-secrets",
      description =
          "Include the key that partners know, the destinations of alerts and added peers, in a file that only its owner can read.")
  boolean withSecrets;

  @Option(
      names = "--without-access",
      description = "With --to: copy no tokens, console keys, publications, shares or links.")
  boolean withoutAccess;

  @Option(
      names = "--rate",
      paramLabel = "SIZE",
      description = "Maximum bytes per second, such as 20MiB (default: unlimited).")
  @Nullable String rate;

  @Mixin QuietOption quiet = new QuietOption();

  public BackupCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    Path target = folder;
    if (listing.isRequested()) {
      boolean writes =
          verify
              || prune
              || replace
              || skipDamaged
              || withSecrets
              || keep != null
              || rate != null
              || to != null;
      if (target == null || writes) {
        throw CliException.usage("--list takes no backup: specify only a folder and --format");
      }
      return listing.print(console, target);
    }
    if ((target == null) == (to == null)) {
      throw CliException.usage("missing destination: specify a folder or --to HOST:PORT");
    }
    if (target == null && (verify || prune || replace || keep != null)) {
      throw CliException.usage("--keep, --verify, --prune and --replace require a folder");
    }
    if (keep != null && keep < 1) {
      throw CliException.usage("--keep " + keep + ": expected at least 1 generation");
    }
    if (target != null && (toToken != null || toAuthority != null)) {
      throw CliException.usage("--to-token and --to-ca require --to");
    }
    if (target != null && withoutAccess) {
      throw CliException.usage("--without-access requires --to; for a folder, give it to restore");
    }
    bytesPerSecond = rate == null ? Long.MAX_VALUE : bytesPerSecond(rate);
    try (NodeClient client = connection.connect(console)) {
      if (target != null) {
        return save(client, target);
      }
      pipe(client);
      return ExitCode.OK;
    } catch (IOException | UncheckedIOException e) {
      throw new CliException(
          ExitCode.PARTIAL, target + ": cannot be written, this backup is incomplete: " + e);
    }
  }

  private static long bytesPerSecond(String rate) {
    return Units.size(rate)
        .filter(bytes -> bytes >= BackupStream.RATE_MIN)
        .orElseThrow(() ->
            CliException.usage(
                "--rate %s: expected a size of at least %s, such as 20MiB"
                    .formatted(rate, Units.formatSize(BackupStream.RATE_MIN))));
  }

  private int save(NodeClient client, Path target) throws IOException {
    Instant taken = Instant.now();
    try (var unused = OwnerGuard.of(target);
        BackupFolder files = BackupFolder.toWrite(target, disk);
        BackupStream copy = BackupStream.open(client, skipDamaged, withSecrets)) {
      byte[] catalogue = catalogue(copy);
      boolean diverges = !replace && checkBefore(target, copy.header(), catalogue);
      if (keep != null || diverges) {
        files.enableGenerations();
      }
      files.writeCatalogue(catalogue, withSecrets);
      Map<ChunkId, Integer> chunks = copy.chunks();
      Map<ChunkId, Long> sizes = present(copy, target, chunks);
      List<ChunkId> missing = new ArrayList<>(chunks.keySet());
      missing.removeAll(sizes.keySet());
      Map<ChunkId, Long> fetched = fetch(copy, files, missing, chunks);
      copy.end();
      sizes.putAll(fetched);
      BackupLabel label = BackupLabel.of(copy.header(), files.writeList(sizes));
      long number = files.finish(label, taken, leftOut(copy.header()).lines().toList());
      tell(copy.header(), target, fetched);
      if (copy.header().getOmittedSecretsCount() > 0) {
        console.report(
            "without --with-secrets, a restore will lack:\n  "
                + String.join("\n  ", copy.header().getOmittedSecretsList()));
      }
      reportLeftOut(copy.header());
      if (files.hasGenerations()) {
        console.report(
            "generation "
                + number
                + " written"
                + (keep == null ? "; older ones stay until a backup with --keep N" : ""));
      }
      if (diverges) {
        console.message(
            "the previous backup has commits that this cluster lacks; it stays as generation %d until a later --keep removes it"
                .formatted(number - 1));
      } else {
        cleanUp(target);
      }
      return verify ? verifyOlder(target, sizes.keySet()) : ExitCode.OK;
    }
  }

  private void cleanUp(Path target) {
    try {
      new BackupCleanup(target, disk, console::report)
          .run(keep == null ? Integer.MAX_VALUE : keep, prune || keep != null);
    } catch (BackupCheck.Damaged e) {
      throw new CliException(ExitCode.PARTIAL, String.valueOf(e.getMessage()));
    } catch (IOException | UncheckedIOException e) {
      throw new CliException(
          ExitCode.PARTIAL,
          "%s: the backup is complete, but old files cannot be removed: %s; check the folder's permissions"
              .formatted(target, e));
    }
  }

  /** The node serves only the chunks of the current snapshot, so others cannot be fetched again. */
  private int verifyOlder(Path target, Set<ChunkId> verified) throws IOException {
    var check = new BackupCheck(target, verified);
    int exitCode = ExitCode.OK;
    for (Generations.Entry entry : Generations.read(target).all()) {
      try {
        if (!entry.isNewest()) {
          check.verify(entry, bytes -> {});
        }
      } catch (BackupCheck.Damaged e) {
        console.message(
            "the backup is complete, but generation %d is damaged: %s; %s"
                .formatted(entry.number(), e.getMessage(), BackupCheck.remedy(entry)));
        exitCode = ExitCode.PARTIAL;
      }
    }
    return exitCode;
  }

  /**
   * A cluster that has lost its rows, or is another one, must not take their last copy along. One
   * that was restored from the folder may continue it.
   *
   * @return whether the newest backup has commits that the cluster lacks, and must be kept
   */
  private static boolean checkBefore(Path target, BackupHeader next, byte[] catalogue)
      throws IOException {
    Generations generations = Generations.read(target);
    Generations.Entry newest = generations.newest().orElse(null);
    if (newest == null) {
      return false;
    }
    if (newest.content() == null) {
      throw CliException.usage(newest.fault() + "; choose another folder, or pass --replace");
    }
    BackupLabel before = newest.label();
    var lineage = new BackupLineage(catalogue);
    Relation relation = relation(lineage, newest);
    boolean foreign =
        relation != Relation.CONTINUES
            && (!before.cluster().equals(next.getCluster()) || before.commit() > next.getCommit());
    if (foreign
        && generations.all().stream().noneMatch(g -> relation(lineage, g) == Relation.CONTINUES)) {
      throw CliException.usage(
          "%s holds commit %d of cluster %s, and this is commit %d of cluster %s: choose another folder, or pass --replace"
              .formatted(
                  target, before.commit(), before.cluster(), next.getCommit(), next.getCluster()));
    }
    if (next.hasLeftOut()
        && !newest.generation().leftOut().equals(leftOut(next).lines().toList())) {
      throw CliException.usage(
          "%s holds a backup that may contain the lost chunks, and this one would replace it: run 'mesohub repair --from %s' first, choose another folder, or pass --replace"
              .formatted(target, target));
    }
    return foreign || relation == Relation.DIVERGES;
  }

  private static Relation relation(BackupLineage lineage, Generations.Entry backup) {
    try {
      return backup.content() == null
          ? Relation.UNKNOWN
          : lineage.to(Files.readAllBytes(backup.catalogue()), backup.label().commit());
    } catch (IOException e) {
      return Relation.UNKNOWN;
    }
  }

  private static String leftOut(BackupHeader header) {
    return header.hasLeftOut() ? DamageText.dropped(header.getLeftOut()) : "";
  }

  private void reportLeftOut(BackupHeader header) {
    if (header.hasLeftOut()) {
      console.report("skipped because chunks are lost:\n" + leftOut(header).stripTrailing());
    }
  }

  private static byte[] catalogue(BackupStream copy) {
    var bytes = new ByteArrayOutputStream();
    copy.catalogue(piece -> bytes.writeBytes(piece.toByteArray()));
    byte[] catalogue = bytes.toByteArray();
    if (!ByteString.copyFrom(ChunkId.of(catalogue).hash()).equals(copy.header().getCatalogueId())) {
      throw CliException.refused("the received catalogue does not match its hash; try again");
    }
    return catalogue;
  }

  /** Sizes of the chunks that are in the folder, intact as far as they were looked at. */
  private Map<ChunkId, Long> present(BackupStream copy, Path target, Map<ChunkId, Integer> chunks)
      throws IOException {
    Map<ChunkId, Long> present = new HashMap<>();
    var looked = new AtomicLong();
    long told = System.nanoTime();
    try (var meter =
        new ProgressMeter(
            console,
            verify && !quiet.quiet,
            seconds ->
                Numbers.grouped(looked.get())
                    + "/"
                    + Numbers.grouped(chunks.size())
                    + " checked")) {
      for (Map.Entry<ChunkId, Integer> chunk : chunks.entrySet()) {
        Path file = BackupFolder.chunk(target, chunk.getKey());
        long size = size(file);
        if (size >= 0) {
          if (isIntact(file, size, chunk)) {
            present.put(chunk.getKey(), size);
          } else {
            meter.aside(() -> console.message(file + " is damaged; fetching it again"));
          }
        }
        looked.incrementAndGet();
        if (System.nanoTime() - told > STILL_HERE.toNanos()) {
          copy.stillHere();
          told = System.nanoTime();
        }
      }
    }
    return present;
  }

  /** Chunks of a size that the node does not know are few and small. */
  private boolean isIntact(Path file, long size, Map.Entry<ChunkId, Integer> chunk)
      throws IOException {
    int expected = chunk.getValue();
    return (expected == 0 || size == expected)
        && ((expected > 0 && !verify)
            || ChunkId.of(Files.readAllBytes(file)).equals(chunk.getKey()));
  }

  /** -1 for a file that is not there. */
  private static long size(Path file) throws IOException {
    try {
      return Files.size(file);
    } catch (NoSuchFileException e) {
      return -1;
    }
  }

  private Map<ChunkId, Long> fetch(
      BackupStream copy, BackupFolder files, List<ChunkId> missing, Map<ChunkId, Integer> chunks) {
    long total = missing.stream().mapToLong(id -> chunks.getOrDefault(id, 0)).sum();
    var done = new AtomicLong();
    try (var writer = new BackupWriter(files, done::addAndGet);
        var meter = ProgressMeter.ofBytes(console, !quiet.quiet, done, total)) {
      copy.fetch(missing.iterator(), bytesPerSecond, writer::write);
      return writer.finish();
    }
  }

  private void tell(BackupHeader header, Path target, Map<ChunkId, Long> fetched) {
    console.report(
        "commit "
            + header.getCommit()
            + " of cluster "
            + header.getCluster()
            + ": "
            + Numbers.chunks(header.getChunks(), header.getBytes())
            + ", of these "
            + Numbers.chunks(
                fetched.size(), fetched.values().stream().mapToLong(Long::longValue).sum())
            + " fetched  "
            + target);
  }

  private void pipe(NodeClient from) {
    var there = new ConnectionOptions();
    there.node = to;
    String told =
        toToken == null ? ConnectionOptions.variable(console, "MESOHUB_TO_TOKEN") : toToken;
    there.token = told == null ? connection.token : told;
    there.authority = toAuthority == null ? connection.authority : toAuthority;
    there.timeout = connection.timeout;
    var done = new AtomicLong();
    try (NodeClient into = there.connect(console);
        BackupStream copy = BackupStream.open(from, skipDamaged, withSecrets);
        var restore =
            new RestoreStream(
                into,
                RestoreRequest.newBuilder()
                    .setHeader(copy.header().toBuilder().clearLeftOut())
                    .setWithoutAccess(withoutAccess),
                done::addAndGet);
        var meter = ProgressMeter.ofBytes(console, !quiet.quiet, done, copy.header().getBytes())) {
      copy.catalogue(restore::catalogue);
      copy.fetch(copy.chunks().keySet().iterator(), bytesPerSecond, restore::chunk);
      copy.end();
      RestoreResponse restored = RestoreCommand.finish(restore);
      meter.aside(() ->
          console.report(
              RestoreCommand.text(copy.header().getCommit(), restored, String.valueOf(to))));
      meter.aside(() -> reportLeftOut(copy.header()));
    }
  }
}
