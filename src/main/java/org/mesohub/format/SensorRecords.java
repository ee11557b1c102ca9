package org.mesohub.format;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.FieldMeaning;

/** The sensor records that readers may consult. */
public interface SensorRecords {
  SensorRecords NONE = table -> Recall.NONE;

  /**
   * A table that is about to be planned.
   *
   * @param stations those of its first rows; one empty id if they are not known yet
   * @param headings as {@link Answers#lines} takes them
   * @param profile the one that reads it; empty for none
   */
  record TableKey(String network, List<String> stations, List<String> headings, String profile) {
    /** The most stations by which the records of a table are chosen. */
    public static final int STATIONS_MAX = 16;
  }

  /** What curators had said at one moment. Immutable. */
  interface Version {
    Version NONE = (networks, fields) -> 0;

    /** A hash of the changes that concern some fields, equal on all members; 0 for none. */
    long of(Set<String> networks, List<FieldMeaning> fields);
  }

  Recall table(TableKey table);

  /** Take it before the records are consulted. */
  default Version version() {
    return Version.NONE;
  }

  /** What curators have said about the fields of a network. */
  default FieldChanges fields(String network) {
    return FieldChanges.NONE;
  }

  /**
   * The encoding that was stated for earlier files of the table that a text begins with; null for
   * none.
   *
   * @param network that of rows which name none
   */
  default @Nullable Charset encoding(String network, byte[] head) {
    return null;
  }

  /** Which of some profiles has read the earlier files of a station; empty if that is unclear. */
  default Optional<String> profile(String network, String station, List<Question.Choice> offered) {
    return Optional.empty();
  }

  /** The lines of the answer for a console's field; may be empty. */
  default String consoleAnswer(String network, String field) {
    return "";
  }
}
