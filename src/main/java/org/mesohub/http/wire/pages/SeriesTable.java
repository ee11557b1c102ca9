package org.mesohub.http.wire.pages;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.observation.Calms;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;

/**
 * The rows of one station with their quantities side by side, without values that fail quality
 * control and the directions of calms. Of very many rows those stay that a picture of the whole
 * time needs. Used by one thread at a time.
 */
public final class SeriesTable {
  /** The marks that are listed only for a column that has any. */
  private static final List<String> OF_RULES =
      List.of(ValueMark.BAD, ValueMark.SUSPECT, Doubts.ADJUSTED, ValueMark.ESTIMATED);

  /** Rows held at once: 40 days by the minute. */
  private static final int HELD_MAX = 60_000;

  /** Rows that may be looked at: a year of four a minute. */
  private static final long ROWS_MAX = 2_200_000;

  /** The cell of a value that is flagged as bad: no number, but a page shows what it was. */
  private record Bad(Object value) {}

  private final DisplayUnits units;
  private final TimeRange range;
  private final boolean showsRejected;
  private final List<Doubts> doubts = new ArrayList<>();
  private final List<Long> times = new ArrayList<>();
  private final Map<Column, List<@Nullable Object>> cells = new LinkedHashMap<>();

  /** How many values of each variable were left out. */
  private final Map<String, Integer> impossible = new TreeMap<>();

  /** The times of all values of each column, whether they are held or not. */
  private final Map<Column, LongSummaryStatistics> stored = new HashMap<>();

  private List<Column> targets = List.of();
  private @Nullable Channels channels;
  private long seen;
  private final Map<String, Doubts> parsed = new HashMap<>();
  private long intervalMicros;

  /**
   * @param showsRejected whether values that only their source rejects stay
   */
  public SeriesTable(DisplayUnits units, TimeRange range, boolean showsRejected) {
    this.showsRejected = showsRejected;
    this.units = units;
    this.range = range;
  }

  /** An answer begins. */
  public void begin(List<Column> columns) {
    targets = Quantities.of(columns, units);
    channels = new Channels(columns, targets);
    targets.stream()
        .filter(target -> !target.equals(Quality.ADJUSTED))
        .forEach(target -> cells.put(target, new ArrayList<>()));
  }

  /** Takes rows of the answer, ascending in time. */
  public void rows(ObservationBatch batch) {
    Channels wanted = channels;
    if (wanted == null) {
      throw new IllegalStateException("no response has begun");
    }
    List<ColumnVector> vectors = wanted.applyPrecisely(batch).columns();
    for (int row = 0; row < batch.rows(); row++) {
      Doubts failed = doubts(vectors, row);
      times.add(batch.timeMicros()[row]);
      doubts.add(failed);
      for (int i = 0; i < targets.size(); i++) {
        Column target = targets.get(i);
        List<@Nullable Object> values = cells.get(target);
        if (values != null) {
          Object value = cell(vectors.get(i), row);
          values.add(value == null ? null : admit(value, target, batch.timeMicros()[row], failed));
        }
      }
    }
    targets.forEach(target -> clearCalms(target, times.size() - batch.rows()));
    seen += batch.rows();
    parsed.clear();
    if (seen > ROWS_MAX) {
      throw InvalidQueryException.tooLarge(
          "hours: the station has more than %,d rows in this period; request fewer hours"
              .formatted(ROWS_MAX));
    }
    if (times.size() > HELD_MAX) {
      thin();
    }
  }

  /** Counts a value, and returns its cell. */
  private @Nullable Object admit(Object value, Column column, long timeMicros, Doubts failed) {
    stored.computeIfAbsent(column, absent -> new LongSummaryStatistics()).accept(timeMicros);
    boolean fails =
        failed.has(ValueMark.RANGE, column)
            || (!showsRejected && failed.has(ValueMark.SOURCE, column));
    if (fails) {
      impossible.merge(column.variable(), 1, Integer::sum);
    }
    if (failed.has(ValueMark.BAD, column)) {
      return new Bad(value);
    }
    return fails ? null : value;
  }

  private void clearCalms(Column direction, int from) {
    List<Column> speeds = Calms.speedsOf(direction, targets);
    for (int row = from; !speeds.isEmpty() && row < times.size(); row++) {
      for (Column speed : speeds) {
        if (values(speed).get(row) instanceof Double value) {
          if (value == 0) {
            values(direction).set(row, null);
          }
          break;
        }
      }
    }
  }

  private List<@Nullable Object> values(Column column) {
    return cells.getOrDefault(column, List.of());
  }

  /** Leaves half of what may be held, at most. */
  private void thin() {
    int perInterval = 1 + 2 * cells.size();
    intervalMicros =
        Math.max(1, (range.toMicros() - range.fromMicros()) * 2 * perInterval / HELD_MAX);
    int[] rows = Thinning.rows(times, List.copyOf(cells.values()), intervalMicros);
    keep(times, rows);
    keep(doubts, rows);
    cells.values().forEach(values -> keep(values, rows));
  }

