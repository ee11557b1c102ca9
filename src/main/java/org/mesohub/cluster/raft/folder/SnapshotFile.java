package org.mesohub.cluster.raft.folder;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.disk.DurableFile;

/**
 * A Raft snapshot file: the state of a {@code LogStateMachine}, with the operation index and the
 * time to continue from.
 *
 * <p>Layout, big endian: magic (4 bytes), format version (4), op index (8), time (8), length of the
 * state (4), state, CRC-32C of all before it (4).
 *
 * @param opIndex index of the last entry applied
 * @param timeMicros time given to the last entry applied
 */
public record SnapshotFile(long opIndex, long timeMicros, byte[] state) {
  static final int FORMAT = 1;
  private static final int MAGIC = 0x4D48_5253; // "MHRS"
  private static final int HEADER_BYTES = 4 + 4 + 8 + 8 + 4;
  private static final int TRAILER_BYTES = 4;

  /** Writes a snapshot atomically and durably. */
  public static void write(Path file, long opIndex, long timeMicros, List<ByteBuffer> state)
      throws IOException {
    int length = Math.toIntExact(state.stream().mapToLong(ByteBuffer::remaining).sum());
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    header.putInt(MAGIC).putInt(FORMAT).putLong(opIndex).putLong(timeMicros).putInt(length);
    List<ByteBuffer> parts = new ArrayList<>(List.of(header.flip()));
    parts.addAll(state);
    parts.add(ByteBuffer.allocate(TRAILER_BYTES).putInt(crc(parts)).flip());
    DurableFile.write(file, parts.toArray(ByteBuffer[]::new));
  }

  /** Fails with IllegalStateException for an unknown format version or a damaged file. */
  public static SnapshotFile read(Path file) throws IOException {
    try (var stream = new DataInputStream(Files.newInputStream(file))) {
      byte[] header = stream.readNBytes(HEADER_BYTES);
      ByteBuffer in = ByteBuffer.wrap(header);
      if (in.getInt() != MAGIC) {
        throw damaged(file, "is not a Mesohub snapshot", null);
      }
      int format = in.getInt();
      if (format != FORMAT) {
        if (!endsWithChecksum(file)) {
          String problem =
              "snapshot %s is damaged, unless it has format %d and needs a newer release"
                  .formatted(file, format);
          throw new Damaged(problem, "", null);
        }
        throw new IllegalStateException(
            "snapshot %s has format %d, this release reads format %d: start a newer release on this folder"
                .formatted(file, format, FORMAT));
      }
      long opIndex = in.getLong();
      long timeMicros = in.getLong();
      int length = in.getInt();
      if (length < 0 || length != Files.size(file) - HEADER_BYTES - TRAILER_BYTES) {
        throw damaged(file, "has the wrong length", null);
      }
      byte[] state = new byte[length];
      for (int at = 0; at < length; at += DurableFile.PIECE_BYTES) {
        stream.readFully(state, at, Math.min(DurableFile.PIECE_BYTES, length - at));
      }
      if (stream.readInt() != crc(List.of(ByteBuffer.wrap(header), ByteBuffer.wrap(state)))) {
        throw damaged(file, "does not match its checksum", null);
      }
      return new SnapshotFile(opIndex, timeMicros, state);
    } catch (BufferUnderflowException e) {
      throw damaged(file, "is truncated", e);
    }
  }

  /** Empty for a damaged file; fails with IllegalStateException for an unknown format version. */
  public static Optional<SnapshotFile> readIfIntact(Path file) throws IOException {
    try {
      return Optional.of(read(file));
    } catch (Damaged e) {
      return Optional.empty();
    }
  }

  /** Distinguishes a later format, which ends in the same way, from a damaged format number. */
  private static boolean endsWithChecksum(Path file) throws IOException {
    ByteBuffer all = ByteBuffer.wrap(Files.readAllBytes(file));
    int end = all.limit() - TRAILER_BYTES;
    return all.getInt(end) == crc(List.of(all.slice(0, end)));
  }

  static final class Damaged extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** What was found and what that means, without the advice on recovery. */
    final String diagnosis;

    Damaged(String problem, String conclusion, @Nullable Throwable cause) {
      super(problem + ": " + RaftFolder.RECOVER, cause);
      this.diagnosis = problem + conclusion;
    }
  }

  private static IllegalStateException damaged(
      Path file, String problem, @Nullable Throwable cause) {
    return new Damaged("snapshot %s %s".formatted(file, problem), ", so it is damaged", cause);
  }

  private static int crc(List<ByteBuffer> parts) {
    CRC32C crc = new CRC32C();
    parts.forEach(part -> crc.update(part.duplicate()));
    return (int) crc.getValue();
  }
}
