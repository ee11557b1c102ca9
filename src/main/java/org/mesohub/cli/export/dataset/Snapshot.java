package org.mesohub.cli.export.dataset;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.Restorations;
import org.mesohub.support.hash.PartialFingerprint;
import org.mesohub.support.hash.Sha256;

/** The days of a cluster at one commit. */
public record Snapshot(
    String cluster,
    long commit,
    NavigableMap<LocalDate, DayState> days,
    Restorations restorations) {
  /**
   * Raise it when equal rows give other types or values in a file. The next run then rewrites all
   * months, since readers cannot combine files of different types.
   */
  private static final int FILE_REVISION = 2;

  public Snapshot {}

  /** The cluster that made a commit, which a restore does not change. */
  public String clusterOf(long number) {
    return restorations.clusterOf(number, cluster);
  }

  /**
   * @param version commit of the last change
   * @param fingerprint equal only for equal rows
   */
  public record DayState(long version, String fingerprint) {
    /** Whether networks are hidden. The version then falls when the newest rows are deleted. */
    private boolean isPartial() {
      return PartialFingerprint.is(fingerprint);
    }
  }

  /** The part of a range that lies in a month. */
  public static TimeRange range(YearMonth month, TimeRange range) {
    return range.intersect(
        new TimeRange(
            month.atDay(1).toEpochDay() * Day.MICROS,
            month.plusMonths(1).atDay(1).toEpochDay() * Day.MICROS));
  }

  /** The months with days in a range, ascending. */
  public List<YearMonth> months(TimeRange range) {
    return days(range).keySet().stream().map(YearMonth::from).distinct().toList();
  }

  /** The days that overlap a range. */
  public Map<LocalDate, DayState> days(TimeRange range) {
    return range.isEmpty()
        ? Map.of()
        : days.subMap(date(range.firstDay()), true, date(range.lastDay()), true);
  }

  private static LocalDate date(Day day) {
    return LocalDate.ofEpochDay(day.epochDay());
  }

  /** The version of each day. */
  public SortedMap<LocalDate, Long> versions() {
    var versions = new TreeMap<LocalDate, Long>();
    days.forEach((day, state) -> versions.put(day, state.version()));
    return versions;
  }

  /**
   * A hash of everything that the file of a range depends on.
   *
   * @param options the rest of the selection, and the units
   */
  public String basis(TimeRange range, String options, ExportSchema schema) {
    MessageDigest digest = Sha256.newDigest();
    String query = range.fromMicros() + " " + range.toMicros() + " " + options + schema.types();
    digest.update((byte) FILE_REVISION);
    digest.update(query.getBytes(StandardCharsets.UTF_8));
    days(range)
        .values()
        .forEach(day -> digest.update(day.fingerprint().getBytes(StandardCharsets.UTF_8)));
    return HexFormat.of().formatHex(digest.digest());
  }

  /**
   * Fails unless a finished read of a range has returned the rows of this snapshot.
   *
   * @param commitRead the commit that it read
   * @param after the days of the range after it
   */
  public void checkRead(TimeRange range, long commitRead, Snapshot after) {
    // Retention removes days from earlier commits too.
    for (LocalDate day : days(range).keySet()) {
      if (!after.days.containsKey(day)) {
        throw new ExportException(day + " was removed during the export; run it again");
      }
    }
    if (commitRead == commit) {
      return;
    }
    after.days.forEach((day, state) -> {
      if (state.version() > commit || (state.isPartial() && !state.equals(days.get(day)))) {
        throw new ExportException(
            ("%s changed during the export, and the cluster no longer keeps commit %d; run it"
                    + " again, or lengthen the setting history")
                .formatted(day, commit));
      }
    });
  }

  /** Why this cannot be a later state of the store that a manifest was written from. */
  public Optional<String> conflict(Manifest earlier) {
    if (!clusterOf(earlier.commit()).equals(earlier.cluster())) {
      return Optional.of(
          "it was exported from cluster %s, and this is %s".formatted(earlier.cluster(), cluster));
    }
    if (commit < earlier.commit()) {
      return Optional.of(
          "it was exported at commit %d, and this cluster is at %d"
              .formatted(earlier.commit(), commit));
    }
    if (restorations.hasLost(earlier.commit())) {
      return Optional.of(
          "it was exported at commit %d, which a restore has lost".formatted(earlier.commit()));
    }
    if (!earlier.packageFiles().isEmpty()) {
      return Optional.empty(); // see Manifest.reproducible
    }
    return days.entrySet().stream()
        .filter(day -> !day.getValue().isPartial() && day.getValue().version() <= earlier.commit())
        .filter(day -> !Objects.equals(day.getValue().version(), earlier.days().get(day.getKey())))
        .findFirst()
        .map(day -> "this cluster has another history of " + day.getKey());
  }
}
