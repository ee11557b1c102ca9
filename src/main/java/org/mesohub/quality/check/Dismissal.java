package org.mesohub.quality.check;

import java.util.List;
import java.util.Optional;
import org.mesohub.Internal;
import org.mesohub.station.Change;

/**
 * Marks findings or an alert as reviewed. It is stored as the note {@code [dismissed] CHECK,...
 * VARIABLE,...} or {@code [dismissed] alert NAME}.
 *
 * @param alert the name of a rule; empty if findings are dismissed
 */
@Internal(shared = true)
public record Dismissal(List<String> checks, List<String> variables, String alert) {
  private static final String MARK = "[dismissed]";
  private static final String ALERT = "alert";

  public static Dismissal of(Event event) {
    var checks = event.findings().stream().map(one -> one.check().toString()).distinct().toList();
    return new Dismissal(checks, event.variables(), "");
  }

  /** Empty for any other note. */
  public static Optional<Dismissal> of(Change.Note note) {
    String[] words = note.text().split(" ", 3);
    if (words.length < 3 || !words[0].equals(MARK)) {
      return Optional.empty();
    }
    return Optional.of(
        words[1].equals(ALERT)
            ? new Dismissal(List.of(), List.of(), words[2])
            : new Dismissal(
                List.of(words[1].split(",", -1)), List.of(words[2].split(",", -1)), ""));
  }

  public Change.Note note() {
    return new Change.Note(
        alert.isEmpty()
            ? String.join(" ", MARK, String.join(",", checks), String.join(",", variables))
            : String.join(" ", MARK, ALERT, alert));
  }

  /** Whether it names the check and the variable of a finding. A variable may contain commas. */
  boolean covers(Finding finding) {
    return checks.contains(finding.check().toString())
        && ("," + String.join(",", variables) + ",")
            .contains("," + finding.column().variable() + ",");
  }
}
