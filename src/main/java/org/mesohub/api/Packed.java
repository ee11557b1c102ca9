package org.mesohub.api;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;

/** Compresses what clusters send each other, as Zstandard frames that state their size. */
public final class Packed {
  private static final int LEVEL = 3;

  private Packed() {}

  public static byte[] pack(byte[] bytes) {
    return Zstd.compress(bytes, LEVEL);
  }

  /** The length of the unpacked bytes. Throws INVALID if it is unknown or above a limit. */
  public static int length(byte[] frame, long lengthMax) {
    long length = frame.length == 0 ? -1 : Zstd.getFrameContentSize(frame);
    if (length < 0 || length > Math.min(lengthMax, Integer.MAX_VALUE)) {
      throw ApiException.invalid("compressed data states no size up to " + lengthMax + " bytes");
    }
    return (int) length;
  }

  /** Throws INVALID for a malformed frame, and for one that would exceed a length. */
  public static byte[] unpack(byte[] frame, long lengthMax) {
    try {
      return Zstd.decompress(frame, length(frame, lengthMax));
    } catch (ZstdException e) {
      throw ApiException.invalid("compressed data is malformed: " + e.getMessage());
    }
  }
}
