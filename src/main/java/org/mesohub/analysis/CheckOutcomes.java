package org.mesohub.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.mesohub.notice.Notice;
import org.mesohub.notice.ReadCode;
import org.mesohub.notice.Severity;
import org.mesohub.observation.StationKey;
import org.mesohub.quality.check.Check;
import org.mesohub.quality.check.CheckSuite;
import org.mesohub.quality.check.Event;
import org.mesohub.quality.check.Finding;
import org.mesohub.quality.check.Unchecked;
import org.mesohub.query.InvalidQueryException;

/** Collects the outcomes of {@code check}, and summarizes them. */
final class CheckOutcomes implements CheckSuite.Outcomes {
  /** Bounds the heap. */
  private static final int SPANS_MAX = 100_000;

  private static final int NAMED_MAX = 3;

  /** The heap of a span, with its event and its row of a table. */
  private static final long SPAN_BYTES = 600;

  private final LongConsumer hold;
  private final Map<StationKey, List<Finding>> findings = new TreeMap<>();
  private final List<Unchecked> unchecked = new ArrayList<>();
  private final Map<StationKey, Long> tested = new TreeMap<>();
  private int spans;

  CheckOutcomes(LongConsumer hold) {
    this.hold = hold;
  }

  @Override
  public void found(Finding finding) {
    if (++spans > SPANS_MAX) {
      throw InvalidQueryException.tooLarge(
          "more than " + SPANS_MAX + " spans; " + CheckQuery.TOO_LARGE);
    }
    charge();
    findings.computeIfAbsent(finding.station(), absent -> new ArrayList<>()).add(finding);
  }

  @Override
  public void unchecked(Unchecked values) {
    unchecked.add(values);
  }

  @Override
  public void tested(StationKey station, long rows) {
    tested.merge(station, rows, Long::sum);
    charge();
  }

  private void charge() {
    hold.accept(SPAN_BYTES * (spans + unchecked.size() / 4));
  }

  Map<StationKey, List<Finding>> findings() {
    return findings;
  }

  List<Unchecked> unchecked() {
    unchecked.sort(Unchecked.ORDER);
    return unchecked;
  }

  /** The count of rows is omitted if it is 0. */
  List<Notice> summary(List<Event> events) {
    List<Finding> causes = events.stream().map(Event::cause).toList();
    long rows = tested.values().stream().mapToLong(Long::longValue).sum();
    var lines = new ArrayList<String>();
    String scope = rows == 0 ? "" : " in " + count(rows, "row");
    if (!causes.isEmpty()) {
      Map<Check, Long> byCheck =
          causes.stream()
              .collect(Collectors.groupingBy(Finding::check, TreeMap::new, Collectors.counting()));
      lines.add(
          "%s at %s%s: %s"
              .formatted(
                  count(causes.size(), "finding"),
                  count(causes.stream().map(Finding::station).distinct().count(), "station"),
                  scope,
                  byCheck.entrySet().stream()
                      .map(one -> one.getKey() + " " + one.getValue())
                      .collect(Collectors.joining(", "))));
    } else if (rows > 0) {
      lines.add("no findings" + scope);
    }
    List<StationKey> idle =
        tested.keySet().stream().filter(one -> tested.getOrDefault(one, 0L) == 0).toList();
    if (!idle.isEmpty()) {
      lines.add("not checked: no selected values that have checks: " + names(idle));
    }
    var notices = new ArrayList<Notice>();
    lines.forEach(line -> notices.add(Notice.plain(Severity.NOTE, line)));
    var groups = new TreeMap<Check, Map<Unchecked.Reason, List<Unchecked>>>();
    for (Unchecked values : unchecked()) {
      groups
          .computeIfAbsent(values.check(), absent -> new TreeMap<>())
          .computeIfAbsent(values.reason(), absent -> new ArrayList<>())
          .add(values);
    }
    groups
        .values()
        .forEach(byReason -> byReason.values().forEach(group -> notices.add(notChecked(group))));
    return notices;
  }

  private static Notice notChecked(List<Unchecked> group) {
    Unchecked first = group.get(0);
    List<StationKey> stations = group.stream().map(Unchecked::station).distinct().toList();
    String noun =
        first.check() == Check.DRY_GAUGE || first.check() == Check.WET_GAUGE ? "day" : "value";
    return ReadCode.NOT_CHECKED.of(
        first.check(),
        first.reason(),
        count(group.stream().mapToLong(Unchecked::rows).sum(), noun),
        names(stations));
  }

  private static String names(List<StationKey> stations) {
    return stations.size() > NAMED_MAX
        ? count(stations.size(), "station")
        : stations.stream().map(StationKey::toString).collect(Collectors.joining(", "));
  }

  private static String count(long number, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
  }
}
