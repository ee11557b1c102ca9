package org.mesohub.format.binary.workbook;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The merged cells of a sheet, by row. */
final class MergedRanges {
  /** Rows count from 1 and columns from 0; both ends are included. */
  record Range(int top, int bottom, int left, int right) {}

  private final List<Range> ranges;
  private int next;

  MergedRanges(Book book, Book.Sheet sheet) {
    ranges = book.merges(sheet);
    ranges.sort(Comparator.comparingInt(Range::top).thenComparingInt(Range::left));
  }

  /** Starts over at the first row. */
  MergedRanges rewound() {
    next = 0;
    return this;
  }

  /** The ranges whose top is a row, without overlaps; rows must be asked for in ascending order. */
  List<Range> startingAt(int row) {
    while (next < ranges.size() && ranges.get(next).top() < row) {
      next++;
    }
    List<Range> found = new ArrayList<>(0);
    for (int free = 0; next < ranges.size() && ranges.get(next).top() == row; next++) {
      Range range = ranges.get(next);
      if (range.left() >= free && range.right() >= range.left()) {
        found.add(range);
        free = range.right() + 1;
      }
    }
    return found;
  }
}
