package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.weather.statistics.Subject;

/**
 * Moves extremes such as {@code AirTC_3m_Max} to the series of their mean, which is stored without
 * a level unless its table has several heights. Each row decides, since other stations may be
 * towers.
 */
final class LoneExtremes {
  /**
   * @param rivals positions of the columns whose values show that a row has several heights
   */
  private record Move(int from, Column to, List<Integer> rivals) {}

  /** What the header means to the subject, followed by the columns to which values are moved. */
  final List<Column> columns;

  /** The columns as they are stored. */
  final List<Column> header;

  /** Whether a column stays only because the header lacks its mean. */
  boolean lacksMean;

  private final Map<Column, Move> moves = new LinkedHashMap<>();

  LoneExtremes(List<Column> header, Subject subject) {
    this.header = header;
    List<Column> meant = header.stream().map(subject::meaning).toList();
    for (int position = 0; position < header.size(); position++) {
      Column own = header.get(position);
      Column extreme = meant.get(position);
      if (extreme.level().equals(own.level())) {
        continue;
      }
      String mean = Objects.requireNonNull(LoggedStatistic.of(own)).variable();
      Predicate<Column> isRival =
          other ->
              other.intervalSeconds() == own.intervalSeconds()
                  && (other.variable().equals(mean)
                      ? !other.level().isEmpty() || other.sensor() > 0
                      : other.variable().equals(extreme.variable()) && !other.equals(extreme));
      if (header.stream().anyMatch(one -> one.variable().equals(mean))) {
        var to = own.withVariable(extreme.variable()).withLevel("");
        moves.put(
            own,
            new Move(
                position,
                to,
                IntStream.range(0, header.size())
                    .filter(i -> isRival.test(meant.get(i)))
                    .boxed()
                    .toList()));
      } else {
        lacksMean = true;
      }
    }
    this.columns = Stream.concat(meant.stream(), moves.values().stream().map(Move::to)).toList();
  }

  /** The column to which the values of a stored one may be moved. */
  Optional<Column> target(Column stored) {
    return Optional.ofNullable(moves.get(stored)).map(Move::to);
  }

  /** Gives a batch of the header the positions of {@link #columns}. */
  ObservationBatch apply(ObservationBatch batch) {
    if (moves.isEmpty()) {
      return batch;
    }
    var vectors = new ArrayList<>(batch.columns());
    for (Move move : moves.values()) {
      IntPredicate stays =
          row -> move.rivals.stream().anyMatch(i -> batch.columns().get(i).isPresent(row));
      ColumnVector cells = vectors.get(move.from);
      vectors.set(move.from, without(cells, batch.rows(), stays.negate()));
      vectors.add(without(cells, batch.rows(), stays));
    }
    return batch.withColumns(vectors);
  }

  private static ColumnVector without(ColumnVector cells, int rows, IntPredicate absent) {
    byte[] states = cells.states().clone();
    IntStream.range(0, rows)
        .filter(cells::isPresent)
        .filter(absent)
        .forEach(row -> states[row] = CellState.ABSENT);
    return cells instanceof ColumnVector.Decimals decimals
        ? new ColumnVector.Decimals(cells.column(), rows, states, decimals.unscaled())
        : new ColumnVector.Floats(
            cells.column(), rows, states, ((ColumnVector.Floats) cells).values());
  }
}
