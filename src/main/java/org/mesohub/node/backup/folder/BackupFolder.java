package org.mesohub.node.backup.folder;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.UsageException;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.support.disk.Platform;

/**
 * A backup in a folder:
 *
 * <pre>
 *   BACKUP              what it is of, and the names of the next two; written last
 *   LEFT-OUT            only after --skip-damaged: what the backup lacks
 *   catalogue-SHA256    the catalogue
 *   list-SHA256         every chunk that it names: id, space, bytes; in order of id
 *   chunks/ab/abcd…     chunks by their SHA-256, of this backup and perhaps of older ones
 *   generations/        only after --keep: BACKUP-N, catalogue and list of each older backup
 * </pre>
 *
 * <p>Every file is written aside, synced, and then given its name. A backup that was cut off leaves
 * the one before it as it was. Chunks may be written by several threads at once.
 */
public final class BackupFolder implements AutoCloseable {
  static final String LABEL = "BACKUP";
  static final String LEFT_OUT = "LEFT-OUT";
  static final String GENERATIONS = "generations";
  static final String ARCHIVED_LABEL = LABEL + "-";
  static final String CATALOGUE = "catalogue-";
  static final String LIST = "list-";
  public static final String CHUNKS = "chunks";
  private static final String LOCK = ".lock";

  private final Path folder;
  private final DurableFiles disk;
  private final FileChannel lock;

  private BackupFolder(Path folder, DurableFiles disk, FileChannel lock) {
    this.folder = folder;
    this.disk = disk;
    this.lock = lock;
  }

  /**
   * A folder to be written to by this process alone; made when absent.
   *
   * @throws UsageException when another process writes to it
   */
  public static BackupFolder toWrite(Path folder, DurableFiles disk) throws IOException {
    Files.createDirectories(folder.resolve(CHUNKS));
    FileChannel lock = tryLock(folder.resolve(LOCK));
    if (lock == null) {
      throw new UsageException("another backup is writing to " + folder);
    }
    return new BackupFolder(folder, disk, lock);
  }

  /** A channel that locks the file exclusively until it is closed; null if the lock is taken. */
  static @Nullable FileChannel tryLock(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean locked = false;
    try {
      locked = channel.tryLock() != null;
      return locked ? channel : null;
    } catch (OverlappingFileLockException e) {
      return null;
    } finally {
      if (!locked) {
        channel.close();
      }
    }
  }

  static List<Path> chunkDirectories(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve(CHUNKS))) {
      return all.filter(Files::isDirectory).toList();
    }
  }

  public static Path chunk(Path folder, ChunkId id) {
    String hex = id.hex();
    return folder.resolve(CHUNKS).resolve(hex.substring(0, 2)).resolve(hex);
  }

  /** Bytes by chunk, as a list says. */
  static Map<ChunkId, Long> parseList(String text) {
    Map<ChunkId, Long> sizes = new LinkedHashMap<>();
    text.lines()
        .forEach(line -> {
          int space = line.indexOf(' ');
          sizes.put(
              ChunkId.ofHex(line.substring(0, space)), Long.parseLong(line.substring(space + 1)));
        });
    return sizes;
  }

  /** Writes the catalogue; durable with {@link #finish}. */
  public void writeCatalogue(byte[] catalogue, boolean hasSecrets) throws IOException {
    write(folder.resolve(CATALOGUE + ChunkId.of(catalogue)), catalogue, hasSecrets);
  }

  private void write(Path file, byte[] bytes, boolean isPrivate) throws IOException {
    if (isPrivate) {
      disk.writePrivate(file, bytes);
    } else {
      disk.write(file, bytes);
    }
  }

  /** Writes a chunk, in place of one that is damaged; durable with {@link #finish}. */
  void writeChunk(ChunkId id, byte[] bytes) throws IOException {
    Path file = chunk(folder, id);
    Files.createDirectories(file.getParent());
    disk.write(file, bytes);
  }

  /** Writes the list of chunks; gives its SHA-256. */
  public ChunkId writeList(Map<ChunkId, Long> sizes) throws IOException {
    var text = new StringBuilder();
    new TreeMap<>(sizes)
        .forEach((id, bytes) -> text.append(id).append(' ').append(bytes).append('\n'));
    byte[] list = text.toString().getBytes(StandardCharsets.US_ASCII);
    ChunkId id = ChunkId.of(list);
    disk.write(folder.resolve(LIST + id), list);
    return id;
  }

  /** From now on, a backup into this folder keeps the previous one. */
  public void enableGenerations() throws IOException {
    Files.createDirectories(folder.resolve(GENERATIONS));
    if (!Files.exists(RemovalLock.file(folder))) {
      Files.createFile(RemovalLock.file(folder));
    }
  }

  public boolean hasGenerations() {
    return Files.exists(folder.resolve(GENERATIONS));
  }

  /** Makes what was written the newest generation, and returns its number. */
  public long finish(BackupLabel label, Instant taken, List<String> leftOut) throws IOException {
    Generations.Entry previous = Generations.read(folder).newest().orElse(null);
    if (previous != null && previous.content() != null && hasGenerations()) {
      archive(previous);
    }
    for (Path directory : chunkDirectories(folder)) {
      disk.sync(directory);
    }
    disk.sync(folder.resolve(CHUNKS));
    disk.sync(folder);
    var next = new Generation(previous == null ? 1 : previous.number() + 1, taken, label, leftOut);
    writeText(folder.resolve(LABEL), next.text());
    disk.sync(folder);
    if (leftOut.isEmpty()) {
      disk.delete(folder.resolve(LEFT_OUT));
    } else {
      writeText(folder.resolve(LEFT_OUT), String.join("\n", leftOut) + "\n");
    }
    disk.sync(folder);
    return next.number();
  }

  /** Copies, because the originals are the newest generation until its label is replaced. */
  private void archive(Generations.Entry entry) throws IOException {
    Path archive = folder.resolve(GENERATIONS);
    copy(entry.catalogue(), entry.label().catalogue(), archive);
    copy(entry.list(), entry.label().list(), archive);
    disk.sync(archive);
    writeText(archive.resolve(ARCHIVED_LABEL + entry.number()), entry.generation().text());
    disk.sync(archive);
  }

  /** A lost file must not prevent a new backup, nor a damaged one overwrite a shared copy. */
  private void copy(Path file, ChunkId id, Path directory) throws IOException {
    if (Files.notExists(file)) {
      return;
    }
    byte[] bytes = Files.readAllBytes(file);
    Path target = directory.resolve(file.getFileName());
    if (ChunkId.of(bytes).equals(id) || Files.notExists(target)) {
      write(target, bytes, Platform.isPrivate(file));
    }
  }

  private void writeText(Path file, String text) throws IOException {
    disk.write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
