package org.mesohub.format;

import java.util.List;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * What the sender must state before an input can be read, or should confirm.
 *
 * @param option the name of the option that answers it, such as {@code zone} or {@code mapping}
 * @param notice why it is asked; names no flag
 * @param choices the likely answers; empty if they cannot be listed
 * @param column how a mapping names the column concerned; empty if it concerns the table
 * @param proposal the default answer; empty if the sender must decide. For the option {@code
 *     mapping}, it and the choices are lines of a {@code columns : detected} mapping.
 * @param headings of the table, which {@link Answers#lines} takes; readers leave them empty
 */
public record Question(
    String option,
    Notice notice,
    List<Choice> choices,
    String column,
    String proposal,
    List<String> headings) {
  /** The option of the question that offers a look at the columns. Nothing answers it. */
  public static final String COLUMNS = "columns";

  /** The option of the question whether a file may be read differently from earlier ones. */
  public static final String CHANGES = "changes";

  /** The most questions of one input. */
  public static final int COUNT_MAX = 500;

  /** Says how many questions were left out. */
  public static String omitted(int count) {
    return "further questions that are not listed: " + count;
  }

  /** A value of the option, and its meaning. */
  public record Choice(String value, Notice notice) {
    public Choice(String value, String label) {
      this(value, Notice.note(label));
    }

    public String label() {
      return notice.text();
    }
  }

  public Question(
      String option,
      String reason,
      List<Choice> choices,
      String column,
      String proposal,
      List<String> headings) {
    this(option, Notice.note(reason), choices, column, proposal, headings);
  }

  public Question(String option, String reason, List<Choice> choices) {
    this(option, reason, choices, "", "");
  }

  public Question(
      String option, String reason, List<Choice> choices, String column, String proposal) {
    this(option, reason, choices, column, proposal, List.of());
  }

  /** A question that mapping lines answer. One of the choices keeps the column as it is. */
  public static Question ofColumn(
      String column, String reason, String proposal, List<Choice> choices) {
    return ofColumn(column, Notice.note(reason), proposal, choices);
  }

  public static Question ofColumn(
      String column, Notice reason, String proposal, List<Choice> choices) {
    return new Question("mapping", reason, List.copyOf(choices), column, proposal, List.of());
  }

  public static Question of(ReadOption option, String reason, List<Choice> choices) {
    return new Question(option.parameter(), reason, List.copyOf(choices));
  }

  public static Question of(ReadOption option, String reason) {
    return of(option, reason, List.of());
  }

  public String reason() {
    return notice.text();
  }

  /** The refusal of an input that raises only this question. */
  public FormatException refusal(String consequence) {
    return FormatException.asking(reason() + "; " + consequence, this);
  }

  public Question withProposal(String value) {
    return new Question(option, notice, choices, column, value, headings);
  }

  public Question withHeadings(List<String> others) {
    return new Question(option, notice, choices, column, proposal, List.copyOf(others));
  }

  /** An answer as messages show it: quoted mapping lines, or a flag with its value. */
  public String describe(String answer) {
    return option.equals("mapping")
        ? "'" + answer.strip().replace("\n", "' and '") + "'"
        : "--" + option + " '" + answer + "'";
  }

  /** The warning for a question that did not refuse the input. */
  public Notice warning() {
    if (!proposal.isEmpty()) {
      return PutCode.PROPOSAL_NOT_APPLIED.of(notice, describe(proposal), option);
    }
    List<String> answers = choices.stream().map(choice -> describe(choice.value())).toList();
    return PutCode.QUESTION_NOT_ANSWERED.of(
        notice, option, answers.isEmpty() ? "" : ": " + String.join(" or ", answers));
  }
}
