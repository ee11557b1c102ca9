package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.TextFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.proto.v1.RelayedQuestion;
import org.mesohub.query.question.Question;
import org.mesohub.storage.scan.InvalidQueryException;

/** A question that a partner sends to the owner of its networks, perhaps through a hub. */
class RelayedQuestionFuzz {
  private static final String ROWS =
      """
      selection {stations: 'uni/ROOF' stations: 'MAST' networks: 'uni' from_us: 5 to_us: 900}
      variables: 'temp' units: 'metric' quality: QUALITY_REMOVE raw: true
      """;

  private static final List<String> QUESTIONS =
      List.of(
          "statistics {"
              + ROWS
              + "every: 'month' zone: 'station' local_from: '2020' indices: 'FD'}",
          "check {" + ROWS + "zone: 'Europe/Oslo'}",
          "report {station: 'ROOF' month: '2020-01' units: 'english' zone: 'UTC' day_starts: '07:00' base_period: '1961-1990' max_missing: '2,9'}",
          "workbook {stations: 'ROOF' networks: 'uni' local_from: '2020' local_to: '2021' units: 'english' zone: 'UTC'}",
          "overview {selection {networks: 'uni'} states: 'late' search: 'x' variables: 'temp' units: 'english,air_temperature=Cel' sort: 'id' offset: 2 limit: 9 wait_ms: 5}");

  private static final String CONTEXT =
      """
      ticket {request_id: '0123456789abcdef' origin: 'lab' path: 'lab' hops_left: 2 calls_left: 9}
      now_us: 1600000000000000
      """;

  private static final List<String> RULES =
      List.of(
          "",
          "rules {stamp {batch: 'a' time_us: 7} network: 'uni' station: 'ROOF' from_us: 1 to_us: 9 flag {variable: 'air_temperature' grade: BAD}}",
          "rules {stamp {batch: 'b' time_us: 7} network: 'uni' station: 'ROOF' adjust {variable: 'air_temperature' offset: '-0.4' unit: 'Cel'}}");

  static List<byte[]> seeds() throws TextFormat.ParseException {
    var seeds = new ArrayList<byte[]>();
    for (String question : QUESTIONS) {
      for (String rule : RULES) {
        seeds.add(TextFormat.parse(CONTEXT + question + rule, RelayedQuestion.class).toByteArray());
      }
    }
    return seeds;
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_message_is_refused_or_passes_a_hub_unchanged(byte[] input) {
    Question question;
    try {
      RelayedQuestion message = Messages.parse(RelayedQuestion.parser(), input);
      FederationCodec.read(message.getTicket());
      GuestRules.withOwnIds(GuestRules.read(message.getRulesList(), "lab", Set.of("uni")));
      question = QuestionCodec.read(message);
    } catch (ApiException | InvalidQueryException refused) {
      return;
    }
    RelayedQuestion passedOn = QuestionCodec.relayed(question).build();

    assertThat(QuestionCodec.relayed(QuestionCodec.read(passedOn)).build()).isEqualTo(passedOn);
  }
}
