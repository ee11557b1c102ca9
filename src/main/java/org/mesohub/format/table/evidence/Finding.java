package org.mesohub.format.table.evidence;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question;
import org.mesohub.format.Question.Choice;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.Notice;

/**
 * Why a reading may be wrong.
 *
 * @param isDecisive whether the reading is contradicted, and not merely doubtful
 * @param proposes whether the evidence points to the first of the other readings
 * @param instead the column of the first other reading, which is the same one for another scale;
 *     null if stored columns cannot tell the readings apart
 * @param showsChange whether the source has changed, so that an answer for earlier files is
 *     outdated
 */
public record Finding(
    Notice reason,
    boolean isDecisive,
    boolean proposes,
    List<Choice> others,
    @Nullable Column instead,
    boolean showsChange) {

  Finding(String reason, boolean isDecisive, boolean proposes, List<Choice> others) {
    this(Notice.note(reason), isDecisive, proposes, others, null, false);
  }

  static Finding doubt(String reason, Choice... others) {
    return doubt(Notice.note(reason), others);
  }

  static Finding doubt(Notice reason, Choice... others) {
    return new Finding(reason, false, false, List.of(others), null, false);
  }

  static Finding proposal(String reason, boolean isDecisive, Choice... others) {
    return new Finding(reason, isDecisive, others.length > 0, List.of(others));
  }

  /** It has no default, because {@code --accept} must not overrule what a person has said. */
  static Finding change(String reason, Choice... others) {
    return new Finding(Notice.note(reason), true, false, List.of(others), null, true);
  }

  Finding pointingTo(@Nullable Column column) {
    return new Finding(reason, isDecisive, proposes, others, column, false);
  }

  /** The same choices without a default, for a reading that values alone must not overrule. */
  public Finding asDoubt() {
    return new Finding(reason, false, false, others, null, false);
  }

  /** The question with the reason {@code asked}, whose last choice is {@code kept}. */
  public Question question(String reference, Notice asked, String kept) {
    List<Choice> choices = new ArrayList<>(others);
    choices.add(new Choice(kept, "keep it as it was read"));
    return Question.ofColumn(reference, asked, proposes ? others.get(0).value() : "", choices);
  }
}
