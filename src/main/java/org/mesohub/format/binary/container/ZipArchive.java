package org.mesohub.format.binary.container;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatException;

/** A spooled zip archive whose entries are verified and counted as they are read. */
public final class ZipArchive {
  /** Heap for each byte of the central directory. */
  private static final int DIRECTORY_EXPANSION = 8;

  /** Methods whose decoders need little memory whatever the input says. */
  private static final Set<Integer> METHODS =
      Set.of(
          ZipMethod.STORED.getCode(),
          ZipMethod.DEFLATED.getCode(),
          ZipMethod.ENHANCED_DEFLATED.getCode(),
          ZipMethod.BZIP2.getCode());

  private final Decoding decoding = new Decoding("the zip archive");
  private final Layer layer;
  private final ZipFile zip;
  private final List<ZipArchiveEntry> entries;

  /** The archive is usable until the spool is closed. */
  ZipArchive(Layer layer, InputSpool input) {
    this.layer = layer;
    ZipDirectory directory = decoding.call(() -> ZipDirectory.read(input));
    layer.reserve(
        DIRECTORY_EXPANSION * directory.bytes(),
        "the directory of the zip archive",
        "put it in parts, or as a tar archive");
    this.zip =
        decoding.call(() ->
            ZipFile.builder()
                .setSeekableByteChannel(input.channel())
                .setIgnoreLocalFileHeader(true)
                .get());
    this.entries = Collections.list(zip.getEntries());
    if ((short) entries.size() != (short) directory.entries()) {
      throw decoding.damaged(
          "%d of its %d entries were found".formatted(entries.size(), directory.entries()));
    }
    layer.countEntries(entries.size());
  }

  /** In the order of the directory. */
  public List<ZipArchiveEntry> entries() {
    return entries;
  }

  public boolean contains(String path) {
    return entries.stream().anyMatch(entry -> entry.getName().equalsIgnoreCase(path));
  }

  /** The content of an entry. Reading it throws {@link FormatException} if it is damaged. */
  public InputStream open(ZipArchiveEntry entry) {
    return open(entry, new Decoding(ArchiveMembers.label(entry.getName()) + " in the zip archive"));
  }

  /** The same for {@link ArchiveMembers}, which names the entry in a failure. */
  InputStream openMember(ZipArchiveEntry entry) {
    return open(entry, decoding);
  }

  private InputStream open(ZipArchiveEntry entry, Decoding failures) {
    String label = ArchiveMembers.label(entry.getName());
    if (entry.getGeneralPurposeBit().usesEncryption()) {
      throw new FormatException(label + ": the file is encrypted; unpack the archive first");
    }
    if (!METHODS.contains(entry.getMethod())) {
      throw new FormatException(
          "%s: zip compression method %d is not supported; unpack the archive first"
              .formatted(label, entry.getMethod()));
    }
    return new Content(entry, failures);
  }

  /** Closes the library's view, and with it the spool. */
  void close() {
    ZipFile.closeQuietly(zip);
  }

  private final class Content extends ArrayInput {
    private final ZipArchiveEntry entry;
    private final Decoding decoding;
    private final InputStream in;
    private final CRC32 crc = new CRC32();
    private long length;

    Content(ZipArchiveEntry entry, Decoding decoding) {
      this.entry = entry;
      this.decoding = decoding;
      this.in = decoding.call(() -> zip.getInputStream(entry));
    }

    @Override
    protected int readSome(byte[] into, int off, int len) {
      int count = decoding.call(() -> in.read(into, off, len));
      if (count > 0) {
        crc.update(into, off, count);
        length += count;
        layer.countUnpacked("zip", count);
      }
      if (length > entry.getSize()
          || (count < 0 && (length < entry.getSize() || crc.getValue() != entry.getCrc()))) {
        throw decoding.damaged("its checksum or length does not match");
      }
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
