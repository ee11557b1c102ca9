package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Sharing;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationHistory;

class PeerEditCodecTest {
  private static final StationKey STATION = new StationKey("n", "S");
  private static final String STAMP = "network: 'n' station: 'S' stamp {batch: 'b2' time_us: 5} ";

  private static List<Edit> read(String edit) throws Exception {
    return PeerEditCodec.read(List.of(TextFormat.parse(edit, StationEdit.class)), "sender");
  }

  @Test
  void a_long_list_travels_in_several_messages_without_its_author() {
    var stamp = new Stamp("b2", "", 7, 5, "alice", "list.csv");
    List<Edit> edits =
        IntStream.rangeClosed(1, 200)
            .mapToObj(i ->
                new Edit(STATION, TimeRange.ALL, new Change.Note("x".repeat(8_000)), "", stamp, i))
            .toList();

    List<PassedRows> messages = PeerEditCodec.messages("sender", edits, Sharing.OPEN);

    assertThat(messages).hasSize(4).noneMatch(message -> message.toString().contains("alice"));
    var arrived = new Stamp("b2", "sender", 0, 5, "", "list.csv");
    assertThat(
            messages.stream()
                .flatMap(message ->
                    PeerEditCodec.read(message.getEdits().getEditsList(), "sender").stream()))
        .containsExactlyElementsOf(
            edits.stream().map(edit -> edit.stamped(arrived, edit.index())).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network: 'n' station: 'S' rename: 'T'",
        "network: 'n' station: 'S' rename: 'T' stamp {batch: 'b.2' time_us: 5}",
        "network: 'n' station: 'S' rename: 'T' stamp {batch: 'b2' time_us: 9223372036854775807}",
        STAMP,
        STAMP + "reason: 'r' adjust {variable: 'air_temperature' gain: '0'}",
        STAMP + "reason: 'r' flag {variable: 'a b' grade: BAD}"
      })
  void an_invalid_stamp_or_rule_is_refused(String edit) {
    assertThatThrownBy(() -> read(edit))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("n/S");
  }

  @Test
  void an_invalid_record_is_left_out() throws Exception {
    assertThat(read(STAMP + "describe {latitude: '91'}")).isEmpty();
    assertThat(read(STAMP + "describe {latitude: '89'}")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "periods {from_us: 5}",
        "periods {to_us: 5}",
        "periods {to_us: 5} periods {from_us: 6}",
        "periods {fields {latitude: 'north'}}",
        "periods {sensors {variable: 'v' height_m: 'high'}}",
        "periods {} notes {network: 'n' station: 'S' remove: true}",
        "periods {} former_ids: ''"
      })
  void an_invalid_history_is_refused(String text) throws Exception {
    StationHistory history = TextFormat.parse(text, StationHistory.class);

    assertThatThrownBy(() -> PeerEditCodec.read(history, STATION))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("history of station");
  }
}
