package org.mesohub.input.ingest.commit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.SummaryCells;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.WithdrawnCells;

/**
 * Tells a file's own earlier puts from those of other files with its source name. Blocks.
 *
 * <p>A put is the file's own if the file contains it: the file begins with the put's bytes, or it
 * has all its stations, its period and one of its variables. If the source has only one put at the
 * file's stations, periods are compared by whole UTC days.
 *
 * <p>The other puts stay, provided that the file has a put of its own and that they lie apart from
 * it. Otherwise they may be an edited version of the file, and only the sender can tell.
 */
public final class OwnPuts {
  private static final int NAMES_MAX = 10;
  private static final long MINUTE = TimeUnit.MINUTES.toMicros(1);

  /** How the remaining values of a commit relate to the file. */
  private static final class Extent {
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;

    /** The midnight after the first daily summary, through which a put may have corrected it. */
    long midnight = Long.MAX_VALUE;

    boolean sharesStation;
    boolean hasOtherStation;
    boolean sharesVariable;

    boolean liesWithin(long from, long to) {
      boolean beginsWithSummary = from == midnight && from - first <= MINUTE && from <= last;
      return !hasOtherStation && (from <= first || beginsWithSummary) && last <= to;
    }
  }

  private interface Visitor {
    void accept(long commit, ObservationBatch rows, int row);
  }

  private final StoredVersions stored;
  private final String source;
  private final Predicate<String> networks;
  private final Set<StationKey> stations = new HashSet<>();
  private final LongSummaryStatistics period = new LongSummaryStatistics();
  private final Set<Day> days = new HashSet<>();
  private final Set<Long> own = new HashSet<>();
  private final NavigableSet<Long> others = new TreeSet<>();
  private final Set<StationKey> otherStations = new TreeSet<>();
  private final LongSummaryStatistics otherPeriod = new LongSummaryStatistics();
  private boolean isUnclear;

  /** The commits of shifts. A file cannot say which of its rows they have moved, so those stay. */
  private final Set<Long> shifts;

  private OwnPuts(StoredVersions stored, PutOptions put, PutRows input) {
    this.stored = stored;
    this.source = put.source();
    this.shifts =
        stored
            .at()
            .edits()
            .shifts()
            .all()
            .map(one -> one.edit().stamp().commit())
            .collect(Collectors.toSet());
    Predicate<String> limit = put.keepOtherNetworks() ? input.networks()::contains : any -> true;
    this.networks = limit.and(put.scope()::permits);
    try (VersionCursor windows = input.windows(Origin.local(source, ""))) {
      for (VersionBatch window = windows.next(); window != null; window = windows.next()) {
        for (int row = 0; row < window.rows().rows(); row++) {
          stations.add(window.rows().stationAt(row));
          period.accept(window.rows().timeMicros()[row]);
        }
      }
    }
    stored.at().days().keySet().stream()
        .filter(day -> stored.mayHave(day, this::isOfSource))
        .forEach(days::add);
  }

  /**
   * @param begun the recorded puts whose bytes the file begins with
   * @throws ApiException if only the sender can tell
   */
  static OwnPuts find(
      StoredVersions stored, PutOptions put, PutRows input, List<EarlierReading> begun) {
    var puts = new OwnPuts(stored, put, input);
    puts.classify(
        puts.commitsOf(begun),
        input.columns().stream().map(Column::variable).collect(Collectors.toSet()),
        put.hints().settings().replaceAll());
    if (puts.isUnclear) {
      throw ApiException.invalid(puts.ofOthers(PutCode.REPLACEMENT_UNCLEAR));
    }
    return puts;
  }

  /** Omits a commit that another put of the source shares, since their versions look alike. */
  private Set<Long> commitsOf(List<EarlierReading> puts) {
    Set<String> ids = puts.stream().map(EarlierReading::putId).collect(Collectors.toSet());
    Set<Long> commits = new HashSet<>();
    for (EarlierReading put : puts) {
      CommitRecord record = stored.at().retention().journal().get(put.commit());
      if (record != null
          && record.getPutsList().stream()
              .filter(one -> Journal.source(record, one).equals(source))
              .allMatch(one -> ids.contains(one.getId()))) {
        commits.add(put.commit());
      }
    }
    return commits;
  }

