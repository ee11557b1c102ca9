package org.mesohub.api;

import java.util.List;
import java.util.Map;
import org.mesohub.format.Answers;
import org.mesohub.format.Question;
import org.mesohub.format.table.mapping.ColumnOrigin;

/**
 * How a put treats the questions that its input raises.
 *
 * @param remember whether the cluster keeps the answers
 * @param given the sender's answers: mapping lines by the headings of their table
 * @param report whether a refusal with questions is returned as a {@link PutPreview}
 * @param review whether a table with new headings raises the question {@link Question#COLUMNS}
 * @param confirmsChanges whether a departure from earlier files raises {@link Question#CHANGES}
 */
public record Answering(
    Answers.Mode mode,
    boolean remember,
    Map<List<String>, String> given,
    boolean report,
    boolean review,
    boolean confirmsChanges) {
  public static final Answering DEFAULT =
      new Answering(Answers.Mode.DEFAULT, false, Map.of(), false, false, false);

  /** The sender's lines for a table: those for every table, then its own. */
  public String lines(List<String> headings) {
    String ofAll = headings.isEmpty() ? "" : given.getOrDefault(List.of(), "");
    return (ofAll + "\n" + given.getOrDefault(headings, "")).strip();
  }

  /** Adds the mode and the sender's answers to the remembered ones. */
  public Answers addTo(Answers known) {
    return known
        .withMode(mode)
        .withLines(ColumnOrigin.ANSWER, (network, headings) -> lines(headings));
  }
}
