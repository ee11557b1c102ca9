package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Approvals;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Sets aside the rows of a commit that must wait for a curator, in {@link AsideObjects}. Blocks.
 */
final class AsideRows {
  private final Approvals approvals;
  private final @Nullable RunUpload upload;
  private final long nowMicros;
  private final List<StoredObject> objects = new ArrayList<>();

  /** By the index of a put, its rows that would change a final period, and the first approval. */
  private final Map<Integer, Long> counts = new HashMap<>();

  private final Map<Integer, Approval> examples = new HashMap<>();

  /**
   * @param upload null in a dry run
   */
  AsideRows(CatalogueState basis, @Nullable RunUpload upload, long nowMicros) {
    this.approvals = basis.edits().approvals();
    this.upload = upload;
    this.nowMicros = Math.max(nowMicros, basis.timeMicros());
  }

  /**
   * Sets aside the changes of the rows that would change a final period, and returns those rows.
   */
  BitSet takeFinal(ComparedRows compared) {
    var taken = new BitSet();
    VersionBatch changed = compared.diff().changed();
    if (changed == null || approvals.isEmpty()) {
      return taken;
    }
    ObservationBatch rows = compared.rows().rows();
    int[] first = firstRows(changed.rows(), rows);
    ObservationBatch dated = withDates(changed.rows(), rows, first);
    IntStream.Builder changes = IntStream.builder();
    for (int change = 0; change < first.length; change++) {
      Approval approval = approvals.ofRow(dated, change);
      if (approval == null) {
        continue;
      }
      changes.add(change);
      RowKey key = RowKey.of(dated, change);
      for (int row = first[change]; row < rows.rows() && RowKey.of(rows, row).equals(key); row++) {
        taken.set(row);
        counts.merge(compared.putOf()[row], 1L, Long::sum);
        examples.putIfAbsent(compared.putOf()[row], approval);
      }
    }
    int[] picks = changes.build().toArray();
    add(
        Batches.gather(
            new VersionBatch(dated, changed.origins(), changed.origin()), picks, picks.length));
    return taken;
  }

  /** For each of some keys, the first row that has it. Both are in key order. */
  private static int[] firstRows(ObservationBatch keys, ObservationBatch rows) {
    var first = new int[keys.rows()];
    for (int key = 0, row = 0; key < first.length; key++) {
      while (RowKey.of(rows, row).compareTo(RowKey.of(keys, key)) < 0) {
        row++;
      }
      first[key] = row;
    }
    return first;
  }

  /** The date of a daily table decides the day of its values, also where it is unchanged. */
  private static ObservationBatch withDates(
      ObservationBatch changed, ObservationBatch rows, int[] rowOfChange) {
    ColumnVector dates = Assignment.tableDates(rows);
    if (dates == null) {
      return changed;
    }
    var columns = new ArrayList<>(changed.columns());
    columns.removeIf(cells -> cells.column().equals(Day.TABLE_DATE));
    columns.add(Batches.gather(dates, rowOfChange));
    return changed.withColumns(columns);
  }

  /** Sets aside some versions, in any order. */
  void add(VersionBatch versions) {
    if (upload != null && versions.rows().rows() > 0) {
      objects.addAll(upload.addAside(versions, nowMicros));
    }
  }

  /** Their chunks are durable once the upload has settled. */
  List<StoredObject> objects() {
    return objects;
  }

  void report(ObjIntConsumer<Notice> toPut) {
    examples.forEach((put, approval) ->
        toPut.accept(
            PutCode.ROWS_SET_ASIDE.of(
                Wording.count(counts.getOrDefault(put, 0L), "row"),
                approval.edit().station(),
                approval.periodText(),
                approval.edit().id()),
            put));
  }
}