  private static <T extends @Nullable Object> void keep(List<T> values, int[] rows) {
    for (int i = 0; i < rows.length; i++) {
      values.set(i, values.get(rows[i]));
    }
    values.subList(rows.length, values.size()).clear();
  }

  /** Longest time between two rows that is due to rows left out, seconds; 0 when none are. */
  public long spacingSeconds() {
    return 2 * intervalMicros / 1_000_000;
  }

  private Doubts doubts(List<ColumnVector> vectors, int row) {
    String failed = text(vectors, Quality.FAILED_CHECKS, row);
    String adjusted = text(vectors, Quality.ADJUSTED, row);
    return failed.isEmpty() && adjusted.isEmpty()
        ? Doubts.NONE
        : parsed.computeIfAbsent(
            failed + "\n" + adjusted, absent -> Doubts.parse(failed, adjusted));
  }

  private String text(List<ColumnVector> vectors, Column column, int row) {
    int position = targets.indexOf(column);
    return position >= 0 && cell(vectors.get(position), row) instanceof String text ? text : "";
  }

  /** Whether the source itself doubts a value. */
  public boolean isRefused(int row, Column column) {
    return doubts.get(row).has(ValueMark.SOURCE, column);
  }

  static @Nullable Object cell(ColumnVector vector, int row) {
    if (vector instanceof ColumnVector.Texts texts && texts.isPresent(row)) {
      return texts.dictionary()[texts.codes()[row]];
    }
    double value = Compact.value(vector, row);
    return Double.isNaN(value) ? null : (Object) value;
  }

  /** Number of rows held. */
  public int size() {
    return times.size();
  }

  /** Number of cells held. */
  public long cells() {
    return (long) times.size() * (2 + cells.size());
  }

  /** Time of a row, microseconds since 1970. */
  public long timeMicros(int row) {
    return times.get(row);
  }

  /** The quantities that have any value, even if it is flagged as bad. */
  public List<Column> columns() {
    return cells.entrySet().stream()
        .filter(entry -> entry.getValue().stream().anyMatch(value -> value != null))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Numbers of a column, NaN where there is none. */
  public double[] numbers(Column column) {
    return values(column).stream()
        .mapToDouble(value -> value instanceof Double number ? number : Double.NaN)
        .toArray();
  }

  /**
   * Writes {@code "spacing":seconds,"impossible":{"variable":values left out...},
   * "time":[seconds...],"columns":[{...,"values":[...]}...]}. A column with marked values also has
   * the rows {@code bad}, {@code suspect}, {@code adjusted} and {@code estimated}. {@code
   * badValues} has the values of the rows {@code bad}, which are null in {@code values}. {@code
   * stored} has the number of a column's values before any is left out, and their first and last
   * time.
   */
  public void write(JsonGenerator json) throws IOException {
    json.writeNumberField("spacing", spacingSeconds());
    json.writeObjectField("impossible", impossible);
    Compact.array(json, "time", times, time -> Long.toString(Math.floorDiv(time, 1_000_000)));
    json.writeArrayFieldStart("columns");
    for (Column column : columns()) {
      json.writeStartObject();
      json.writeStringField("variable", column.variable());
      json.writeStringField("unit", column.unit());
      writeChannel(json, column);
      LongSummaryStatistics extent = stored.getOrDefault(column, new LongSummaryStatistics());
      json.writeObjectFieldStart("stored");
      json.writeNumberField("count", extent.getCount());
      json.writeNumberField("first", Math.floorDiv(extent.getMin(), 1_000_000));
      json.writeNumberField("last", Math.floorDiv(extent.getMax(), 1_000_000));
      json.writeEndObject();
      List<@Nullable Object> values = values(column);
      Compact.array(
          json,
          "badValues",
          marked(ValueMark.BAD, column),
          row -> json(values.get(row) instanceof Bad bad ? bad.value() : null));
      Compact.array(json, "values", values, value -> json(value instanceof Bad ? null : value));
      for (String word : OF_RULES) {
        List<Integer> rows = marked(word, column);
        JsonText.optional(json, word, rows.isEmpty() ? null : rows);
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** The runs of a column's values that have a mark, each as its first and last row. */
  List<int[]> runs(String word, Column column) {
    var runs = new ArrayList<int[]>();
    List<@Nullable Object> values = values(column);
    boolean open = false;
    for (int row = 0; row < values.size(); row++) {
      if (values.get(row) != null) {
        boolean marked = doubts.get(row).has(word, column);
        if (marked && open) {
          runs.getLast()[1] = row;
        } else if (marked) {
          runs.add(new int[] {row, row});
        }
        open = marked;
      }
    }
    return runs;
  }

  private List<Integer> marked(String word, Column column) {
    return IntStream.range(0, size())
        .filter(row -> doubts.get(row).has(word, column))
        .boxed()
        .toList();
  }

  static void writeChannel(JsonGenerator json, Column column) throws IOException {
    json.writeNumberField("interval", column.intervalSeconds());
    json.writeStringField("level", column.level());
    json.writeNumberField("sensor", column.sensor());
  }

  static String json(@Nullable Object value) {
    if (value instanceof Double number) {
      return Compact.json(number);
    }
    return value == null ? "null" : JsonText.quote(value.toString());
  }
}
