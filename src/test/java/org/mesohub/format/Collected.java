package org.mesohub.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.VariableDictionary;

/** A sink that keeps everything. */
public final class Collected implements RowSink {
  public final List<ObservationBatch> batches = new ArrayList<>();
  public final List<Reject> rejects = new ArrayList<>();
  public final List<Reject> rejectedCells = new ArrayList<>();
  public final Set<String> notes = new LinkedHashSet<>();
  public final Set<String> warnings = new LinkedHashSet<>();
  public final Set<Question> questions = new LinkedHashSet<>();
  public final List<StationRecord> stations = new ArrayList<>();

  /** By former variable, the one that has its values now. */
  public final Map<String, String> moves = new HashMap<>();

  /** The printed mapping of each table; empty for one that was not detected. */
  public final Set<String> mappings = new LinkedHashSet<>();

  @Override
  public void table(Supplier<InputTable> table) {
    if (mappings.size() < 2) {
      mappings.add(table.get().draft());
    }
  }

  /** The printed mapping, if one serves the whole input; else empty. */
  public String mapping() {
    return mappings.size() == 1 ? mappings.iterator().next() : "";
  }

  @Override
  public void moved(Column former, Column current) {
    moves.put(former.variable(), current.variable());
  }

  @Override
  public void batch(ObservationBatch batch) {
    batches.add(batch);
  }

  @Override
  public void reject(Reject reject) {
    rejects.add(reject);
  }

  @Override
  public void rejectCell(Reject reject) {
    rejectedCells.add(reject);
  }

  @Override
  public void note(String text) {
    notes.add(text);
  }

  @Override
  public void warn(String text) {
    warnings.add(text);
  }

  @Override
  public void proposed(List<String> headings, Question question) {
    questions.add(question);
    RowSink.super.proposed(headings, question);
  }

  @Override
  public void stations(List<StationRecord> more) {
    stations.addAll(more);
  }

  public static Collected of(byte[] bytes) {
    return of(ReaderOptions.DEFAULTS, reader -> reader.feed(bytes, 0, bytes.length));
  }

  public static Collected of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  public static Collected of(ReaderOptions options, Consumer<Pieces> feed) {
    var sink = new Collected();
    var input = new Pieces();
    feed.accept(input);
    input.readBy(FormatReaders.detect(options, sink));
    return sink;
  }

  public static Collected ofMessages(String... messages) {
    var sink = new Collected();
    var text = new ContractText(ReaderOptions.DEFAULTS, sink);
    for (String message : messages) {
      byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
      text.message(bytes, 0, bytes.length);
    }
    text.finish();
    return sink;
  }

  public List<String> reasons() {
    return rejects.stream().map(Reject::reason).toList();
  }

  public List<String> cellReasons() {
    return rejectedCells.stream().map(Reject::reason).toList();
  }

  public int rowCount() {
    return batches.stream().mapToInt(ObservationBatch::rows).sum();
  }

  /** Every row as text: network/station time and its cells that are not absent. */
  public List<String> rows() {
    List<String> rows = new ArrayList<>();
    for (ObservationBatch batch : batches) {
      List<String> labels =
          batch.columns().stream()
              .map(vector -> VariableDictionary.label(vector.column()))
              .toList();
      for (int row = 0; row < batch.rows(); row++) {
        var text = new StringBuilder();
        text.append(batch.stationAt(row)).append(' ');
        text.append(Timestamps.format(batch.timeMicros()[row]));
        for (int c = 0; c < labels.size(); c++) {
          ColumnVector vector = batch.columns().get(c);
          if (vector.states()[row] != CellState.ABSENT) {
            text.append(' ').append(labels.get(c)).append('=').append(cell(vector, row));
          }
        }
        rows.add(text.toString());
      }
    }
    return rows;
  }

  public String cell(int row, Column column) {
    ObservationBatch batch = batches.get(0);
    return cell(batch.columns().get(batch.indexOf(column).orElseThrow()), row);
  }

  public static String cell(ColumnVector vector, int row) {
    int state = vector.states()[row];
    if (state < 0) {
      return state == CellState.MISSING ? "missing" : "absent";
    }
    if (vector instanceof ColumnVector.Decimals decimals) {
      return new Decimal(decimals.unscaled()[row], state).toString();
    }
    if (vector instanceof ColumnVector.Floats floats) {
      return Float.toString(floats.values()[row]);
    }
    ColumnVector.Texts texts = (ColumnVector.Texts) vector;
    return texts.dictionary()[texts.codes()[row]];
  }
}
