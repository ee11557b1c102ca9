package org.mesohub.federation.overflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

class RowRebatcherTest {
  private static final int LENGTH = 50;
  private static final Column NUMBER = Column.decimal("air_temperature", 0, "K");
  private static final Column TEXT = new Column("raw_report", "", 0, 0, "", ValueKind.TEXT);
  private static final Column FLOAT =
      new Column("relative_humidity", "", 0, 0, "%", ValueKind.FLOAT32);

  /** Rows that follow from the seed, in batches that do not; some have columns of their own. */
  private static Deque<VersionBatch> batches(int rows, Random cuts) {
    var batches = new ArrayDeque<VersionBatch>();
    for (int row = 0; row < rows; ) {
      var builder = new BatchBuilder(16);
      int end = Math.min(rows, row + 1 + cuts.nextInt(120));
      for (; row < end; row++) {
        int station = builder.station(new StationKey("n" + row / 100, "s" + row / 10));
        builder.addRow(station, 60_000_000L * (row % 10));
        if (row % 3 > 0) {
          builder.decimal(builder.column(NUMBER), row, 1);
        }
        if (row % 70 == 5) {
          builder.text(builder.column(TEXT), "report " + row % 4);
        }
        if (row % 90 == 7) {
          builder.float32(builder.column(FLOAT), row);
        }
      }
      ObservationBatch batch = builder.build();
      batches.add(new VersionBatch(batch, List.of(Origin.local("", "")), new int[batch.rows()]));
    }
    return batches;
  }

  private static List<ByteString> messages(int rows, Random cuts) {
    Deque<VersionBatch> left = batches(rows, cuts);
    var cursor =
        new VersionCursor() {
          @Override
          public @Nullable VersionBatch next() {
            return left.poll();
          }
        };
    var messages = new ArrayList<ByteString>();
    try (var even = new RowRebatcher(cursor, List.of(NUMBER, FLOAT, TEXT), LENGTH)) {
      for (ObservationBatch batch = even.next(); batch != null; batch = even.next()) {
        BatchCodec.putRequests(batch).stream().map(PutRequest::toByteString).forEach(messages::add);
      }
    }
    return messages;
  }

  @Test
  void a_put_is_sent_alike_however_its_rows_come() throws Exception {
    for (int rows : new int[] {0, 1, LENGTH, 1_234}) {
      List<ByteString> first = messages(rows, new Random(0));
      assertThat(first).hasSize((rows + LENGTH - 1) / LENGTH);
      int sum = 0;
      for (ByteString message : first) {
        sum += PutRequest.parseFrom(message).getBatch().getRows();
        assertThat(PutRequest.parseFrom(message).getBatch().getColumnsCount()).isEqualTo(3);
      }
      assertThat(sum).isEqualTo(rows);
      for (long seed = 1; seed < 40; seed++) {
        assertThat(messages(rows, new Random(seed))).as("seed %d", seed).isEqualTo(first);
      }
    }
  }
}
