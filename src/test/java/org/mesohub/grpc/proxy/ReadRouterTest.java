package org.mesohub.grpc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Caller;
import org.mesohub.grpc.call.BarrierMark;

class ReadRouterTest {
  @Test
  void textRoutesAreShared() {
    assertThat(List.of("/stats", "/report.json", "/v2/stations/latest", "/erddap/tabledap/a.csv0"))
        .allMatch(path -> ReadRouter.isShared(HttpMethod.GET, path));
  }

  @Test
  void theLeadersRoutesAreNotSharedInAnySpelling() {
    assertThat(
            List.of(
                "/events",
                "/overview.csv",
                "/pages/variables",
                "/stats.parquet",
                "/v2/../events",
                "/erddap/../overview.csv",
                "/erddap/%2e%2E/overview.csv"))
        .noneMatch(path -> ReadRouter.isShared(HttpMethod.GET, path));
  }

  @Test
  void onlyCallsOfFiniteReadsAreShared() {
    String service = "/mesohub.v1.ObservationService/";
    assertThat(ReadRouter.isShared(HttpMethod.POST, service + "Query")).isTrue();
    assertThat(ReadRouter.isShared(HttpMethod.OPTIONS, service + "Query")).isFalse();
    assertThat(List.of("Follow", "Put"))
        .noneMatch(method -> ReadRouter.isShared(HttpMethod.POST, service + method));
  }

  @Test
  void onlyTheMarkOfThisProcessSkipsTheBarrier() {
    MultiMap headers = MultiMap.caseInsensitiveMultiMap();
    BarrierMark.set(headers);
    assertThat(BarrierMark.applyTo(Caller.ANYBODY, headers).pastBarrier()).isTrue();

    headers.set(headers.names().iterator().next(), new UUID(7, 5).toString());
    assertThat(BarrierMark.applyTo(Caller.ANYBODY, headers).pastBarrier()).isFalse();
  }
}
