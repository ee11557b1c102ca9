package org.mesohub.node.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.data.RealFileIT;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.MetaData;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;

/** What a put of the 2018 contract stores: rows or an object. */
class ContractPutIT {
  private static NodeFixture node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new NodeFixture(folder);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({"a,0,1,10", "b,1,1,10", "c,0,200,10", "d,0,3,1000000"})
  void unreadable_messages_before_rows_are_rejects(
      String uuid, int mediaType, int count, int bytes) {
    var messages = new ArrayList<Request>();
    for (int i = 0; i < count; i++) {
      messages.add(message(meta(uuid).setMediaType(mediaType), "x".repeat(bytes)));
    }
    messages.add(message(meta(uuid), rows(uuid)));

    assertThat(put(messages).getMsg())
        .startsWith("100 stored, 0 unchanged, 0 corrected, " + count + " rejected");
    assertThat(object(uuid)).isEmpty();
  }

  @Test
  void what_would_be_wrong_for_an_object_does_not_fail_rows() {
    Request.Builder badTime = message(meta("e"), "title").toBuilder();
    badTime.getPutRequestBuilder().getDatFragmentBuilder().setTimestampUtc("yesterday");
    assertThat(put(List.of(badTime.build())).getCode()).isEqualTo(StatusCode.Failed);
    assertThat(put(List.of(badTime.build(), message(meta("e"), rows("e")))).getMsg())
        .startsWith("100 stored");
    assertThat(
            put(List.of(
                    message(meta("f1"), "x"),
                    message(meta("f2"), "y"),
                    message(meta("f3"), rows("f"))))
                .getMsg())
        .startsWith("100 stored");
  }

  @Test
  void a_change_of_unit_holds_no_rows_back() {
    for (int day = 1; day <= 2; day++) {
      var rows = new StringBuilder();
      for (int hour = 10; hour < 24; hour++) {
        rows.append(
            "UNIT,2017-07-0%d %d:00:00,1,40.7,-111.9,1288,%d,1,2,3,4,5,6,7,8,9\n"
                .formatted(day, hour, day == 1 ? 68 : 20));
      }
      assertThat(put(List.of(message(meta("unit"), rows.toString()))).getMsg())
          .startsWith("14 stored");
    }
  }

  @Test
  void media_type_1_is_never_an_object() {
    Response response = put(List.of(message(meta("g").setMediaType(1), "no row")));
    assertThat(response.getCode()).isEqualTo(StatusCode.Failed);
    assertThat(response.getMsg()).contains("1 rejected");
    assertThat(object("g")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "mesowest", "text/csv"})
  void a_media_type_sent_as_a_string_may_carry_rows(String type) {
    var field =
        UnknownFieldSet.Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8(type));
    MetaData.Builder meta =
        meta("h")
            .setUnknownFields(
                UnknownFieldSet.newBuilder()
                    .addField(MetaData.MEDIATYPE_FIELD_NUMBER, field.build())
                    .build());
    assertThat(
            put(List.of(message(meta, "title"), message(meta, rows("h" + type.charAt(0)))))
                .getMsg())
        .startsWith("100 stored");
  }

  @Test
  void a_stream_without_any_row_is_an_object_with_all_its_bytes() {
    List<String> parts = List.of("", "\n", "some prose\n".repeat(150_000), "end");
    List<Request> messages = parts.stream().map(part -> message(meta("i"), part)).toList();
    assertThat(put(messages).getMsg()).contains("stored under i");
    assertThat(object("i")).isEqualTo(String.join("", parts));
    assertThat(put(messages).getMsg()).contains("were there before");
  }

  @Test
  @Tag("long")
  void a_real_snapshot_split_at_blanks_equals_the_fixed_width_file() throws Exception {
    byte[] gzip = RealFileIT.read();
    List<String> rows =
        RealFileIT.unzip(gzip)
            .lines()
            .skip(4)
            .map(line ->
                line.strip()
                    .replaceAll(" +", ",")
                    .replaceFirst(
                        ",(\\d{4})(\\d\\d)(\\d\\d)/(\\d\\d)(\\d\\d),", ",$1-$2-$3 $4:$5:00,"))
            .toList();
    assertThat(rows).filteredOn(row -> row.split(",").length == 15).hasSize(2);
    var messages = new ArrayList<Request>();
    for (int from = 0; from < rows.size(); from += 500) {
      messages.add(
          message(
              meta(""), String.join("\n", rows.subList(from, Math.min(rows.size(), from + 500)))));
    }

    assertThat(put(messages).getMsg())
        .isEqualTo("52997 stored, 0 unchanged, 0 corrected, 0 rejected");
    assertThat(node.put(gzip).getUnchanged()).isEqualTo(52_997);
  }

  private static String rows(String prefix) {
    return IntStream.range(0, 100)
        .mapToObj(
            i -> prefix + i + ",2017-03-16 22:00:00,1,40.7,-111.9,1288,50.5,1,2,3,4,5,6,7,8,9\n")
        .collect(Collectors.joining());
  }

  private static MetaData.Builder meta(String uuid) {
    return MetaData.newBuilder().setUuid(uuid);
  }

  private static Request message(MetaData.Builder meta, String data) {
    var request = Request.newBuilder();
    request
        .getPutRequestBuilder()
        .setMetaData(meta)
        .getDatFragmentBuilder()
        .setData(ByteString.copyFromUtf8(data));
    return request.build();
  }

  private static Response put(List<Request> messages) {
    return NodeFixture.await(node.call(CommunicationServiceGrpcClient.putHandler, messages)).get(0);
  }

  private static String object(String uuid) {
    var request = Request.newBuilder();
    request.getGetRequestBuilder().setMetaData(meta(uuid));
    return NodeFixture.await(
            node.call(CommunicationServiceGrpcClient.getHandler, List.of(request.build())))
        .stream()
        .map(response -> response.getDatFragment().getData().toStringUtf8())
        .collect(Collectors.joining());
  }
}
