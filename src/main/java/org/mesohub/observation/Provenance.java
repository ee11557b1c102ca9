package org.mesohub.observation;

import java.util.List;
import java.util.Set;

/**
 * Where row versions come from, as columns like any other, so that every format can show them.
 * Named plainly, and not read back: they are no observations.
 */
public final class Provenance {
  public static final Column COMMIT = new Column("commit", "", 0, 0, "", ValueKind.DECIMAL);
  public static final Column COMMIT_TIME = Column.text("commit_time");
  public static final Column CLUSTER = Column.text("cluster");
  public static final Column SOURCE = Column.text("source");
  public static final Column LICENCE = Column.text("licence");

  /** In the order in which they are shown. */
  public static final List<Column> COLUMNS = List.of(COMMIT, COMMIT_TIME, CLUSTER, SOURCE, LICENCE);

  /** The names of columns that a history shows on request. */
  public static final Set<String> OPTIONAL = Set.of("principal", "deleted_by", "deleted_commit");

  private Provenance() {}

  static boolean has(Column column) {
    return COLUMNS.contains(column)
        || (OPTIONAL.contains(column.variable())
            && column.equals(new Column(column.variable(), "", 0, 0, "", column.kind())));
  }
}
