package org.mesohub.format.binary.container;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;

/** Reads the files of a tar archive as it arrives. */
public final class TarFiles implements FormatReader {
  /** Length of a header, and the unit to which content is padded. */
  public static final int BLOCK_BYTES = TarConstants.DEFAULT_RCDSIZE;

  /** Most bytes of the pax headers and GNU long names that the library holds for one file. */
  private static final int EXTENSION_BYTES_MAX = 1 << 20;

  private static final byte[] END_BLOCK = new byte[BLOCK_BYTES];

  /** Types without data of their own: links, devices, folders, pipes, GNU's listings and labels. */
  private static final String SKIPPED_TYPES = "123456DV";

  private static final String FILE_TYPES = "0\0007";
  private static final String EXTENSION_TYPES = "xXgKL";
  private static final Decoding DECODING = new Decoding("the tar archive");

  private final Layer layer;

  public TarFiles(Layer layer) {
    this.layer = layer;
  }

  /** Whether a block of {@link #BLOCK_BYTES} is a header with the right checksum. */
  public static boolean isHeader(byte[] block) {
    // The field of the checksum ends in NUL, or NUL and a blank, which text does not have.
    int end = TarConstants.CHKSUM_OFFSET + TarConstants.CHKSUMLEN;
    boolean binary = block[end - 1] == 0 || block[end - 2] == 0 || block[BLOCK_BYTES - 1] == 0;
    try {
      return binary && TarUtils.verifyCheckSum(block);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public String read(InputStream in) throws IOException {
    var members = new ArchiveMembers(layer);
    var tar = new Archive(in);
    InputStream content =
        new ArrayInput() {
          @Override
          protected int readSome(byte[] into, int off, int len) {
            try {
              return tar.read(into, off, len);
            } catch (IOException e) {
              throw DECODING.damaged(e);
            }
          }
        };
    for (TarArchiveEntry entry = tar.next(); entry != null; entry = tar.next()) {
      if (isFile(entry) && members.wants(entry.getName(), entry.getSize())) {
        members.read(entry.getName(), content);
      }
    }
    members.finishArchive("tar archive");
    return members.format();
  }

  private static boolean isFile(TarArchiveEntry entry) {
    if (entry.isDirectory() || SKIPPED_TYPES.indexOf(entry.getLinkFlag()) >= 0) {
      return false;
    }
    if (entry.isSparse() || FILE_TYPES.indexOf(entry.getLinkFlag()) < 0) {
      throw unsupported(entry.getName());
    }
    return true;
  }

  private static FormatException unsupported(String path) {
    return new FormatException(
        ArchiveMembers.label(path)
            + ": sparse and multi-volume tar entries are not supported; unpack the archive first");
  }

  /**
   * The library's stream with the checks that it lacks: it does not verify headers, and takes a
   * truncated archive for a complete one.
   */
  private final class Archive extends TarArchiveInputStream {
    private long extensionBytes;
    private long globalBytes;

    Archive(InputStream in) {
      super(in, BLOCK_BYTES, BLOCK_BYTES, StandardCharsets.UTF_8.name(), true);
    }

    @Nullable TarArchiveEntry next() {
      extensionBytes = globalBytes;
      try {
        return getNextEntry();
      } catch (IOException | IllegalArgumentException | StackOverflowError e) {
        throw DECODING.damaged(e);
      }
    }

    /** Reading goes on after an end marker, so that concatenated archives lose nothing. */
    @Override
    protected byte @Nullable [] readRecord() throws IOException {
      boolean ended = false;
      byte[] block;
      while ((block = in.readNBytes(BLOCK_BYTES)).length > 0
          && Arrays.equals(block, 0, block.length, END_BLOCK, 0, block.length)) {
        ended |= block.length == BLOCK_BYTES;
      }
      if (block.length == 0 && ended) {
        return null;
      }
      if (block.length < BLOCK_BYTES) {
        throw DECODING.damaged("its end marker is missing");
      }
      check(block);
      return block;
    }

    private void check(byte[] header) {
      if (!isHeader(header)) {
        throw DECODING.damaged("the checksum of a header does not match");
      }
      layer.countEntries(1);
      byte type = header[TarConstants.LF_OFFSET];
      if (type == TarConstants.LF_GNUTYPE_SPARSE) {
        throw unsupported(new TarArchiveEntry(header).getName());
      }
      if (EXTENSION_TYPES.indexOf(type) >= 0) {
        long bytes =
            BLOCK_BYTES + Math.min(new TarArchiveEntry(header).getSize(), Integer.MAX_VALUE);
        extensionBytes += bytes;
        globalBytes += type == TarConstants.LF_PAX_GLOBAL_EXTENDED_HEADER ? bytes : 0;
        if (extensionBytes > EXTENSION_BYTES_MAX) {
          throw DECODING.damaged("extended headers have " + extensionBytes + " bytes");
        }
      }
    }
  }
}
