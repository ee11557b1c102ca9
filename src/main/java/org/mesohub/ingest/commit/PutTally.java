package org.mesohub.ingest.commit;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.segment.PutDiff;
import org.mesohub.station.Renames;

/**
 * The row counts of one put, by outcome.
 *
 * @param released the warning about rows from before the release of their id; empty for none
 */
public record PutTally(
    long stored,
    long unchanged,
    long corrected,
    long future,
    AdjustedValues adjusted,
    String released) {
  static final PutTally NONE = new PutTally(0, 0, 0, 0);

  public PutTally(long stored, long unchanged, long corrected, long future) {
    this(stored, unchanged, corrected, future, AdjustedValues.NONE, "");
  }

  PutTally plus(AdjustedValues more) {
    return new PutTally(stored, unchanged, corrected, future, adjusted.plus(more), released);
  }

  PutTally plus(PutDiff.Counts counts, long moreFuture) {
    return new PutTally(
        stored + counts.stored(),
        unchanged + counts.unchanged(),
        corrected + counts.corrected(),
        future + moreFuture,
        adjusted,
        released);
  }

  /** With some rows counted anew. */
  PutTally recounted(PutDiff.Counts before, PutDiff.Counts after) {
    return new PutTally(
        stored - before.stored() + after.stored(),
        unchanged - before.unchanged() + after.unchanged(),
        corrected - before.corrected() + after.corrected(),
        future,
        adjusted,
        released);
  }

  /** Notes the puts with rows that go to another station than their id names. */
  static void noteReleasedIds(
      Renames renames, ObservationBatch rows, int[] putOf, PutTally[] tallies) {
    for (int row = 0; !renames.released().isEmpty() && row < rows.rows(); row++) {
      StationKey id = rows.stationAt(row);
      StationKey station = renames.current(id, rows.timeMicros()[row]);
      PutTally own = tallies[putOf[row]];
      if (own.released.isEmpty() && !station.equals(renames.current(id))) {
        tallies[putOf[row]] =
            new PutTally(
                own.stored,
                own.unchanged,
                own.corrected,
                own.future,
                own.adjusted,
                "rows of %s from before the release of that id belong to %s; if they are the new station's, revert this put and use the id that it had then"
                    .formatted(id, station));
      }
    }
  }

  List<String> warnings() {
    return Stream.concat(
            adjusted.warnings().stream(), Stream.of(released).filter(text -> !text.isEmpty()))
        .toList();
  }

  boolean changes() {
    return stored + corrected > 0;
  }
}
