package org.mesohub.storage.segment.diff;

import java.util.List;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.Origin;

/**
 * What a source has said about a cell: a value, or that it is missing.
 *
 * @param isDeleted whether a deletion hides it
 */
public record StatedCell(Origin origin, ColumnVector cells, int row, boolean isDeleted) {
  /** Covers the rounding of a product to the digits of a cell. */
  private static final double TOLERANCE = 1e-12;

  public Column column() {
    return cells.column();
  }

  public boolean isMissing() {
    return cells.states()[row] == CellState.MISSING;
  }

  public List<FieldMeaning> meanings() {
    return origin.meanings().in(column());
  }

  public boolean isCurated() {
    return meanings().stream().anyMatch(FieldMeaning::isCurated);
  }

  /** Whether both are equal, also in convertible units. */
  public boolean hasValueOf(StatedCell other) {
    return column().equals(other.column())
        ? CellCompare.same(cells, row, other.cells, other.row)
        : new ColumnMatcher(List.of(cells), List.of(other.cells)).isSame(0, row, other.row);
  }

  /** Whether both were the same number in their files or, if that is unknown, are equal. */
  public boolean repeats(StatedCell other) {
    if (isMissing() || other.isMissing()) {
      return isMissing() && other.isMissing();
    }
    if (column().kind() == ValueKind.TEXT || other.column().kind() == ValueKind.TEXT) {
      return hasValueOf(other);
    }

    for (FieldMeaning own : meanings()) {
      for (FieldMeaning theirs : other.meanings()) {
        if (own.hasHeadingOf(theirs)
            && !own.equals(theirs)
            && own.hasFactor()
            && theirs.hasFactor()) {
          double a = cells.doubleAt(row) * theirs.factor().doubleValue();
          double b = other.cells.doubleAt(other.row) * own.factor().doubleValue();
          return Math.abs(a - b) <= TOLERANCE * Math.abs(a);
        }
      }
    }
    return hasValueOf(other);
  }

  /**
   * Whether a curator's meaning may be all that makes it differ from a value that was stored
   * without meanings.
   */
  public boolean mayRepeat(StatedCell earlier) {
    return isCurated()
        && !isMissing()
        && !earlier.isMissing()
        && !earlier.origin.meanings().areKnown();
  }

  /** Whether both are known to come from one heading. */
  public boolean hasHeadingOf(StatedCell other) {
    return meanings().stream()
        .anyMatch(own -> other.meanings().stream().anyMatch(own::hasHeadingOf));
  }

  /** Whether both are known to come from different headings. */
  public boolean hasOtherHeadingThan(StatedCell other) {
    return !meanings().isEmpty() && !other.meanings().isEmpty() && !hasHeadingOf(other);
  }
}
