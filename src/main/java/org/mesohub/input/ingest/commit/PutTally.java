package org.mesohub.input.ingest.commit;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.segment.PutCounts;
import org.mesohub.storage.segment.SourceRepeats;

/**
 * The row counts of one put, by outcome.
 *
 * @param stored new rows, and those that only add cells to a stored one
 * @param remarks distinct notices about its rows
 */
public record PutTally(
    long stored,
    long unchanged,
    long corrected,
    long future,
    DownloadSigns download,
    SourceRepeats.Counts repeated,
    List<Notice> remarks) {
  private static final int REMARKS_MAX = 5;

  static final PutTally NONE = new PutTally(0, 0, 0, 0);

  public PutTally(long stored, long unchanged, long corrected, long future) {
    this(
        stored,
        unchanged,
        corrected,
        future,
        DownloadSigns.NONE,
        SourceRepeats.Counts.NONE,
        List.of());
  }

  PutTally plus(DownloadSigns more) {
    return new PutTally(
        stored, unchanged, corrected, future, download.plus(more), repeated, remarks);
  }

  /** Rows that were left out as repetitions count as unchanged. */
  PutTally plus(SourceRepeats.Counts more) {
    return new PutTally(
        stored,
        unchanged + more.dropped(),
        corrected,
        future,
        download,
        repeated.plus(more),
        remarks);
  }

  PutTally plus(PutCounts counts, long moreFuture) {
    var sum =
        new PutTally(
            stored + counts.stored() + counts.extended(),
            unchanged + counts.unchanged(),
            corrected + counts.corrected() - counts.extended(),
            future + moreFuture,
            download,
            repeated,
            remarks);
    return counts.extended() == 0 ? sum : sum.warned(PutCode.ROWS_EXTENDED.of());
  }

  /**
   * Returns this tally with a further warning, unless that is empty, a duplicate or over the limit.
   */
  PutTally warned(String text) {
    return text.isEmpty() ? this : warned(Notice.warning(text));
  }

  PutTally warned(Notice warning) {
    return remarks.contains(warning) || remarks.size() >= REMARKS_MAX ? this : with(warning);
  }

  /** Returns this tally with a notice that must not be left out. */
  PutTally with(Notice notice) {
    return new PutTally(
        stored,
        unchanged,
        corrected,
        future,
        download,
        repeated,
        Stream.concat(remarks.stream(), Stream.of(notice)).toList());
  }

  /** Returns this tally with the earlier counts of some rows replaced by their new counts. */
  PutTally recounted(PutCounts before, PutCounts after) {
    return plus(
        new PutCounts(
            after.stored() - before.stored(),
            after.unchanged() - before.unchanged(),
            after.corrected() - before.corrected(),
            after.extended() - before.extended()),
        0);
  }

  /**
   * Adds a warning to each put with rows that belong to a different station than their id suggests.
   */
  static void warnOfOtherStations(
      Renames renames, ObservationBatch rows, int[] putOf, PutTally[] tallies) {
    var warned = new boolean[tallies.length];
    for (int row = 0; !renames.isEmpty() && row < rows.rows(); row++) {
      if (!warned[putOf[row]]) {
        String warning = idWarning(renames, rows.stationAt(row), rows.timeMicros()[row]);
        tallies[putOf[row]] = tallies[putOf[row]].warned(warning);
        warned[putOf[row]] = !warning.isEmpty();
      }
    }
  }

  private static String idWarning(Renames renames, StationKey id, long timeMicros) {
    StationKey station = renames.current(id, timeMicros);
    if (!station.equals(renames.current(id))) {
      return "rows of %s from before the release of that id belong to %s; if they are the new station's, revert this put and use the id that it had then"
          .formatted(id, station);
    }
    StationKey corrected = renames.corrected(id, timeMicros);
    return corrected == null
        ? ""
        : "rows of %s at times that only %s had when they were joined count as corrections, under its flags and adjustments and as readings of its rain counter; if they are the other sensor's, withdraw the rename and repeat it"
            .formatted(id, corrected);
  }

  List<Notice> warnings(String format) {
    return Stream.of(download.warnings(format), RepeatedValues.notices(repeated), remarks)
        .flatMap(List::stream)
        .toList();
  }

  boolean changes() {
    return stored + corrected > 0;
  }
}
