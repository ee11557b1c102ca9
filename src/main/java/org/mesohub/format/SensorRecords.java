package org.mesohub.format;

import java.util.List;
import org.mesohub.Internal;

/** The sensor records that readers may consult. */
@Internal(shared = true)
public interface SensorRecords {
  SensorRecords NONE = table -> Recall.NONE;

  /**
   * A table that is about to be planned.
   *
   * @param stations those of its first rows; one empty id if they are not known yet
   * @param headings as {@link Answers#lines} takes them
   * @param profile the one that reads it; empty for none
   */
  @Internal(shared = true)
  record TableKey(String network, List<String> stations, List<String> headings, String profile) {}

  Recall table(TableKey table);

  /** What curators have said about the fields of a network. */
  default FieldChanges fields(String network) {
    return FieldChanges.NONE;
  }

  /** The lines of the answer for a console's field; may be empty. */
  default String consoleAnswer(String network, String field) {
    return "";
  }
}
