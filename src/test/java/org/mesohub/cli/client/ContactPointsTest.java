package org.mesohub.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import io.vertx.core.Future;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.api.config.HostPort;
import org.mesohub.proto.v1.ClusterStatusResponse;

class ContactPointsTest {
  private static final HostPort GIVEN = new HostPort("hub", 8080);
  private static final HostPort LEARNED = new HostPort("n2", 8080);

  private List<String> records = List.of();

  private ContactPoints contacts(boolean plaintextToken) {
    return new ContactPoints(
        List.of(GIVEN),
        plaintextToken,
        name ->
            Future.succeededFuture(
                records.stream().map(NetUtil::createInetAddressFromIpAddressString).toList()));
  }

  @Test
  void a_failure_resolves_the_name_again_and_puts_the_address_last() {
    ContactPoints contacts = contacts(false);
    records = List.of("192.0.2.1");
    contacts.dialling(GIVEN, contacts.resolve(GIVEN).result().get(0));
    records = List.of("192.0.2.1", "192.0.2.2");
    assertThat(contacts.resolve(GIVEN).result()).hasSize(1);
    contacts.leave(GIVEN);
    assertThat(contacts.resolve(GIVEN).result())
        .extracting(InetSocketAddress::getHostString)
        .containsExactly("192.0.2.2", "192.0.2.1");
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.1, 192.0.2.2, true, 1",
    "192.0.2.1, 127.0.1.1, false, 0",
    "192.0.2.1, ::1, false, 0",
    "192.0.2.1, 0.0.0.0, false, 0",
    "127.0.0.1, 127.0.0.2, true, 1",
    "127.0.0.1, 192.0.2.2, false, 1",
    "127.0.0.1, 192.0.2.2, true, 0"
  })
  void a_learned_address_is_no_less_protected(
      String given, String learned, boolean plaintextToken, int usable) {
    ContactPoints contacts = contacts(plaintextToken);
    contacts.learn(given, status("west", "n1"));
    records = List.of(learned);
    assertThat(contacts.resolve(LEARNED).result()).hasSize(usable);
  }

  @Test
  void members_are_identified_and_forgotten() {
    ContactPoints contacts = contacts(false);
    contacts.learn("127.0.0.1", status("west", "n1"));
    assertThat(contacts.nodes()).containsExactly(GIVEN, LEARNED);
    assertThat(contacts.isMember(LEARNED, status("west", "n2"))).isTrue();
    assertThat(contacts.isMember(LEARNED, status("east", "n2"))).isFalse();
    assertThat(contacts.isMember(LEARNED, status("west", "n3"))).isFalse();
    contacts.learn("127.0.0.1", ClusterStatusResponse.getDefaultInstance());
    assertThat(contacts.nodes()).containsExactly(GIVEN);
  }

  private static ClusterStatusResponse status(String cluster, String node) {
    var status = ClusterStatusResponse.newBuilder().setCluster(cluster).setNode(node);
    status.addMembersBuilder().setId("n2").setPublicAddress("n2:8080");
    return status.build();
  }
}
