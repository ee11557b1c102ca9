package org.mesohub.format.binary.container;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.XZInputStream;

/** The kinds of compression. Each decoder reads concatenated streams. */
public enum Compression {
  GZIP(0, false),
  BZIP2(6 << 20, false),
  XZ(9 << 20, true),
  ZSTD(8 << 20, true);

  /** Memory that suffices for the default settings of the compressor, bytes. */
  final long usualMemoryBytes;

  final boolean mayNeedMoreMemory;

  Compression(long usualMemoryBytes, boolean mayNeedMoreMemory) {
    this.mayNeedMoreMemory = mayNeedMoreMemory;
    this.usualMemoryBytes = usualMemoryBytes;
  }

  /** A decoder that fails if it needs more than the given memory. */
  InputStream open(InputStream in, long memoryBytes) throws IOException {
    return switch (this) {
      case GZIP -> new GzipMembers(in);
      case BZIP2 -> new BZip2CompressorInputStream(new BufferedInputStream(in), true);
      case XZ -> new XZInputStream(in, (int) (memoryBytes >> 10));
      case ZSTD ->
          new ZstdInputStreamNoFinalizer(in).setLongMax(Long.numberOfTrailingZeros(memoryBytes));
    };
  }

  /** The memory to try next if a failure was for lack of it, bytes; otherwise 0. */
  static long memoryNeeded(IOException failure, long memoryBytes) {
    if (failure instanceof MemoryLimitException xz) {
      return (long) xz.getMemoryNeeded() << 10;
    }
    return failure instanceof ZstdIOException zstd
            && zstd.getErrorCode() == Zstd.errFrameParameterWindowTooLarge()
        ? 2 * memoryBytes
        : 0;
  }
}
