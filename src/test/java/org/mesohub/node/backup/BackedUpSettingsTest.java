package org.mesohub.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.settings.BackupPolicy;
import org.mesohub.api.settings.ClusterKeys;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.PausedAccess;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.api.settings.StoredConsoles;
import org.mesohub.proto.internal.v1.ClusterKey;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.proto.v1.PeerSettings;
import org.mesohub.proto.v1.TokenInfo;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Registers;
import org.pcollections.TreePMap;

class BackedUpSettingsTest {
  private static final Registers NONE = registers(Map.of());
  private static final TokenSetting OPS = token("ops", "admin", "read");
  private static final TokenSetting PEER = token("idaho", "peer");

  private static TokenSetting token(String principal, String... rights) {
    return TokenSetting.newBuilder()
        .setInfo(
            TokenInfo.newBuilder()
                .setId(principal)
                .setPrincipal(principal)
                .addAllRights(List.of(rights)))
        .setHash(ByteString.copyFromUtf8("hash of " + principal))
        .build();
  }

  private static Registers registers(Map<String, ByteString> values) {
    var all = new TreeMap<String, Registers.Value>();
    values.forEach((name, bytes) -> all.put(name, new Registers.Value(1, bytes)));
    return new Registers(1, TreePMap.from(all));
  }

  private static Registers stored(TokenSetting... tokens) {
    var all = new TreeMap<String, ByteString>();
    for (TokenSetting token : tokens) {
      all.put(StoredAccess.TOKEN.register(token.getInfo().getId()), token.toByteString());
    }
    return registers(all);
  }

  private static ServiceAccess service(String name, TokenSetting... configured) {
    return new ServiceAccess() {
      @Override
      public String clusterName() {
        return name;
      }

      @Override
      public List<TokenSetting> configuredTokens() {
        return List.of(configured);
      }
    };
  }

  private static Registers backup(Registers cluster, ServiceAccess service, boolean withSecrets) {
    return registers(BackedUpSettings.of(cluster, service, withSecrets).registers());
  }

  /** The registers that a restore adds. */
  private static Registers restore(
      Registers backup, Registers here, ServiceAccess target, boolean withAccess) {
    var added = new TreeMap<String, ByteString>();
    for (Entry.Builder entry : new RestoredSettings(here, target, backup, withAccess).entries()) {
      SetRegister change = entry.hasSetSetting() ? entry.getSetSetting() : entry.getSetRegister();
      added.put(change.getName(), change.getValue());
    }
    return registers(added);
  }

  private static List<String> principals(Settings.Kind<TokenSetting> kind, Registers registers) {
    return kind.in(registers).values().stream()
        .map(token -> token.getInfo().getPrincipal())
        .toList();
  }

  /** A cluster whose every plain secret contains the word SECRET. */
  private static Registers withSecrets() {
    var rule =
        AlertDefinition.newBuilder()
            .setName("a")
            .setWhen("silent")
            .setWebhook("http://127.0.0.1/SECRET")
            .addMail("SECRET@x");
    var partner =
        PartnerSetting.newBuilder()
            .setCluster("lab")
            .addShares(Partner.share("uni", Set.of(Grant.COPY)))
            .addCopies("soil@lab")
            .setLink(
                PartnerLink.newBuilder().setFingerprint("ab").setProxy("http://u:SECRET@proxy"));
    return registers(
        Map.of(
            Settings.ALERT_RULES.register("a"),
            rule.build().toByteString(),
            Partner.KIND.register("lab"),
            partner.build().toByteString(),
            ClusterKeys.KIND.register(ClusterKeys.NAME),
            ClusterKey.newBuilder().setPrivateKey("SECRET").build().toByteString(),
            StoredAccess.ADDED + "idaho",
            PeerSettings.newBuilder().setCluster("idaho").setToken("SECRET").build().toByteString(),
            StoredAccess.PUBLISHED.register("uni"),
            NameSetting.newBuilder().setName("uni").build().toByteString(),
            StoredAccess.TOKEN.register("ops"),
            OPS.toByteString()));
  }

  private static long secrets(Registers registers) {
    return registers.byName().values().stream()
        .filter(value -> value.bytes().toStringUtf8().contains("SECRET"))
        .count();
  }

  @Test
  void every_kind_that_is_backed_up_has_a_family() throws Exception {
    var prefixes = new ArrayList<String>();
    for (JavaClass type :
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(
                "org.mesohub.api.settings",
                "org.mesohub.node.service",
                "org.mesohub.query.alerts",
                "org.mesohub.api.config",
                "org.mesohub.node")) {
      for (JavaField field : type.getFields()) {
        if (field.getRawType().isEquivalentTo(Settings.Kind.class)
            && field.getModifiers().contains(JavaModifier.STATIC)) {
          Field constant = field.reflect();
          constant.setAccessible(true);
          var kind = (Settings.Kind<?>) constant.get(null);
          if (kind.backup().part() != BackupPolicy.Part.NONE) {
            prefixes.add(kind.register(""));
          }
        }
      }
    }
    assertThat(prefixes).contains(StoredConsoles.KIND.register(""));
    assertThat(BackedUpSettings.FAMILIES).extracting(RegisterFamily::prefix).containsAll(prefixes);
  }

