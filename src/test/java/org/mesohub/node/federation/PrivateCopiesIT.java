package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.GiveRequest;

/** The private parts of lab's network soil, and the copy of it at hub. */
@Tag("long")
class PrivateCopiesIT {
  private static final String[] PRIVATE = {
    "21.37", "indoor_temperature", "77.41", "gate", "Kennel", "Dogbite", "Ladder", "555-0100"
  };
  private static final String COPY = "get --scope local -f csv --network soil@lab";
  private static final Instant TIME =
      Instant.now().truncatedTo(ChronoUnit.HOURS).minusSeconds(3600);

  @TempDir Path folder;
  private Organisations all;

  @BeforeEach
  void create() {
    all = new Organisations(folder);
  }

  @AfterEach
  void close() {
    all.close();
  }

  /** The sensor Kennel is first stored as an air temperature. */
  private void plant() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("pit.csv"),
            "time,air_temperature[Cel],gate,Kennel\n%s,4.5,77.41,21.37\n".formatted(TIME));
    all.run(
        "lab", "put --network soil --station PIT --column Kennel=air_temperature[Cel]#1 " + file);
    all.run("lab", "station set soil/PIT --name Deep --attribute phone=555-0100");
    all.run("lab", "station note soil/PIT Dogbite");
    all.run("lab", "station note soil/PIT Mown --public --on 2020-01-01");
    all.run(
        "lab",
        "adjust -s PIT -v air_temperature@#0 --from 2000 --to 2001 --reason Ladder --offset 1Cel");
  }

  private void markIndoor() {
    all.run("lab", "sensors set soil/PIT Kennel=indoor --apply");
  }

  private void copy(String grants) throws Exception {
    String invitation = all.run("hub", "peer invite lab").strip();
    all.run("lab", "peer join " + invitation + " --share soil --allow " + grants);
    eventually("the grant", () -> all.run("hub", "peer copy lab soil"));
    await("hub", COPY, "4.5");
  }

  private void await(String at, String command, String... texts) throws InterruptedException {
    eventually(command, () -> assertThat(all.run(at, command)).contains(texts));
  }

  /** All that an administrator reads of a network that is stored at a cluster. */
  private String read(String at, String network) {
    return Stream.of(
            "get --scope local -f csv --network %s",
            "get --history -f csv --network %s",
            "stations --scope local -f json --network %s",
            "overview -f json --network %s",
            "station show %s/PIT",
            "adjust --list --network %s",
            "sensors list %s/PIT")
        .map(command -> all.run(at, command.formatted(network)))
        .collect(Collectors.joining());
  }

  /** Lab loses everything, and returns the output of its reclaim. */
  private String reclaim() throws Exception {
    all.lose("lab");
    all.run("lab", "peer join " + all.run("hub", "peer invite lab --replace").strip());
    return all.attempt("lab", "peer", "reclaim", "hub").toString();
  }

  @Test
  void a_copy_has_what_is_shown_and_follows_the_owners_choices() throws Exception {
    all.start("hub");
    all.start("lab");
    plant();
    markIndoor();
    copy("copy,forward");
    assertThat(all.run("lab", "status")).doesNotContain("private parts");

    all.run("lab", "access show soil gate attribute:phone");
    await("hub", COPY, "77.41");
    await("hub", "station show soil@lab/PIT", "555-0100", "Mown");

    all.start("farm");
    all.run("farm", "peer join " + all.run("hub", "peer invite farm --share soil@lab").strip());
    await("farm", "get -f csv", "77.41");

    all.run("lab", "access withhold soil gate");
    await("lab", "status", "copy of soil at hub holds private parts (gate)", "delete the copy");
    eventually("the guard", () -> assertThat(all.run("hub", COPY)).doesNotContain("gate"));
    all.run("hub", "delete --network soil@lab --yes");
    eventually("the line", () -> assertThat(all.run("lab", "status")).doesNotContain("private"));
    await("hub", COPY, "4.5");

    all.run("lab", "access withhold soil soil_temperature");
    all.put("lab", "network,station,time,air_temperature[Cel]", "soil,PIT,2024-01-01T00:00Z,6.5");
    await("hub", COPY, "6.5");
    assertThat(reclaim())
        .contains(
            "the copy of soil lacked", "except attribute:phone", "soil withholds soil_temperature");
    assertThat(read("lab", "soil"))
        .contains("4.5", "555-0100")
        .doesNotContain("21.37", "77.41", "Kennel", "Dogbite", "Ladder");
  }

  @Test
  void with_the_grant_a_copy_is_whole_and_nobody_reads_its_private_parts() throws Exception {
    all.start("hub");
    all.start("lab");
    plant();
    copy("copy");
    await("hub", COPY, "21.37");
    markIndoor();
    await("lab", "status", "holds private parts (indoor_temperature)", "--allow copy,private");
    eventually("the guard", () -> assertThat(read("hub", "soil@lab")).doesNotContain(PRIVATE));

    all.run("lab", "peer share hub soil --allow copy,private,indoor");
    assertThat(all.run("lab", "status")).doesNotContain("private parts");
    await("hub", COPY, "21.37");
    all.run("lab", "peer share hub soil --allow copy,private");
    all.put("lab", "network,station,time,air_temperature[Cel]", "soil,PIT,2024-01-01T00:00Z,6.5");
    await("hub", COPY, "6.5");
    all.run("hub", "station note soil@lab/PIT Ours");
    all.run("hub", "station set soil@lab/PIT --attribute shelf=B12");
    await("hub", "station show soil@lab/PIT", "Ours", "B12");
    assertThat(read("hub", "soil@lab")).contains("Deep").doesNotContain(PRIVATE);

    // A puller that does not say that it keeps them unread, as release 0.5.0.
    var pull =
        GiveRequest.newBuilder()
            .setCluster("hub")
            .addNetworks("soil")
            .setLastDay(Integer.MAX_VALUE)
            .setEditsAfter(0);
    assertThat(
            NodeFixture.await(
                    all.node("lab").call(FederationServiceGrpcClient.Give, List.of(pull.build())))
                .toString())
        .contains("air_temperature", "Deep")
        .doesNotContain(PRIVATE);

    all.run("lab", "network rename soil loam");
    await("hub", "get --scope local -f csv", "loam@lab");
    assertThat(read("hub", "loam@lab")).doesNotContain(PRIVATE);
    all.put("lab", "network,station,time,air_temperature[Cel]", "loam,PIT,2024-01-02T00:00Z,7.5");
    await("hub", "get --scope local -f csv", "7.5");
    assertThat(reclaim()).contains("reclaimed loam").doesNotContain("lacked");
    assertThat(read("lab", "loam")).contains("21.37", "77.41", "Dogbite", "Ladder", "555-0100");

    await("hub", "peer status", "loam.old");
    String archive = all.run("hub", "peer status").replaceAll("(?s).*(loam\\.old\\d+@lab).*", "$1");
    all.run("hub", "peer remove lab");
    all.run("hub", "backup " + folder.resolve("backup"));
    all.lose("hub");
    all.run("hub", "restore " + folder.resolve("backup"));
    assertThat(read("hub", archive)).contains("4.5").doesNotContain(PRIVATE);
  }

  @Test
  void a_joint_network_is_pushed_without_private_parts_and_an_earlier_copy_is_listed()
      throws Exception {
    int port = all.start("hub").port();
    all.start(
        "lab",
        "peers: [{cluster: hub, endpoints: ['127.0.0.1:%d'], push: {networks: [soil, uni]}}]"
            .formatted(port));
    all.put(
        "lab", "network,station,time,indoor_temperature[Cel]", "uni,HALL,2024-01-01T00:00Z,19.5");
    all.run("lab", "station note uni/HALL Key");
    await("hub", "station show uni/HALL", "Key");
    await("hub", "get -f csv", "19.5");

    all.run("lab", "peer separate hub --joint soil --allow copy,private");
    await(
        "lab",
        "status",
        "copy of uni at hub holds private parts (notes or reasons, indoor_temperature)");
    plant();
    markIndoor();
    all.put("lab", "network,station,time,air_temperature[Cel]", "soil,PIT,2024-01-01T00:00Z,6.5");
    await("hub", "get -f csv", "6.5");
    assertThat(read("hub", "soil"))
        .contains("Deep")
        .doesNotContain("indoor", "77.41", "Dogbite", "Ladder", "555-0100");

    all.run("lab", "access show soil gate");
    await("hub", "get -f csv", "77.41");
  }
}
