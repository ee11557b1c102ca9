package org.mesohub.storage.scan.series;

import java.util.List;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.tile.SummaryFile;

/**
 * The summaries of one recipe and period.
 *
 * @param files its range includes the margins, and its key file is the {@link SummaryFile}
 */
record SummarySet(TileSet files, SummaryFile.Head head) {
  private static final long BEFORE = DaySummaries.DAYS_BEFORE * Day.MICROS;
  private static final long AFTER = DaySummaries.DAYS_AFTER * Day.MICROS;

  /** The rows on which some days depend. */
  static TimeRange withMargins(TimeRange days) {
    return new TimeRange(days.fromMicros() - BEFORE, days.toMicros() + AFTER);
  }

  /** The days that depend only on some rows. */
  static TimeRange withoutMargins(TimeRange rows) {
    return new TimeRange(rows.fromMicros() + BEFORE, rows.toMicros() - AFTER);
  }

  TimeRange period() {
    return withoutMargins(files.range());
  }

  boolean overlaps(TimeRange range) {
    return !period().intersect(range).isEmpty();
  }

  /** The days for which it can stand in at the stations that {@link #holds}, ascending. */
  List<TimeRange> validRanges(CatalogueState at, EditStamps edits) {
    return !head.renames().equals(edits.renames)
        ? List.of()
        : files.validRanges(at).stream()
            .map(SummarySet::withoutMargins)
            .filter(days -> !days.isEmpty())
            .toList();
  }

  /** Whether no station has other rules than at the build. */
  boolean holdsAll(EditStamps edits) {
    return head.rules().equals(edits.rules(files.range()));
  }

  /** Whether a station has the rules with which its entry was built. */
  boolean holds(StationKey station, SummaryFile.Entry entry, EditStamps edits) {
    return holdsAll(edits) || entry.rules().equals(edits.rules(files.range(), station));
  }
}
