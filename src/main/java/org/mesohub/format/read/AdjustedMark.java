package org.mesohub.format.read;

import java.util.Map;
import org.mesohub.format.FormatException;
import org.mesohub.observation.notice.PutCode;

/**
 * Refuses a download that marks values as adjusted: as observations, they would be adjusted again.
 */
public final class AdjustedMark {
  private static final String ATTRIBUTE = "mesohub_adjusted";

  private AdjustedMark() {}

  /** Throws {@link FormatException} if the attributes of a file name adjusted columns. */
  public static void check(Map<String, String> attributes) {
    String names = attributes.get(ATTRIBUTE);
    if (names != null && !names.isBlank()) {
      throw refusal("the attribute '" + ATTRIBUTE + "'", names);
    }
  }

  public static FormatException refusal(String mark, String names) {
    return new FormatException(PutCode.VALUES_MARKED_ADJUSTED.of(mark, "%.80s".formatted(names)));
  }
}
