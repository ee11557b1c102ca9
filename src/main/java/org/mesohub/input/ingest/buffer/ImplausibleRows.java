package org.mesohub.input.ingest.buffer;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.Notice;

/** Counts the rows of a put that lie beyond the {@link Horizon}, for its warning. */
final class ImplausibleRows {
  private final long horizonMicros;
  private long rows;
  private String example = "";

  ImplausibleRows(long nowMicros) {
    this.horizonMicros = Horizon.at(nowMicros);
  }

  void add(ObservationBatch batch) {
    long[] times = batch.timeMicros();
    for (int row = 0; row < batch.rows(); row++) {
      if (times[row] >= horizonMicros && rows++ == 0) {
        example = batch.stationAt(row) + " at " + Timestamps.format(times[row]);
      }
    }
  }

  /** Returns the warnings, preceded by one about implausible rows if there were any. */
  List<Notice> prependWarning(List<Notice> warnings) {
    if (rows == 0) {
      return warnings;
    }
    String warning =
        ("%s more than a day in the future, such as %s; 'latest' and max(time) ignore such rows:"
                + " check the logger's clock and the date format")
            .formatted(rows == 1 ? "1 row is" : rows + " rows are", example);
    return Stream.concat(Stream.of(Notice.warning(warning)), warnings.stream()).toList();
  }
}
