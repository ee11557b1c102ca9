package org.mesohub.format;

import java.util.List;
import org.mesohub.Internal;

/**
 * What the sender must state before an input can be read, for a client that shows a form.
 *
 * @param option the name of the option that answers it, such as {@code zone} or {@code mapping}
 * @param reason why it is asked; names no flag
 * @param choices the likely answers; empty if they cannot be listed
 */
@Internal(shared = true)
public record Question(String option, String reason, List<Choice> choices) {
  /** A value of the option, and its meaning. */
  @Internal(shared = true)
  public record Choice(String value, String label) {}

  public static Question of(ReadOption option, String reason, List<Choice> choices) {
    return new Question(option.flag().substring("--".length()), reason, List.copyOf(choices));
  }

  public static Question of(ReadOption option, String reason) {
    return of(option, reason, List.of());
  }
}
