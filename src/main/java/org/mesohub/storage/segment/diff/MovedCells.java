package org.mesohub.storage.segment.diff;

import static org.mesohub.storage.segment.ShownCells.NONE;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.segment.ShownCells;

/**
 * Withdraws the values that an earlier release stored in the wrong column. A stored value counts as
 * such only if
 *
 * <ul>
 *   <li>it has the put's source name, and the incoming row has no cell in its column;
 *   <li>it equals an incoming value of a column that it has moved to, where the stored row has no
 *       cell yet; and
 *   <li>no other moved value of the same version differs, which would show another table.
 * </ul>
 */
public final class MovedCells {
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(?:[0-9]{1,30}\\.?[0-9]{0,30}|\\.[0-9]{1,30})(?:[eE][-+]?[0-9]{1,3})?");

  /** Codes for a missing value that were stored as numbers. */
  private static final Pattern CODE =
      Pattern.compile("(?:[67]999|-?9{3,}(?:\\.9+)?|-99(?:\\.9+)?)(?:\\.0+)?");

  /** Amounts below this stand for a trace, which text columns spell T. */
  private static final BigDecimal TRACE_LIMIT = new BigDecimal("0.01");

  private enum Match {
    EQUAL,
    DIFFERENT,
    UNKNOWN
  }

  private final Map<Column, Set<Column>> moves;
  private final Revision revision;

  public MovedCells(Map<Column, Set<Column>> moves, Revision revision) {
    this.moves = moves;
    this.revision = revision;
  }

  /** Compares an incoming group with the stored row of its key. */
  public void revise(int group, String source, ShownCells stored, int key) {
    Map<Column, Integer> equal = new HashMap<>();
    Set<Integer> otherTables = new HashSet<>();
    for (Map.Entry<Column, Set<Column>> move : moves.entrySet()) {
      int former = stored.position(move.getKey());
      int version = stored.versionWithValue(former, key);
      if (version == NONE
          || !stored.isFrom(version, source)
          || revision.covers(group, move.getKey())) {
        continue;
      }
      String value = spelling(stored.columns().get(former), version);
      switch (match(value, move.getValue(), group, stored, key)) {
        case EQUAL -> equal.put(move.getKey(), version);
        case DIFFERENT -> otherTables.add(version);
        case UNKNOWN -> {}
      }
    }
    equal.forEach((column, version) -> {
      if (!otherTables.contains(version)) {
        revision.withdraw(revision.groups().end(group) - 1, column);
      }
    });
  }

  private Match match(String value, Set<Column> targets, int group, ShownCells stored, int key) {
    Match match = Match.UNKNOWN;
    for (Column target : targets) {
      ColumnVector cells = revision.cells(target);
      if (cells == null || stored.version(stored.position(target), key) != NONE) {
        continue;
      }
      for (int row = revision.groups().start(group); row < revision.groups().end(group); row++) {
        if (cells.isPresent(row)) {
          if (isSame(value, spelling(cells, row))) {
            return Match.EQUAL;
          }
          match = Match.DIFFERENT;
        } else if (cells.states()[row] == CellState.MISSING && CODE.matcher(value).matches()) {
          return Match.EQUAL;
        }
      }
    }
    return match;
  }

  private static boolean isSame(String former, String current) {
    BigDecimal a = number(former);
    BigDecimal b = number(current);
    if (b != null && former.equals("T")) {
      return b.signum() > 0 && b.compareTo(TRACE_LIMIT) < 0;
    }
    return a == null || b == null ? former.equals(current) : a.compareTo(b) == 0;
  }

  private static @Nullable BigDecimal number(String text) {
    return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
  }

  private static String spelling(ColumnVector cells, int row) {
    if (cells instanceof ColumnVector.Decimals decimals) {
      int scale = CellState.scale(cells.states()[row]);
      return BigDecimal.valueOf(decimals.unscaled()[row], scale).toPlainString();
    }
    if (cells instanceof ColumnVector.Floats floats) {
      return Float.toString(floats.values()[row]);
    }
    var texts = (ColumnVector.Texts) cells;
    return texts.dictionary()[texts.codes()[row]].strip();
  }
}