  private void classify(Set<Long> begun, Set<String> variables, boolean all) {
    Map<Long, Extent> extents = new HashMap<>();
    Set<StationKey> ownStations = new HashSet<>(stations);
    scan((commit, rows, row) -> {
      Extent extent = extents.computeIfAbsent(commit, added -> new Extent());
      extent.first = Math.min(extent.first, rows.timeMicros()[row]);
      extent.last = Math.max(extent.last, rows.timeMicros()[row]);
      long next = rows.timeMicros()[row] + MINUTE;
      if (next < extent.midnight
          && SummaryCells.isMidnight(next)
          && !SummaryCells.dailyCells(rows, row).isEmpty()) {
        extent.midnight = next;
      }
      boolean isShared = stations.contains(rows.stationAt(row));
      extent.sharesStation |= isShared;
      extent.hasOtherStation |= !isShared;
      extent.sharesVariable = extent.sharesVariable || hasAny(rows, row, variables);
      if (!isShared && begun.contains(commit)) {
        ownStations.add(rows.stationAt(row));
      }
    });
    boolean isOnly = extents.values().stream().filter(one -> one.sharesStation).count() == 1;
    extents.forEach((commit, extent) -> {
      boolean isInDays =
          extent.sharesStation
              && extent.liesWithin(
                  Day.of(period.getMin()).startMicros(), Day.of(period.getMax()).endMicros() - 1);
      boolean isInPeriod = isOnly ? isInDays : extent.liesWithin(period.getMin(), period.getMax());
      if (all || begun.contains(commit) || (isInPeriod && extent.sharesVariable)) {
        own.add(commit);
      } else {
        others.add(commit);
        isUnclear |= isInDays;
      }
    });
    if (!others.isEmpty()) {
      isUnclear |= own.isEmpty();
      describeOthers(ownStations);
    }
  }

  private static boolean hasAny(ObservationBatch rows, int row, Set<String> variables) {
    return rows.columns().stream()
        .anyMatch(cells ->
            cells.states()[row] != CellState.ABSENT
                && variables.contains(cells.column().variable()));
  }

  private void describeOthers(Set<StationKey> ownStations) {
    scan((commit, rows, row) -> {
      if (!own.contains(commit)) {
        long time = rows.timeMicros()[row];
        otherPeriod.accept(time);
        if (otherStations.size() <= NAMES_MAX) {
          otherStations.add(rows.stationAt(row));
        }
        // Consecutive files may share their first and last row.
        isUnclear |=
            period.getMin() < time
                && time < period.getMax()
                && ownStations.contains(rows.stationAt(row));
      }
    });
  }

  /** Visits the source's versions that are neither deleted nor withdrawn. */
  private void scan(Visitor visitor) {
    for (Map.Entry<Day, DayEntry> day : stored.at().days().entrySet()) {
      if (!days.contains(day.getKey())) {
        continue;
      }
      try (VersionCursor versions = stored.of(day.getKey(), day.getValue())) {
        for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
          VersionBatch left = WithdrawnCells.without(batch);
          for (int row = 0; row < left.rows().rows(); row++) {
            Origin origin = left.origins().get(left.origin()[row]);
            if (isOfSource(origin) && networks.test(left.rows().stationAt(row).network())) {
              visitor.accept(origin.commit(), left.rows(), row);
            }
          }
        }
      }
    }
  }

  private boolean isOfSource(Origin origin) {
    return origin.cluster().isEmpty()
        && origin.source().equals(source)
        && !shifts.contains(origin.commit());
  }

  private Notice ofOthers(PutCode code) {
    String names =
        otherStations.stream()
            .limit(NAMES_MAX)
            .map(StationKey::toString)
            .collect(Collectors.joining(", ", "", otherStations.size() > NAMES_MAX ? ", ..." : ""));
    return code.of(
        source,
        names,
        Timestamps.format(otherPeriod.getMin()),
        Timestamps.format(otherPeriod.getMax()));
  }

  /** Whether the source has no value that the sender may change. */
  public boolean isEmpty() {
    return own.isEmpty();
  }

  /** The commits of the other files, newest first. */
  public Set<Long> others() {
    return others.descendingSet();
  }

  /** Names the values of the other files; empty if there are none. */
  public List<Notice> notes() {
    return others.isEmpty() ? List.of() : List.of(ofOthers(PutCode.REPLACEMENT_SPARES_OTHERS));
  }

  boolean hasCommit(long commit) {
    return own.contains(commit);
  }

  /** Whether the source may have versions on a day. */
  boolean hasDay(Day day) {
    return days.contains(day);
  }

  boolean hasNetwork(String network) {
    return networks.test(network);
  }

  boolean isInFile(StationKey station) {
    return stations.contains(station);
  }
}