  @Test
  void plain_secrets_are_included_only_on_request_and_are_named_otherwise() {
    assertThat(secrets(backup(withSecrets(), service("hub"), true))).isEqualTo(4);
    assertThat(secrets(backup(withSecrets(), service("hub"), false))).isZero();
    assertThat(
            String.join("\n", BackedUpSettings.of(withSecrets(), service("hub"), false).omitted()))
        .contains("alert rules a,", "link to lab", "the key of this cluster", "added peers idaho");
  }

  @Test
  void what_shows_rows_to_others_returns_paused_and_stays_so_in_the_next_backup() {
    Registers restored =
        restore(backup(withSecrets(), service("hub"), true), NONE, service(""), true);
    Registers again = restore(backup(restored, service("hub"), true), NONE, service(""), true);
    for (Registers registers : List.of(restored, again)) {
      assertThat(NameRegisters.cluster(registers, "")).isEqualTo("hub");
      assertThat(principals(StoredAccess.TOKEN, registers)).containsExactly("ops");
      assertThat(StoredAccess.PUBLISHED.in(registers)).isEmpty();
      assertThat(ClusterKeys.KIND.in(registers)).isEmpty();
      assertThat(Partner.all(Partner.KIND.in(registers)).get("lab").shares()).isEmpty();
      assertThat(PausedAccess.describe(registers))
          .containsExactly(
              "public networks: uni",
              "links to partners: the key of this cluster",
              "shares with lab: uni (copy)");
    }
  }

  @Test
  void without_access_only_the_name_of_a_partner_and_the_rules_return() {
    Registers restored =
        restore(backup(withSecrets(), service("hub"), true), NONE, service(""), false);
    assertThat(restored.byName().keySet())
        .containsExactlyInAnyOrder(
            "setting/alert/a", "setting/cluster/name", "setting/partner/lab");
    assertThat(Partner.KIND.in(restored).get("lab"))
        .isEqualTo(PartnerSetting.newBuilder().setCluster("lab").build());
  }

  @Test
  void a_target_keeps_its_name_and_does_not_take_the_key_of_another() {
    Registers restored =
        restore(backup(withSecrets(), service("hub"), true), NONE, service("trial"), true);
    assertThat(restored.get(NameRegisters.CLUSTER)).isNull();
    assertThat(ClusterKeys.PAUSED.in(restored)).isEmpty();
    assertThat(Partner.KIND.in(restored).get("lab").hasLink()).isFalse();
  }

  @Test
  void a_target_with_other_tokens_gets_those_of_the_backup_paused() {
    Registers backup = backup(stored(OPS), service(""), false);
    TokenSetting own = token("root", "admin");
    for (Registers restored :
        List.of(
            restore(backup, stored(own), service(""), true),
            restore(backup, NONE, service("", own), true))) {
      assertThat(principals(StoredAccess.TOKEN, restored)).isEmpty();
      assertThat(principals(StoredAccess.PAUSED_TOKEN, restored)).containsExactly("ops");
    }
  }

  @Test
  void the_tokens_of_a_lost_file_are_stored_unless_a_file_has_tokens() {
    TokenSetting revoked = token("guest", "read");
    Registers backup = backup(stored(token("feed", "put")), service("", OPS, revoked), false);
    assertThat(principals(StoredAccess.TOKEN, restore(backup, NONE, service(""), true)))
        .containsExactlyInAnyOrder("ops", "guest", "feed");
    Registers withFile = restore(backup, NONE, service("", OPS), true);
    assertThat(principals(StoredAccess.TOKEN, withFile)).containsExactly("feed");
    assertThat(principals(StoredAccess.PAUSED_TOKEN, withFile)).isEmpty();
  }

  @Test
  void the_token_of_a_peer_is_paused_unless_the_store_would_then_be_open() {
    Registers restored =
        restore(backup(stored(OPS, PEER), service(""), false), NONE, service(""), true);
    assertThat(principals(StoredAccess.PAUSED_TOKEN, restored)).containsExactly("idaho");
    restored = restore(backup(NONE, service("", PEER), false), NONE, service(""), true);
    assertThat(principals(StoredAccess.TOKEN, restored)).containsExactly("idaho");
  }

  @Test
  void members_without_certificates_refuse_a_store_that_needs_tokens() {
    var target =
        new ServiceAccess() {
          @Override
          public boolean canStoreTokens() {
            return false;
          }
        };
    Registers backup = backup(stored(OPS), service(""), false);
    assertThatThrownBy(() -> restore(backup, NONE, target, true))
        .hasMessageContaining("--without-access");
    assertThat(restore(backup, NONE, target, false).byName()).isEmpty();
  }
}
