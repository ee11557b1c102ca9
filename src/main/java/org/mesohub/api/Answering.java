package org.mesohub.api;

import java.util.List;
import java.util.Map;
import org.mesohub.Internal;
import org.mesohub.format.Answers;

/**
 * How a put treats the questions that its input raises.
 *
 * @param remember whether the cluster keeps the answers
 * @param given the sender's answers: mapping lines by the headings of their table
 * @param report whether a refusal with questions is returned as a {@link PutPreview}
 */
@Internal(shared = true)
public record Answering(
    Answers.Mode mode, boolean remember, Map<List<String>, String> given, boolean report) {
  public static final Answering DEFAULT =
      new Answering(Answers.Mode.DEFAULT, false, Map.of(), false);

  /** Adds the mode and the sender's answers to the remembered ones. */
  public Answers addTo(Answers known) {
    return known
        .withMode(mode)
        .withLines(
            (network, headings) ->
                (known.lines(network, headings) + "\n" + given.getOrDefault(headings, "")).strip());
  }
}
