package org.mesohub.node.recovery;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.LogHistory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commit high-water mark: how far this node had applied its log. It lies outside of {@code
 * raft/}, so that a log that has lost its end can be recognized.
 *
 * <p>Layout of the file, big endian, within one sector: magic (4 bytes), format version (4), term,
 * first and last index, stamp, commit, rows, time, fresh-as-of (8 each), CRC-32C of all before (4).
 *
 * @param span the term of the last applied entry, up to that entry
 * @param commit the catalogue's commit there
 * @param rows the catalogue's rows there
 * @param timeMicros the catalogue's time there
 * @param freshAsOfMicros by this node's clock: the state includes everything that the cluster had
 *     committed by then; 0 when that is not known
 */
public record CommitMark(
    LogHistory.Span span, long commit, long rows, long timeMicros, long freshAsOfMicros) {
  /** Its name in the data folder. */
  public static final String FILE = "commit-mark";

  private static final Logger LOG = LoggerFactory.getLogger(CommitMark.class);
  private static final int MAGIC = 0x4D48_434D; // "MHCM"
  private static final int FORMAT = 1;
  private static final int CHECKED_BYTES = 2 * Integer.BYTES + 8 * Long.BYTES;

  /** The mark of an image that has at least one entry. */
  static CommitMark of(CatalogueImage image, long rows, long freshAsOfMicros) {
    return new CommitMark(
        Objects.requireNonNull(image.history().latest()),
        image.state().commit(),
        rows,
        image.state().timeMicros(),
        freshAsOfMicros);
  }

  LogHistory history() {
    return new LogHistory(List.of(), span);
  }

  ByteBuffer encode() {
    ByteBuffer out = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES);
    out.putInt(MAGIC).putInt(FORMAT);
    out.putLong(span.term()).putLong(span.firstIndex()).putLong(span.lastIndex());
    out.putLong(span.stampMicros()).putLong(commit).putLong(rows).putLong(timeMicros);
    return out.putLong(freshAsOfMicros).putInt(checksum(out.array())).flip();
  }

  /** The mark of a data folder; empty when it has none, or a damaged one. */
  public static Optional<CommitMark> read(Path data) throws IOException {
    Path file = data.resolve(FILE);
    if (!Files.exists(file) || Files.size(file) == 0) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
    if (in.remaining() < CHECKED_BYTES + Integer.BYTES
        || in.getInt(CHECKED_BYTES) != checksum(in.array())
        || in.getInt() != MAGIC
        || in.getInt() != FORMAT) {
      LOG.warn("{} is damaged; the log is checked against the store's checkpoint only", file);
      return Optional.empty();
    }
    var span = new LogHistory.Span(in.getLong(), in.getLong(), in.getLong(), in.getLong());
    return Optional.of(
        new CommitMark(span, in.getLong(), in.getLong(), in.getLong(), in.getLong()));
  }

  private static int checksum(byte[] bytes) {
    var crc = new CRC32C();
    crc.update(bytes, 0, CHECKED_BYTES);
    return (int) crc.getValue();
  }
}
