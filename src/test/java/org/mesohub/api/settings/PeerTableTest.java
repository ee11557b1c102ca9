package org.mesohub.api.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.storage.catalog.Registers;
import org.pcollections.TreePMap;

class PeerTableTest {
  private final Map<String, Registers.Value> registers = new HashMap<>();

  private void mark(String prefix, String... clusters) {
    List.of(clusters)
        .forEach(name ->
            registers.put(prefix + name, new Registers.Value(1, ByteString.copyFromUtf8("1"))));
  }

  private void store(String cluster, Consumer<PartnerSetting.Builder> change) {
    var setting = PartnerSetting.newBuilder().setCluster(cluster);
    change.accept(setting);
    registers.put(
        Partner.KIND.register(cluster), new Registers.Value(1, setting.build().toByteString()));
  }

  private PeerTable table(String... configured) {
    return PeerTable.of(List.of(configured), new Registers(1, TreePMap.from(registers)));
  }

  @Test
  void the_file_precedes_an_added_peer_and_that_an_invited_one() {
    mark(StoredAccess.ADDED, "both", "added");
    store("invited", setting -> setting.getLinkBuilder().setFingerprint("key"));
    store("asked", setting -> setting.getInvitationBuilder().setExpiresUs(1));

    PeerTable table = table("site", "both");

    assertThat(table.entries().values())
        .map(one -> one.cluster() + " " + one.connection())
        .containsExactly(
            "site CONFIGURED", "both CONFIGURED", "added ADDED", "asked NONE", "invited INVITED");
    assertThat(table.names(PeerTable.Entry::isPartner)).containsExactly("invited");
    assertThat(table.invited()).isEqualTo(Map.of("key", "invited"));
  }

  @Test
  void a_removal_lasts_until_the_cluster_is_configured_or_added_again() {
    mark(StoredAccess.REMOVED, "gone", "site", "added");
    mark(AccessRules.REMOVED, "gone", "site", "added");
    mark(StoredAccess.ADDED, "added");

    assertThat(table("site").names(PeerTable.Entry::isRemoved)).containsExactly("gone");
    assertThat(table("site").names(PeerTable.Entry::isFormerPartner)).containsExactly("gone");
  }

  @Test
  void readers_are_the_callers_and_partners_that_are_not_queried() {
    mark(StoredAccess.REMOVED, "gone");
    store("expected", setting -> {});

    assertThat(table("site").readers(List.of("site", "old", "gone")))
        .containsExactly("expected", "old");
  }
}
