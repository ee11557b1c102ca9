package org.mesohub.input.feed;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.UsageException;
import org.mesohub.support.disk.FolderListing;

/** Expands file arguments, including glob patterns that the shell left unexpanded. */
public final class Globs {
  /** Stands for standard input. */
  public static final String STDIN = "-";

  private Globs() {}

  /**
   * The files, each pattern's in order of names.
   *
   * @throws UsageException when something is no file or matches none
   */
  public static List<String> expand(List<String> arguments) {
    var files = new ArrayList<String>();
    for (String argument : arguments) {
      if (argument.equals(STDIN) || Files.isRegularFile(Path.of(argument))) {
        files.add(argument);
      } else if (Files.isDirectory(Path.of(argument))) {
        throw new UsageException(
            argument
                + " is a folder; specify its files, such as '"
                + Path.of(argument, "*.gz")
                + "'");
      } else if (Files.exists(Path.of(argument))) {
        // A named pipe or device: readable once, but readable.
        files.add(argument);
      } else if (isPattern(argument)) {
        files.addAll(matching(argument));
      } else {
        throw new UsageException(argument + ": no such file");
      }
    }
    return files;
  }

  /**
   * The files below a folder in the order of their paths, without hidden and temporary ones.
   *
   * @throws UsageException when there are none, or some cannot be listed
   */
  public static List<String> below(Path folder) {
    Set<Path> found;
    try {
      found =
          FolderListing.of(
                  folder,
                  Set.of(),
                  true,
                  path -> {
                    throw new UsageException(path + " cannot be read; check its permissions");
                  })
              .keySet();
    } catch (IOException e) {
      throw new UsageException("cannot list " + folder + ": " + e);
    }
    List<String> files =
        found.stream().filter(file -> !FolderListing.isLeftover(file)).map(Path::toString).toList();
    if (files.isEmpty()) {
      throw new UsageException(
          folder + " has no files to put; hidden and temporary files are skipped");
    }
    return files;
  }

  public static boolean isPattern(String text) {
    return text.chars().anyMatch(c -> "*?[{".indexOf(c) >= 0);
  }

  private static TreeSet<String> matching(String pattern) {
    Path path = Path.of(pattern);
    var found = new TreeSet<Path>();
    found.add(path.isAbsolute() ? path.getRoot() : Path.of(""));
    for (Path step : path) {
      var next = new TreeSet<Path>();
      for (Path folder : found) {
        if (!isPattern(step.toString())) {
          next.add(folder.resolve(step));
        } else if (Files.isDirectory(folder.toString().isEmpty() ? Path.of(".") : folder)) {
          list(folder, step.toString(), next);
        }
      }
      found = next;
    }
    var files = new TreeSet<String>();
    found.stream().filter(Files::isRegularFile).forEach(file -> files.add(file.toString()));
    if (files.isEmpty()) {
      throw new UsageException("'" + pattern + "' matches no file");
    }
    return files;
  }

  private static void list(Path folder, String glob, TreeSet<Path> into) {
    Path readable = folder.toString().isEmpty() ? Path.of(".") : folder;
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(readable, glob)) {
      for (Path entry : entries) {
        boolean hidden = entry.getFileName().toString().startsWith(".");
        if (!hidden || glob.startsWith(".")) {
          into.add(folder.resolve(entry.getFileName()));
        }
      }
    } catch (IOException e) {
      throw new UsageException("cannot list " + readable + ": " + e);
    }
  }
}
