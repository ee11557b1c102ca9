package org.mesohub.weather.statistics.series;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.time.Periods;

/** The columns of the current batch from which one series of each station is fed. */
public interface SeriesInput {
  /** One for totals; otherwise one for each level, sensor and interval, which are never mixed. */
  static List<SeriesInput> of(StatisticsRequest request, Subject subject, List<Column> header) {
    if (subject.kind() == Subject.Kind.AMOUNT) {
      return List.of(new AmountInput(request, subject, header));
    }
    var lone = new LoneExtremes(header, subject);
    if (subject.kind() == Subject.Kind.DAILY_EXTREMES) {
      return DayInput.of(request, subject, lone);
    }

    List<Column> columns = lone.columns;
    List<Column> means = ReportedExtremes.means(request, subject, columns);
    return QuantityCells.of(columns, means, subject::matches).stream()
        .<SeriesInput>map(cells -> new ValueInput(request, subject, cells, lone))
        .toList();
  }

  Subject subject();

  /** The variable of its result rows. */
  String name();

  /** Equal for inputs that a request names twice. */
  List<String> identity();

  void read(ObservationBatch batch);

  /** Announces the rows of the batch that {@link #open} and {@link Series#add} get next. */
  default void select(int from, int to) {}

  /** Whether a column holds the extremes of its summaries. */
  default boolean readsExtreme(Column column) {
    return false;
  }

  /** The flagged reports and impossible amounts that it left out, although its rows have them. */
  default long removed() {
    return 0;
  }

  /**
   * Whether it leaves out an amount of these rows, within a range, because its period is unknown.
   */
  default boolean skips(int from, int to, Supplier<TimeRange> range) {
    return false;
  }

  /** Starts the series of a station; null if these rows of it have no value. */
  @Nullable Series open(int from, int to, Supplier<Periods> periods, PeriodStore store);
}
