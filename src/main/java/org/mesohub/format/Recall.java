package org.mesohub.format;

import java.util.List;
import java.util.Map;
import org.mesohub.format.table.mapping.ColumnTable;

/**
 * What earlier puts and curators contribute to one table. They spoke of other files, so evidence in
 * this one can reopen it.
 */
public interface Recall {
  Recall NONE = new Recall() {};

  /** Subject of the setting for the order of day and month, which is no line of a mapping. */
  String DATE_ORDER = "#dates";

  /** Subject of the setting for the encoding that a sender has stated. */
  String ENCODING = "#encoding";

  /** Before the name of a logger's table: subject of the setting for its interval in seconds. */
  String INTERVAL = "#interval ";

  /** The records by which the table is read. Some may name columns that it lacks. */
  default List<SensorRecord> sensors() {
    return List.of();
  }

  /** By the index of a column, the records that disagree, and of which any may be its own. */
  default Map<Integer, List<SensorRecord>> rivals() {
    return Map.of();
  }

  /** By the index of a column without a record, what people have said of it in other tables. */
  default Map<Integer, List<SensorRecord>> elsewhere() {
    return Map.of();
  }

  /** By subject: lines of a mapping, and for a subject that begins with # what a file has shown. */
  default Map<String, String> settings() {
    return Map.of();
  }

  /** How rows of other stations and times differ from {@link #sensors}. */
  default FieldChanges changes() {
    return FieldChanges.NONE;
  }

  /** Learns all that is said about the table, before its rows are read. */
  default void readBy(ColumnTable columns) {}

  /** Whether the sender wants to look at the columns of a table with new headings. */
  default boolean wantsReview() {
    return false;
  }

  /** Whether a heading has no record. */
  default boolean isNew(String heading) {
    return true;
  }

  /** Whether a decisive contradiction concerns a remembered line, and was never answered. */
  default boolean reopens(Question contradiction) {
    return false;
  }

  /**
   * The distinct readings of a heading elsewhere, as mapping lines.
   *
   * @param isOpen whether detection has left the heading open
   */
  default List<String> related(String heading, String reference, boolean isOpen) {
    return List.of();
  }
}
