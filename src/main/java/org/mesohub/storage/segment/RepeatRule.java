package org.mesohub.storage.segment;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.mesohub.storage.segment.diff.StatedCell;

/**
 * A source that repeats what it last said about a cell says nothing new. Its value therefore ranks
 * by when the source began to say it, and yields to what another source has begun to say since.
 *
 * @param names gives a source the name that its sender gave it
 */
record RepeatRule(RowHistory history, UnaryOperator<String> names) {
  /** What an incoming cell is. */
  enum Verdict {
    /** The value that readers see. */
    SHOWN,
    NEW,
    /** New for its source, and equal to a value that another source has corrected. */
    UNDOES_CORRECTION,
    /** A repetition of a value that another source, or a curator, has corrected. */
    CORRECTED,
    /** A repetition of a value that is deleted. */
    DELETED
  }

  /**
   * @param rereads whether the sender wants its reading to replace a curator's
   */
  Verdict judge(StatedCell cell, boolean rereads) {
    StatedCell shown = history.shown(cell.column());
    if (shown != null && cell.hasValueOf(shown)) {
      return Verdict.SHOWN;
    }
    List<StatedCell> own = earlier(cell);
    if (own.isEmpty()) {
      return shown != null && wasCorrected(cell, shown) ? Verdict.UNDOES_CORRECTION : Verdict.NEW;
    }
    StatedCell last = own.getLast();
    if (!cell.repeats(last) && !cell.mayRepeat(last)) {
      return Verdict.NEW;
    }
    shown = shown == null ? history.shown(last.column()) : shown;
    if (shown == null) {
      return last.isDeleted() ? Verdict.DELETED : Verdict.NEW;
    }
    if (name(shown).equals(name(last))) {
      // The sensor records may lack the correction, as after a restore.
      return !rereads && shown.isCurated() && !cell.isCurated() && cell.hasHeadingOf(shown)
          ? Verdict.CORRECTED
          : Verdict.NEW;
    }
    return history.outranks(since(shown, earlier(shown)), since(last, own))
        ? Verdict.CORRECTED
        : Verdict.NEW;
  }

  /**
   * Whether a stored cell is hidden only by other sources' repetitions of what it had corrected.
   */
  boolean isUndone(StatedCell cell) {
    StatedCell shown = history.shown(cell.column());
    return shown != null
        && !cell.hasValueOf(shown)
        && history.outranks(shown, cell)
        && history.stored(cell.column()).stream()
            .filter(one -> history.outranks(one, cell))
            .allMatch(one ->
                !name(one).equals(name(cell))
                    && history.outranks(since(cell, earlier(cell)), since(one, earlier(one))));
  }

  private boolean wasCorrected(StatedCell cell, StatedCell shown) {
    return history.stored(cell.column()).stream()
        .anyMatch(one -> !one.isDeleted() && !name(one).equals(name(shown)) && cell.repeats(one));
  }

  /**
   * What the source of a cell has said about it, by rising rank. A correction of its sensor may
   * have given the heading another column since.
   */
  private List<StatedCell> earlier(StatedCell cell) {
    List<StatedCell> ofColumn = ofSource(history.stated(cell.column()), cell);
    if (ofColumn.stream().anyMatch(one -> !one.hasOtherHeadingThan(cell))) {
      return ofColumn;
    }
    List<StatedCell> ofHeading = ofSource(history.ofHeading(cell), cell);
    return ofHeading.isEmpty() ? ofColumn : ofHeading;
  }

  /** A folder watcher names a file by its path, and other senders by its last part. */
  private List<StatedCell> ofSource(List<StatedCell> all, StatedCell cell) {
    String name = name(cell);
    Predicate<StatedCell> isOwn = one -> name(one).equals(name);
    return all.stream()
        .filter(all.stream().anyMatch(isOwn) ? isOwn : one -> isPathOf(name(one), name))
        .toList();
  }

  static boolean isPathOf(String one, String other) {
    return endsWithName(one, other) || endsWithName(other, one);
  }

  private static boolean endsWithName(String path, String name) {
    return path.endsWith("/" + name) || path.endsWith("\\" + name);
  }

  private String name(StatedCell cell) {
    return names.apply(cell.origin().source());
  }

  /** The first of the equal statements of one source that lead up to a cell. */
  private StatedCell since(StatedCell cell, List<StatedCell> ofSource) {
    StatedCell first = cell;
    for (int i = ofSource.size() - 1; i >= 0; i--) {
      StatedCell one = ofSource.get(i);
      if (!history.outranks(one, cell)) {
        if (!one.repeats(cell)) {
          break;
        }
        first = one;
      }
    }
    return first;
  }
}
