package org.mesohub.format.binary.workbook;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Writes .xls files from their records. */
public final class XlsFile {
  static final int DATE = 1;
  static final int DATE_TIME = 2;
  static final int TIME = 3;
  static final int PERCENT = 4;
  static final int BIFF5 = 0x500;
  static final int BIFF8 = 0x600;
  static final byte[] EOF = record(0x0A);

  private static final int SECTOR = 512;
  private static final int END = -2;

  /** A sheet; one whose name begins with {@code _} is hidden. */
  record Sheet(String name, byte[] records) {}

  private XlsFile() {}

  /** Integers take two bytes, longs four, characters one; a string is a wide text with flags. */
  static byte[] bytes(Object... fields) {
    var out = new ByteArrayOutputStream();
    for (Object field : fields) {
      ByteBuffer number = ByteBuffer.allocate(8).order(LITTLE_ENDIAN);
      if (field instanceof Integer value) {
        number.putShort(value.shortValue());
      } else if (field instanceof Long value) {
        number.putInt(value.intValue());
      } else if (field instanceof Character value) {
        number.put((byte) value.charValue());
      } else if (field instanceof Double value) {
        number.putDouble(value);
      } else {
        out.writeBytes(
            field instanceof String text ? bytes('\1', text.getBytes(UTF_16LE)) : (byte[]) field);
      }
      out.write(number.array(), 0, number.position());
    }
    return out.toByteArray();
  }

  static byte[] record(int type, Object... fields) {
    byte[] body = bytes(fields);
    return bytes(type, body.length, body);
  }

  static byte[] bof(int version, int kind) {
    return record(0x809, version, kind, 0L);
  }

  static byte[] number(int row, int column, int style, double value) {
    return record(0x203, row, column, style, value);
  }

  /** A formula in the first row, without tokens: its result and its flags. */
  static byte[] formula(int column, int style, Object... fields) {
    return record(6, 0, column, style, bytes(fields), 0L, 0);
  }

  /** A row of texts and plain numbers. */
  static byte[] row(int row, Object... cells) {
    var records = new Object[cells.length];
    for (int i = 0; i < cells.length; i++) {
      records[i] =
          cells[i] instanceof String text
              ? record(0x204, row, i, 0, text.length(), text)
              : number(row, i, 0, (Double) cells[i]);
    }
    return bytes(records);
  }

  /** A sheet with one observation. */
  static Sheet sheet(String name, String station) {
    return new Sheet(
        name,
        bytes(
            row(0, "network", "station", "time", "air_temperature[Cel]"),
            row(1, "farm", station, "2024-05-01T12:00:00Z", 18.5)));
  }

  /** A workbook stream with the styles of the constants, and further global records. */
  static byte[] stream(int version, byte[] globals, Sheet... sheets) {
    String code = "yyyy-mm-dd hh:mm";
    byte[] head = bytes(bof(version, 5), record(0x41E, 164, code.length(), code), globals);
    for (int format : List.of(0, 14, 164, 20, 9)) {
      head = bytes(head, record(0xE0, 0, format));
    }
    long offset =
        head.length
            + EOF.length
            + Arrays.stream(sheets).mapToInt(sheet -> 12 + 2 * sheet.name.length()).sum();
    var body = new byte[0];
    for (Sheet sheet : sheets) {
      int hidden = sheet.name.startsWith("_") ? 1 : 0;
      char length = (char) sheet.name.length();
      head = bytes(head, record(0x85, offset + body.length, hidden, length, sheet.name));
      body = bytes(body, bof(version, 0x10), sheet.records, EOF);
    }
    return bytes(head, EOF, body);
  }

  public static byte[] oneObservation(String station) {
    return of(new byte[0], sheet("Data", station));
  }

  static byte[] of(byte[] globals, Sheet... sheets) {
    return compound("Workbook", stream(BIFF8, globals, sheets));
  }

  /**
   * A compound file of one stream. Its sectors are the FAT, the DIFAT, the directory, the mini FAT
   * and the content, the last in reverse order.
   */
  static byte[] compound(String name, byte[] content) {
    int count = (content.length + SECTOR - 1) / SECTOR;
    int fats = count / 120 + 1;
    int difats = (fats + 17) / 127;
    int directory = fats + difats;
    int last = directory + 1 + count;
    boolean isMini = content.length < 4_096;
    ByteBuffer file = ByteBuffer.allocate((last + 2) * SECTOR).order(LITTLE_ENDIAN);
    file.putLong(0xE11AB1A1E011CFD0L).putShort(30, (short) 9).putInt(44, fats);
    file.putInt(48, directory).putInt(60, directory + 1).putInt(68, fats).putInt(72, difats);
    file.putInt(64, 1);
    for (int i = 0; i < fats; i++) {
      int beyond = i - 109;
      file.putInt(
          beyond < 0 ? 76 + 4 * i : (fats + 1 + beyond / 127) * SECTOR + 4 * (beyond % 127), i);
    }
    for (int i = 1; i <= difats; i++) {
      file.putInt((fats + i + 1) * SECTOR - 4, i == difats ? END : fats + i);
    }
    for (int sector = 0; sector <= last; sector++) {
      file.putInt(SECTOR + 4 * sector, sector > directory + 2 ? sector - 1 : END);
    }
    for (int i = 0; i < count; i++) {
      int length = Math.min(SECTOR, content.length - i * SECTOR);
      file.put((last - i + 1) * SECTOR, content, i * SECTOR, length);
    }
    for (int i = 0; isMini && i * 64 < content.length; i++) {
      file.putInt((directory + 2) * SECTOR + 4 * i, (i + 1) * 64 < content.length ? i + 1 : END);
    }
    int root = (directory + 1) * SECTOR;
    file.put(root + 64, bytes(0, 5, -1L, -1L, 1L)).putInt(root + 116, isMini ? last : END);
    file.putInt(root + 120, isMini ? count * SECTOR : 0).put(root + 128, name.getBytes(UTF_16LE));
    file.put(root + 192, bytes(2 * name.length() + 2, 2, -1L, -1L, -1L));
    return file.putInt(root + 244, isMini ? 0 : last).putInt(root + 248, content.length).array();
  }
}
