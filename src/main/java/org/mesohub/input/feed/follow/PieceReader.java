package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.mesohub.input.feed.follow.Lines.Encoding;

/**
 * Cuts the next piece from a text file.
 *
 * <p>Its context is the head of the current table and the lines before the piece. The head is what
 * a reader infers columns, decimal mark, date order and interval from, so it infers the same as for
 * the whole file. The preceding lines continue whatever spans lines: a report, a long table's row,
 * the repeated hour of a daylight saving change.
 *
 * <p>The context also appears in archived source files. Rows of a repeated hour can be rejected if
 * that hour is longer than the context.
 */
final class PieceReader {
  static final int PIECE_BYTES = 4 << 20;

  private static final int HEAD_BYTES = 64 << 10;
  private static final int LONG_HEAD_BYTES = 4 << 20;
  private static final int TAIL_BYTES = 64 << 10;

  /** Read beyond a size in order to finish a line or a wide heading. */
  private static final int SLACK_BYTES = 256 << 10;

  /** Rows that a head and a sample keep at least, so that their time step is the usual one. */
  private static final int SAMPLE_ROWS = 16;

  private final FileChannel file;
  private final boolean complete;
  private final Encoding encoding;

  /**
   * @param complete whether the file is not expected to grow
   */
  PieceReader(FileChannel file, boolean complete) throws IOException {
    this.file = file;
    this.complete = complete;
    this.encoding = Encoding.of(FileBytes.read(file, 0, 2));
  }

  /**
   * The piece at a position; empty while there is no new whole line.
   *
   * @param pastFirstHeading whether to take the first heading below the table's own for part of it
   */
  Optional<Piece> read(Position from, boolean pastFirstHeading) throws IOException {
    boolean atStart = from.offset() == 0;
    Position at = atStart ? from.afterHole(Prefix.of(file, FileBytes.leadingZeros(file))) : from;
    byte[] fresh = FileBytes.read(file, at.offset(), PIECE_BYTES);
    boolean full = fresh.length == PIECE_BYTES;
    var lines = new Lines(fresh, encoding, complete && !full);
    if (lines.count() == 0 && full) {
      throw new IOException("a line at byte " + at.offset() + " is longer than 4 MiB");
    }
    if (!full && IntStream.range(0, lines.count()).allMatch(i -> lines.text(i).isEmpty())) {
      return Optional.empty();
    }
    var table = new Table(at, atStart ? inherits(at.sample(), lines) : at.inherited());
    HeaderLines.Cut cut = table.cut(lines, pastFirstHeading);
    if (cut.line() == 0 && cut.atHeading()) {
      return read(at.atNewTable(), false);
    }
    int end = cut.line() == 0 && full ? lines.count() : cut.line();
    return end == 0
        ? Optional.empty()
        : Optional.of(piece(table, Arrays.copyOf(fresh, lines.start(end)), full, cut.atHeading()));
  }

  /** Whether only a little white space follows an offset. */
  static boolean isBlankFrom(FileChannel file, long offset) throws IOException {
    byte[] rest = FileBytes.read(file, offset, SLACK_BYTES);
    return rest.length < SLACK_BYTES
        && IntStream.range(0, rest.length).allMatch(i -> (rest[i] & 0xFF) <= ' ');
  }

  /** Whether a file starts with rows, not a heading, that are as wide as those of a sample. */
  private boolean inherits(String sample, Lines lines) {
    if (sample.isEmpty() || encoding != Encoding.BYTES) {
      return false;
    }
    var earlier = new Lines(sample.getBytes(StandardCharsets.ISO_8859_1), encoding, true);
    HeaderLines heading = HeaderLines.of(earlier);
    int width = LineShape.of(earlier.text(heading.firstRow())).cells().size();
    // The first line may be the rest of one that the rotation tore.
    return IntStream.range(0, Math.min(lines.count(), HeaderLines.of(lines).exists() ? 1 : 2))
        .mapToObj(lines::text)
        .anyMatch(line -> LineShape.isRow(line) && LineShape.of(line).cells().size() == width);
  }

