package org.mesohub.node.backup.folder;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.UsageException;

/** The generations of a backup folder, as read at one moment. A damaged label hides no other. */
public final class Generations {
  private static final long UNNUMBERED = 0;

  private final Path folder;
  private final List<Entry> entries;

  /**
   * A generation's place in the folder.
   *
   * @param file its label, which is next to its catalogue and list
   * @param content null if the label cannot be read
   * @param fault why it cannot be read
   */
  public record Entry(long number, Path file, @Nullable Generation content, String fault) {
    /** Throws {@link UsageException} if the label cannot be read. */
    public Generation generation() {
      if (content == null) {
        throw new UsageException(fault);
      }
      return content.withNumber(number);
    }

    public BackupLabel label() {
      return generation().label();
    }

    public Path catalogue() {
      return file.resolveSibling(BackupFolder.CATALOGUE + label().catalogue());
    }

    public Path list() {
      return file.resolveSibling(BackupFolder.LIST + label().list());
    }

    public boolean isNewest() {
      return file.endsWith(BackupFolder.LABEL);
    }
  }

  private Generations(Path folder, List<Entry> entries) {
    this.folder = folder;
    this.entries = entries;
  }

  public static Generations read(Path folder) throws IOException {
    // The newest first: a concurrent backup archives it before replacing it.
    Entry newest = entry(UNNUMBERED, folder.resolve(BackupFolder.LABEL));
    NavigableMap<Long, Entry> all = archived(folder.resolve(BackupFolder.GENERATIONS));
    if (!all.isEmpty() || !Files.notExists(newest.file())) {
      long number = numberOfNewest(newest.content(), all);
      all.put(number, new Entry(number, newest.file(), newest.content(), newest.fault()));
    }
    return new Generations(folder, List.copyOf(all.values()));
  }

  /** As {@link #read}, but throws {@link UsageException} if there are none. */
  public static Generations readExisting(Path folder) throws IOException {
    Generations found = read(folder);
    if (found.entries.isEmpty()) {
      throw new UsageException(
          "%s holds no complete backup: it has no file %s, which is written last"
              .formatted(folder, BackupFolder.LABEL));
    }
    return found;
  }

  /** After an interrupted backup the newest may be in the archive too; it counts once. */
  private static long numberOfNewest(
      @Nullable Generation newest, NavigableMap<Long, Entry> archived) {
    long stated = newest == null ? UNNUMBERED : newest.number();
    if (archived.isEmpty()) {
      return Math.max(stated, 1);
    }
    Entry last = archived.lastEntry().getValue();
    boolean same = newest != null && last.content() != null && last.label().equals(newest.label());
    return Math.max(stated, same ? last.number() : last.number() + 1);
  }

  private static NavigableMap<Long, Entry> archived(Path archive) throws IOException {
    NavigableMap<Long, Entry> found = new TreeMap<>();
    if (Files.isDirectory(archive)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(archive)) {
        for (Path file : files) {
          String name = file.getFileName().toString();
          if (name.matches(BackupFolder.ARCHIVED_LABEL + "[1-9][0-9]{0,17}")) {
            long number = Long.parseLong(name.substring(BackupFolder.ARCHIVED_LABEL.length()));
            found.put(number, entry(number, file));
          }
        }
      }
    }
    return found;
  }

  private static Entry entry(long number, Path file) {
    try {
      String text = Files.readString(file);
      Optional<Generation> parsed = Generation.parse(text);
      return new Entry(
          number, file, parsed.isPresent() ? parsed.get() : unnumbered(file, text), "");
    } catch (NoSuchFileException e) {
      return new Entry(number, file, null, file + " is missing");
    } catch (IOException e) {
      return new Entry(number, file, null, file + ": cannot be read: " + e);
    } catch (IllegalArgumentException e) {
      return new Entry(number, file, null, file + ": " + e.getMessage());
    }
  }

  private static Generation unnumbered(Path file, String text) throws IOException {
    Path leftOut = file.resolveSibling(BackupFolder.LEFT_OUT);
    return new Generation(
        UNNUMBERED,
        Files.getLastModifiedTime(file).toInstant(),
        BackupLabel.parse(text),
        Files.exists(leftOut) ? Files.readAllLines(leftOut) : List.of());
  }

  /** Oldest first. */
  public List<Entry> all() {
    return entries;
  }

  public Optional<Entry> newest() {
    return entries.stream().filter(Entry::isNewest).findAny();
  }

  /** Throws {@link UsageException} if there is none with this number. */
  public Entry numbered(long number) {
    return entries.stream()
        .filter(entry -> entry.number() == number)
        .findAny()
        .orElseThrow(() ->
            new UsageException(
                "%s has no generation %d: choose one from 'mesohub restore %s --list'"
                    .formatted(folder, number, folder)));
  }
}
