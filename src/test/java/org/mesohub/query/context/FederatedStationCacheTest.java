package org.mesohub.query.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.RecordHistory;

/** When others are asked for their stations, and what of the answers counts. */
class FederatedStationCacheTest {
  private final AtomicLong nanos = new AtomicLong(7);
  private String versions = "b=1";
  private long epoch;
  private final Queue<Promise<Listed<StationInfo>>> questions = new ArrayDeque<>();
  private final NodeApi node =
      (NodeApi)
          Proxy.newProxyInstance(
              NodeApi.class.getClassLoader(),
              new Class<?>[] {NodeApi.class},
              (self, method, values) ->
                  switch (method.getName()) {
                    case "reaching" -> self;
                    case "peerVersions" ->
                        Future.succeededFuture((boolean) values[0] ? versions : "stale");
                    case "version" -> Future.succeededFuture(new NodeApi.Version(epoch, ""));
                    case "listStations" -> {
                      Promise<Listed<StationInfo>> question = Promise.promise();
                      questions.add(question);
                      yield question.future();
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                  });
  private final FederatedStationCache far =
      new FederatedStationCache(
          ReadContext.of(node, Notices.acceptingFailures()), Scope.AUTO, nanos::get);

  private static StationInfo station(String id) {
    return new StationInfo(
        new StationKey("1", id),
        Description.of("", "", "", "", "", "", "", "", ""),
        0,
        0,
        1,
        "",
        List.of(),
        List.of(),
        ListedPlace.NONE,
        RecordHistory.NONE);
  }

  private static Listed<StationInfo> answer(PeerOutcome.State state, String... ids) {
    return new Listed<>(
        List.of(ids).stream().map(FederatedStationCacheTest::station).toList(),
        List.of(new PeerOutcome("b", state, 0, "")));
  }

  private Listed<StationInfo> relisted(PeerOutcome.State state, String id) {
    Future<Listed<StationInfo>> list = far.current();
    assertThat(list.isComplete()).isFalse();
    questions.remove().complete(answer(state, id));
    assertThat(list.result()).isEqualTo(answer(state, id));
    return list.result();
  }

  @Test
  void aListIsReusedUntilAClusterCommitsOrItExpires() {
    assertThat(relisted(PeerOutcome.State.OK, "first")).isSameAs(far.current().result());
    versions = "b=2";
    relisted(PeerOutcome.State.OK, "second");
    epoch++;
    relisted(PeerOutcome.State.OK, "third");
    nanos.addAndGet(FederatedStationCache.AGE_MAX_NANOS);
    relisted(PeerOutcome.State.OK, "fourth");
  }

  @Test
  void aPeersFailureIsReportedAndRetried() {
    assertThat(relisted(PeerOutcome.State.TIMEOUT, "own")).isSameAs(far.current().result());
    nanos.addAndGet(FederatedStationCache.RETRY_NANOS);
    relisted(PeerOutcome.State.OK, "far");
  }

  @Test
  void anUnconfirmedVersionValidatesNothing() {
    versions = "b=1?";
    relisted(PeerOutcome.State.OK, "first");
    relisted(PeerOutcome.State.OK, "second");
  }

  @Test
  void requestsThatAreNewerThanAListingShareTheNextOne() {
    far.current();
    versions = "b=2";
    Future<Listed<StationInfo>> second = far.current();
    versions = "b=3";
    Future<Listed<StationInfo>> third = far.current();
    questions.remove().complete(answer(PeerOutcome.State.OK, "old"));
    questions.remove().complete(answer(PeerOutcome.State.OK, "new"));
    assertThat(questions).isEmpty();
    assertThat(second.result().items()).containsExactly(station("new"));
    assertThat(third.result()).isSameAs(second.result());
  }
}
