package org.mesohub.query.monitor;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Quality;

/**
 * The input of checks, in which the cells of withheld variables are absent. It is not for readers:
 * its header and its marks still name those variables.
 */
record WithheldCells(Answer all, Disclosures disclosures) implements Answer {
  @Override
  public AnswerHeader header() {
    return all.header();
  }

  @Override
  public @Nullable AnswerBatch next() {
    AnswerBatch batch = all.next();
    if (batch == null) {
      return null;
    }
    ObservationBatch rows = batch.rows();
    List<String> networks = rows.stations().stream().map(key -> key.network()).distinct().toList();
    List<ColumnVector> columns =
        rows.columns().stream().map(cells -> shown(cells, rows, networks)).toList();
    return new AnswerBatch(
        rows.withColumns(columns), batch.flags(), batch.origins(), batch.origin(), batch.sources());
  }

  private ColumnVector shown(ColumnVector cells, ObservationBatch rows, List<String> networks) {
    List<String> withholding =
        networks.stream()
            .filter(network -> !disclosures.shows(network, cells.column().variable()))
            .toList();
    if (withholding.isEmpty() || cells.column().equals(Quality.FAILED_CHECKS)) {
      return cells;
    }
    ColumnVector copy =
        cells instanceof ColumnVector.Texts texts
            ? new ColumnVector.Texts(
                texts.column(),
                rows.rows(),
                Arrays.copyOf(texts.states(), rows.rows()),
                texts.codes(),
                texts.dictionary())
            : cells.copyNumbers(rows.rows());
    for (int row = 0; row < rows.rows(); row++) {
      if (withholding.contains(rows.stationAt(row).network())) {
        copy.states()[row] = CellState.ABSENT;
      }
    }
    return copy;
  }

  @Override
  public AnswerSources sources() {
    return all.sources();
  }

  @Override
  public void close() {
    all.close();
  }
}
