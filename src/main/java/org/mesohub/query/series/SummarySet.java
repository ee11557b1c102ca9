package org.mesohub.query.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.DaySummaries;
import org.mesohub.query.tile.SummaryFile;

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

  /** The days for which it can stand in, ascending. */
  List<TimeRange> validRanges(CatalogueState at, EditStamps edits) {
    long[] now = edits.days(at, files.range());
    int first = files.range().firstDay().epochDay();
    var ranges = new ArrayList<TimeRange>();
    for (TimeRange rows : files.validRanges(at)) {
      int end = rows.lastDay().epochDay() + 1 - first;
      for (int from = rows.firstDay().epochDay() - first, to; from < end; from = to + 1) {
        int equal = Arrays.mismatch(now, from, end, head.edits(), from, end);
        to = equal < 0 ? end : from + equal;
        ranges.add(
            widened(
                new TimeRange((first + from) * Day.MICROS, (first + to) * Day.MICROS), -MARGIN));
      }
    }
    ranges.removeIf(TimeRange::isEmpty);
    return ranges;
  }
}
