package org.mesohub.format.binary.workbook;

import static org.mesohub.format.binary.workbook.Workbook.DECODING;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.poi.poifs.common.POIFSConstants;
import org.apache.poi.poifs.filesystem.POIFSDocument;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.poifs.property.DocumentProperty;
import org.apache.poi.poifs.property.Property;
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

  /** POI's heap for each byte of a compound file's directory or allocation tables. */
  private static final long HEAP_PER_TABLE_BYTE = 8;

  public XlsReader(Layer layer) {
    super(layer, XlsBook.FORMAT);
  }

  @Override
  protected void read(InputSpool input) {
    Workbook.read(new XlsBook(stream(input), layer), layer);
  }

  private byte[] stream(InputSpool input) {
    if (DECODING.call(() -> input.read(0, 1)).get() != COMPOUND_FIRST) {
      XlsBook.reserve(layer, HEAP_PER_BYTE * input.length());
      return DECODING.call(() -> input.read(0, (int) input.length())).array();
    }
    BoundedFile file = open(input);
    long tableBytes = layer.reserved();
    Map<String, DocumentProperty> streams = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    // POIFSFileSystem.getRoot would also build the path of every embedded file.
    for (Property entry : file.getPropertyTable().getRoot()) {
      if (entry instanceof DocumentProperty stream) {
        streams.putIfAbsent(stream.getName(), stream);
      }
    }
    if (streams.containsKey("EncryptedPackage")) {
      throw XlsBook.encrypted();
    }
    DocumentProperty book = streams.getOrDefault("Workbook", streams.get("Book"));
    boolean endsInSector = input.length() % file.getBigBlockSize() != 0;
    if (book == null ? endsInSector : book.getSize() < 0 || book.getSize() > input.length()) {
      throw DECODING.damaged("it ends unexpectedly");
    }
    if (book == null) {
      throw new FormatException(
          "input is an Office file but no workbook, such as a Word document; save its table as .xlsx or CSV");
    }
    XlsBook.reserve(layer, Math.max(tableBytes + book.getSize(), HEAP_PER_BYTE * book.getSize()));
    return DECODING.call(() -> file.content(book));
  }

  /** Opens a compound file, and starts over with more memory if its tables need that. */
  private BoundedFile open(InputSpool input) {
    for (long heapBytes = Book.STEP_BYTES; ; heapBytes *= 2) {
      XlsBook.reserve(layer, heapBytes);
      try {
        return new BoundedFile(input, heapBytes / HEAP_PER_TABLE_BYTE);
      } catch (LargeTables e) {
        // The next round allows twice as much.
      } catch (FormatException e) {
        throw e;
      } catch (IOException | RuntimeException | StackOverflowError e) {
        throw DECODING.damaged(new IOException("its header or directory is invalid", e));
      }
    }
  }

  private static final class LargeTables extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Limits the tables that POI's constructor loads, and marks the bytes that the file lacks. */
  private static final class BoundedFile extends POIFSFileSystem {
    private long tableBytesLeft;
    private boolean isOpen;

    BoundedFile(InputSpool input, long tableBytesMax) throws IOException {
      tableBytesLeft = tableBytesMax;
      super(input.channel().position(0), /* readOnly= */ true, /* closeChannel= */ false);
      isOpen = true;
    }

    /** POI's own input stream would take the zeros that pad a truncated sector for content. */
    byte[] content(DocumentProperty stream) {
      int unit =
          stream.shouldUseSmallBlocks() ? POIFSConstants.SMALL_BLOCK_SIZE : getBigBlockSize();
      var content = ByteBuffer.allocate(stream.getSize());
      Iterator<ByteBuffer> sectors = new POIFSDocument(stream, this).iterator();
      try {
        while (content.hasRemaining()) {
          content.put(sectors.next().slice(0, Math.min(unit, content.remaining())));
        }
      } catch (NoSuchElementException e) {
        throw DECODING.damaged("a stream is shorter than its stated length");
      } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
        throw DECODING.damaged("it ends unexpectedly");
      }
      return content.array();
    }

    @Override
    protected ByteBuffer getBlockAt(int sector) throws IOException {
      int bytes = getBigBlockSize();
      int present = Math.clamp(size() - (Integer.toUnsignedLong(sector) + 1) * bytes, 0, bytes);
      if (present == 0) {
        throw DECODING.damaged("it refers to bytes beyond its end");
      }
      ByteBuffer block = super.getBlockAt(sector);
      if (isOpen) {
        return block.limit(present);
      }
      tableBytesLeft -= bytes;
      if (tableBytesLeft < 0) {
        throw new LargeTables();
      }
      // In a table, these bytes are unused entries.
      for (int i = present; i < bytes; i++) {
        block.put(i, (byte) -1);
      }
      return block;
    }

    /** POI accepts only one of the negative marks as the end of a chain. */
    @Override
    protected int getNextBlock(int sector) {
      int next = super.getNextBlock(sector);
      return next < 0 ? POIFSConstants.END_OF_CHAIN : next;
    }
  }
}
