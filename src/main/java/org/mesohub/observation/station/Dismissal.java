package org.mesohub.observation.station;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.observation.TimeRange;

/**
 * Marks findings or an alert as reviewed. It is stored as the note {@code [dismissed] CHECK,...
 * VARIABLE,...} or {@code [dismissed] alert NAME}.
 *
 * @param alert the name of a rule; empty if findings are dismissed
 */
public record Dismissal(List<String> checks, List<String> variables, String alert) {
  /** The names of the checks, which {@code weather.check.Check} defines. */
  public static final Set<String> CHECKS =
      Set.of(
          "range",
          "persistence",
          "spike",
          "step",
          "consistency",
          "climate",
          "neighbours",
          "offset",
          "level",
          "dry_gauge",
          "wet_gauge",
          "stopped",
          "battery");

  private static final String MARK = "[dismissed]";
  private static final String ALERT = "alert";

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

  /**
   * The periods in which a check of a variable is dismissed. Notes of station lists do not count,
   * since putting a list needs no right to curate.
   */
  public static Stream<TimeRange> periods(RecordHistory history, String check, String variable) {
    return history.notes().stream()
        .filter(note -> !note.stamp().isOfList())
        .filter(note ->
            of((Change.Note) note.change()).filter(one -> one.covers(check, variable)).isPresent())
        .map(Edit::period);
  }

  /** A variable may contain commas. */
  private boolean covers(String check, String variable) {
    return checks.contains(check)
        && ("," + String.join(",", variables) + ",").contains("," + variable + ",");
  }
}
