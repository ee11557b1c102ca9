package org.mesohub.grpc.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.segment.Origin;

class BatchOriginsTest {
  @Test
  void a_batch_of_a_chunk_with_many_origins_carries_only_its_own() throws Exception {
    List<Origin> table =
        IntStream.range(0, 1_000).mapToObj(i -> new Origin(i, "", i, i, "s" + i, "")).toList();
    var rows = new BatchBuilder(3);
    for (int row = 0; row < 3; row++) {
      rows.addRow(rows.station(new StationKey("n", "A")), row);
    }
    var batch = new AnswerBatch(rows.build(), null, table, new int[] {900, 7, 900, 5}, null);

    ColumnBatch sent = ColumnBatch.parseFrom(BatchEncoder.batch(batch));

    assertThat(sent.getSourcesCount()).isEqualTo(2);
    assertThat(sent.getSourceList().stream().map(i -> sent.getSources(i).getSource()))
        .containsExactly("s900", "s7", "s900");
    assertThat(sent.getCommitList()).containsExactly(900L, 7L, 900L);
  }
}
