package org.mesohub.format.table.evidence;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.format.Question;
import org.mesohub.format.Question.Choice;

/**
 * Why a reading may be wrong.
 *
 * @param isDecisive whether the reading is contradicted, and not merely doubtful
 * @param proposes whether the evidence points to the first of the other readings
 */
public record Finding(String reason, boolean isDecisive, boolean proposes, List<Choice> others) {
  static Finding doubt(String reason, Choice... others) {
    return new Finding(reason, false, false, List.of(others));
  }

  static Finding proposal(String reason, boolean isDecisive, Choice... others) {
    return new Finding(reason, isDecisive, others.length > 0, List.of(others));
  }

  /**
   * The question whose reason begins with {@code subject}, and whose last choice is {@code kept}.
   */
  public Question question(String reference, String subject, String kept) {
    List<Choice> choices = new ArrayList<>(others);
    choices.add(new Choice(kept, "keep it as it was read"));
    return Question.ofColumn(
        reference, subject + reason, proposes ? others.get(0).value() : "", choices);
  }
}
