package org.mesohub.cli.write;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Estimates a file's rows per byte from its beginning; for progress display, never for results. */
final class RowEstimate {
  /** Bytes of a file that are looked at. */
  private static final int SAMPLE_BYTES = 64 << 10;

  /** Bytes at the beginning that decide whether a file is text. */
  private static final int HEAD_BYTES = 512;

  private RowEstimate() {}

  /** Lines per byte as the file is stored, plain or gzip; 0 for archives and other binary files. */
  static double rowsPerByte(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] sample = in.readNBytes(SAMPLE_BYTES);
      boolean gzip = sample.length > 2 && sample[0] == 0x1F && sample[1] == (byte) 0x8B;
      return lines(gzip, sample) / (double) Math.max(1, sample.length);
    } catch (IOException e) {
      return 0;
    }
  }

  private static long lines(boolean gzip, byte[] sample) {
    long lines = 0;
    try (InputStream in =
        gzip
            ? new GZIPInputStream(new ByteArrayInputStream(sample))
            : new ByteArrayInputStream(sample)) {
      byte[] head = in.readNBytes(HEAD_BYTES);
      if (isBinary(head)) {
        return 0;
      }
      lines = lineEnds(head, head.length);
      byte[] some = new byte[8_192];
      for (int n = in.read(some); n >= 0; n = in.read(some)) {
        lines += lineEnds(some, n);
      }
    } catch (IOException e) {
      return lines; // the sample ends within the compressed stream
    }
    return lines;
  }

  /** Whether there are control characters other than white space and the frames of bulletins. */
  private static boolean isBinary(byte[] head) {
    boolean utf16 = head.length > 1 && (head[0] & 0xFE) == 0xFE && (head[1] & 0xFE) == 0xFE;
    for (int i = 0; !utf16 && i < head.length; i++) {
      if (head[i] == 0 || (head[i] > 3 && head[i] < '\t')) {
        return true;
      }
    }
    return false;
  }

  private static int lineEnds(byte[] bytes, int length) {
    int count = 0;
    for (int i = 0; i < length; i++) {
      count += bytes[i] == '\n' ? 1 : 0;
    }
    return count;
  }
}
