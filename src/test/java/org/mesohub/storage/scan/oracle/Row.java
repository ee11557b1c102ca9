package org.mesohub.storage.scan.oracle;

import java.util.Map;

/**
 * A stored version, or a row of a result.
 *
 * @param isEarly whether its time is later than that of its commit; only in results
 * @param origin null for a row of a result that is neither history nor stamped
 */
public record Row(Key key, Map<Channel, Object> cells, boolean isEarly, Stamp origin) {
  Row with(Map<Channel, Object> others) {
    return new Row(key, others, isEarly, origin);
  }

  /** Lays newer cells over those of a row. */
  public static void lay(Map<Channel, Object> newer, Map<Channel, Object> row) {
    Channel[] columns = newer.keySet().toArray(Channel[]::new);
    row.keySet().removeIf(older -> isReplaced(older, columns));
    row.putAll(newer);
  }

  private static boolean isReplaced(Channel older, Channel[] newer) {
    for (Channel column : newer) {
      if (column.replaces(older)) {
        return true;
      }
    }
    return false;
  }
}
