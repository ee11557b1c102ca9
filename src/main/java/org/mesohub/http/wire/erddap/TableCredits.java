package org.mesohub.http.wire.erddap;

import java.util.AbstractList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.mesohub.http.wire.table.Credit;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.RowSources;

/**
 * The sources of the rows that a table returns. Credits travel with the rows past the last stage
 * that drops any; the stages are the constraints, each function, and the writer.
 */
final class TableCredits {
  private final AnswerSources returned = new AnswerSources();

  /** The last stage that drops rows, counted back from the writer at 0; -1 when none does. */
  private final int lastDropping;

  private boolean unattributed;

  /**
   * @param functions how many of the request's last calls the table computes itself
   */
  TableCredits(TableRequest request, int functions, TableWriter writer) {
    int last = request.rest().isEmpty() ? -1 : functions + 1;
    for (int stage = functions; stage > 0; stage--) {
      if (request.calls().get(request.calls().size() - stage).dropsRows()) {
        last = stage;
      }
    }
    lastDropping = writer.dropsRows() ? 0 : last;
  }

  /** The credits of each row of a batch; none when the table returns all that it reads. */
  List<Set<Credit>> of(AnswerBatch batch) {
    if (lastDropping < 0) {
      return List.of();
    }
    ObservationBatch rows = batch.rows();
    RowSources sources =
        Objects.requireNonNullElse(batch.sources(), new RowSources(List.of(List.of()), null));
    return new BatchCredits(rows, sources);
  }

  /** Computed on demand: a function such as a maximum asks for very few rows. */
  private static final class BatchCredits extends AbstractList<Set<Credit>> {
    private final ObservationBatch rows;
    private final RowSources sources;
    private final Map<Integer, Set<Credit>> ofNetwork = new HashMap<>();
    private String network = "";
    private int lastSet = -1;
    private Set<Credit> last = Set.of();

    BatchCredits(ObservationBatch rows, RowSources sources) {
      this.rows = rows;
      this.sources = sources;
    }

    @Override
    public Set<Credit> get(int row) {
      if (!rows.stationAt(row).network().equals(network)) {
        network = rows.stationAt(row).network();
        ofNetwork.clear();
        lastSet = -1;
      }
      if (sources.indexOf(row) != lastSet) {
        lastSet = sources.indexOf(row);
        last =
            ofNetwork.computeIfAbsent(
                lastSet, set -> Set.of(new Credit(network, sources.sets().get(set))));
      }
      return last;
    }

    @Override
    public int size() {
      return rows.rows();
    }
  }

  /**
   * Takes the output of a stage, and credits it if no later stage drops rows.
   *
   * @param stage counted back from the writer at 0
   */
  @SuppressWarnings("ReferenceEquality") // neighbouring rows share one set
  Rows after(int stage, Rows rows) {
    if (stage != lastDropping) {
      return rows;
    }
    Set<Set<Credit>> distinct = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<Credit> previous = null;
    for (Set<Credit> ofRow : rows.credits()) {
      if (ofRow != previous && distinct.add(ofRow)) {
        ofRow.forEach(this::add);
      }
      previous = ofRow;
    }
    return new Rows(rows.count(), rows.cells());
  }

  private void add(Credit credit) {
    unattributed |= credit.sources().isEmpty();
    returned.add(credit.network(), credit.sources());
  }

  /**
   * @param read sources of all rows read; they stand in when a peer names none for its single rows
   */
  AnswerSources result(AnswerSources read) {
    return lastDropping < 0 || unattributed ? read : returned;
  }
}
