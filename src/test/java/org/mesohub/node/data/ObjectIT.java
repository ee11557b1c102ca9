package org.mesohub.node.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.ObjectClient;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.MetaData;
import org.mesohub.proto.contract.PutRequest;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.PutObjectRequest;
import org.mesohub.proto.v1.PutObjectResponse;

class ObjectIT {
  private static final int MIB = 1 << 20;
  private static final long DAY = 86_400_000_000L;

  @TempDir Path folder;
  private final AtomicLong clockStep = new AtomicLong();
  private NodeFixture node;
  private ObjectClient objects;

  @BeforeEach
  void start() {
    node =
        new NodeFixture(
            NodeFixture.config(folder.resolve("node")),
            () -> SystemClock.micros() + clockStep.get());
    objects = new ObjectClient(node);
  }

  @AfterEach
  void close() {
    node.close();
  }

  private static byte[] noise(long seed, int length) {
    var bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  /** Chunks in the store once garbage has been collected. */
  private long chunks() {
    node.compact();
    return NodeFixture.await(
            node.call(
                org.mesohub.proto.v1.ObservationServiceGrpcClient.Scrub,
                List.of(org.mesohub.proto.v1.ScrubRequest.getDefaultInstance())))
        .get(0)
        .getChunksStored();
  }

  @Test
  void bytes_of_any_length_come_back_whole_and_in_ranges() {
    var random = new Random(1);
    for (int length : new int[] {0, 1, MIB - 1, MIB, MIB + 1, 6 * MIB + 12_345}) {
      byte[] bytes = noise(length, length);
      String id = "o" + length;
      PutObjectResponse put = objects.put(id, "", bytes);
      assertThat(put.getUnchanged()).isFalse();
      assertThat(put.getObject().getSize()).isEqualTo(length);
      assertThat(put.getObject().getTreeHash().toByteArray())
          .isEqualTo(ObjectClient.hash(bytes).hash());
      assertThat(objects.get(id, 0, 0)).isEqualTo(bytes);
      for (int i = 0; i < 5 && length > 1; i++) {
        int from = random.nextInt(length);
        int to = from + 1 + random.nextInt(length - from);
        assertThat(objects.get(id, from, to))
            .as("bytes %d to %d of %d", from, to, length)
            .isEqualTo(java.util.Arrays.copyOfRange(bytes, from, to));
      }
    }
    node.restart();
    assertThat(objects.get("o1048577", 0, 0)).isEqualTo(noise(MIB + 1, MIB + 1));
    assertThatThrownBy(() -> objects.get("none", 0, 0)).hasMessageContaining("no object none");
  }

  @Test
  @Tag("long")
  void an_upload_that_broke_off_goes_on_at_the_last_byte_that_was_acknowledged() throws Exception {
    byte[] bytes = noise(2, 35 * MIB + 5);
    long told = objects.putPart("radar", "t", bytes, 30 * MIB, 16L * MIB);
    assertThat(told).isGreaterThanOrEqualTo(16L * MIB);
    node.restart();
    chunks(); // what the upload relies on is no garbage

    var talk = node.talk(ObjectServiceGrpcClient.Put);
    talk.send(ObjectClient.header("radar", "t"));
    assertThat(talk.next().getDurable()).isGreaterThanOrEqualTo(told);
    talk.cancel();
    PutObjectResponse put =
        NodeFixture.eventually("the upload goes on", () -> objects.put("radar", "t", bytes));
    assertThat(put.getObject().getSize()).isEqualTo(bytes.length);
    assertThat(objects.get("radar", 0, 0)).isEqualTo(bytes);
    assertThat(objects.put("radar", "t", bytes).getUnchanged()).isTrue();
  }

  @Test
  void an_id_has_one_content() {
    byte[] bytes = noise(3, 3 * MIB);
    byte[] other = noise(4, 3 * MIB);
    objects.put("a", "x", bytes);
    assertThat(objects.put("a", "y", bytes).getUnchanged()).isTrue();
    assertThatThrownBy(() -> objects.put("a", "z", other))
        .hasMessageContaining("different content");
    assertThat(objects.get("a", 0, 0)).isEqualTo(bytes);
    objects.delete("a");
    assertThatThrownBy(() -> objects.delete("a")).hasMessageContaining("no object a");
    objects.put("a", "z", other);
    assertThat(objects.get("a", 0, 0)).isEqualTo(other);
  }

  @Test
  void fewer_bytes_than_were_said_are_no_object() {
    byte[] bytes = noise(7, 1_000);
    var header = PutObjectHeader.newBuilder().setId("a").setSize(1_001);
    var talk = node.talk(ObjectServiceGrpcClient.Put);
    talk.send(PutObjectRequest.newBuilder().setHeader(header).build());
    assertThat(talk.next().getDurable()).isZero();
    talk.send(ObjectClient.data(bytes, 0, 1_000));
    talk.send(ObjectClient.commit(bytes));
    assertThatThrownBy(talk::next).hasMessageContaining("1,000 bytes, but 1,001");
    assertThatThrownBy(() -> objects.get("a", 0, 0)).hasMessageContaining("no object a");
  }

  @Test
  void bytes_that_are_not_those_that_were_hashed_are_no_object() {
    byte[] bytes = noise(5, 18 * MIB);
    objects.putPart("a", "t", bytes, 18 * MIB, 16L * MIB);
    byte[] other = noise(6, 18 * MIB);
    assertThatThrownBy(() ->
            NodeFixture.eventually(
                "a commit",
                () -> {
                  try {
                    return objects.put("a", "t", other);
                  } catch (NodeFixture.Refused e) {
                    if (e.getMessage().contains("tree hash")) {
                      throw new IllegalStateException(e.getMessage());
                    }
                    throw e;
                  }
                }))
        .hasMessageContaining("nothing was stored");
    assertThat(objects.put("a", "t", other).getUnchanged()).isFalse();
    assertThat(objects.get("a", 0, 0)).isEqualTo(other);
  }

  @Test
  void nothing_is_left_of_what_was_deleted_or_given_up_and_equal_blocks_are_stored_once()
      throws InterruptedException {
    long before = chunks();
    byte[] bytes = noise(7, 8 * MIB);
    objects.put("a", "", bytes);
    objects.put("b", "", bytes);
    assertThat(chunks()).isEqualTo(before + 9); // with the page that names them
    objects.putPart("c", "t", noise(8, 18 * MIB), 18 * MIB, 16L * MIB);
    objects.delete("a");
    assertThat(chunks()).isGreaterThan(before + 24);
    assertThat(objects.get("b", 0, 0)).isEqualTo(bytes);
    objects.delete("b");
    // The cancelled upload saves its last blocks later, which restarts its grace period.
    NodeFixture.eventually(
        "the expiry of the upload",
        () -> {
          clockStep.addAndGet(2 * DAY);
          return assertThat(chunks()).isEqualTo(before);
        });
  }

  @Test
  void objects_are_listed_by_day_by_the_beginning_of_their_id_and_by_media_type() {
    for (int i = 0; i < 30; i++) {
      var talk = node.talk(ObjectServiceGrpcClient.Put);
      talk.send(
          PutObjectRequest.newBuilder()
              .setHeader(
                  PutObjectHeader.newBuilder()
                      .setId((i % 2 == 0 ? "cam/" : "radar/") + (10 + i))
                      .setMediaType(i % 3 == 0 ? "image/png" : "application/netcdf")
                      .setTimeUs((i % 5) * DAY))
              .build());
      talk.next();
      talk.send(ObjectClient.commit(new byte[0]));
      assertThat(talk.next().hasObject()).isTrue();
    }
    assertThat(objects.list(ListObjectsRequest.newBuilder())).hasSize(30).isSorted();
    assertThat(objects.list(ListObjectsRequest.newBuilder().setPrefix("cam/"))).hasSize(15);
    assertThat(objects.list(ListObjectsRequest.newBuilder().setMediaType("image/"))).hasSize(10);
    assertThat(objects.list(ListObjectsRequest.newBuilder().setFromUs(DAY).setToUs(3 * DAY)))
        .containsExactly(
            "cam/16",
            "cam/26",
            "cam/36",
            "radar/11",
            "radar/21",
            "radar/31",
            "cam/12",
            "cam/22",
            "cam/32",
            "radar/17",
            "radar/27",
            "radar/37");
  }

  private static Request fragment(String uuid, int mediaType, byte[] data) {
    return Request.newBuilder()
        .setPutRequest(
            PutRequest.newBuilder()
                .setMetaData(MetaData.newBuilder().setUuid(uuid).setMediaType(mediaType))
                .setDatFragment(
                    DatFragment.newBuilder()
                        .setTimestampUtc("2018-03-16 22:15:00")
                        .setData(ByteString.copyFrom(data))))
        .build();
  }

  private Response contract(Request... messages) {
    return NodeFixture.await(
            node.call(CommunicationServiceGrpcClient.putHandler, List.of(messages)))
        .get(0);
  }

  @Test
  void what_is_no_text_in_the_contract_of_2018_is_kept_under_its_uuid() {
    byte[] bytes = noise(9, 3 * MIB + 7);
    Response put =
        contract(
            fragment("u-1", 3, java.util.Arrays.copyOfRange(bytes, 0, 2_000_000)),
            fragment("u-1", 3, java.util.Arrays.copyOfRange(bytes, 2_000_000, bytes.length)));
    assertThat(put.getCode()).isEqualTo(StatusCode.Ok);
    assertThat(put.getMsg()).contains("3145735 bytes stored under u-1");

    var got = new java.io.ByteArrayOutputStream();
    Request ask =
        Request.newBuilder()
            .setGetRequest(
                GetRequest.newBuilder().setMetaData(MetaData.newBuilder().setUuid("u-1")))
            .build();
    List<Response> fragments =
        NodeFixture.await(node.call(CommunicationServiceGrpcClient.getHandler, List.of(ask)));
    assertThat(fragments).hasSize(4);
    for (Response part : fragments) {
      assertThat(part.getMetaData())
          .isEqualTo(
              MetaData.newBuilder().setUuid("u-1").setNumOfFragment(4).setMediaType(3).build());
      assertThat(part.getDatFragment().getTimestampUtc()).isEqualTo("2018-03-16 22:15:00");
      got.writeBytes(part.getDatFragment().getData().toByteArray());
    }
    assertThat(got.toByteArray()).isEqualTo(bytes);

    byte[] row =
        "KSLC,2018-03-16 22:00:00,1,40.7,-111.9,1288,50.5,1,2,3,4,5,6,7,8,9".getBytes(UTF_8);
    assertThat(contract(fragment("u-2", 1, row)).getMsg()).startsWith("1 stored, 0 unchanged");
    byte[] heading = "STN YYMMDD/HHMM MNET SLAT SLON\n\n".getBytes(UTF_8);
    assertThat(contract(fragment("u-4", 1, heading), fragment("u-4", 1, row)).getMsg())
        .startsWith("0 stored, 1 unchanged");
    assertThat(contract(fragment("u-3", 0, "any other text".getBytes(UTF_8))).getMsg())
        .contains("14 bytes stored under u-3");
    assertThat(contract(fragment("", 3, bytes)).getCode()).isEqualTo(StatusCode.Failed);
    assertThat(contract(fragment("u-1", 3, row)).getMsg())
        .contains("exists with different content");
  }
}
