package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cluster.bus.ClusteredBus.Bind;
import org.mesohub.node.host.HostNames;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

class BindAddressTest {
  /** Resolves to 127.0.1.1 like a Debian machine's name, and needs no hosts file. */
  private static final String OWN_NAME = "127.0.257";

  private static final String PUBLIC = "203.0.113.1";

  @ParameterizedTest
  @ValueSource(strings = {PUBLIC, OWN_NAME})
  void onlyTlsPortsFallBackToAllInterfaces(String host) {
    assertThat(BindAddress.choose(members(host), null, true))
        .isEqualTo(new Bind("0.0.0.0", HostNames.address()));
    assertThatThrownBy(() -> BindAddress.choose(members(host), null, false))
        .hasMessageContaining("is not an external address");
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.1.1", "localhost"})
  void aLoopbackHostStaysOnLoopback(String host) {
    assertThat(BindAddress.choose(members(host), null, true))
        .isEqualTo(new Bind(host.replace("localhost", "127.0.0.1"), host));
    assertThatThrownBy(() -> BindAddress.choose(members(host, PUBLIC), null, true))
        .hasMessageContaining("set a host that the other members can reach");
  }

  @Test
  void membersOnOneMachineBindTheirOwnAddresses() {
    assertThat(BindAddress.choose(members(OWN_NAME, "127.0.1.2"), null, true))
        .isEqualTo(new Bind("127.0.1.1", OWN_NAME));
  }

  @Test
  void aConfiguredAddressAppliesToAllPortsAndMustBeLocal() {
    assertThat(BindAddress.choose(members(PUBLIC), "0.0.0.0", true)).isEqualTo(new Bind("0.0.0.0"));
    assertThatThrownBy(() -> BindAddress.choose(members(PUBLIC), PUBLIC, true))
        .hasMessageContaining("cluster.bind: 203.0.113.1 is not an address of this machine");
  }

  private static Members members(String... hosts) {
    return new Members(
        "n0",
        IntStream.range(0, hosts.length)
            .mapToObj(n -> new Member("n" + n, n, hosts[n], 5701, 7201, 7301, "", true))
            .toList());
  }
}
