package org.mesohub.api;

import java.util.List;
import org.mesohub.format.Question;

/**
 * How a station's earlier files were read in one respect, beside the reading of a put.
 *
 * @param option that which states it, such as {@code zone}; empty for the meaning of a column
 * @param heading of the column, or its position as in a mapping; empty for an option
 * @param earlier the option's value, or the meaning in everyday words
 * @param instead the put's, if it differs; otherwise empty
 * @param basis of a column, who settled it; {@link #BORROWED} if that was for other stations
 * @param choices the option's values, if they can be listed
 */
public record Remembered(
    String option,
    String heading,
    String earlier,
    String instead,
    String basis,
    List<Question.Choice> choices) {
  public static final String BORROWED = "borrowed";

  public boolean isChanged() {
    return !instead.isEmpty();
  }
}
