package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.StatusRequest;
import org.mesohub.query.cache.Memcached;

/** Cached and uncached reads of lab's rows, at its partner hub and at the hub's partner farm. */
@Tag("long")
class ForwardedCacheIT {
  private static final long SEED = 75;
  private static final List<String> READERS = List.of("hub", "farm");
  private static final String STATS =
      "/stats.csv?var=air_temperature&from=2020-01-01&to=2020-01-02";
  private static final String STATS_COMMAND =
      "stats -v air_temperature --from 2020-01-01 --to 2020-01-02";
  private static final String TABLE =
      "/erddap/tabledap/observations.csv?station,time,air_temperature";
  private static final List<Question> QUESTIONS = new ArrayList<>();
  private static Organisations all;
  @TempDir static Path data;

  /**
   * @param ask takes whether the cache may be used
   */
  private record Question(String at, String name, Function<Boolean, String> ask) {}

  @BeforeAll
  static void start() throws Exception {
    all = new Organisations(data);
    for (String name : List.of("lab", "hub", "farm")) {
      all.start(name);
    }
    for (String station : List.of("valley,A", "valley,B", "valley,C", "soil,SOIL")) {
      put(station, 1);
    }
    all.partners("hub", "", "lab", "");
    all.partners("hub", "", "farm", "");
    all.run("lab", "peer share hub valley soil --allow forward");
    eventually("granted", () -> all.run("hub", "peer share farm valley soil"));
    READERS.forEach(at -> QUESTIONS.addAll(questions(at)));
  }

  private static List<Question> questions(String at) {
    var questions = new ArrayList<Question>();
    var http = new HttpProbe(all.node(at).port());
    questions.add(new Question(at, "rows", cached -> rows(at, cached)));
    for (String url : List.of(STATS, TABLE)) {
      questions.add(
          new Question(at, url, cached -> http.get(url, "cache-control", control(cached)).text()));
    }
    questions.add(
        new Question(
            at,
            STATS_COMMAND,
            cached ->
                all.attempt(at, (STATS_COMMAND + (cached ? "" : " --no-cache")).split(" "))
                    .toString()));
    return questions;
  }

  @AfterAll
  static void stop() {
    all.close();
    QUESTIONS.clear();
  }

  private static void put(String station, int value) {
    all.put("lab", "network,station,time,TMPF", station + ",2020-01-01T06:00Z," + value);
  }

  private static String control(boolean cached) {
    return cached ? "private" : "no-cache";
  }

  private static String rows(String at, boolean cached) {
    return NodeFixture.await(
            all.node(at)
                .call(
                    ObservationServiceGrpcClient.Query,
                    List.of(QueryRequest.getDefaultInstance()),
                    Map.of("cache-control", control(cached))))
        .toString();
  }

  private static void awaitHits() throws InterruptedException {
    awaitHits(QUESTIONS);
  }

  /** Repeats each question until it is a cache hit that has all networks. */
  private static void awaitHits(List<Question> questions) throws InterruptedException {
    for (Question question : questions) {
      NodeFixture node = all.node(question.at);
      eventually(
          question.toString(),
          () -> {
            long hits = node.status().getCache().getHits();
            assertThat(question.ask.apply(true))
                .contains("SOIL")
                .isEqualTo(question.ask.apply(false));
            return assertThat(node.status().getCache().getHits()).isGreaterThan(hits);
          });
    }
  }

  @Test
  void a_change_at_the_owner_shows_at_once() throws Exception {
    var random = new Random(SEED);
    var changes =
        new ArrayList<Runnable>(
            List.of(
                () -> put("valley,A", 2 + random.nextInt(50)),
                () ->
                    all.run(
                        "lab",
                        "adjust valley/A -v air_temperature --offset 5K --from 2020-01-01 --reason drift"),
                () -> all.run("lab", "station rename valley/B BARN"),
                () -> all.run("lab", "delete --yes -s valley/C")));
    Collections.shuffle(changes, random);
    for (Runnable change : changes) {
      awaitHits();
      String before = rows("farm", true);
      change.run();
      assertThat(rows("farm", true)).isNotEqualTo(before);
      for (Question question : QUESTIONS) {
        assertThat(question.ask.apply(true))
            .as("%s, seed %d", question, SEED)
            .isEqualTo(question.ask.apply(false));
      }
    }
  }

  @Test
  void the_timing_of_statistics_shows_a_hit() throws Exception {
    awaitHits();
    var http = new HttpProbe(all.node("hub").port());
    eventually(
        "a hit over HTTP",
        () -> assertThat(http.get(STATS).header("server-timing")).contains("hit"));
    eventually(
        "a hit over gRPC",
        () ->
            assertThat(all.attempt("hub", (STATS_COMMAND + " --explain").split(" ")).err())
                .contains("cache: hit"));
    assertThat(http.get(STATS + "&stat=p37").expect(200).header("server-timing"))
        .doesNotContain("hit");
  }

  @Test
  void a_withdrawn_share_shows_at_once() throws Exception {
    awaitHits();
    try {
      all.run("lab", "peer share hub soil");
      assertThat(rows("farm", true)).contains("valley").doesNotContain("SOIL");
      assertThat(rows("hub", true)).contains("SOIL");
      all.run("lab", "peer unshare hub soil");
      assertThat(QUESTIONS)
          .allSatisfy(one -> assertThat(one.ask.apply(true)).doesNotContain("SOIL"));
    } finally {
      all.run("lab", "peer share hub soil --allow forward");
    }
  }

