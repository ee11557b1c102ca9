package org.mesohub.cli.read;

import static org.mesohub.cli.terminal.Numbers.count;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.observation.StationKey;
import org.mesohub.quality.check.Check;
import org.mesohub.quality.check.CheckSuite;
import org.mesohub.quality.check.Finding;
import org.mesohub.quality.check.Unchecked;

/** Collects the outcomes of {@code check}, and summarizes them. */
final class CheckOutcomes implements CheckSuite.Outcomes {
  /** Bounds the heap. */
  private static final int SPANS_MAX = 100_000;

  private static final int NAMED_MAX = 3;

  private final List<Finding> findings = new ArrayList<>();
  private final List<Unchecked> unchecked = new ArrayList<>();
  private final Map<StationKey, Long> tested = new TreeMap<>();

  @Override
  public void found(Finding finding) {
    if (findings.size() == SPANS_MAX) {
      throw CliException.usage("more than " + SPANS_MAX + " spans; select fewer days or stations");
    }
    findings.add(finding);
  }

  @Override
  public void unchecked(Unchecked values) {
    unchecked.add(values);
  }

  @Override
  public void tested(StationKey station, long rows) {
    tested.merge(station, rows, Long::sum);
  }

  List<Finding> findings() {
    findings.sort(Finding.ORDER);
    return findings;
  }

  List<Unchecked> unchecked() {
    unchecked.sort(Unchecked.ORDER);
    return unchecked;
  }

  /** Lines for standard error; the count of rows is omitted if it is 0. */
  List<String> summary(boolean withHint) {
    long rows = tested.values().stream().mapToLong(Long::longValue).sum();
    var lines = new ArrayList<String>();
    String scope = rows == 0 ? "" : " in " + count(rows, "row");
    if (!findings.isEmpty()) {
      Map<Check, Long> byCheck =
          findings.stream()
              .collect(Collectors.groupingBy(Finding::check, TreeMap::new, Collectors.counting()));
      lines.add(
          "%s at %s%s: %s"
              .formatted(
                  count(findings.size(), "finding"),
                  count(findings.stream().map(Finding::station).distinct().count(), "station"),
                  scope,
                  byCheck.entrySet().stream()
                      .map(one -> one.getKey() + " " + Numbers.grouped(one.getValue()))
                      .collect(Collectors.joining(", "))));
    } else if (rows > 0) {
      lines.add("no findings" + scope);
    }
    List<StationKey> idle =
        tested.keySet().stream().filter(one -> tested.getOrDefault(one, 0L) == 0).toList();
    if (!idle.isEmpty()) {
      lines.add("not checked: no selected values that have checks: " + names(idle));
    }
    var groups = new TreeMap<Check, Map<Unchecked.Reason, List<Unchecked>>>();
    for (Unchecked values : unchecked()) {
      groups
          .computeIfAbsent(values.check(), absent -> new TreeMap<>())
          .computeIfAbsent(values.reason(), absent -> new ArrayList<>())
          .add(values);
    }
    groups.values().forEach(byReason -> byReason.values().forEach(group -> lines.add(line(group))));
    if (withHint && !groups.isEmpty()) {
      lines.add("--unchecked lists what was not checked");
    }
    return lines;
  }

  private static String line(List<Unchecked> group) {
    Unchecked first = group.get(0);
    List<StationKey> stations = group.stream().map(Unchecked::station).distinct().toList();
    String noun =
        first.check() == Check.DRY_GAUGE || first.check() == Check.WET_GAUGE ? "day" : "value";
    return "not checked: %s, %s: %s of %s"
        .formatted(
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
}
