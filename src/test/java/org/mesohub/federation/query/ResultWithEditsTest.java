package org.mesohub.federation.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.QueryEdits;

class ResultWithEditsTest {
  private static final class NoRows implements AnswerStream {
    @Override
    public <T> Future<T> next(Function<AnswerBatch, T> encode) {
      return Future.succeededFuture();
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(1, List.of());
    }

    @Override
    public AnswerSources sources() {
      return new AnswerSources();
    }

    @Override
    public void close() {}
  }

  private static AnswerStream withFlags(int count) {
    var flag =
        new Edit(
            new StationKey("n", "S"), TimeRange.ALL, new Change.Flag("all", Change.Grade.BAD), "r");
    var stamp = new Stamp("b", "", 1, 1, "", "");
    List<Edit> flags =
        IntStream.rangeClosed(1, count).mapToObj(i -> flag.stamped(stamp, i)).toList();
    return ResultWithEdits.of(new NoRows(), flags);
  }

  @Test
  void resolved_rows_carry_all_their_rules_or_are_refused() {
    assertThat(withFlags(QueryEdits.EDITS_MAX).header().context().edits())
        .hasSize(QueryEdits.EDITS_MAX);
    assertThatThrownBy(() -> withFlags(QueryEdits.EDITS_MAX + 1))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("select fewer");
  }
}
