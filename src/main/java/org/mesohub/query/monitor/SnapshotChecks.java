package org.mesohub.query.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.observation.station.Ledger;
import org.mesohub.query.question.CheckReads;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.CheckedSite;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.overview.Checked;
import org.mesohub.weather.overview.Listing;
import org.mesohub.weather.overview.Status;
import org.mesohub.weather.statistics.StationFacts;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.precipitation.Reports;

/** Runs the checks of {@code mesohub check} on the recent rows of a snapshot. */
record SnapshotChecks(PinnedReads snapshot, Survey peers, long nowMicros) {
  /** The rows of history that a check of all stations reads, unless that is less than 4 days. */
  private static final double HISTORY_ROWS = 4e6;

  /**
   * @param all the possible neighbours; those of clusters that are down must not be among them
   */
  Map<StationKey, Checked> run(List<Status> checked, Collection<Listing> all) {
    long bytes =
        all.stream()
            .mapToLong(one -> CheckSuite.heapBytes(one.variables().size(), one.rows()))
            .sum();
    return HeapPool.PROCESS.run(HeapPlan.CHECKS, bytes, () -> check(checked, all));
  }

  private Map<StationKey, Checked> check(List<Status> checked, Collection<Listing> all) {
    List<CheckedSite> sites = all.stream().flatMap(station -> station.sites().stream()).toList();
    Ledger ledger = snapshot.state().edits().ledger();
    List<Edit> rules =
        Stream.concat(
                ledger.inForce().stream()
                    .filter(edit -> edit.change() instanceof Change.Rule)
                    .flatMap(edit -> ledger.renames().byStation(edit).stream()),
                peers.rules().stream().filter(edit -> edit.change() instanceof Change.Rule))
            .toList();
    // The same for every part of the stations, so that a finding does not depend on its part.
    double rowsPerDay = sites.stream().mapToDouble(site -> Math.max(48, site.rowsPerDay())).sum();
    long days = (long) (HISTORY_ROWS / rowsPerDay);
    TimeRange range = Checked.range(days, nowMicros);
    long earlierDays = days - (nowMicros - range.fromMicros()) / Day.MICROS;
    var budget =
        new CheckSuite.Budget(
            HeapPlan.CHECKS.bytes() / CheckReads.HEAP_BYTES_PER_HOUR, earlierDays, false);
    Set<StationKey> keys = checked.stream().map(Status::key).collect(Collectors.toSet());
    var found = new HashMap<StationKey, List<Finding>>();
    Query options = Query.builder(Selection.ALL).units("dictionary").build();
    new CheckSuite(
            new CheckReads(new Reads(snapshot, withGauges(all), nowMicros), options),
            sites,
            rules,
            budget)
        .run(
            keys::contains,
            Set.copyOf(CheckSuite.variables()),
            range,
            one -> found.computeIfAbsent(one.station(), key -> new ArrayList<>()).add(one));
    return checked.stream()
        .collect(
            Collectors.toMap(
                Status::key,
                one ->
                    Checked.of(one, found.getOrDefault(one.key(), List.of()), range, nowMicros)));
  }

  /** The stations whose totals depend on more than the rows of their range. */
  private List<StationFacts> withGauges(Collection<Listing> all) {
    return all.stream()
        .filter(
            one -> Reports.hasCounter(one.variables()) || !GaugeRecord.of(one.history()).isEmpty())
        .map(one ->
            new StationFacts(
                one.key(),
                one.recordedZoneAt(nowMicros),
                Double.NaN,
                one.firstMicros(),
                one.lastMicros(),
                one.variables(),
                false,
                one.history().intervals(),
                GaugeRecord.of(one.history())))
        .toList();
  }

  private record Reads(PinnedReads snapshot, List<StationFacts> stations, long nowMicros)
      implements CheckReads.Source {
    @Override
    public void read(Query query, boolean selected, Consumer<ObservationBatch> rows) {
      snapshot.read(query, batch -> rows.accept(batch.rows()));
    }

    @Override
    public void aggregate(StatisticsOptions options, Consumer<StatisticsRow> rows) {
      snapshot.aggregate(
          new StatisticsRequest(options, nowMicros),
          stations,
          batch -> {},
          (row, columns) -> rows.accept(row));
    }
  }
}
