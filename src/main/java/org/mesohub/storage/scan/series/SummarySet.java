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
  static final long MARGIN = DaySummaries.MARGIN_DAYS * Day.MICROS;

  static TimeRange widened(TimeRange range, long micros) {
    return new TimeRange(range.fromMicros() - micros, range.toMicros() + micros);
  }

  TimeRange period() {
    return widened(files.range(), -MARGIN);
  }

  boolean overlaps(TimeRange range) {
    return !period().intersect(range).isEmpty();
  }

  /** The days for which it can stand in at the stations that {@link #holds}, ascending. */
  List<TimeRange> validRanges(CatalogueState at, EditStamps edits) {
    return !head.renames().equals(edits.renames)
        ? List.of()
        : files.validRanges(at).stream()
            .map(rows -> widened(rows, -MARGIN))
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
