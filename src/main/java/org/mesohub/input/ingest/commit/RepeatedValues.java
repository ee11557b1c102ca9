package org.mesohub.input.ingest.commit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.input.ingest.buffer.Fingerprint;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.storage.catalog.Reversals;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.RowHistory;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.SourceRepeats;
import org.mesohub.storage.segment.SourceRepeats.Undoes;
import org.mesohub.storage.segment.UndoneCells;
import org.mesohub.storage.segment.VersionBatch;

/** Finds the values in which puts repeat their sources, by one state of the store. Blocks. */
@Internal
public final class RepeatedValues {
  private final StoredVersions store;
  private final RowHistories histories;

  /** By the name of a source, the journal's records of the stored cells that it has repeated. */
  private final Map<String, List<Repeats>> confirmed = new HashMap<>();

  private boolean isDisputed;

  public RepeatedValues(StoredVersions store) {
    this.store = store;
    this.histories = new RowHistories(store);
  }

  /**
   * Applies the rule to the rows that would change the store.
   *
   * @param changing some keys of the incoming rows, in key order
   * @param mayBeStored whether one of those keys may have a stored row
   * @param putOf per incoming row, the index of its put
   */
  public SourceRepeats find(
      VersionBatch incoming,
      int[] putOf,
      ObservationBatch changing,
      IntPredicate mayBeStored,
      IntFunction<Undoes> undoes) {
    var repeats = new SourceRepeats(incoming, putOf, undoes, Fingerprint::fileName);
    ObservationBatch rows = incoming.rows();
    var next = new int[1];
    histories.forEach(
        changing,
        mayBeStored,
        (history, changed) -> {
          RowKey key = RowKey.of(changing, changed);
          int from = next[0];
          while (RowKey.of(rows, from).compareTo(key) < 0) {
            from++;
          }
          int to = from;
          while (to < rows.rows() && RowKey.of(rows, to).equals(key)) {
            to++;
          }
          next[0] = to;
          String source = incoming.originAt(from).source();
          if (history.isDisputed(source)) {
            addConfirmations(history, key, source);
            repeats.revise(from, to, history);
            isDisputed = true;
          }
        });
    return repeats;
  }

  /**
   * The corrections among some stored versions that a repetition hides, with the present time; null
   * for none.
   *
   * @param late in key order
   */
  public @Nullable VersionBatch undone(VersionBatch late, long nowMicros) {
    var undone = new UndoneCells(late, Fingerprint::fileName);
    ObservationBatch rows = late.rows();
    histories.forEach(
        rows,
        row -> true,
        (history, first) -> {
          for (int row = first;
              row < rows.rows() && RowKey.of(rows, row).equals(RowKey.of(rows, first));
              row++) {
            undone.examine(row, history);
          }
        });
    return undone.at(nowMicros);
  }

  /** Whether a result has depended on earlier versions, and not only on what readers see. */
  boolean isDisputed() {
    return isDisputed;
  }

  private void addConfirmations(RowHistory history, RowKey key, String source) {
    for (Repeats put : confirmed.computeIfAbsent(Fingerprint.fileName(source), this::records)) {
      RowHistory.Confirmation confirmation = RepeatRecorder.confirmation(put, key);
      if (confirmation != null) {
        history.add(confirmation);
      }
    }
  }

  private List<Repeats> records(String name) {
    var reverts = store.at().retention().reversals().active();
    return store
        .at()
        .retention()
        .journal()
        .all()
        .flatMap(commit -> commit.getRepeatsList().stream())
        .filter(put -> Fingerprint.fileName(put.getSource()).equals(name))
        .filter(put -> put.getCommit() > store.at().floor() && Reversals.isInEffect(reverts, put))
        .toList();
  }

  /** What the sender of a put should know. */
  static List<Notice> notices(SourceRepeats.Counts counts) {
    return Stream.of(
            notice(PutCode.CORRECTIONS_KEPT, counts.corrected(), "value"),
            notice(PutCode.DELETIONS_KEPT, counts.deleted(), "row"),
            notice(PutCode.DELETED_ROWS_RETURNED, counts.returned(), "row"),
            notice(PutCode.CORRECTIONS_UNDONE, counts.undone(), "value"))
        .flatMap(one -> one)
        .toList();
  }

  private static Stream<Notice> notice(PutCode code, long count, String thing) {
    return count == 0 ? Stream.empty() : Stream.of(code.of(Wording.count(count, thing)));
  }
}
