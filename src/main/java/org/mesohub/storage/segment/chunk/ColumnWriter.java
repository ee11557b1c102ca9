package org.mesohub.storage.segment.chunk;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.codec.ByteWriter;
import org.mesohub.storage.segment.codec.EncodeScratch;
import org.mesohub.storage.segment.codec.HeaderSections;

/** Writes one column: its own states where it has no pattern, scales where they differ, numbers. */
final class ColumnWriter {
  /** All cells of a block are absent. */
  static final int BOUND_ABSENT = 0;

  /** Some cell is not absent, but none holds a number. */
  static final int BOUND_NONE = 1;

  /** Two binary32 numbers follow: lower and upper bound. */
  static final int BOUND_NUMBERS = 2;

  private final ChunkColumn column;
  private final ChunkKeys keys;
  private final @Nullable NumberColumnWriter states;
  private final @Nullable NumberColumnWriter scales;
  private final NumberColumnWriter numbers;
  private final @Nullable ScaledDecimals scaled;
  private final long[] scaleOf;
  private final EncodeScratch scratch;

  /**
   * @param columns those of the chunk, of which it writes the one at {@code position}
   */
  ColumnWriter(
      List<ChunkColumn> columns,
      int position,
      boolean joined,
      ChunkKeys keys,
      StationRuns runs,
      int[] allRows,
      RowBuffer buffer) {
    this.column = columns.get(position);
    this.keys = keys;
    this.scratch = buffer.scratch;
    column.takePresent(scratch);
    this.states = joined ? null : stateWriter(column, keys, runs, allRows, scratch);
    this.scaled =
        buffer.coding == DecimalCoding.COMPACT
            ? ScaledDecimals.of(columns, position, runs, scratch)
            : null;
    boolean mixed = column.scale == ChunkColumn.MIXED_SCALES;
    this.scaleOf = mixed ? column.scales(scratch.longs(keys.rows() + 1)) : new long[0];
    long[] spelling = !mixed ? null : scaled == null ? scaleOf : column.zeros(scaleOf);
    this.scales =
        spelling == null ? null : writer(spelling, runs, Prediction.PLAIN, Prediction.REPEAT);
    int[] modes =
        column.column.kind() == ValueKind.DECIMAL
            ? new int[] {Prediction.DELTA, Prediction.PLAIN, Prediction.REPEAT}
            : new int[] {Prediction.PLAIN, Prediction.REPEAT};
    this.numbers = writer(scaled == null ? column.value : scaled.numbers(), runs, modes);
  }

  private NumberColumnWriter writer(long[] ofPresent, StationRuns runs, int... modes) {
    return NumberColumnWriter.of(
        column.presentRow, ofPresent, column.present, keys, runs, scratch, modes);
  }

  /** Whether it needs chunk version 5. */
  boolean isCompact() {
    return scaled != null;
  }

  private static NumberColumnWriter stateWriter(
      ChunkColumn column, ChunkKeys keys, StationRuns runs, int[] allRows, EncodeScratch scratch) {
    var symbols = new byte[keys.rows()];
    column.symbols(symbols, keys.rows());
    var wide = new long[symbols.length];
    for (int i = 0; i < wide.length; i++) {
      wide[i] = symbols[i];
    }
    return NumberColumnWriter.of(
        allRows, wide, wide.length, keys, runs, scratch, Prediction.PLAIN, Prediction.REPEAT);
  }

  void writeHeader(HeaderSections lanes, ByteWriter texts) {
    HeaderTextCodec.write(lanes.meta, column.column);
    lanes.meta.u8(states == null ? 0 : 1);
    if (states != null) {
      states.writeTables(lanes);
    }
    Extreme extreme = scaled == null ? null : scaled.extreme();
    if (extreme != null) {
      lanes.meta.u8(ColumnReader.PREDICTED);
      extreme.write(lanes.meta);
    }
    if (scaled != null && column.scale == ChunkColumn.MIXED_SCALES) {
      lanes.meta.u8(ColumnReader.RESCALED);
      lanes.meta.u8(column.commonScale());
      lanes.meta.u8(scales == null ? 0 : 1);
    } else {
      lanes.meta.u8(column.scale);
    }
    if (scales != null) {
      scales.writeTables(lanes);
    }
    numbers.writeTables(lanes);
    if (column.column.kind() == ValueKind.TEXT) {
      lanes.meta.varint(column.texts.size());
      column.texts.forEach(text -> texts.text(text, HeaderTextCodec.CELL_TEXT_MAX));
    }
  }

  /** Ends the writing. */
  void close() {
    column.givePresent();
    numbers.close();
    if (states != null) {
      states.close();
    }
    if (scales != null) {
      scales.close();
    }
    if (scaleOf.length > 0) {
      scratch.give(scaleOf);
    }
    if (scaled != null) {
      scratch.give(scaled.numbers());
    }
  }

  void writeBlock(int block, ByteWriter payload) {
    if (!column.hasCells(keys.blockStart(block), keys.blockEnd(block))) {
      return;
    }
    if (states != null) {
      states.writeBlock(block, payload);
    }
    if (column.presentFrom(keys.blockStart(block)) == column.presentFrom(keys.blockEnd(block))) {
      return;
    }
    if (scales != null) {
      scales.writeBlock(block, payload);
    }
    numbers.writeBlock(block, payload);
  }

  void writeBounds(int block, ByteWriter to) {
    int from = column.presentFrom(keys.blockStart(block));
    int end = column.presentFrom(keys.blockEnd(block));
    if (!column.hasCells(keys.blockStart(block), keys.blockEnd(block))) {
      to.u8(BOUND_ABSENT);
    } else if (from == end || column.column.kind() == ValueKind.TEXT) {
      to.u8(BOUND_NONE);
    } else {
      ChunkColumn.Bounds bounds = column.bounds(from, end, scaleOf);
      to.u8(BOUND_NUMBERS);
      to.int32(Float.floatToRawIntBits(bounds.lower()));
      to.int32(Float.floatToRawIntBits(bounds.upper()));
    }
  }
}
