package org.mesohub.api.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.proto.internal.v1.AppliedConfiguration;
import org.mesohub.proto.internal.v1.ConfigurationProposal;
import org.mesohub.proto.internal.v1.ProposalOutcome;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.proto.internal.v1.StoredConfiguration;

class ConfigurationLogTest {
  private static final AppliedConfiguration FOUNDING =
      AppliedConfiguration.newBuilder().setReplaceableVersion(Long.MAX_VALUE).build();

  private final CatalogueMachine machine = new CatalogueMachine();
  private long term = 1;
  private long entries;

  /** The entry at which the leader fails. */
  private long failing = -1;

  private final ConfigurationLog log =
      new ConfigurationLog(
          new CatalogueLog(
              new ReplicatedLog() {
                @Override
                public Future<byte[]> submit(byte[] entry) {
                  return ++entries == failing
                      ? Future.failedFuture(new IllegalStateException("the leader has failed"))
                      : Future.succeededFuture(machine.apply(entries, entries, entry));
                }

                @Override
                public Future<Void> barrier() {
                  return Future.succeededFuture();
                }

                @Override
                public LogStatus status() {
                  return new LogStatus("n", "n", "LEADER", term, entries, entries, List.of("n"));
                }
              },
              machine));

  private static SharedConfiguration keys(String yaml) {
    return SharedConfiguration.newBuilder().setYaml(yaml).build();
  }

  private static SharedConfiguration withFile(String yaml, int bytes) {
    byte[] content = new byte[bytes];
    new Random(bytes).nextBytes(content);
    return keys(yaml).toBuilder().putFiles("files/0/a", ByteString.copyFrom(content)).build();
  }

  private static AppliedConfiguration applied(String yaml, long version) {
    return AppliedConfiguration.newBuilder()
        .setHash(ConfigurationLog.hash(keys(yaml)))
        .setVersion(version)
        .build();
  }

  private ProposalOutcome propose(
      String node, SharedConfiguration keys, AppliedConfiguration basis) {
    return log.propose(
        ConfigurationProposal.newBuilder()
            .setNode(node)
            .setConfiguration(keys)
            .setBasis(basis)
            .build());
  }

  private long propose(String node, String yaml, AppliedConfiguration basis) {
    return propose(node, keys(yaml), basis).getVersion();
  }

  private SharedConfiguration stored() {
    return log.content(log.current()).orElseThrow();
  }

  @Test
  void an_unchanged_copy_is_no_change() {
    long first = propose("a", "guest", FOUNDING);
    long second = propose("a", "revoked", applied("guest", first));

    assertThat(propose("b", "guest", applied("guest", first))).isZero();
    assertThat(propose("b", "guest", applied("guest", 0))).as("of a folder of 0.4.0").isZero();
    assertThat(propose("b", "revoked", applied("guest", first))).isEqualTo(second);
    assertThat(stored()).isEqualTo(keys("revoked"));
  }

  @Test
  void an_edit_of_an_outdated_copy_is_refused() {
    long first = propose("a", "guest", FOUNDING);
    long second = propose("a", "revoked", applied("guest", first));

    assertThat(propose("b", "guest, edited", applied("guest", first))).isZero();
    assertThat(stored()).isEqualTo(keys("revoked"));
    assertThat(propose("b", "revoked, edited", applied("revoked", second))).isGreaterThan(second);
    assertThat(stored()).isEqualTo(keys("revoked, edited"));
  }

  @Test
  void a_member_may_replace_its_own_edit_and_one_that_it_cannot_run_with() {
    long first = propose("a", "guest", FOUNDING);
    propose("a", "the response was lost", applied("guest", first));

    long third = propose("a", "unusable", applied("guest", first));
    var rejecting = applied("guest", first).toBuilder().setReplaceableVersion(third).build();

    assertThat(stored()).isEqualTo(keys("unusable"));
    assertThat(propose("b", "corrected", rejecting)).isGreaterThan(third);
  }

  @Test
  void an_edit_during_the_upgrade_replaces_the_copy_that_was_carried_over() {
    assertThat(propose("b", "guest", applied("guest", 0))).isEqualTo(1);

    assertThat(propose("a", "revoked", applied("guest", 0))).isGreaterThan(1);
    assertThat(stored()).isEqualTo(keys("revoked"));
  }

  @Test
  void a_version_that_a_recovery_has_lost_returns_unless_an_edit_has_followed() {
    long checkpoint = propose("a", "guest", FOUNDING);
    term += 1_000;

    assertThat(propose("a", "revoked", applied("revoked", checkpoint + 1)))
        .isEqualTo(checkpoint + 1);
    assertThat(stored()).isEqualTo(keys("revoked"));

    propose("a", "edited after the recovery", applied("revoked", checkpoint + 1));
    assertThat(propose("b", "also lost", applied("also lost", checkpoint + 9))).isZero();
    assertThat(stored()).isEqualTo(keys("edited after the recovery"));
  }

  @Test
  void a_lost_change_that_was_taken_back_does_not_return() {
    long checkpoint = propose("a", "no guest", FOUNDING);

    propose("a", "no guest", applied("no guest", checkpoint + 2));

    assertThat(propose("b", "guest", applied("guest", checkpoint + 1))).isZero();
    assertThat(stored()).isEqualTo(keys("no guest"));
  }

  @Test
  void large_files_take_effect_at_once_and_leave_nothing_behind() {
    SharedConfiguration large = withFile("large", ConfigurationLog.BYTES_MAX - 100);
    propose("a", large, FOUNDING);
    StoredConfiguration former = log.current();

    failing = entries + 3;
    assertThatThrownBy(() -> propose("a", withFile("interrupted", 300_000), FOUNDING))
        .hasMessage("the leader has failed");
    assertThat(stored()).isEqualTo(large);

    propose("a", "small", FOUNDING);
    assertThat(log.content(former)).isEmpty();
    assertThat(machine.state().registers().byName()).hasSize(2);
  }

  @Test
  void a_configuration_above_the_limit_is_refused() {
    propose("a", "small", FOUNDING);

    assertThat(propose("a", withFile("huge", ConfigurationLog.BYTES_MAX), FOUNDING).getRefusal())
        .contains("the limit is 1,048,576");
    assertThat(stored()).isEqualTo(keys("small"));
  }
}
