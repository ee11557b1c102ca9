package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.OverviewRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.ReportRequest;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.WorkbookRequest;
import org.mesohub.query.question.Question;

/** Each request, with every field of its question set, is written as it was read. */
class QuestionCodecTest {
  private static final String SELECTION =
      "selection {stations: 'uni/ROOF' stations: 'MAST' networks: 'uni'}";
  private static final String ROWS =
      SELECTION
          + " variables: 'temp' units: 'metric' as_of_commit: 3 quality: QUALITY_REMOVE raw: true ";

  private static <M extends Message> void assertRoundTrip(
      Class<M> type, String text, Function<M, Question> read) throws Exception {
    M request = TextFormat.parse(text, type);

    assertThat(QuestionCodec.write(read.apply(request))).isEqualTo(request);
  }

  @Test
  void questionsOfRows() throws Exception {
    assertRoundTrip(
        QueryRequest.class,
        ROWS + "derive: true history: true deletions: true limit: 9",
        QuestionCodec::read);
    assertRoundTrip(
        QueryRequest.class,
        ROWS + "count_only: true",
        request -> new Question.Count(QuestionCodec.read(request).query(), false));
    assertRoundTrip(
        QueryRequest.class,
        ROWS,
        request -> new Question.Table(QuestionCodec.read(request).query(), false, List.of()));
    assertRoundTrip(
        LatestRequest.class, ROWS + "derive: true", request -> QuestionCodec.read(request, 0));
    assertRoundTrip(
        CheckRequest.class,
        ROWS + "zone: 'Europe/Oslo'",
        request -> QuestionCodec.read(request, 0));
  }

  @Test
  void summaries() throws Exception {
    assertRoundTrip(
        StatsRequest.class,
        ROWS + "every: 'month' zone: 'station' local_from: '2020' indices: 'FD'",
        request -> QuestionCodec.read(request, 0));
    assertRoundTrip(
        ReportRequest.class,
        "station: 'ROOF' month: '2020-01' units: 'english' zone: 'UTC' day_starts: '07:00' base_period: '1961-1990' max_missing: '2,9'",
        request -> QuestionCodec.read(request, 0));
    assertRoundTrip(
        WorkbookRequest.class,
        "stations: 'ROOF' networks: 'uni' local_from: '2020' local_to: '2021' units: 'english' zone: 'UTC'",
        request -> QuestionCodec.read(request, 0));
    assertRoundTrip(
        OverviewRequest.class,
        SELECTION
            + " states: 'late' search: 'x' variables: 'temp' units: 'english,air_temperature=Cel' sort: 'id' offset: 2 limit: 0 wait_ms: 5 scope: SCOPE_ALL",
        QuestionCodec::read);
  }
}
