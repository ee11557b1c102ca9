package org.mesohub.storage.scan.decode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Bisection;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.result.ResultBatches;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Sorter;

/** Merges results in key order that have the same columns, and no key in common. */
public final class Interleave implements Cursor<AnswerBatch> {
  private final List<Cursor<AnswerBatch>> cursors;
  private final List<Input> inputs = new ArrayList<>();

  private static final class Input {
    private final Cursor<AnswerBatch> cursor;
    private @Nullable AnswerBatch batch;
    private int from;

    Input(Cursor<AnswerBatch> cursor) {
      this.cursor = cursor;
    }

    /** False at the end. */
    boolean fill() {
      batch = batch == null ? cursor.next() : batch;
      return batch != null;
    }

    RowKey last() {
      ObservationBatch rows = Objects.requireNonNull(batch).rows();
      return RowKey.of(rows, rows.rows() - 1);
    }

    /** Removes the rows up to a key; null if there are none. */
    @Nullable AnswerBatch take(RowKey bound) {
      AnswerBatch all = Objects.requireNonNull(batch);
      int to =
          Bisection.first(
              from, all.rows().rows(), row -> RowKey.of(all.rows(), row).compareTo(bound) > 0);
      AnswerBatch taken = to == from ? null : all.part(from, to);
      batch = to == all.rows().rows() ? null : all;
      from = batch == null ? 0 : to;
      return taken;
    }
  }

  public Interleave(List<Cursor<AnswerBatch>> cursors) {
    this.cursors = List.copyOf(cursors);
    cursors.forEach(cursor -> inputs.add(new Input(cursor)));
  }

  @Override
  public @Nullable AnswerBatch next() {
    inputs.removeIf(input -> !input.fill());
    if (inputs.isEmpty()) {
      return null;
    }
    RowKey bound = Collections.min(inputs.stream().map(Input::last).toList());
    var parts = new ArrayList<AnswerBatch>();
    for (Input input : inputs) {
      AnswerBatch part = input.take(bound);
      if (part != null) {
        parts.add(part);
      }
    }
    return parts.size() == 1 ? parts.get(0) : sorted(ResultBatches.concat(parts));
  }

  private static AnswerBatch sorted(AnswerBatch all) {
    ObservationBatch keys = Batches.select(all.rows(), List.of());
    return all.gather(Sorter.sort(keys, Origin.unknown("")).inputRow());
  }

  @Override
  public void close() {
    cursors.forEach(Cursor::close);
  }
}
