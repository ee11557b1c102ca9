package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;
import static org.mesohub.node.federation.OneAnswerDraw.OWNER;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.Seeds;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.federation.OneAnswerInterfaces.Way;
import org.mesohub.node.federation.OneAnswerOracle.Kind;
import org.mesohub.node.federation.OneAnswerOracle.Question;

/**
 * Asks drawn questions through every interface that can express them, at the owner of the rows, an
 * invited partner, a configured peer and a partner with a copy. All must agree with {@link
 * OneAnswerOracle}. The system property {@code answer.seed} sets the first seed.
 */
@Tag("long")
class OneAnswerIT {
  private static final String PARTNER = "partner";
  private static final String PEER = "peer";
  private static final String COPY = "copy";
  private static final List<String> CLUSTERS = List.of(OWNER, PARTNER, PEER, COPY);
  private static final List<String> NETWORKS = List.of("hill", "home");

  /** The pages round to two decimals. */
  private static final double TOLERANCE = 0.0051;

  @TempDir Path folder;
  private Organisations all;
  private final Map<String, HttpProbe> probes = new HashMap<>();
  private final Set<String> unexercised = new TreeSet<>();
  private final List<String> wrong = new ArrayList<>();

  @BeforeEach
  void start() throws Exception {
    all = new Organisations(folder);
    for (String cluster : CLUSTERS) {
      probes.put(cluster, new HttpProbe(all.start(cluster).port()));
      for (Way way : OneAnswerInterfaces.ALL) {
        way.kinds().forEach(kind -> unexercised.add(name(way, kind, cluster)));
      }
    }
  }

  @AfterEach
  void stop() {
    all.close();
  }

  static LongStream seeds() {
    long first = Long.getLong("answer.seed", 1);
    return LongStream.range(first, first + Seeds.count(1, 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyInterfaceOfEveryClusterGivesTheAnswerOfTheOracle(long seed) throws Exception {
    var draw = new OneAnswerDraw(seed, all, folder);
    draw.putStations();
    draw.addRules();
    connect();
    awaitOwner("FIRST", "UTC");
    ask(draw, Seeds.count(3, 5));

    // The results that the clusters have cached must give way to new days and new rules.
    ZoneId site = ZoneId.of("Pacific/Auckland");
    setSite(OWNER, site.getId());
    draw.stations().forEach(station -> station.siteZone = site);
    draw.addRules();
    awaitOwner("SECOND", site.getId());
    ask(draw, Seeds.count(2, 5));

    assertThat(wrong).as("wrong answers of seed %d", seed).isEmpty();
    assertThat(unexercised).as("never asked, or only where the answer is empty").isEmpty();
  }

  /** The readers have a site of their own, which must not change the owner's days. */
  private void connect() throws InterruptedException {
    List.of(PARTNER, PEER, COPY).forEach(reader -> setSite(reader, "Asia/Dhaka"));
    String share = "--share " + String.join(",", NETWORKS);
    String invitation = all.run(OWNER, "peer invite " + PARTNER + " " + share).strip();
    all.run(PARTNER, "peer join " + invitation + " --proxy none");
    all.add(PEER, OWNER);
    all.partners(OWNER, share + " --allow copy", COPY, "");
    eventually("the share", () -> all.run(COPY, "peer copy owner " + String.join(",", NETWORKS)));
  }

  private void setSite(String cluster, String zone) {
    HttpProbe http = http(cluster);
    http.send(
            http.request("/mesohub.v1.SettingsService/SetSite", "content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"zone\":\"" + zone + "\"}")))
        .expect(200);
  }

  /** Puts a new station, and waits until every cluster has it in the zone of the owner's site. */
  private void awaitOwner(String marker, String zone) throws InterruptedException {
    for (String network : NETWORKS) {
      all.put(
          OWNER,
          "network,station,time,wind_speed[m/s]",
          "%s,%s,2024-03-01T01:00Z,1".formatted(network, marker));
      for (String cluster : CLUSTERS) {
        String url =
            "/stats.csv?var=wind_speed&station=%s/%s%s"
                .formatted(
                    network(network, cluster), marker, cluster.equals(COPY) ? "&scope=local" : "");
        eventually(
            url + " at the " + cluster,
            () ->
                assertThat(http(cluster).get(url).text()).contains("," + marker + ",", "," + zone));
      }
    }
  }

  private void ask(OneAnswerDraw draw, int questionsPerKind) throws IOException {
    for (Question question : draw.questions(questionsPerKind)) {
      var differences = new ArrayList<String>();
      for (Way way : OneAnswerInterfaces.ALL) {
        if (way.kinds().contains(question.kind())) {
          for (String cluster : CLUSTERS) {
            differences.addAll(differences(question, way, cluster));
          }
        }
      }
      if (!differences.isEmpty()) {
        wrong.add(
            "%n%s in %s%n  %s%nafter%n  %s%n"
                .formatted(
                    question,
                    question.station().zone(),
                    String.join("\n  ", differences),
                    String.join("\n  ", draw.commands(question.station()))));
      }
    }
  }

  /** The first few differences between an interface and the oracle. */
  private List<String> differences(Question question, Way way, String cluster) throws IOException {
    var oracle = new OneAnswerOracle(question, way.conventions());
    Map<String, Double> expected = oracle.answer();
    String name = name(way, question.kind(), cluster);
    if (!expected.isEmpty()) {
      unexercised.remove(name);
    }

    String network = network(question.station().network, cluster);
    Map<String, Double> actual;
    try {
      actual =
          new OneAnswerInterfaces(
                  all, cluster, http(cluster), question, network, oracle.threshold())
              .ask(way);
    } catch (AssertionError | RuntimeException failure) {
      return List.of(name + ": " + failure);
    }
    var keys = new TreeSet<>(expected.keySet());
    keys.addAll(actual.keySet());
    return keys.stream()
        .filter(key ->
            !agree(actual.getOrDefault(key, Double.NaN), expected.getOrDefault(key, Double.NaN)))
        .limit(3)
        .map(key ->
            "%s: %s is %s, expected %s".formatted(name, key, actual.get(key), expected.get(key)))
        .toList();
  }

  private static boolean agree(double actual, double expected) {
    return Math.abs(actual - expected) <= TOLERANCE;
  }

  private static String name(Way way, Kind kind, String cluster) {
    return kind + " by " + way.name() + " at the " + cluster;
  }

  private static String network(String network, String cluster) {
    return cluster.equals(PARTNER) || cluster.equals(COPY) ? network + "@" + OWNER : network;
  }

  private HttpProbe http(String cluster) {
    return Objects.requireNonNull(probes.get(cluster));
  }
}
