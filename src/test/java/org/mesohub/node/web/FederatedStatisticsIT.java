package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Seeds;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.RelayedQuestion;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.weather.statistics.StatisticsRequest;

/**
 * Statistics at the cluster "here" against one node that has all rows. Its peers are "near" and a
 * hub, and "far" dials in to the hub.
 */
class FederatedStatisticsIT {
  private static final long START = 978_307_200;
  private static final int DAYS = 40;
  private static final String HEADING = "network,station,time,%s,RELH,SKNT,DRCT,P01I,door\n";
  private static final String DAILY = "var=TMPF&stat=min,max,mean&to=2001-03-01";

  /** For the networks that tests add. */
  private static final String SPRING = "var=TMPF&stat=min,max,mean&from=2001-03-15&to=2001-06-01";

  /** More than all stations, and far fewer than the observations of one. */
  private static final int LISTED_MAX = 50;

  @TempDir static Path folder;
  private static Federation clusters;
  private static NodeFixture all;
  private static NodeFixture here;
  private static NodeFixture near;
  private static NodeFixture far;

  @BeforeAll
  static void start() throws Exception {
    all = new NodeFixture(folder.resolve("all"));
    clusters = new Federation(folder, List.of("here", "near", "hub", "far"));
    near = clusters.start("near", "federation: {policies: {secret: private}}");
    NodeFixture hub =
        clusters.start("hub", "federation: {transit: true}", "{cluster: far, dial: in}");
    far = clusters.start("far", "", clusters.peer("hub", "dial: out"));
    here = clusters.start("here", "", clusters.peer("near"), clusters.peer("hub"));
    put(near, "a", "TMPF", "A1", "A2", "A3");
    put(here, "b", "TMPF", "B1");
    put(hub, "c", "TMPF", "C1");
    put(far, "d", "air_temperature[Cel]", "D1", "D2");
    put(near, "e", "TMPF", "E1");
    near.put(rows("secret", "TMPF", 0, "A1"));
    edit(near, "station set a/A1 --time-zone Asia/Kolkata --elevation 900");
    edit(near, "station set a/A3 --attribute interval=30min");
    edit(near, "adjust -s a/A2 -v TMPF --gain 1.5 --from 2001-01-10 --reason drift");
    edit(far, "flag -s d/D1 -v P01I --from 2001-01-05 --to 2001-01-09 --as bad --reason ice");
    // Rows of later years, which no other test reads.
    for (NodeFixture node : List.of(all, here)) {
      node.put(rows("shared", "TMPF", 800, "mine", "both"));
    }
    for (NodeFixture node : List.of(all, near)) {
      node.put(rows("shared", "TMPF", 820, "theirs", "both"));
    }
    settle();
  }

  private static void settle() throws InterruptedException {
    clusters.settle();
    NodeFixture.eventually("far is reached", () -> assertThat(csv(here, DAILY)).contains("d,D1"));
  }

  @AfterAll
  static void stop() {
    clusters.close();
    all.close();
  }

  private static void put(NodeFixture holder, String network, String heading, String... stations) {
    put(holder, network, heading, 0, stations);
  }

  private static void put(
      NodeFixture holder, String network, String heading, int firstDay, String... stations) {
    byte[] file = rows(network, heading, firstDay, stations);
    all.putFrom(network + ".csv", file);
    holder.putFrom(network + ".csv", file);
  }

  private static void edit(NodeFixture holder, String command) {
    for (NodeFixture node : List.of(all, holder)) {
      new NodeClient(node.port()).mesohub(command.split(" ", -1));
    }
  }

  /** Hourly, with gaps and some impossible temperatures. */
  private static byte[] rows(String network, String temperature, int firstDay, String... stations) {
    var random = new Random(network.hashCode() + firstDay);
    var text = new StringBuilder(HEADING.formatted(temperature));
    for (String station : stations) {
      for (int hour = 0; hour < 24 * DAYS; hour += random.nextInt(50) == 0 ? 30 : 1) {
        text.append(
            "%s,%s,%s,%s,%d,%d,%d,0.0%d,%d\n"
                .formatted(
                    network,
                    station,
                    Instant.ofEpochSecond(START + 3_600L * (24 * firstDay + hour)),
                    random.nextInt(100) == 0 ? 500 : random.nextInt(400) / 10.0,
                    20 + random.nextInt(80),
                    random.nextInt(20),
                    10 * random.nextInt(36),
                    random.nextInt(10),
                    random.nextInt(2)));
      }
    }
    return text.toString().getBytes(UTF_8);
  }

