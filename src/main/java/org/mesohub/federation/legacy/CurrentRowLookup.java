package org.mesohub.federation.legacy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.sync.WithheldRows;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.KeyFilter;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;

/**
 * Looks up the current values of rows by key, with the MesoWest columns, for legacy peers, which
 * know neither versions nor other columns.
 */
record CurrentRowLookup(LocalCommits commits, WithheldRows withheld) {
  private static final Origin ANY = new Origin(1, "", 1, 1, "", "");

  /**
   * The rows of some keys, in key order, without those that are deleted, withheld or empty. Blocks
   * on storage.
   */
  ObservationBatch of(ObservationBatch keys) {
    List<Column> columns = VariableDictionary.mesowest();
    ObservationBatch sorted = Sorter.sort(keys, ANY).batch().rows();
    var parts = new ArrayList<ObservationBatch>();
    try (LocalCommits.Kept pinned = commits.keep();
        FoldedCursor cursor =
            commits.engine().stored(pinned.state(), new KeyFilter(sorted), columns)) {
      for (FoldedBatch part = cursor.next(); part != null; part = cursor.next()) {
        AnswerBatch permitted =
            withheld.remove(new AnswerBatch(part.rows(), null, List.of(), null));
        if (permitted != null) {
          parts.add(permitted.rows());
        }
      }
    }
    if (parts.isEmpty()) {
      return new ObservationBatch(0, List.of(), new int[0], new long[0], List.of());
    }
    ObservationBatch all =
        Channels.asMesowest(Sorter.sort(Sorter.concat(parts), ANY).batch().rows());
    List<ColumnVector> measured =
        all.columns().stream()
            .filter(vector -> !ReadBackCheck.isPosition(vector.column()))
            .toList();
    int[] nonEmpty =
        IntStream.range(0, all.rows())
            .filter(row -> measured.stream().anyMatch(vector -> vector.isPresent(row)))
            .toArray();
    return Batches.gather(all, nonEmpty, nonEmpty.length);
  }
}
