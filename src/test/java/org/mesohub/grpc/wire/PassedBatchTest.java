package org.mesohub.grpc.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.BatchText;
import org.mesohub.grpc.RandomBatches;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.segment.Origin;

/** Batches that are handed on without being decoded, against those that are decoded. */
class PassedBatchTest {
  private static final int MUTATIONS = 30;

  private static AnswerBatch passed(byte[] message, List<Column> columns) {
    return AnswerMessage.passing(Buffer.buffer(message)).batch(columns);
  }

  /** The rows as text; null when they are refused. */
  private static @Nullable List<String> decoded(byte[] message, List<Column> columns) {
    try {
      return BatchText.of(AnswerMessage.read(message).batch(columns));
    } catch (ApiException e) {
      return null;
    }
  }

  /** The same after they were handed on. */
  private static @Nullable List<String> handedOn(byte[] message, List<Column> columns) {
    try {
      return decoded(
          BatchCodec.queryResponse(passed(message, columns), Quality.KEEP).getBytes(), columns);
    } catch (ApiException e) {
      return null;
    }
  }

  @Test
  void what_is_handed_on_is_what_came_and_what_is_wrong_is_refused_before() {
    int refused = 0;
    int taken = 0;
    for (long seed = 0; seed < Seeds.count(140, 400); seed++) {
      var random = new Random(seed);
      List<Column> columns = RandomBatches.columns(random);
      byte[] message =
          BatchCodec.queryResponse(
                  RandomBatches.answer(random, 1 + random.nextInt(60), columns), Quality.KEEP)
              .getBytes();
      assertThat(handedOn(message, columns))
          .as("seed %d", seed)
          .isNotNull()
          .isEqualTo(decoded(message, columns));
      assertThat(BatchText.of(passed(message, columns)))
          .as("seed %d, looked at", seed)
          .isEqualTo(decoded(message, columns));
      for (int i = 0; i < MUTATIONS; i++) {
        byte[] changed = message.clone();
        changed[5 + random.nextInt(changed.length - 5)] = (byte) random.nextInt();
        List<String> expected = decoded(changed, columns);
        assertThat(handedOn(changed, columns))
            .as("seed %d, mutation %d", seed, i)
            .isEqualTo(expected);
        refused += expected == null ? 1 : 0;
        taken += expected == null ? 0 : 1;
      }
    }
    assertThat(refused).isGreaterThan(100);
    assertThat(taken).isGreaterThan(100);
  }

  @Test
  void a_batch_without_stamps_tells_its_sources_all_the_same() {
    int some = 0;
    for (long seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      List<Column> columns = RandomBatches.columns(random);
      AnswerBatch batch = RandomBatches.answer(random, 1 + random.nextInt(60), columns);
      AnswerBatch came =
          passed(BatchCodec.queryResponse(batch.unstamped(), Quality.KEEP).getBytes(), columns);
      assertThat(came.origin()).isNull();
      assertThat(came.origins().stream().map(Origin::source).toList())
          .as("seed %d", seed)
          .isEqualTo(batch.compact().origins().stream().map(Origin::source).toList());
      some += came.origins().size();
    }
    assertThat(some).isPositive();
  }

  @Test
  void columns_of_usual_decimals_are_not_decoded() {
    for (long seed = 0; seed < 50; seed++) {
      var batch =
          new AnswerBatch(
              RandomBatches.mesowest(new Random(seed), 500, 1_520_000_000_000_000L),
              null,
              List.of(),
              null);
      List<Column> columns = batch.rows().columns().stream().map(c -> c.column()).toList();
      WireBatch wire =
          WireBatch.withoutColumns(MessageBytes.of(BatchCodec.encode(batch)), columns.size());
      for (int i = 0; i < columns.size(); i++) {
        assertThat(PassThroughCheck.canForward(wire.cells.get(i), columns.get(i), 500))
            .as("seed %d, %s", seed, columns.get(i))
            .isEqualTo(columns.get(i).kind() == ValueKind.DECIMAL);
      }
    }
  }
}
