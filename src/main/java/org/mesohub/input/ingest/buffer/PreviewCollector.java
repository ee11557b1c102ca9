package org.mesohub.input.ingest.buffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutPreview;
import org.mesohub.api.Remembered;
import org.mesohub.format.FormatException;
import org.mesohub.format.InputTable;
import org.mesohub.format.Question;
import org.mesohub.format.StationRecord;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/** Collects the {@link PutPreview} of a dry run, in bounded memory. One thread at a time. */
public final class PreviewCollector {
  private static final int ROWS_MAX = 10;
  private static final int COLUMNS_MAX = 200;
  private static final int STATIONS_MAX = 50;
  private static final int NAMED_MAX = 1_000;
  private static final int SHEETS_MAX = 200;
  private static final int TABLES_MAX = 4;

  /** The distinct input tables, by their headings. */
  private final Map<List<String>, InputTable> tables = new LinkedHashMap<>();

  private final Set<Question> contradictions = new LinkedHashSet<>();
  private final Set<String> sheets = new LinkedHashSet<>();
  private final Set<Column> columns = new LinkedHashSet<>();
  private final List<Row> rows = new ArrayList<>();
  private final List<StationRecord> listed = new ArrayList<>();
  private final Map<StationKey, StationRecord> named = new LinkedHashMap<>();
  private final Set<StationKey> stations = new LinkedHashSet<>();
  private List<StationKey> continued = List.of();
  private List<Remembered> remembered = List.of();

  private record Row(StationKey station, long timeMicros, Map<Column, String> cells) {}

  void add(ObservationBatch batch) {
    for (int row = 0; row < batch.rows() && rows.size() < ROWS_MAX; row++) {
      Map<Column, String> cells = new HashMap<>();
      for (ColumnVector vector : batch.columns()) {
        if (vector.isPresent(row)) {
          addBounded(columns, vector.column(), COLUMNS_MAX);
          cells.put(vector.column(), text(vector, row));
        }
      }
      rows.add(new Row(batch.stationAt(row), batch.timeMicros()[row], cells));
    }
    for (int row = 0; row < batch.rows() && stations.size() < STATIONS_MAX; row++) {
      stations.add(batch.stationAt(row));
    }
  }

  /** Adds an entry of a station list, under the key that it is stored with. */
  void add(StationKey key, StationRecord entry) {
    addBounded(stations, key, STATIONS_MAX);
    if (listed.size() < ROWS_MAX) {
      listed.add(new StationRecord(key, entry.description()));
    }
  }

  void table(Supplier<InputTable> description) {
    if (tables.size() < TABLES_MAX) {
      InputTable table = description.get();
      tables.putIfAbsent(headings(table), table);
    }
  }

  void contradicted(Question question) {
    addBounded(contradictions, question, COLUMNS_MAX);
  }

  /** The last name of a station counts, since an archive usually ends with its latest year. */
  void named(StationRecord station) {
    if (station.fault() == null && (named.size() < NAMED_MAX || named.containsKey(station.key()))) {
      named.put(station.key(), station);
    }
  }

  /** See {@link PutPreview}. */
  public void earlier(List<StationKey> continued, List<Remembered> remembered) {
    this.continued = continued;
    this.remembered = remembered;
  }

  void sheets(List<String> names) {
    names.forEach(name -> addBounded(sheets, name, SHEETS_MAX));
  }

  private static <T> void addBounded(Set<T> set, T item, int sizeMax) {
    if (set.size() < sizeMax) {
      set.add(item);
    }
  }

  private static List<String> headings(InputTable table) {
    return table.columns().stream().map(InputTable.Source::heading).toList();
  }

  private static String text(ColumnVector vector, int row) {
    if (vector instanceof ColumnVector.Decimals decimals) {
      return new Decimal(decimals.unscaled()[row], decimals.states()[row]).toString();
    }
    if (vector instanceof ColumnVector.Floats floats) {
      return Float.toString(floats.values()[row]);
    }
    var texts = (ColumnVector.Texts) vector;
    return texts.dictionary()[texts.codes()[row]];
  }

  /**
   * @param refusal why the input cannot be read; null if it can
   */
  public PutPreview finish(@Nullable FormatException refusal) {
    InputTable refused = refusal == null ? null : refusal.table();
    if (refused != null) {
      tables.remove(headings(refused));
    }
    return new PutPreview(
        refusal == null ? "" : String.valueOf(refusal.getMessage()),
        refusal == null ? List.of() : refusal.questions(),
        List.copyOf(contradictions),
        Stream.concat(Stream.ofNullable(refused), tables.values().stream()).toList(),
        List.copyOf(sheets),
        List.copyOf(columns),
        rows.stream().map(this::aligned).toList(),
        List.copyOf(listed),
        List.copyOf(named.values()),
        List.copyOf(stations),
        continued,
        remembered,
        refusal == null ? null : refusal.notice());
  }

  private PutPreview.Row aligned(Row row) {
    List<String> cells =
        columns.stream().map(column -> row.cells.getOrDefault(column, "")).toList();
    return new PutPreview.Row(row.station, row.timeMicros, cells);
  }
}