  @Test
  void a_restricted_reader_shares_no_result_with_a_full_one() throws Exception {
    String admin = "secret-of-ops";
    NodeFixture desk =
        all.start(
            "desk",
            "security: {anonymous: [read], rateLimit: {burst: 10000}, tokens: [",
            "{principal: ops, token: " + admin + ", rights: [read, admin]}]}");
    String invitation = all.run("lab", "peer invite desk --share soil").strip();
    all.run("desk", "peer join " + invitation + " --proxy none --token " + admin);
    try {
      all.run("lab", "peer share desk valley --allow anonymous");
      String limited =
          all.run("desk", "token create guest --rights read --network valley@lab --token " + admin)
              .strip();
      var http = new HttpProbe(desk.port());
      List<Function<String, String>> reads =
          List.of(
              token -> all.run("desk", "get --token " + token),
              token -> all.run("desk", STATS_COMMAND + " --token " + token),
              token -> http.get(STATS, "authorization", "Bearer " + token).text(),
              token -> http.get(TABLE + ",network", "authorization", "Bearer " + token).text());
      for (Function<String, String> read : reads) {
        eventually(
            "a hit of the full reader",
            () -> {
              long before = hits(desk, admin);
              assertThat(read.apply(admin)).contains("SOIL", "valley");
              return assertThat(hits(desk, admin)).isGreaterThan(before);
            });
        for (String restricted : List.of(limited, "anonymous")) {
          var limitedResults = new ArrayList<String>();
          var fullResults = new ArrayList<String>();
          eventually(
              "a hit for each token",
              () -> {
                long before = hits(desk, admin);
                limitedResults.add(read.apply(restricted));
                long between = hits(desk, admin);
                fullResults.add(read.apply(admin));
                assertThat(between).isGreaterThan(before);
                return assertThat(hits(desk, admin)).isGreaterThan(between);
              });
          assertThat(limitedResults)
              .allSatisfy(
                  one -> assertThat(one).contains("valley").doesNotContainIgnoringCase("soil"));
          assertThat(fullResults).allSatisfy(one -> assertThat(one).contains("SOIL", "valley"));
        }
      }
    } finally {
      all.run("lab", "peer remove desk");
    }
  }

  @Tag("slow")
  @Test
  void a_result_in_memcached_outlives_its_reader_but_not_a_change() throws Exception {
    try (Memcached memcached = Memcached.start(16)) {
      NodeFixture kiosk =
          all.start("kiosk", "cache: {memcached: ['127.0.0.1:" + memcached.port() + "']}");
      startOwner("field", "kiosk");
      for (Question question : questions("kiosk")) {
        awaitHits(List.of(question));
        String expected = question.ask.apply(false);
        // Values reach memcached in the background, and a slow get is a miss.
        eventually(
            "a hit with an empty heap: " + question,
            () -> {
              kiosk.restart();
              assertThat(question.ask.apply(true)).isEqualTo(expected);
              return assertThat(kiosk.status().getCache().getHits()).isPositive();
            });
      }
      List<String> before = answers("kiosk", true);
      kiosk.stop();
      putSoil("field", 50);
      kiosk.start();
      all.awaitCurrent("kiosk", "field");
      assertThat(answers("kiosk", true))
          .isEqualTo(answers("kiosk", false))
          .doesNotContainAnyElementsOf(before);
      kiosk.stop();
    }
  }

  @Tag("slow")
  @Test
  void a_restored_owner_confirms_no_result_of_its_lost_commits(@TempDir Path backup)
      throws Exception {
    all.start("office");
    NodeFixture owner = startOwner("vault", "office");
    all.run("vault", "backup " + backup);
    putSoil("vault", 50);
    awaitHits(questions("office"));
    List<String> lost = answers("office", true);

    owner.stop();
    RecoveryRig.remove(data.resolve("vault"));
    owner.start();
    all.run("vault", "restore " + backup);
    // The owner has now made as many puts as before.
    putSoil("vault", 68);
    all.add("vault", "office");

    assertThat(answers("office", true)).doesNotContainAnyElementsOf(lost);
    awaitHits(questions("office"));
    assertThat(answers("office", true)).doesNotContainAnyElementsOf(lost);
  }

  private static NodeFixture startOwner(String name, String reader) throws Exception {
    NodeFixture owner = all.start(name);
    putSoil(name, 32);
    all.add(name, reader);
    all.add(reader, name);
    all.awaitCurrent(reader, name);
    return owner;
  }

  private static void putSoil(String at, int value) {
    all.put(at, "network,station,time,TMPF", "soil,SOIL,2020-01-01T06:00Z," + value);
  }

  private static List<String> answers(String at, boolean cached) {
    return questions(at).stream().map(question -> question.ask.apply(cached)).toList();
  }

  private static long hits(NodeFixture node, String token) {
    return NodeFixture.await(
            node.call(
                ObservationServiceGrpcClient.Status,
                List.of(StatusRequest.getDefaultInstance()),
                Map.of("authorization", "Bearer " + token)))
        .get(0)
        .getCache()
        .getHits();
  }

  @Test
  void a_stopped_owner_shows_at_once() throws Exception {
    awaitHits();
    all.node("lab").stop();
    try {
      assertThat(QUESTIONS)
          .allSatisfy(
              one -> assertThat(one.ask.apply(true)).contains("lab").doesNotContain("SOIL"));
    } finally {
      all.node("lab").start();
    }
  }
}
