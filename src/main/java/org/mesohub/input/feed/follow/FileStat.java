package org.mesohub.input.feed.follow;

import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * What the file system says about a file.
 *
 * @param key device and inode; empty where the file system has none
 */
record FileStat(long size, long modifiedMicros, String key) {
  static final FileStat NONE = new FileStat(-1, 0, "");

  static FileStat of(BasicFileAttributes file) {
    return new FileStat(
        file.size(),
        file.lastModifiedTime().to(TimeUnit.MICROSECONDS),
        Objects.toString(file.fileKey(), ""));
  }

  /** Whether both are known to be of the same file, under whatever name. */
  boolean isSameFile(FileStat other) {
    return !key.isEmpty() && key.equals(other.key);
  }
}
