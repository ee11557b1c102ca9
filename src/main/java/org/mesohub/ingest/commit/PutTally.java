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
 * @param idWarning about rows that count for another station; empty for none
 */
public record PutTally(
    long stored,
    long unchanged,
    long corrected,
    long future,
    AdjustedValues adjusted,
    String idWarning) {
  static final PutTally NONE = new PutTally(0, 0, 0, 0);

  public PutTally(long stored, long unchanged, long corrected, long future) {
    this(stored, unchanged, corrected, future, AdjustedValues.NONE, "");
  }

  PutTally plus(AdjustedValues more) {
    return new PutTally(stored, unchanged, corrected, future, adjusted.plus(more), idWarning);
  }

  PutTally plus(PutDiff.Counts counts, long moreFuture) {
    return new PutTally(
        stored + counts.stored(),
        unchanged + counts.unchanged(),
        corrected + counts.corrected(),
        future + moreFuture,
        adjusted,
        idWarning);
  }

  /** With some rows counted anew. */
  PutTally recounted(PutDiff.Counts before, PutDiff.Counts after) {
    return new PutTally(
        stored - before.stored() + after.stored(),
        unchanged - before.unchanged() + after.unchanged(),
        corrected - before.corrected() + after.corrected(),
        future,
        adjusted,
        idWarning);
  }

  /** Notes the puts with rows that count for another station than their id suggests. */
  static void noteOtherStations(
      Renames renames, ObservationBatch rows, int[] putOf, PutTally[] tallies) {
    for (int row = 0; !renames.isEmpty() && row < rows.rows(); row++) {
      PutTally own = tallies[putOf[row]];
      String warning =
          own.idWarning.isEmpty()
              ? idWarning(renames, rows.stationAt(row), rows.timeMicros()[row])
              : "";
      if (!warning.isEmpty()) {
        tallies[putOf[row]] =
            new PutTally(
                own.stored, own.unchanged, own.corrected, own.future, own.adjusted, warning);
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
        : "rows of %s at times that only %s had when they were joined count as corrections, under its flags and adjustments; if they are the other sensor's, withdraw the rename and repeat it"
            .formatted(id, corrected);
  }

  List<String> warnings() {
    return Stream.concat(
            adjusted.warnings().stream(), Stream.of(idWarning).filter(text -> !text.isEmpty()))
        .toList();
  }

  boolean changes() {
    return stored + corrected > 0;
  }
}
