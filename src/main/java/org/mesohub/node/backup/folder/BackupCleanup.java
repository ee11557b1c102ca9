package org.mesohub.node.backup.folder;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.mesohub.storage.segment.ChunkId;

/**
 * Removes old generations and the files that no remaining one needs. Labels go first, so after a
 * crash every generation that is still listed is whole. The caller holds the folder's write lock.
 */
public record BackupCleanup(Path folder, DurableFiles disk, Consumer<String> report) {
  private static final String HASH = "[0-9a-f]{64}";

  /**
   * @param keep the number of generations to keep, at least 1
   * @param prune whether to remove chunks too
   * @throws BackupCheck.Damaged if it is unknown which chunks a kept generation needs
   */
  public void run(int keep, boolean prune) throws IOException, BackupCheck.Damaged {
    try (RemovalLock lock = RemovalLock.forRemoving(folder)) {
      if (lock == null) {
        report.accept("a restore is reading " + folder + ": removals are left to the next backup");
        return;
      }
      List<Generations.Entry> all = Generations.readExisting(folder).all();
      int expired = Math.max(0, all.size() - keep);
      for (Generations.Entry entry : all.subList(0, expired)) {
        disk.delete(entry.file());
        report.accept("generation " + entry.number() + " removed");
      }
      List<Generations.Entry> kept = all.subList(expired, all.size());
      Path archive = folder.resolve(BackupFolder.GENERATIONS);
      if (Files.isDirectory(archive)) {
        disk.sync(archive);
        removeMetadata(archive, kept);
      }
      removeMetadata(folder, kept);
      if (prune) {
        report.accept(
            String.format(Locale.ROOT, "%,d files of older backups removed", removeChunks(kept)));
      }
    }
  }

  private void removeMetadata(Path directory, List<Generations.Entry> kept) throws IOException {
    Set<Path> needed = new HashSet<>();
    for (Generations.Entry entry : kept) {
      if (entry.content() == null) {
        return;
      }
      needed.add(entry.catalogue());
      needed.add(entry.list());
    }
    remove(
        directory,
        name ->
            (name.startsWith(BackupFolder.CATALOGUE) || name.startsWith(BackupFolder.LIST))
                && !needed.contains(directory.resolve(name)));
  }

  private long removeChunks(List<Generations.Entry> kept) throws IOException, BackupCheck.Damaged {
    Set<ChunkId> needed = new HashSet<>();
    for (Generations.Entry entry : kept) {
      try {
        needed.addAll(BackupCheck.listed(entry).keySet());
      } catch (BackupCheck.Damaged e) {
        throw new BackupCheck.Damaged(
            "the backup is complete, but no chunks were removed, because those of generation %d are unknown: %s; %s"
                .formatted(entry.number(), e.getMessage(), BackupCheck.remedy(entry)));
      }
    }
    long removed = 0;
    for (Path directory : BackupFolder.chunkDirectories(folder)) {
      removed +=
          remove(
              directory,
              name ->
                  name.endsWith(DurableFiles.PART)
                      || (name.matches(HASH) && !needed.contains(ChunkId.ofHex(name))));
    }
    return removed;
  }

  private long remove(Path directory, Predicate<String> which) throws IOException {
    long removed = 0;
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(directory, file -> which.test(file.getFileName().toString()))) {
      for (Path file : files) {
        disk.delete(file);
        removed++;
      }
    }
    return removed;
  }
}
