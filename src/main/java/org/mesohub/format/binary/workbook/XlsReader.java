package org.mesohub.format.binary.workbook;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.container.InputSpool;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.container.SpoolingReader;

/**
 * Reads an .xls {@link Workbook}. Its workbook stream is held in memory.
 *
 * <p>The format has no checksum, so damaged values go unnoticed.
 */
public final class XlsReader extends SpoolingReader {
  /** A compound file, or the first record of a workbook stream without one. */
  public static final Pattern SIGNATURE =
      Pattern.compile("\\xd0\\xcf\\x11\\xe0|\\x09\\x08[\\x04-\\x14]\\x00");

  private static final byte COMPOUND_FIRST = (byte) 0xD0;

  /** Heap for each byte of the stream, which includes the index of a sheet's cells. */
  private static final long HEAP_PER_BYTE = 3;

  public XlsReader(Layer layer) {
    super(layer, BiffBook.FORMAT);
  }

  @Override
  protected void read(InputSpool input) {
    Workbook.read(new BiffBook(stream(input), layer), layer);
  }

  private byte[] stream(InputSpool input) {
    if (Workbook.DECODING.call(() -> input.read(0, 1)).get() != COMPOUND_FIRST) {
      reserve(layer, HEAP_PER_BYTE * input.length());
      return Workbook.DECODING.call(() -> input.read(0, (int) input.length())).array();
    }
    var file = new CompoundFile(input);
    if (file.find("EncryptedPackage") != null) {
      throw BiffBook.encrypted();
    }
    CompoundFile.Entry book =
        Stream.of("Workbook", "Book")
            .map(file::find)
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow(() ->
                new FormatException(
                    "input is an Office file but no workbook, such as a Word document; save its table as .xlsx or CSV"));
    reserve(layer, HEAP_PER_BYTE * file.length(book));
    return file.content(book);
  }

  static void reserve(Layer layer, long bytes) {
    layer.reserve(bytes, "the workbook", "save it as .xlsx, or its sheets as CSV");
  }
}
