package org.mesohub.quality;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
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

  private List<Span> spans(Column column) {
    if (spans.isEmpty()) {
      return spans;
    }
    var covers = new BitSet();
    var seen = new BitSet();
    var own = new ArrayList<Span>();
    for (Span span : spans) {
      int number = span.rule.targetNumber;
      if (!seen.get(number)) {
        seen.set(number);
        covers.set(number, span.rule.target.covers(column));
      }
      if (covers.get(number)) {
        own.add(span);
      }
    }
    return own;
  }

  public boolean isEmpty() {
    return spans.isEmpty();
  }

  /** Whether a rule covers a cell of a column. */
  public boolean covers(Column column) {
    return !spans(column).isEmpty();
  }

  /**
   * The cells after all adjustments; the same object if none covers them. Throws {@link
   * InapplicableRuleException}.
   */
  @SuppressWarnings("ReferenceEquality") // the cells are copied before their first change
  public ColumnVector adjust(ColumnVector cells) {
    ColumnVector result = cells;
    for (Span span : spans(cells.column())) {
      if (span.rule.adjusts() && hasValue(cells, span)) {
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
    for (Span span : spans(column)) {
      if (span.rule.adjusts()) {
        adjusted = adjusted == null ? new boolean[rows] : adjusted;
        Arrays.fill(adjusted, span.from, span.to, true);
      }
    }
    return adjusted;
  }

  /** Rows with a flag. */
  @Internal(shared = true)
  public record Flagged(int from, int to, Grade grade) {}

  /** The flags of a column. Where they overlap, the later one applies. */
  public List<Flagged> flags(Column column) {
    var flags = new ArrayList<Flagged>();
    for (Span span : spans(column)) {
      if (span.rule.edit.change() instanceof Change.Flag flag) {
        flags.add(new Flagged(span.from, span.to, flag.grade()));
      }
    }
    return flags;
  }

  /** Per row the grade of the latest flag of a column, or null; null if no row has one. */
  public @Nullable Grade @Nullable [] grades(Column column) {
    @Nullable Grade[] grades = null;
    for (Flagged flag : flags(column)) {
      grades = grades == null ? new @Nullable Grade[rows] : grades;
      Arrays.fill(grades, flag.from, flag.to, flag.grade);
    }
    return grades;
  }
}
