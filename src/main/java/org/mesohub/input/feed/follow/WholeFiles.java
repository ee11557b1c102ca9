package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Recognizes files that cannot be read line by line. */
final class WholeFiles {
  private static final int SAMPLE_BYTES = 64 << 10;

  /** gzip, bzip2, xz, zstd, zip, netCDF, HDF5, Parquet, or any other with an early zero byte. */
  private static final Pattern BINARY =
      Pattern.compile(
          "\\x1F\\x8B|BZh[1-9]1AY|\\xFD7zXZ|\\x28\\xB5\\x2F\\xFD|PK\\x03\\x04|CDF[\\x01\\x02\\x05]"
              + "|\\x89HDF|PAR1\\x15|[^\\x00]{0,127}\\x00");

  private static final Pattern JSON = Pattern.compile("(?:\\xEF\\xBB\\xBF)?\\s*(?:\\{|\\[\\s*\\{)");
  private static final Pattern JSON_LINE =
      Pattern.compile("[^\\[\\r\\n]*\\{[^\\r\\n]*\\} *[\\r\\n]");

  private WholeFiles() {}

  /** Whether a file is compressed, binary, or one JSON or NCCSV document. */
  static boolean isWhole(FileChannel file, Position at) throws IOException {
    byte[] start = FileBytes.read(file, 0, SAMPLE_BYTES);
    if (start.length > 0 && start[0] == 0) {
      if (at.lines() > 0) {
        return false;
      }
      start = FileBytes.read(file, FileBytes.leadingZeros(file), SAMPLE_BYTES);
    }
    var text = new String(start, StandardCharsets.ISO_8859_1);
    return Lines.Encoding.of(start) == Lines.Encoding.BYTES
        && (BINARY.matcher(text).lookingAt()
            || text.startsWith("*GLOBAL*,")
            || (JSON.matcher(text).lookingAt() && !JSON_LINE.matcher(text).lookingAt()));
  }

  /** Whether a file is nothing but one of the stored prefixes, as log rotation gzips it. */
  static boolean isGzipOf(Path file, List<Prefix> stored) {
    long longest = stored.stream().mapToLong(Prefix::length).max().orElse(0);
    long length = 0;
    long sum = FileBytes.EMPTY_SUM;
    try (InputStream raw = Files.newInputStream(file);
        InputStream in = new GZIPInputStream(raw, SAMPLE_BYTES)) {
      byte[] block = new byte[SAMPLE_BYTES];
      for (int n = in.read(block); n >= 0 && length <= longest; n = in.read(block)) {
        sum = FileBytes.sum(sum, block, 0, n);
        length += n;
      }
    } catch (IOException e) {
      return false; // not gzip, or damaged, which the node will report
    }
    for (Prefix prefix : stored) {
      if (prefix.length() == length && prefix.sum() == sum) {
        return true;
      }
    }
    return false;
  }
}
