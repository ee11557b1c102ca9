package org.mesohub.http.wire.pages;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.segment.Origin;

/**
 * Values of a station that were replaced later, out of all versions of its rows. Used by one thread
 * at a time.
 */
public final class Corrections {
  /** Most that are told; the newest rows' are. */
  private static final int TOLD_MAX = 500;

  /** Most that are held; the newest rows' are. */
  private static final int HELD_MAX = 20_000;

  private final DisplayUnits units;
  private final List<Correction> found = new ArrayList<>();
  private List<Column> targets = List.of();
  private @Nullable Channels channels;
  private @Nullable Object[] current = {};
  private long currentMicros = Long.MIN_VALUE;

  /**
   * A value that is not so any more.
   *
   * @param now null: there is none
   * @param sinceMicros when it was replaced
   */
  public record Correction(
      long timeMicros,
      Column column,
      Object was,
      @Nullable Object now,
      long sinceMicros,
      String source) {}

  public Corrections(DisplayUnits units) {
    this.units = units;
  }

  /** An answer begins. */
  public void begin(List<Column> columns) {
    targets = Quantities.of(columns, units);
    channels = new Channels(columns, targets);
    current = new Object[targets.size()];
  }

  /** Takes versions, those of one row in the order in which they came. */
  public void rows(AnswerBatch batch) {
    Channels wanted = channels;
    if (wanted == null) {
      throw new IllegalStateException("no response has begun");
    }
    List<ColumnVector> vectors = wanted.applyPrecisely(batch.rows()).columns();
    for (int row = 0; row < batch.rows().rows(); row++) {
      long time = batch.rows().timeMicros()[row];
      if (time != currentMicros) {
        Arrays.fill(current, null);
        currentMicros = time;
      }
      int[] origin = batch.origin();
      Origin from = origin == null ? null : batch.origins().get(origin[row]);
      for (int i = 0; i < targets.size(); i++) {
        version(vectors.get(i), row, i, from);
      }
    }
  }

  private void version(ColumnVector vector, int row, int target, @Nullable Origin from) {
    if (vector.states()[row] == CellState.ABSENT) {
      return;
    }
    Object now = SeriesTable.cell(vector, row);
    Object was = current[target];
    if (was != null && !Objects.equals(was, now)) {
      found.add(
          new Correction(
              currentMicros,
              targets.get(target),
              was,
              now,
              from == null ? 0 : from.originTimeMicros(),
              from == null ? "" : from.source()));
    }
    current[target] = now;
    if (found.size() > HELD_MAX) {
      found.subList(0, HELD_MAX / 2).clear();
    }
  }

  public List<Correction> found() {
    return found;
  }

  /** Writes them as the member {@code corrections}. */
  public void write(JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("corrections");
    for (Correction one : found.subList(Math.max(0, found.size() - TOLD_MAX), found.size())) {
      json.writeStartObject();
      json.writeNumberField("time", Math.floorDiv(one.timeMicros(), 1_000_000));
      json.writeStringField("variable", one.column().variable());
      SeriesTable.writeChannel(json, one.column());
      JsonText.encoded(json, Map.of("was", SeriesTable.json(one.was())));
      JsonText.encoded(json, Map.of("now", SeriesTable.json(one.now())));
      json.writeNumberField("since", Math.floorDiv(one.sinceMicros(), 1_000_000));
      json.writeStringField("source", one.source());
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
