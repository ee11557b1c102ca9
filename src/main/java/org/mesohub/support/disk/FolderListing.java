package org.mesohub.support.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Lists the regular files below a folder, without hidden and unfinished ones. */
public final class FolderListing {
  /** How programs name files that they are still writing. */
  private static final Set<String> UNFINISHED = Set.of("part", "partial", "tmp", "filepart");

  private static final int DEPTH_MAX = 32;

  private FolderListing() {}

  /**
   * The files in the order of their paths.
   *
   * @param skipped names of subfolders, directly in the folder, that are left out
   * @param unreadable called for each entry below the folder that is left out for lack of
   *     permission
   */
  public static SortedMap<Path, BasicFileAttributes> of(
      Path folder, Set<String> skipped, boolean followLinks, Consumer<Path> unreadable)
      throws IOException {
    var found = new TreeMap<Path, BasicFileAttributes>();
    Files.walkFileTree(
        folder,
        followLinks ? Set.of(FileVisitOption.FOLLOW_LINKS) : Set.of(),
        DEPTH_MAX,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) {
            boolean named = folder.equals(at.getParent()) && skipped.contains(name(at));
            return named || (!at.equals(folder) && isHidden(at))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path at, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && !isHidden(at) && !isUnfinished(at)) {
              found.put(at, attributes);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path at, IOException why) throws IOException {
            boolean denied = why instanceof AccessDeniedException;
            boolean harmless =
                why instanceof NoSuchFileException || why instanceof FileSystemLoopException;
            if (at.equals(folder) || !(denied || harmless)) {
              throw why;
            }
            if (denied && !isHidden(at)) {
              unreadable.accept(at);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return found;
  }

  /** Whether a file is an editor's backup, a spreadsheet's lock or a browser's partial download. */
  public static boolean isLeftover(Path file) {
    String name = name(file);
    return name.endsWith("~") || name.startsWith("~$") || name.endsWith(".crdownload");
  }

  private static boolean isHidden(Path file) {
    return name(file).startsWith(".");
  }

  private static boolean isUnfinished(Path file) {
    String name = name(file);
    return UNFINISHED.contains(name.substring(name.lastIndexOf('.') + 1));
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