  private static String csv(NodeFixture node, String parameters) {
    return new NodeClient(node.port()).get("/stats.csv?" + parameters);
  }

  private static long rowsReceived() {
    return clusters.peers("here").stream().mapToLong(PeerStatus::getRows).sum();
  }

  /**
   * Asserts the result, and returns whether peers have sent only its rows and lists of stations.
   */
  private static boolean isComputedByPeers(String parameters) {
    long before = rowsReceived();
    String result =
        new HttpProbe(here.port())
            .get("/stats.csv?" + parameters.replace(">", "%3E"), "cache-control", "no-cache")
            .text();
    assertThat(result).as(parameters).startsWith("network,").isEqualTo(csv(all, parameters));
    long sent = result.lines().skip(1).filter(line -> !line.startsWith("b,")).count();
    long listed = rowsReceived() - before - sent;
    assertThat(csv(here, parameters)).as("through the cache: %s", parameters).isEqualTo(result);
    return listed >= 0 && listed <= LISTED_MAX;
  }

  private static String any(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Test
  void eachClusterComputesItsOwnStations() {
    for (int seed = 0; seed < Seeds.count(30, 100); seed++) {
      var random = new Random(seed * 7_919L);
      String parameters =
          any(
                  random,
                  "network=a,b,c,d",
                  "network=d",
                  "station=A1",
                  "station=A2,B1,D2",
                  "network=b,c,e")
              + any(
                  random,
                  "&var=TMPF&stat=min,max_time,p90,time_weighted_mean",
                  "&var=TMPF,RELH&stat=mean,count&qc=keep&units=metric",
                  "&var=TMPF&stat=days&where=RELH>50",
                  "&var=TMPF&stat=hdd&base=10C&raw",
                  "&var=TMPF&empty&min-coverage=0.9",
                  "&var=precipitation&stat=sum,max",
                  "&var=wind&stat=rose&sectors=8&speeds=3,9")
              + any(random, "", "&every=week", "&every=month", "&every=all")
              + any(random, "", "&zone=America/Denver", "&zone=station,UTC", "&day-starts=07:00")
              + any(random, "&to=2001-03-01", "&from=2001-01-07&to=2001-02-02");
      assertThat(isComputedByPeers(parameters)).as("seed %d: %s", seed, parameters).isTrue();
    }
  }

  @Test
  void indicesPooledStatisticsAndDailyCyclesAreThoseOfOneNode() {
    for (String path :
        List.of(
            "/indices.csv?index=TXx,FD,RR,CDD&every=week&max-missing=31,366&to=2001-03-01&network=a,b,c,d",
            "/indices.csv?index=TX&every=day&network=shared",
            "/stats.csv?var=TMPF,precipitation&by=all&to=2001-03-01",
            "/stats.csv?var=TMPF,precipitation&by=network&every=hour-of-day&to=2001-03-01")) {
      path += path.startsWith("/stats") ? "&network=a,b,c,d" : "";
      String result = new NodeClient(here.port()).get(path);
      assertThat(result.lines()).as(path).hasSizeGreaterThan(20);
      assertThat(result).as(path).isEqualTo(new NodeClient(all.port()).get(path));
    }
  }

  @Test
  void derivedVariablesOwnColumnsNormalsAndLargeResultsAreComputedByPeers() {
    for (String parameters :
        List.of(
            "station=A1&var=DWPF,wet_bulb_temperature&derive",
            "station=A1&var=TMPF&where=heat_index>0F&derive",
            "station=D2&var=door",
            "network=d&var=TMPF&normals&every=month",
            "network=d&var=TMPF&every=5min&empty&from=2001-01-01&to=2001-03-01",
            "network=d&var=TMPF&every=all&to=2099-01-01&from=2001-01-01&stat=count&min-coverage=1")) {
      assertThat(isComputedByPeers(parameters)).as(parameters).isTrue();
    }
  }

  @Test
  void ownersReduceTheirRowsForTheFunctionsOfATable() {
    for (int seed = 0; seed < Seeds.count(60, 200); seed++) {
      var random = new Random(seed * 7_919L);
      String query =
          any(
                  random,
                  "station,time,air_temperature&orderByMax('station,air_temperature')",
                  "network,station,time,relative_humidity&orderByMin('relative_humidity')",
                  "station,time,wind_speed&orderByMinMax('station,time/1month,wind_speed')",
                  "station,time,wind_speed&wind_speed!=NaN&orderByDescending('wind_speed')&orderByLimit('7')",
                  "station,time,air_temperature&orderByClosest('station,time/7days')",
                  "station,time,air_temperature&orderByLimit('station,2')",
                  "station,time,air_temperature,relative_humidity&orderByMean('station,time/1month')",
                  "time,wind_speed&orderByMean('time/7days')",
                  "network,air_temperature&orderByCount('network')",
                  "network,station&distinct()")
              + any(random, "", "&relative_humidity>60", "&station=~'[ABD][12]'", "&network='d'")
              + any(random, "", "&.qc=keep", "&.qc=remove", "&.units=english")
              + "&time<2001-03-01&network=~'[a-e]'";
      String path =
          "/erddap/tabledap/observations.csv?"
              + query
                  .replace("'", "%22")
                  .replace(">", "%3E")
                  .replace("<", "%3C")
                  .replace("[", "%5B")
                  .replace("]", "%5D");
      long before = rowsReceived();

      String result = new HttpProbe(here.port()).get(path, "cache-control", "no-cache").text();

      long received = rowsReceived() - before;
      assertThat(result)
          .as("seed %d: %s", seed, query)
          .doesNotContain("Error")
          .isEqualTo(new NodeClient(all.port()).get(path));
      assertThat(new NodeClient(here.port()).get(path))
          .as("through the cache: %s", query)
          .isEqualTo(result);
      // Each station has 900 rows.
      assertThat(received).as("seed %d: %s", seed, query).isLessThan(800);
    }
  }

  @Test
  void theUnitOfADerivedVariableIsTheSameForAllClusters() {
    assertThat(isComputedByPeers("station=A1,D2&var=DWPF&derive")).isFalse();
  }

  @Test
  void removedValuesSourcesAndOutcomesAreReported() {
    var request = StatsRequest.newBuilder().addVariables("TMPF").setEvery("all");
    request.getSelectionBuilder().addAllStations(List.of("A1", "B1", "D1"));
    List<StatsResponse> expected = stats(all, request);
    List<StatsResponse> actual = stats(here, request);

    assertThat(actual.get(0).getHeader().getRemovedValues()).isPositive();
    assertThat(actual.get(0)).isEqualTo(expected.get(0));
    assertThat(actual.stream().flatMap(one -> one.getRows().getRowsList().stream()))
        .isEqualTo(expected.get(1).getRows().getRowsList());
    QueryEnd end = actual.get(actual.size() - 1).getEnd();
    assertThat(end.getSourcesList())
        .extracting(source -> source.getCluster() + ":" + source.getSource())
        .containsExactly(":b.csv", "far:d.csv", "near:a.csv");
    assertThat(end.getPeersList())
        .extracting(peer -> peer.getCluster() + " " + peer.getState() + " " + peer.getRows())
        .containsExactlyInAnyOrder("near OK 1", "hub OK 1", "far OK 1");
  }

  private static List<StatsResponse> stats(NodeFixture node, StatsRequest.Builder request) {
    return NodeFixture.await(
        node.call(ObservationServiceGrpcClient.Stats, List.of(request.build())));
  }

  @Test
  void rulesAndRecordsOfThisClusterCountForAPeersStations() throws Exception {
    put(near, "f", "TMPF", 80, "F1", "F2", "F3", "F4");
    edit(near, "station rename f/F4 F5");
    settle();
    edit(here, "flag -s f/F1 -v TMPF --from 2001-04-05 --to 2001-04-09 --as bad --reason ice");
    assertThat(isComputedByPeers("station=F1,F4&" + SPRING)).as("its rules travel").isTrue();
    assertThat(isComputedByPeers("station=F1&raw&" + SPRING)).isTrue();

    // Both clusters make the same adjustment, which counts once.
    String adjust = "adjust -s f/F3 -v TMPF --offset 2F --from 2001-04-10T00:00Z --reason drift";
    edit(near, adjust);
    new NodeClient(here.port()).mesohub(adjust.split(" ", -1));
    assertThat(isComputedByPeers("station=F3&" + SPRING)).isTrue();

    edit(here, "station set f/F2 --time-zone Asia/Tokyo --elevation 3000");
    assertThat(isComputedByPeers("station=F2&zone=station,UTC&" + SPRING)).isFalse();
    assertThat(isComputedByPeers("station=F2&var=wet_bulb_temperature")).isFalse();
  }

  @Test
  void aListOfStationsHereCountsForAPeersRows() throws Exception {
    put(near, "g", "TMPF", 80, "G1");
    settle();
    byte[] list =
        "network,station,latitude,longitude,time_zone\ng,G1,35,139,Asia/Tokyo\n".getBytes(UTF_8);
    all.put(list);
    here.put(list);

    assertThat(isComputedByPeers("network=g&zone=station,UTC&" + SPRING)).isFalse();
    assertThat(csv(here, "station=G1&zone=station,UTC&" + SPRING)).contains("Asia/Tokyo");
  }

  @Test
  void aRuleCountsOnDaysThatOnlyAnotherClusterHolds() throws Exception {
    String heading = "network,station,time,air_temperature[Cel]\n";
    for (NodeFixture ruling : List.of(near, far)) {
      String network = ruling.equals(near) ? "nearby" : "distant";
      ruling.put((heading + network + ",FAR,2024-03-01T12:00Z,5\n").getBytes(UTF_8));
      here.put(
          (heading
                  + "%1$s,FAR,2024-07-02T11:00Z,12\n%1$s,FAR,2024-07-02T12:00Z,44\n"
                      .formatted(network))
              .getBytes(UTF_8));
      String flag =
          "flag -s %s/FAR -v temp --from 2024-07-02T12:00Z --to 2024-07-02T13:00Z --as bad --reason test";
      new NodeClient(ruling.port()).mesohub(flag.formatted(network).split(" ", -1));

      for (String from : List.of("2024-07-02", "2024-03-01")) {
        String highest =
            "var=temp&stat=max&zone=UTC&to=2024-07-03&network=%s&from=%s".formatted(network, from);
        NodeFixture.eventually(
            "the flag counts",
            () ->
                assertThat(csv(here, highest))
                    .containsPattern("2024-07-02,.*,12.0,")
                    .doesNotContain(",44.0,"));
      }
    }
  }

  @Test
  void theRowsOfASharedNetworkAreFetched() {
    assertThat(isComputedByPeers("station=both&var=TMPF&from=2003")).isFalse();
    assertThat(isComputedByPeers("network=shared&var=TMPF")).isFalse();

    long before = rowsReceived();
    isComputedByPeers("network=shared&var=TMPF&every=all");
    long shared = rowsReceived() - before;
    isComputedByPeers("network=shared,a,d&var=TMPF&every=all");
    assertThat(rowsReceived() - before - shared)
        .as("the other networks are left to their owners")
        .isLessThan(shared + 4 * LISTED_MAX);
  }

  @Test
  void aPeerComputesNothingFromNetworksThatItWithholds() {
    var question = RelayedQuestion.newBuilder().setRevision(StatisticsRequest.REVISION);
    question
        .getStatisticsBuilder()
        .addVariables("TMPF")
        .getSelectionBuilder()
        .addNetworks("secret");
    question.addReadableBuilder().setNetwork("secret").setShownAs("secret");
    question
        .getTicketBuilder()
        .setRequestId(ByteString.copyFrom(new byte[16]))
        .setOrigin("here")
        .addPath("here");

    assertThatThrownBy(() ->
            NodeFixture.await(
                near.call(FederationServiceGrpcClient.Ask, List.of(question.build()))))
        .hasMessageContaining("a network that its path may not read");
    assertThat(csv(here, "station=A1&" + DAILY)).doesNotContain("secret").contains("a,A1");
  }

  @Test
  void aVariableThatNoClusterHasIsRejected() {
    assertThat(csv(here, "station=A1&var=window")).contains("window").doesNotStartWith("network,");
  }

  @Test
  void aPeersRecordedIntervalDecidesCoverage() {
    assertThat(isComputedByPeers("network=a&" + DAILY)).isTrue();
    assertThat(csv(here, DAILY + "&min-coverage=0.6")).contains("a,A1").doesNotContain("a,A3");
  }
}
