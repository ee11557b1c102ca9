package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.proto.internal.v1.ListedMember;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.placement.Roster;

class RosterFileTest {
  private static final long BEFORE = 1;
  private static final long AFTER = 4_000_000_000_000_000L;
  @TempDir Path data;
  private CatalogueMachine machine;
  private Membership membership;

  private static Roster roster(long epoch, String... hosts) {
    List<Member> all = new ArrayList<>();
    for (int n = 1; n <= hosts.length; n++) {
      String host = hosts[n - 1];
      all.add(new Member("n" + n, n, host, 1, 2, 3, n == 1 ? "proxy:443" : host + ":80", true));
    }
    return new Roster(epoch, all, Set.of());
  }

  private Roster renumber(String... hosts) throws IOException {
    return new RosterFile(data)
        .renumber(
            IntStream.range(0, hosts.length)
                .mapToObj(
                    i -> ListedMember.newBuilder().setId("n" + (i + 1)).setHost(hosts[i]).build())
                .toList());
  }

  private void start() {
    machine = new CatalogueMachine();
    membership =
        new RosterFile(data)
            .membership(new Members("n1", LogBootstrap.roster(data).all()), machine);
  }

  private void apply(long micros, Roster roster) {
    machine.apply(
        roster.epoch(),
        micros,
        Rosters.entry(roster).setFormat(Catalogue.FORMAT).build().toByteArray());
  }

  private List<String> others() {
    return membership.now().others().stream().map(Member::host).toList();
  }

  @BeforeEach
  void store() {
    new RosterFile(data).write(roster(1, "a", "b"));
  }

  @Test
  void a_swap_can_be_repeated_and_only_a_public_address_on_the_host_follows() throws IOException {
    renumber("b", "a");
    renumber("b", "a");
    assertThat(LogBootstrap.roster(data)).isEqualTo(roster(1, "b", "a"));
    assertThat(renumber("b", "::1").all().get(1).publicAddress()).isEqualTo("[::1]:80");
  }

  @Test
  void a_lagging_folder_keeps_the_new_hosts_until_they_are_committed() throws IOException {
    renumber("x", "y", "z");
    for (int starts = 0; starts < 2; starts++) {
      start();
      apply(BEFORE, roster(1, "a", "b"));
      apply(BEFORE, roster(2, "a", "moved", "c"));
      assertThat(others()).containsExactly("y", "z");
      assertThat(LogBootstrap.roster(data)).isEqualTo(roster(2, "x", "y", "z"));
    }
    apply(BEFORE, roster(3, "x", "y", "z"));
    apply(BEFORE, roster(4, "x", "later", "z"));
    assertThat(others()).containsExactly("later", "z");
    start();
    assertThat(others()).containsExactly("later", "z");
  }

  @Test
  void a_later_commit_replaces_a_mistyped_host() throws IOException {
    renumber("x", "typo");
    start();
    apply(BEFORE, roster(1, "a", "b"));
    membership.heardOf(roster(2, "x", "y"));
    apply(AFTER, roster(2, "x", "y"));
    assertThat(others()).containsExactly("y");
  }

  @Test
  void a_refusal_changes_nothing() throws IOException {
    assertThatThrownBy(() -> renumber("b")).hasMessageContaining("used by both");
    assertThatThrownBy(() -> renumber("a b")).hasMessageContaining("without spaces");
    Closeable running = LogBootstrap.lock(data);
    try (running) {
      assertThatThrownBy(() -> renumber("x")).hasMessageContaining("in use");
    }
    assertThat(LogBootstrap.roster(data)).isEqualTo(roster(1, "a", "b"));
    assertThat(data.resolve("raft/moves")).doesNotExist();
  }
}
