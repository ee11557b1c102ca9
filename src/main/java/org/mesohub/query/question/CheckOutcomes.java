package org.mesohub.query.question;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.Unchecked;

/** Collects the outcomes of {@code check}. */
final class CheckOutcomes implements CheckSuite.Outcomes {
  /** Bounds the heap. */
  private static final int SPANS_MAX = 100_000;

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

  Map<StationKey, Long> testedRows() {
    return tested;
  }
}
