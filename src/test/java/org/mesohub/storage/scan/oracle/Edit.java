package org.mesohub.storage.scan.oracle;

import java.math.BigDecimal;

/** An edit of the station that an id names when it is made. */
public record Edit(long commit, Station station, Span period, Change change) {
  public sealed interface Change {}

  /**
   * @param join null unless it is stated that the new id has rows of its own
   */
  public record Rename(String id, Join join) implements Change {}

  /** The times at which the two stations of a join had rows. */
  public record Join(Span source, Span target) {}

  /** Gives a former id to a new station from a time on. */
  public record Release(long from) implements Change {}

  /** A change of the values of a target: "all", or a variable with an optional "@level". */
  public sealed interface Rule extends Change {
    String target();
  }

  /**
   * @param grade "good", "suspect" or "bad"
   */
  public record Flag(String target, String grade) implements Rule {}

  /** Offsets are in degrees Celsius, and gains are of temperatures. */
  public record Adjust(String target, Operation operation, BigDecimal amount) implements Rule {}

  public enum Operation {
    OFFSET,
    GAIN,
    ROTATE
  }
}
