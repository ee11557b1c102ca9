package org.mesohub.cluster.raft.folder;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.mesohub.cluster.raft.LogHistory;
import org.mesohub.cluster.raft.ReplicatedLog;

/**
 * The payload of one Raft entry: all entries that were queued when it was proposed, under one time
 * stamp. A frame without entries is a barrier: applying it changes nothing, but proves that the
 * leader still led and that everything before it is applied.
 *
 * <p>Layout, big endian: format version (1 byte), time (8), number of entries (4), then per entry
 * its length (4) and bytes.
 *
 * @param timeMicros the leader's clock when it proposed the frame, microseconds since 1970
 */
public record BatchFrame(long timeMicros, List<byte[]> entries) {
  static final int FORMAT = 1;
  static final int HEADER_BYTES = 1 + Long.BYTES + Integer.BYTES;

  /** Most entries in one frame: keeps framing overhead under 16 KiB and one apply short. */
  public static final int ENTRIES_MAX = 4_096;

  /** Most payload in one frame: exactly one entry of the largest size. */
  public static final int PAYLOAD_BYTES_MAX = ReplicatedLog.ENTRY_BYTES_MAX;

  /** Upper bound of an encoded frame. */
  static final int BYTES_MAX = HEADER_BYTES + ENTRIES_MAX * Integer.BYTES + PAYLOAD_BYTES_MAX;

  /** Allowance for Ratis' own fields around a batch frame. */
  private static final int ENVELOPE_BYTES = 48 << 10;

  /**
   * Largest Raft entry. Ratis also refuses to <em>read</em> larger ones, so this may grow but never
   * shrink.
   */
  public static final int RAFT_ENTRY_BYTES_MAX = BYTES_MAX + ENVELOPE_BYTES;

  public ByteBuffer encode() {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + FramedList.encodedBytes(entries));
    out.put((byte) FORMAT).putLong(timeMicros).putInt(entries.size());
    FramedList.put(entries, out);
    return out.flip();
  }

  /** The time of a Raft entry's batch; {@link LogHistory#NO_STAMP} for an entry without one. */
  public static long stamp(LogEntryProto entry) {
    ByteBuffer frame = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
    return frame.remaining() < HEADER_BYTES
        ? LogHistory.NO_STAMP
        : frame.getLong(frame.position() + 1);
  }

  /** Fails with IllegalStateException for an unknown format version or a damaged frame. */
  public static BatchFrame decode(ByteBuffer in) {
    try {
      int format = in.get();
      if (format != FORMAT) {
        throw new IllegalStateException(
            "a log entry has format %d, this release reads format %d: start a newer release on this folder"
                .formatted(format, FORMAT));
      }
      long timeMicros = in.getLong();
      return new BatchFrame(timeMicros, FramedList.get(in.getInt(), in));
    } catch (BufferUnderflowException e) {
      throw new IllegalStateException("a log entry is truncated: the log is damaged", e);
    }
  }

  /** A sequence of length-prefixed byte strings. */
  static final class FramedList {
    private FramedList() {}

    static int encodedBytes(List<byte[]> items) {
      int bytes = items.size() * Integer.BYTES;
      for (byte[] item : items) {
        bytes = Math.addExact(bytes, item.length);
      }
      return bytes;
    }

    static void put(List<byte[]> items, ByteBuffer out) {
      for (byte[] item : items) {
        out.putInt(item.length).put(item);
      }
    }

    /** Reads exactly {@code count} items; fails on trailing bytes. */
    static List<byte[]> get(int count, ByteBuffer in) {
      if (count < 0 || (long) count * Integer.BYTES > in.remaining()) {
        throw new IllegalStateException(
            "a frame claims %d items in %d bytes: it is damaged".formatted(count, in.remaining()));
      }
      List<byte[]> items = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
          throw new IllegalStateException(
              "item %d of a frame claims %d of %d bytes: it is damaged"
                  .formatted(i, length, in.remaining()));
        }
        byte[] item = new byte[length];
        in.get(item);
        items.add(item);
      }
      if (in.hasRemaining()) {
        throw new IllegalStateException(
            "a frame has %d bytes too many: it is damaged".formatted(in.remaining()));
      }
      return items;
    }
  }
}
