package org.mesohub.grpc.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.SourceRuns;

class ParsedSizeTest {
  @Test
  void refusesMillionsOfEntries() {
    assertRefused(EditRequest.parser(), repeated("0a00", 2_000_000), Reason.TOO_LARGE);
    assertRefused(Selection.parser(), repeated("1a0141", 1_300_000), Reason.TOO_LARGE);
    byte[] conditions = field(QueryRequest.SELECTION_FIELD_NUMBER, repeated("3200", 2_000_000));
    assertRefused(QueryRequest.parser(), conditions, Reason.TOO_LARGE);
    byte[] numbers = field(SourceRuns.SET_FIELD_NUMBER, new byte[4_000_000]);
    assertRefused(SourceRuns.parser(), numbers, Reason.TOO_LARGE);
  }

  @Test
  void countsUnknownFields() {
    assertRefused(Selection.parser(), repeated("7a00", 2_000_000), Reason.TOO_LARGE);
    assertRefused(Selection.parser(), repeated("7b7c", 2_000_000), Reason.TOO_LARGE);
    assertRefused(Selection.parser(), repeated("3000", 2_000_000), Reason.TOO_LARGE);
  }

  @Test
  void refusesMalformedMessagesAsBefore() {
    assertRefused(Selection.parser(), repeated("7b", 100_000), Reason.INVALID);
    assertRefused(Selection.parser(), repeated("ff", 100_000), Reason.INVALID);
  }

  @Test
  void parsesOrdinaryLargeMessages() {
    Selection stations =
        Selection.newBuilder()
            .addAllStations(IntStream.range(0, 250_000).mapToObj(i -> "net/S" + i).toList())
            .build();
    PutRequest data =
        PutRequest.newBuilder().setData(ByteString.copyFrom(new byte[4 << 20])).build();

    assertThat(Messages.parse(Selection.parser(), stations.toByteArray())).isEqualTo(stations);
    assertThat(Messages.parse(PutRequest.parser(), data.toByteArray())).isEqualTo(data);
  }

  private static void assertRefused(Parser<? extends Message> parser, byte[] bytes, Reason reason) {
    assertThatThrownBy(() -> Messages.parse(parser, bytes))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  private static byte[] repeated(String hex, int times) {
    return HexFormat.of().parseHex(hex.repeat(times));
  }

  private static byte[] field(int number, byte[] content) {
    var field = UnknownFieldSet.Field.newBuilder().addLengthDelimited(ByteString.copyFrom(content));
    return UnknownFieldSet.newBuilder().addField(number, field.build()).build().toByteArray();
  }
}
