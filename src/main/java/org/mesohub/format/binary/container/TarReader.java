package org.mesohub.format.binary.container;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.ZipEncoding;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;

/**
 * Reads a tar archive (V7, ustar, GNU, pax) as it arrives. The library parses the headers; its
 * stream is not used, because it pulls, does not verify header checksums, and takes a truncated
 * archive for a complete one.
 */
public final class TarReader implements FormatReader {
  /** Length of a header, and the unit to which content is padded. */
  public static final int BLOCK_BYTES = 512;

  /** Longest pax header or GNU long name, bytes. */
  private static final int EXTENSION_BYTES_MAX = 1 << 20;

  private static final byte[] END_BLOCK = new byte[BLOCK_BYTES];
  private static final String PATH = "path";
  private static final String SIZE = "size";

  /** Types without data of their own: links, devices, folders, pipes, GNU's listings and labels. */
  private static final String SKIPPED_TYPES = "123456DV";

  private final ZipEncoding names = ZipEncodingHelper.getZipEncoding(StandardCharsets.UTF_8);
  private final Decoding decoding = new Decoding("the tar archive");
  private final Layer layer;
  private final ArchiveMembers members;
  private final byte[] header = new byte[BLOCK_BYTES];

  /** What extension entries have said about the next file, by pax keyword. */
  private final Map<String, String> overrides = new HashMap<>();

  private int headerLength;
  private long contentLeft;
  private int paddingLeft;
  private boolean ended;
  private @Nullable FormatReader member;
  private @Nullable ByteBuilder extension;
  private boolean extensionIsName;

  public TarReader(Layer layer) {
    this.layer = layer;
    this.members = new ArchiveMembers(layer);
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
  public String format() {
    return members.format();
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    int end = off + len;
    for (int at = off; at < end; ) {
      int step;
      if (contentLeft > 0) {
        step = (int) Math.min(end - at, contentLeft);
        content(buf, at, step);
      } else if (paddingLeft > 0) {
        step = Math.min(end - at, paddingLeft);
        paddingLeft -= step;
      } else {
        step = Math.min(end - at, BLOCK_BYTES - headerLength);
        System.arraycopy(buf, at, header, headerLength, step);
        headerLength += step;
        if (headerLength == BLOCK_BYTES) {
          headerLength = 0;
          beginEntry();
        }
      }
      at += step;
    }
  }

  @Override
  public void finish() {
    if (!ended || !Arrays.equals(header, END_BLOCK)) {
      throw decoding.damaged("its end marker is missing");
    }
    members.finishArchive("tar archive");
  }

  @Override
  public void close() {
    if (member != null) {
      member.close();
    }
  }

  private void beginEntry() {
    // Reading goes on after the end marker, so that concatenated archives lose nothing.
    ended = Arrays.equals(header, END_BLOCK);
    if (ended) {
      return;
    }
    if (!isHeader(header)) {
      throw decoding.damaged("the checksum of a header does not match");
    }
    layer.countEntries(1);
    TarArchiveEntry entry = decoding.call(() -> new TarArchiveEntry(header, names, true));
    contentLeft = entry.getSize();
    if (entry.isPaxHeader() || entry.isGNULongNameEntry()) {
      if (contentLeft > EXTENSION_BYTES_MAX) {
        throw decoding.damaged("an extended header has " + contentLeft + " bytes");
      }
      extension = new ByteBuilder((int) contentLeft);
      extensionIsName = entry.isGNULongNameEntry();
    } else if (!entry.isGNULongLinkEntry() && !entry.isGlobalPaxHeader()) {
      beginFile(entry);
      overrides.clear();
    }
    paddingLeft = (int) (-contentLeft & (BLOCK_BYTES - 1));
    if (contentLeft == 0) {
      endEntry();
    }
  }

  private void beginFile(TarArchiveEntry entry) {
    String path = overrides.getOrDefault(PATH, entry.getName());
    String size = overrides.get(SIZE);
    if (size != null) {
      contentLeft = decoding.call(() -> Long.parseLong(size));
    }
    if (contentLeft < 0) {
      throw decoding.damaged("a file has a negative size");
    }
    byte type = entry.getLinkFlag();
    if (type == TarConstants.LF_DIR) {
      contentLeft = 0;
    }
    if (SKIPPED_TYPES.indexOf(type) >= 0 || (path.endsWith("/") && contentLeft == 0)) {
      return;
    }
    boolean regular =
        type == TarConstants.LF_NORMAL
            || type == TarConstants.LF_OLDNORM
            || type == TarConstants.LF_CONTIG;
    if (!regular || overrides.containsKey("sparse")) {
      throw new FormatException(
          ArchiveMembers.label(path)
              + ": sparse and multi-volume tar entries are not supported; unpack the archive first");
    }
    member = members.openFile(path, contentLeft);
  }

  private void content(byte[] buf, int off, int len) {
    if (member != null) {
      member.feed(buf, off, len);
    } else if (extension != null) {
      extension.append(buf, off, len);
    }
    contentLeft -= len;
    if (contentLeft == 0) {
      endEntry();
    }
  }

  private void endEntry() {
    ByteBuilder text = extension;
    if (member != null) {
      member.finish();
    } else if (text != null && extensionIsName) {
      overrides.put(PATH, text.toString().replace("\0", ""));
    } else if (text != null) {
      overrides.putAll(decoding.call(() -> paxRecords(text.toBytes())));
    }
    member = null;
    extension = null;
  }

  /** The relevant records of a pax header. Each is "LENGTH keyword=value\n". */
  private static Map<String, String> paxRecords(byte[] bytes) throws IOException {
    var records = new HashMap<String, String>();
    for (int at = 0; at < bytes.length && bytes[at] != 0; ) {
      int blank = at;
      while (bytes[blank] != ' ') {
        blank++;
      }
      int length = Integer.parseInt(new String(bytes, at, blank - at, StandardCharsets.US_ASCII));
      String record = new String(bytes, blank + 1, at + length - blank - 2, StandardCharsets.UTF_8);
      String[] parts = record.split("=", 2);
      if (parts.length < 2) {
        throw new IOException("a pax record has no value");
      }
      if (parts[0].startsWith("GNU.sparse.")) {
        records.put("sparse", "");
      } else if (parts[0].equals(PATH) || parts[0].equals(SIZE)) {
        records.put(parts[0], parts[1]);
      }
      at += length;
    }
    return records;
  }
}
