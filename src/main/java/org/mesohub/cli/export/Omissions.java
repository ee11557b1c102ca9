package org.mesohub.cli.export;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.observation.Column;
import org.mesohub.observation.station.RecordHistory;

/** What the owner has, and a package leaves out. */
final class Omissions {
  private static final int NAMES_MAX = 5;

  private final SortedSet<String> variables = new TreeSet<>();
  private final SortedSet<String> attributes = new TreeSet<>();
  private long notes;
  private long reasons;

  void addColumns(List<Column> all, List<Column> shown) {
    all.stream().filter(one -> !shown.contains(one)).map(Column::variable).forEach(variables::add);
  }

  void addHistory(RecordHistory whole, RecordHistory shown) {
    notes += Math.max(0, whole.notes().size() - shown.notes().size());
    Set<String> kept = attributes(shown);
    attributes(whole).stream().filter(name -> !kept.contains(name)).forEach(attributes::add);
  }

  private static Set<String> attributes(RecordHistory history) {
    return history.periods().stream()
        .flatMap(period -> period.attributes().keySet().stream())
        .collect(Collectors.toSet());
  }

  void addReason() {
    reasons++;
  }

  /** Empty if nothing is left out. */
  Optional<String> text() {
    var parts = new ArrayList<String>();
    add(parts, "variable", variables);
    add(parts, "attribute", attributes);
    if (notes > 0) {
      parts.add(Numbers.count(notes, "note"));
    }
    if (reasons > 0) {
      parts.add(Numbers.count(reasons, "reason"));
    }
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "left out as private: %s. Choose variables and attributes with 'mesohub access show NETWORK', and repeat an edit with --public"
                .formatted(String.join("; ", parts)));
  }

  private static void add(List<String> parts, String noun, Collection<String> names) {
    if (!names.isEmpty()) {
      parts.add(
          "%s (%s%s)"
              .formatted(
                  Numbers.count(names.size(), noun),
                  names.stream().limit(NAMES_MAX).collect(Collectors.joining(", ")),
                  names.size() > NAMES_MAX ? ", ..." : ""));
    }
  }
}
