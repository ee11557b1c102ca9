package org.mesohub.cluster.raft.folder;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Scans a segment file of Ratis' log: a header, entries (length as a varint, bytes, CRC-32C of
 * both), zeros. Distinguishes a torn write after a power failure from corruption, which Ratis does
 * not. Pure.
 *
 * <p>Damage in a last entry that itself contains an aligned sector of 512 zero bytes looks like a
 * torn write.
 *
 * @param entries number of intact entries before the first invalid one
 * @param end byte offset after those entries
 * @param tail the state of the bytes after that offset
 */
public record LogSegmentScanner(int entries, int end, Tail tail) {
  /** The state of the bytes after the last intact entry. */
  enum Tail {
    NOTHING,
    /** A write whose sync had not returned, so it was never acknowledged. */
    TORN,
    /** Corruption of data that was once intact and may have been acknowledged. */
    DAMAGED
  }

  private static final byte[] HEADER = {'R', 'a', 'f', 't', 'L', 'o', 'g', '1'};

  /** The unit that a disk writes atomically, in bytes. */
  private static final int SECTOR = 512;

  /** The first byte of every entry: the protobuf tag of its term. */
  private static final byte TERM_TAG = 8;

  private static final int CRC_BYTES = 4;
  private static final int LENGTH_BYTES_MAX = 5;

  /** The byte offsets of an entry; {@code end} is 0 if its length is unreadable. */
  private record Entry(int start, int dataStart, long end) {
    static Entry at(byte[] file, int start) {
      long length = 0;
      for (int i = 0; i < LENGTH_BYTES_MAX && start + i < file.length; i++) {
        length |= (file[start + i] & 0x7FL) << (7 * i);
        if (file[start + i] >= 0) {
          int dataStart = start + i + 1;
          boolean valid = length > 0 && length <= BatchFrame.RAFT_ENTRY_BYTES_MAX;
          return new Entry(start, dataStart, valid ? dataStart + length + CRC_BYTES : 0);
        }
      }
      return new Entry(start, start, 0);
    }

    LogEntryProto parse(byte[] file) throws InvalidProtocolBufferException {
      return LogEntryProto.parseFrom(
          ByteBuffer.wrap(file, dataStart, (int) end - CRC_BYTES - dataStart));
    }

    boolean isIntact(byte[] file) {
      if (end == 0 || end > file.length) {
        return false;
      }
      int crcStart = (int) end - CRC_BYTES;
      var crc = new CRC32C();
      crc.update(file, start, crcStart - start);
      return ByteBuffer.wrap(file).getInt(crcStart) == (int) crc.getValue();
    }
  }

  static LogSegmentScanner of(byte[] file) {
    int used = file.length;
    while (used > 0 && file[used - 1] == 0) {
      used--;
    }
    for (int i = 0; i < HEADER.length; i++) {
      if (i >= file.length || file[i] != HEADER[i]) {
        return new LogSegmentScanner(
            0, 0, isZero(file, i, HEADER.length) ? Tail.NOTHING : Tail.DAMAGED);
      }
    }
    int entries = 0;
    Entry next = Entry.at(file, HEADER.length);
    while (next.isIntact(file)) {
      entries++;
      next = Entry.at(file, (int) next.end);
    }
    return new LogSegmentScanner(
        entries,
        next.start,
        next.start >= used ? Tail.NOTHING : isTorn(file, next, used) ? Tail.TORN : Tail.DAMAGED);
  }

  /** The entries before a position, which is the {@link #end} of the file's intact entries. */
  static List<LogEntryProto> entries(byte[] file, int end) throws InvalidProtocolBufferException {
    List<LogEntryProto> entries = new ArrayList<>();
    for (int at = HEADER.length; at < end; ) {
      Entry entry = Entry.at(file, at);
      entries.add(entry.parse(file));
      at = (int) entry.end;
    }
    return entries;
  }

  /** Every entry that matches its checksum, those after a damaged part included. */
  public static List<LogEntryProto> intactEntries(byte[] file) {
    List<LogEntryProto> entries = new ArrayList<>();
    int at = HEADER.length;
    while (at < file.length) {
      Entry entry = Entry.at(file, at);
      at++;
      if (entry.dataStart < file.length
          && file[entry.dataStart] == TERM_TAG
          && entry.isIntact(file)) {
        try {
          entries.add(entry.parse(file));
          at = (int) entry.end;
        } catch (InvalidProtocolBufferException e) {
          // Other bytes that match a checksum by chance.
        }
      }
    }
    return entries;
  }

  /**
   * Whether an entry is a torn write: it ends the file and is truncated or has a sector of
   * preallocated zeros. An entry followed by others never counts as torn, since it may have been
   * synced before them.
   */
  private static boolean isTorn(byte[] file, Entry last, int used) {
    long end = last.end == 0 ? used : last.end;
    if (end < used
        || end - last.start > BatchFrame.RAFT_ENTRY_BYTES_MAX + SECTOR
        || isLengthDamaged(file, last.start)) {
      return false;
    }
    if (end > file.length) {
      return true;
    }
    for (int from = last.start; from < end; from = (from / SECTOR + 1) * SECTOR) {
      if (isZero(file, from, (int) Math.min(end, (from / SECTOR + 1L) * SECTOR))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether an entry is intact except for one flipped bit of its length, which could make it look
   * truncated.
   */
  private static boolean isLengthDamaged(byte[] file, int start) {
    byte[] repaired = file.clone();
    for (int bit = 0; bit < LENGTH_BYTES_MAX * Byte.SIZE; bit++) {
      int at = start + bit / Byte.SIZE;
      if (at < file.length) {
        repaired[at] ^= (byte) (1 << bit % Byte.SIZE);
        if (Entry.at(repaired, start).isIntact(repaired)) {
          return true;
        }
        repaired[at] = file[at];
      }
    }
    return false;
  }

  private static boolean isZero(byte[] file, int from, int to) {
    for (int i = from; i < Math.min(to, file.length); i++) {
      if (file[i] != 0) {
        return false;
      }
    }
    return true;
  }
}
