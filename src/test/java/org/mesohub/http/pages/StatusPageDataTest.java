package org.mesohub.http.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Counts;
import org.mesohub.api.FederationApi.PeerState;
import org.mesohub.api.FederationApi.Seen;

class StatusPageDataTest {
  private static PeerState peer(boolean paused) {
    return new PeerState(
        "lab",
        List.of("lab:8080"),
        "lab:8080",
        true,
        "",
        5,
        null,
        "",
        0,
        false,
        new Counts(3, 0, 0, 3, 0, 0, 0),
        new Seen(paused, 5, 0, List.of(), Set.of(), false),
        null,
        null,
        null,
        false);
  }

  @Test
  void aPeerThatIsNotAskedForAWhileIsToldAsSuch() {
    var federation =
        (FederationApi)
            Proxy.newProxyInstance(
                FederationApi.class.getClassLoader(),
                new Class<?>[] {FederationApi.class},
                (self, method, values) -> List.of(peer(true), peer(false)));
    assertThat(StatusPageData.peers(federation))
        .extracting(peer -> ((JsonObject) peer).getBoolean("paused"))
        .containsExactly(true, false);
  }
}
