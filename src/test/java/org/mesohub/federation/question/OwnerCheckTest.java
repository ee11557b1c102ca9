package org.mesohub.federation.question;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.ApiException;
import org.mesohub.api.Packed;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.grpc.ResultsCodec;
import org.mesohub.proto.v1.OwnerResults;
import org.mesohub.query.question.StationResults;

/** What a partner returns is taken only within the networks that it was asked for. */
class OwnerCheckTest {
  private static final OwnerCheck CHECK =
      new OwnerCheck(
          "lab", LinkNames.of("lab", Set.of("joint")), Set.of("valley@lab"), name -> name);

  /** Each place in which a result can name a network. */
  static final List<String> PLACES =
      List.of(
          "counts { station { network: 'NET' id: 'A' } reporting: true }",
          "suspects { station { network: 'NET' id: 'A' } }",
          "unchecked { station { network: 'NET' id: 'A' } column { variable: 'x' } check: 'spike' reason: 'no position' }",
          "events { station { network: 'NET' id: 'A' } findings { column { variable: 'x' } check: 'spike' } }",
          "events { station { network: 'valley' id: 'A' } findings { column { variable: 'x' } check: 'spike' neighbours { network: 'NET' id: 'B' } } }",
          "states { station { network: 'NET' id: 'A' } state: 'ok' today { zone: 'UTC' } }",
          "end { licences { networks: 'NET' } }",
          "end { typed_notices { code: 'nothing_to_check' arguments { name: 'stations' type: LIST items { type: STATION network: 'NET' station: 'A' } } } }",
          "removal_notices { code: 'unshared_network' arguments { name: 'network' type: NETWORK text: 'NET' } }");

  private static StationResults read(String text) throws IOException {
    return CHECK.read(TextFormat.parse(text, OwnerResults.class));
  }

  @ParameterizedTest
  @FieldSource("PLACES")
  void a_requested_network_gets_its_local_name(String place) throws IOException {
    String written = ResultsCodec.write(read(place.replace("NET'", "valley'"))).toString();
    assertThat(written).contains("valley@lab").doesNotContainPattern("valley(?!@lab)");
  }

  @ParameterizedTest
  @FieldSource("PLACES")
  void any_other_network_is_refused(String place) {
    for (String network : List.of("soil", "joint", "valley@lab", "")) {
      assertThatThrownBy(() -> read(place.replace("NET'", network + "'")))
          .hasMessageContaining("a network that was not requested");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "reports { station: 'uni/ROOF' }",
        "reports { station: 'valley/ROOF' }",
        "reports { station: 'valley@lab/A' period {} summaries { body { cells { number: nan } } } }",
        "counts { reporting: true }",
        "statistics { network: 'soil' }",
        "statistics { network: 'valley' rows: 'not a frame' }",
        "events { station { network: 'valley' id: 'A' } }",
        "states { station { network: 'valley' id: 'A' } state: 'fine' today { zone: 'UTC' } }",
        "states { station { network: 'valley' id: 'A' } state: 'ok' today { zone: 'UTC' } description: 'NaN' }",
        "states { station { network: 'valley' id: 'A' } state: 'ok' today { zone: 'Europe/Atlantis' } }",
        "end { peers { cluster: 'far' state: TIMEOUT } }"
      })
  void a_malformed_or_incomplete_result_is_refused(String text) {
    assertThatThrownBy(() -> read(text)).isInstanceOf(ApiException.class);
  }

  @Test
  void a_frame_cannot_expand_beyond_its_limit() {
    byte[] frame = Packed.pack(new byte[1_000]);
    assertThat(Packed.unpack(frame, 1_000)).hasSize(1_000);
    assertThatThrownBy(() -> Packed.unpack(frame, 999)).isInstanceOf(ApiException.class);
    assertThatThrownBy(() -> Packed.unpack(Arrays.copyOf(frame, frame.length - 1), 1_000))
        .isInstanceOf(ApiException.class);
  }
}