  private Piece piece(Table table, byte[] fresh, boolean full, boolean beforeHeading)
      throws IOException {
    Position at = table.at;
    long tailStart = Math.max(at.stored().tailStart(), at.tableStart());
    byte[] tail = FileBytes.read(file, tailStart, at.offset() - tailStart);
    long headEnd = Math.min(table.headEnd(), tailStart);
    byte[] head = Arrays.copyOf(table.head, (int) (table.headOffset + headEnd - at.tableStart()));
    byte[] context = FileBytes.concat(head, tail);

    byte[] recent = FileBytes.concat(tail, fresh);
    var lines = new Lines(recent, encoding, true);
    // Two lines at least: one of them may be the LF that completes an earlier CR.
    int kept =
        Math.max(0, Math.min(lines.firstFrom(recent.length - TAIL_BYTES), lines.count() - 2));
    var next =
        new Position(
            at.stored().plus(fresh, Arrays.copyOfRange(recent, lines.start(kept), recent.length)),
            at.lines() + Lines.breaks(fresh, encoding),
            at.tableStart(),
            table.sample(),
            table.inherited,
            at.longContext());
    return new Piece(
        context,
        fresh,
        at.lines() - Lines.breaks(context, encoding),
        next,
        full,
        beforeHeading,
        headEnd < tailStart && !at.longContext());
  }

  /** The start of the table that a position is in. */
  private final class Table {
    final Position at;
    final boolean inherited;
    final byte[] head;

    /** Bytes of the head that come before the table's start: a byte order mark or a sample. */
    final int headOffset;

    private final Lines lines;
    private final HeaderLines heading;

    Table(Position at, boolean inherited) throws IOException {
      this.at = at;
      this.inherited = inherited;
      byte[] before =
          inherited
              ? at.sample().getBytes(StandardCharsets.ISO_8859_1)
              : at.tableStart() > 0 ? missingMark() : new byte[0];
      this.headOffset = before.length;
      this.head =
          FileBytes.concat(before, FileBytes.read(file, at.tableStart(), wanted() + SLACK_BYTES));
      this.lines = new Lines(head, encoding, complete);
      this.heading = HeaderLines.of(lines);
    }

    private byte[] missingMark() throws IOException {
      boolean hasMark = Encoding.of(FileBytes.read(file, at.tableStart(), 2)) == encoding;
      return hasMark ? new byte[0] : encoding.mark();
    }

    private int wanted() {
      return at.longContext() ? LONG_HEAD_BYTES : HEAD_BYTES;
    }

    private long offsetOf(int line) {
      return at.tableStart() + Math.max(0, lines.start(line) - headOffset);
    }

    private int sampleEnd() {
      return Math.min(lines.count(), heading.firstRow() + SAMPLE_ROWS);
    }

    long headEnd() {
      return offsetOf(Math.max(lines.firstFrom(wanted()), sampleEnd()));
    }

    HeaderLines.Cut cut(Lines fresh, boolean pastFirstHeading) {
      HeaderLines.Cut cut = heading.cut(fresh, firstBelowHeading(fresh));
      return pastFirstHeading && cut.atHeading()
          ? heading.cut(fresh, nextRow(fresh, cut.line()))
          : cut;
    }

    private int firstBelowHeading(Lines fresh) {
      if (heading.exists()) {
        return fresh.firstFrom(offsetOf(heading.firstRow()) - at.offset());
      }
      return at.offset() == at.tableStart() ? nextRow(fresh, 0) : 0;
    }

    private int nextRow(Lines fresh, int from) {
      return IntStream.range(from, fresh.count())
          .filter(i -> LineShape.isRow(fresh.text(i)))
          .findFirst()
          .orElse(fresh.count());
    }

    String sample() {
      if (inherited) {
        return at.sample();
      }
      if (!heading.exists() || encoding != Encoding.BYTES) {
        return "";
      }
      int end = heading.firstRow();
      while (end < sampleEnd() && LineShape.isRow(lines.text(end))) {
        end++;
      }
      return new String(head, 0, lines.start(end), StandardCharsets.ISO_8859_1);
    }
  }
}
