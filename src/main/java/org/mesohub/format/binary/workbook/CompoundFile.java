package org.mesohub.format.binary.workbook;

import static org.mesohub.format.binary.workbook.Workbook.DECODING;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.container.InputSpool;

/** The top-level streams of an OLE compound file ([MS-CFB]), the container of an .xls workbook. */
final class CompoundFile {
  private static final int HEADER_BYTES = 512;
  private static final int HEADER_FAT_SECTORS = 109;
  private static final int ENTRY_BYTES = 128;
  private static final int NAME_BYTES = 64;
  private static final int MINI_SECTOR_BYTES = 64;

  /** Shorter streams are kept in the mini stream, bytes. */
  private static final int MINI_CUTOFF_BYTES = 4_096;

  /** A directory entry; links to other entries are negative if there is none. */
  record Entry(String name, int left, int right, int child, int start, int bytes) {}

  private final InputSpool file;
  private final ByteBuffer header;
  private final int sectorBytes;
  private final int sectorCount;

  /** The sectors that list those of the allocation table (FAT) beyond the header's. */
  private final int[] difat;

  private final int[] directory;

  CompoundFile(InputSpool file) {
    this.file = file;
    this.header = read(0, HEADER_BYTES);
    int shift = header.getShort(30);
    if ((shift != 9 && shift != 12) || file.length() > Integer.MAX_VALUE) {
      throw DECODING.damaged("its sectors have an invalid size");
    }
    this.sectorBytes = 1 << shift;
    this.sectorCount = (int) ((file.length() - 1) / sectorBytes);
    this.difat =
        header.getInt(44) <= HEADER_FAT_SECTORS
            ? new int[0]
            : chain(header.getInt(68), header.getInt(72), this::nextInDifat);
    this.directory = chain(header.getInt(48), sectorCount, this::next);
  }

  /** The entry of a name, in any case, directly below the root; embedded files have others. */
  @Nullable Entry find(String name) {
    var seen = new BitSet();
    var pending = new ArrayDeque<>(List.of(entry(0).child()));
    while (!pending.isEmpty()) {
      int id = pending.pop();
      if (id >= 0 && !seen.get(id)) {
        Entry entry = entry(id);
        if (entry.name().equalsIgnoreCase(name)) {
          return entry;
        }
        seen.set(id);
        pending.addAll(List.of(entry.left(), entry.right()));
      }
    }
    return null;
  }

  /** The length of a stream, which the file is long enough to hold. */
  int length(Entry stream) {
    if (stream.bytes() < 0 || stream.bytes() > file.length()) {
      throw DECODING.damaged("it ends unexpectedly");
    }
    return stream.bytes();
  }

  byte[] content(Entry stream) {
    if (length(stream) >= MINI_CUTOFF_BYTES) {
      return content(stream, sectorBytes, this::next, this::offset);
    }
    int[] miniFat = chain(header.getInt(60), sectorCount, this::next);
    int[] miniStream = chain(entry(0).start(), sectorCount, this::next);
    return content(
        stream,
        MINI_SECTOR_BYTES,
        sector -> intAt(offset(miniFat, (long) sector * Integer.BYTES)),
        sector -> offset(miniStream, (long) sector * MINI_SECTOR_BYTES));
  }

  private byte[] content(Entry stream, int unit, IntUnaryOperator next, IntToLongFunction offset) {
    var content = ByteBuffer.allocate(stream.bytes());
    for (int sector : chain(stream.start(), (stream.bytes() - 1) / unit + 1, next)) {
      content.put(read(offset.applyAsLong(sector), Math.min(unit, content.remaining())));
    }
    if (content.hasRemaining()) {
      throw DECODING.damaged("a stream is shorter than its stated length");
    }
    return content.array();
  }

  private Entry entry(int id) {
    ByteBuffer entry = read(offset(directory, (long) id * ENTRY_BYTES), ENTRY_BYTES);
    String name = new String(entry.array(), 0, NAME_BYTES, StandardCharsets.UTF_16LE);
    return new Entry(
        name.split("\0", 2)[0],
        entry.getInt(68),
        entry.getInt(72),
        entry.getInt(76),
        entry.getInt(116),
        entry.getInt(120));
  }

  /** The sectors from a first one to the end of its chain, or to a limit. */
  private int[] chain(int first, int limit, IntUnaryOperator next) {
    IntStream.Builder sectors = IntStream.builder();
    var seen = new BitSet();
    for (int sector = first, count = 0; sector >= 0 && count < limit; count++) {
      if (sector > file.length() / MINI_SECTOR_BYTES || seen.get(sector)) {
        throw DECODING.damaged("a chain of its sectors is broken");
      }
      seen.set(sector);
      sectors.add(sector);
      sector = next.applyAsInt(sector);
    }
    return sectors.build().toArray();
  }

  private int next(int sector) {
    int perSector = sectorBytes / Integer.BYTES;
    int index = sector / perSector;
    int beyond = index - HEADER_FAT_SECTORS;
    // The last number of a DIFAT sector is the link to the next.
    int fat =
        beyond < 0
            ? header.getInt(76 + index * Integer.BYTES)
            : intAt(offset(difat, ((long) beyond + beyond / (perSector - 1)) * Integer.BYTES));
    return intAt(offset(fat) + (long) (sector % perSector) * Integer.BYTES);
  }

  private int nextInDifat(int sector) {
    return intAt(offset(sector) + sectorBytes - Integer.BYTES);
  }

  private long offset(int sector) {
    return (Integer.toUnsignedLong(sector) + 1) * sectorBytes;
  }

  /** Where a position within a chain of sectors is in the file. */
  private long offset(int[] chain, long position) {
    if (position / sectorBytes >= chain.length) {
      throw DECODING.damaged("it refers to a sector that is missing");
    }
    return offset(chain[(int) (position / sectorBytes)]) + position % sectorBytes;
  }

  private int intAt(long offset) {
    return read(offset, Integer.BYTES).getInt();
  }

  private ByteBuffer read(long offset, int count) {
    return DECODING.call(() -> file.read(offset, count)).order(ByteOrder.LITTLE_ENDIAN);
  }
}
