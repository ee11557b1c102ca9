package org.mesohub.quality;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.station.Change;
import org.mesohub.station.Change.Grade;

/** The rules that apply to the rows of one batch. Immutable. */
@Internal(shared = true)
public final class Coverage {
  public static final Coverage NONE = new Coverage(0, List.of());

  /**
   * The rows {@code from} to {@code to - 1}. The spans of a row are in the order of their rules.
   */
  record Span(Rule rule, int from, int to) {}

  private final int rows;
  private final List<Span> spans;

  Coverage(int rows, List<Span> spans) {
    this.rows = rows;
    this.spans = spans;
  }

  public boolean isEmpty() {
    return spans.isEmpty();
  }

  /**
   * The cells after all adjustments; the same object if none covers them. Throws {@link
   * InapplicableRuleException}.
   */
  @SuppressWarnings("ReferenceEquality") // the cells are copied before their first change
  public ColumnVector adjust(ColumnVector cells) {
    ColumnVector result = cells;
    for (Span span : spans) {
      if (span.rule.adjusts() && span.rule.target.covers(cells.column()) && hasValue(cells, span)) {
        result = result == cells ? copy(cells) : result;
        span.rule.adjustment(cells.column()).apply(result, span.from, span.to);
      }
    }
    return result;
  }

  private static boolean hasValue(ColumnVector cells, Span span) {
    int row = span.from;
    while (row < span.to && !cells.isPresent(row)) {
      row++;
    }
    return row < span.to;
  }

  private ColumnVector copy(ColumnVector cells) {
    byte[] states = Arrays.copyOf(cells.states(), rows);
    return cells instanceof ColumnVector.Decimals decimals
        ? new ColumnVector.Decimals(
            cells.column(), rows, states, Arrays.copyOf(decimals.unscaled(), rows))
        : new ColumnVector.Floats(
            cells.column(),
            rows,
            states,
            Arrays.copyOf(((ColumnVector.Floats) cells).values(), rows));
  }

  /** Per row whether an adjustment covers a column; null if none does. */
  public boolean @Nullable [] adjusted(Column column) {
    boolean[] adjusted = null;
    for (Span span : spans) {
      if (span.rule.adjusts() && span.rule.target.covers(column)) {
        adjusted = adjusted == null ? new boolean[rows] : adjusted;
        Arrays.fill(adjusted, span.from, span.to, true);
      }
    }
    return adjusted;
  }

  /** Per row the grade of the latest flag of a column, or null; null if no row has one. */
  public @Nullable Grade @Nullable [] grades(Column column) {
    @Nullable Grade[] grades = null;
    for (Span span : spans) {
      if (span.rule.edit.change() instanceof Change.Flag flag && span.rule.target.covers(column)) {
        grades = grades == null ? new @Nullable Grade[rows] : grades;
        Arrays.fill(grades, span.from, span.to, flag.grade());
      }
    }
    return grades;
  }
}
