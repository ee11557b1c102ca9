package org.mesohub.format.table.layout.plain;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.layout.columns.ColumnUses;

/** The mapping that is offered for an unclear table: what is known, and a ? for each question. */
final class MappingDraft {
  /** The same decisions as data. */
  final ColumnUses uses;

  private final List<String> lines = new ArrayList<>();
  private final Set<String> questions = new LinkedHashSet<>();
  private final Set<Question> asked = new LinkedHashSet<>();
  private boolean needsMapping;

  MappingDraft(Table table) {
    this.uses = new ColumnUses(table);
  }

  /** How a mapping names a column. */
  String reference(int index) {
    return uses.reference(index);
  }

  /** The columns of a role, such as {@code time}. */
  void role(String role, int... indexes) {
    uses.role(role, indexes);
    known(
        role
            + " = "
            + IntStream.of(indexes).mapToObj(this::reference).collect(Collectors.joining(" + ")));
  }

  /** A line that every mapping of this table needs. */
  void setting(String line) {
    uses.setting(line);
    known(line);
  }

  void known(String line) {
    lines.add(line);
  }

  /** A question that only the mapping can answer. */
  void open(String question, String hint, String line) {
    question(question);
    undecided(hint, line);
  }

  /** A reason why the table needs a mapping. */
  void question(String question) {
    needsMapping = true;
    ask(Question.of(ReadOption.MAPPING, question));
    questions.add(question);
  }

  /** Adds a question for a form; the message has its own text for it. */
  void ask(Question question) {
    asked.add(question);
  }

  /** A question that an option answers too; its text names the option. */
  void openToOption(String question, String hint, String line) {
    questions.add(question);
    undecided(hint, line);
  }

  /** A line that is left to the user if the mapping is offered for another reason. */
  void undecided(String hint, String line) {
    lines.add("# " + hint);
    lines.add(line);
  }

  boolean hasQuestions() {
    return !questions.isEmpty();
  }

  FormatException refusal() {
    return FormatException.asking(
        String.join("; ", questions)
            + "; nothing was stored. "
            + (needsMapping ? "Save" : "Or save")
            + " these lines as a file, replace each ?, and pass it as --mapping:\n\n"
            + String.join("\n", lines),
        List.copyOf(asked),
        uses.build(String.join("\n", lines)));
  }
}
