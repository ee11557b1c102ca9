package org.mesohub.node.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The jar of release 0.4.0 is refused however it is connected, and both sides learn why. */
@Tag("slow")
class RefusedReleaseIT {
  private static final String CAUSE = "it does not support federation protocol 5";
  private static final String STEP = "install 0.5.0 there first";

  private Site old;
  private Site fresh;

  @BeforeEach
  void create(@TempDir Path folder) {
    fresh = new Site("fresh", Site.THIS_BUILD, folder);
    old = new Site("old", "0.4.0", folder);
  }

  @AfterEach
  void close() {
    fresh.close();
    if (old != null) {
      old.close();
    }
  }

  private static void start(Site site, String yaml) throws Exception {
    site.start(yaml);
    site.put(
        "network,station,time,air_temperature[Cel]\n%1$s,OF_%1$s,2024-01-01T00:00Z,1\n"
            .formatted(site.name));
  }

  private static String peer(Site peer, String dial) {
    String endpoints = "endpoints: ['127.0.0.1:%d']".formatted(peer.port);
    String keys =
        switch (dial) {
          case "in" -> "dial: in";
          case "out" -> "dial: out, " + endpoints;
          default -> endpoints;
        };
    return "peers: [{cluster: %s, %s}]".formatted(peer.name, keys);
  }

  @ParameterizedTest
  @CsvSource({"both, both", "out, in", "in, out"})
  void a_configured_peer_is_refused(String oldDials, String freshDials) throws Exception {
    start(old, peer(fresh, oldDials));
    start(fresh, peer(old, freshDials));
    assertRefused(!oldDials.equals("in"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void an_invited_partner_is_refused(boolean oldInvites) throws Exception {
    start(old, "");
    start(fresh, "");
    Site inviter = oldInvites ? old : fresh;
    Site invited = oldInvites ? fresh : old;
    String token =
        inviter.run("peer invite %s --share %s".formatted(invited.name, inviter.name)).strip();
    invited.run("peer join %s --share %s".formatted(token, invited.name));
    assertRefused(!oldInvites);
  }

  /**
   * @param oldCalls false if the old cluster needs a tunnel for its calls, which it refuses itself
   */
  private void assertRefused(boolean oldCalls) throws InterruptedException {
    eventually(
        "the status",
        () -> assertThat(fresh.attempt("peer status").text()).contains("old", CAUSE, STEP));
    assertThat(fresh.attempt("status").text()).contains("old", CAUSE, STEP);
    assertThat(fresh.attempt("get -f csv").text())
        .contains("OF_fresh", "old", CAUSE, STEP)
        .doesNotContain("OF_old");
    if (oldCalls) {
      eventually(
          "the old cluster's status",
          () ->
              assertThat(old.attempt("peer status").text())
                  .contains("install release 0.5.0 at old first"));
    }
    assertThat(old.attempt("get -f csv").text()).contains("OF_old").doesNotContain("OF_fresh");
  }
}
