package org.mesohub.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.support.tls.PinnedKey;

class LinkRouteTest {
  @Test
  void loopback_and_wildcard_addresses_of_a_remote_inviter_are_not_probed() {
    var link = PartnerLink.newBuilder().addAddresses("https://hub.example.org:443").build();
    var route = new LinkRoute(link, PinnedKey.create(), () -> Future.failedFuture("unused"), null);
    Stream<String> listed =
        Stream.of(
            "",
            "http://127.0.0.1:80",
            "http://0.0.0.0:80",
            "http://[::]:80",
            "http://n2.example.org:80");
    assertThat(listed.filter(route::mayProbe)).containsExactly("http://n2.example.org:80");
  }
}
