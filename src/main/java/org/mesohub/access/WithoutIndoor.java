package org.mesohub.access;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.NetworkScope;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Indoor;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.AnswerHeader;
import org.mesohub.query.HistoryColumns;
import org.mesohub.query.Quality;

/**
 * A result without the indoor cells of some networks, and without the marks that name them. In a
 * history, any value may be an indoor one.
 */
final class WithoutIndoor extends ForwardingResult {
  private final NetworkScope scope;
  private final List<Column> all;

  /** The columns that may have indoor values. */
  private final Set<Column> indoor;

  private final Set<Column> dropped;

  /** The word for an indoor column in a cell of marks, such as {@code indoor_humidity[%]:bad}. */
  private final Pattern mark;

  private final AnswerHeader header;

  private WithoutIndoor(
      AnswerStream result, NetworkScope scope, Set<Column> indoor, Predicate<String> shown) {
    super(result);
    this.scope = scope;
    this.all = result.header().columns();
    this.indoor = indoor;
    this.dropped =
        indoor.stream()
            .filter(one -> Indoor.is(one.variable()) && !shown.test(one.variable()))
            .collect(Collectors.toSet());
    this.mark =
        Pattern.compile(
            indoor.stream()
                .map(column -> Pattern.quote(VariableDictionary.label(column)))
                .collect(Collectors.joining("|", "(?:^| )(?:", ")(?::[^ ]*)?(?= |$)")));
    List<Column> kept = all.stream().filter(one -> !dropped.contains(one)).toList();
    this.header = new AnswerHeader(result.header().commit(), kept, result.header().context());
  }

  /**
   * @param shown the indoor variables that other networks of the result have; their columns stay
   */
  static AnswerStream of(
      AnswerStream result, NetworkScope scope, Predicate<String> shown, boolean isHistory) {
    Set<Column> indoor =
        result.header().columns().stream()
            .filter(
                column ->
                    isHistory
                        ? !column.equals(HistoryColumns.DELETED)
                        : Indoor.is(column.variable()))
            .collect(Collectors.toSet());
    return indoor.isEmpty() ? result : new WithoutIndoor(result, scope, indoor, shown);
  }

  @Override
  public AnswerHeader header() {
    return header;
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    return delegate.next(batch -> encode.apply(filter(batch)));
  }

  private AnswerBatch filter(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    var withheld = new boolean[rows.rows()];
    for (int row = 0; row < withheld.length; row++) {
      withheld[row] = scope.withholdsIndoor(rows.stationAt(row).network());
    }
    var kept = new ArrayList<ColumnVector>();
    for (int i = 0; i < all.size(); i++) {
      if (!dropped.contains(all.get(i))) {
        kept.add(filter(all.get(i), rows.columns().get(i), withheld));
      }
    }
    return new AnswerBatch(
        rows.withColumns(kept), batch.flags(), batch.origins(), batch.origin(), batch.sources());
  }

  private ColumnVector filter(Column column, ColumnVector cells, boolean[] withheld) {
    if (indoor.contains(column)) {
      return cells instanceof ColumnVector.Texts texts
          ? rewrite(texts, withheld, text -> "")
          : clear(cells, withheld);
    }
    boolean isMarks = column.equals(Quality.FAILED_CHECKS) || column.equals(Quality.ADJUSTED);
    return isMarks && cells instanceof ColumnVector.Texts marks
        ? rewrite(marks, withheld, text -> mark.matcher(text).replaceAll("").strip())
        : cells;
  }

  /** Clears the numbers too, since an encoder may send those of absent cells. */
  private static ColumnVector clear(ColumnVector cells, boolean[] withheld) {
    ColumnVector copy = cells.copyNumbers(withheld.length);
    for (int row = 0; row < withheld.length; row++) {
      if (withheld[row]) {
        copy.states()[row] = CellState.ABSENT;
        if (copy instanceof ColumnVector.Decimals decimals) {
          decimals.unscaled()[row] = 0;
        } else {
          ((ColumnVector.Floats) copy).values()[row] = 0;
        }
      }
    }
    return copy;
  }

  /**
   * Builds a new dictionary, which has only the texts that remain.
   *
   * @param change of the text in a withheld row; an empty result makes the cell absent
   */
  private static ColumnVector rewrite(
      ColumnVector.Texts cells, boolean[] withheld, UnaryOperator<String> change) {
    byte[] states = Arrays.copyOf(cells.states(), withheld.length);
    var codes = new int[withheld.length];
    var dictionary = new LinkedHashMap<String, Integer>();
    var changed = new HashMap<String, String>();
    for (int row = 0; row < codes.length; row++) {
      String text = cells.isPresent(row) ? cells.dictionary()[cells.codes()[row]] : "";
      text = withheld[row] ? changed.computeIfAbsent(text, change) : text;
      if (withheld[row] && text.isEmpty()) {
        states[row] = CellState.ABSENT;
      } else if (cells.isPresent(row)) {
        codes[row] = dictionary.computeIfAbsent(text, added -> dictionary.size());
      }
    }
    return new ColumnVector.Texts(
        cells.column(), codes.length, states, codes, dictionary.keySet().toArray(String[]::new));
  }
}
