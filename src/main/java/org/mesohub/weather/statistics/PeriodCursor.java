package org.mesohub.weather.statistics;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Goes through the results of a series, row by row. */
public final class PeriodCursor {
  private final Supplier<@Nullable PeriodResults> parts;
  private @Nullable PeriodResults part;
  private int row;

  /**
   * @param parts none of which is empty, then null
   */
  public PeriodCursor(Supplier<@Nullable PeriodResults> parts) {
    this.parts = parts;
    this.part = parts.get();
  }

  public boolean hasRow() {
    return part != null;
  }

  /** The results that have the current {@link #row}. */
  public PeriodResults part() {
    return Objects.requireNonNull(part);
  }

  public int row() {
    return row;
  }

  /** The rows of its part from the current one on; 0 after the last. */
  public int left() {
    return part == null ? 0 : part.size() - row;
  }

  public void advance() {
    if (++row == part().size()) {
      part = parts.get();
      row = 0;
    }
  }
}
