package org.mesohub.format;

import java.util.List;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.TimeRange;

/**
 * How a reader reads one heading or field.
 *
 * @param station the only one that sends it; empty if it is in the rows that follow
 * @param changed the rows that may have another meaning than the planned one
 */
public record ReadField(String station, FieldMeaning planned, List<Rows> changed, Lookup meanings) {
  /**
   * @param station empty for all
   */
  public record Rows(String station, TimeRange period) {}

  /** Finds the meanings of the field in a row. */
  public interface Lookup {
    List<FieldMeaning> at(String station, long micros);
  }

  /**
   * A field that is read alike in all rows.
   *
   * @param meanings of its column, at least one
   */
  public static ReadField of(List<FieldMeaning> meanings) {
    return new ReadField("", meanings.get(0), List.of(), (station, micros) -> meanings);
  }
}
