package org.mesohub.federation.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.FilterKeeper;
import org.mesohub.api.routing.HeartbeatPace;
import org.mesohub.api.routing.Sharing;
import org.mesohub.storage.catalog.CatalogueState;

@Tag("long")
class DigestPublisherTest {
  private static final int PATIENCE_S = 60;
  private static final CatalogueState NOTHING = CatalogueState.empty("here");

  private final Vertx vertx = Vertx.vertx();
  private volatile String name = "here";
  private final LinkedBlockingQueue<Throwable> ended = new LinkedBlockingQueue<>();
  private final LinkedBlockingQueue<Told> told = new LinkedBlockingQueue<>();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(PATIENCE_S, TimeUnit.SECONDS);
  }

  /** Of a cluster that holds nothing; behind it is one that has networks 8 and 65. */
  private void listen(Sharing sharing) {
    var keeper = new FilterKeeper(1);
    keeper.set(17_000, new TreeSet<>(List.of("8", "65")));
    Digest spoke = keeper.digest("spoke", 1, 1);
    vertx.runOnContext(turn -> {
      var feed =
          new DigestPublisher(
              vertx,
              () -> name,
              () -> NOTHING,
              () -> Future.succeededFuture(NOTHING),
              () -> 0,
              1,
              () -> AccessRules.of(sharing),
              (asker, nanos) -> List.of(new Reachable("spoke", 1, 1, 0, spoke, null)));
      feed.start();
      feed.listen("asker", HeartbeatPace.QUIET_AFTER, told::add, ended::add);
    });
  }

  private Told next() throws InterruptedException {
    Told next = told.poll(PATIENCE_S, TimeUnit.SECONDS);
    assertThat(next).isNotNull();
    return next;
  }

  @Test
  void what_is_told_twice_a_second_is_the_same_filter_while_nothing_changes() throws Exception {
    listen(Sharing.OPEN);
    Told first = next();
    for (int i = 0; i < 3; i++) {
      Told sign = next();
      assertThat(sign.digest().filter()).isSameAs(first.digest().filter());
      assertThat(sign.reachable().get(0).digest().filter())
          .isSameAs(first.reachable().get(0).digest().filter());
    }
  }

  @Test
  void networks_that_an_asker_must_not_know_are_in_no_digest_of_a_hub() throws Exception {
    listen(new Sharing(Map.of("65", Set.<String>of())));
    assertThat(next().reachable().get(0).digest().networks()).containsExactly("8");
  }

  @Test
  void a_new_cluster_name_ends_the_subscriptions() throws Exception {
    listen(Sharing.OPEN);
    next();
    name = "named";
    assertThat(ended.poll(PATIENCE_S, TimeUnit.SECONDS)).hasMessageContaining("now named named");
  }
}
