package org.mesohub.input.feed.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The lines above a table's first row, which distinguish a later heading from a stray line.
 *
 * @param lines title, names and units; empty for text without a heading
 * @param names those of them that could name the columns
 * @param firstRow index of the line below them
 */
record HeaderLines(List<LineShape> lines, List<LineShape> names, int firstRow) {
  static final HeaderLines NONE = new HeaderLines(List.of(), List.of(), 0);

  private static final int LINES_MAX = 256;

  /**
   * Where a piece must end.
   *
   * @param line the first line that is left out
   * @param atHeading whether another table starts there
   */
  record Cut(int line, boolean atHeading) {}

  /** The heading at the start of a text: the lines up to a row that one of them fits. */
  static HeaderLines of(Lines text) {
    var above = new ArrayList<LineShape>();
    for (int i = 0; i < Math.min(text.count(), LINES_MAX); i++) {
      String line = text.text(i);
      if (LineShape.isRow(line)) {
        LineShape row = LineShape.of(line);
        // Where several rows follow, they may be rows that leave out their last cells.
        boolean ragged = row.delimited() && areRows(text, i + 1, i + 3);
        List<LineShape> names =
            above.stream().filter(shape -> shape.fits(row) || (ragged && shape.isNames())).toList();
        if (!names.isEmpty()) {
          return new HeaderLines(List.copyOf(above), names, i);
        }
      } else if (!line.isEmpty()) {
        above.add(LineShape.of(line));
      }
    }
    return NONE;
  }

  private static boolean areRows(Lines text, int from, int to) {
    return to <= text.count()
        && IntStream.range(from, to).allMatch(i -> LineShape.isRow(text.text(i)));
  }

  boolean exists() {
    return !lines.isEmpty();
  }

  /**
   * The start of the next heading from a line on, else the end of the text. What may become a
   * heading is left out until a row follows it.
   */
  Cut cut(Lines text, int from) {
    var run = new ArrayList<Integer>();
    for (int i = from; i < text.count(); i++) {
      String line = text.text(i);
      if (!LineShape.isRow(line)) {
        if (!line.isEmpty()) {
          run.add(i);
        }
      } else if (!run.isEmpty()) {
        Optional<Integer> start = startOfHeading(text, run, LineShape.of(line));
        if (start.isPresent()) {
          return new Cut(start.get(), true);
        }
        run.clear();
      }
    }
    int end =
        run.stream()
            .filter(i -> mayStartHeading(LineShape.of(text.text(i))))
            .findFirst()
            .orElse(text.count());
    return new Cut(end, false);
  }

  private Optional<Integer> startOfHeading(Lines text, List<Integer> run, LineShape row) {
    List<LineShape> shapes = run.stream().map(i -> LineShape.of(text.text(i))).toList();
    if (!row.isTabular() || shapes.stream().noneMatch(shape -> namesColumns(shape, row))) {
      return Optional.empty();
    }
    return IntStream.range(0, run.size())
        .filter(i -> resemblesAny(shapes.get(i), lines) || namesColumns(shapes.get(i), row))
        .mapToObj(run::get)
        .findFirst();
  }

  private boolean namesColumns(LineShape shape, LineShape row) {
    boolean sameWidth = shape.cells().size() == row.cells().size();
    return (shape.isNames() && sameWidth)
        || (shape.cells().size() > 1 && resemblesAny(shape, names));
  }

  private boolean mayStartHeading(LineShape shape) {
    return shape.isNames() || resemblesAny(shape, lines);
  }

  private static boolean resemblesAny(LineShape shape, List<LineShape> others) {
    return others.stream().anyMatch(shape::resembles);
  }
}
