package org.mesohub.node.backup;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.settings.BackupPolicy;
import org.mesohub.api.settings.BackupPolicy.Part;
import org.mesohub.api.settings.ClusterKeys;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.api.settings.StoredConsoles;
import org.mesohub.api.settings.StoredDeliveries;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.api.settings.StoredSite;
import org.mesohub.proto.internal.v1.BackupNotes;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.PeerSettings;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.SharedRows;

/** Selects the settings of a cluster for its backup, each kind by its {@link BackupPolicy}. */
final class BackedUpSettings {
  /** The register of the {@link BackupNotes}, which only a backup has. */
  static final String NOTES = "backup/notes";

  static final RegisterFamily<PartnerSetting> PARTNERS = RegisterFamily.of(Partner.KIND);

  /** Every family that is backed up, in the order in which a restore lists them. */
  static final List<RegisterFamily<?>> FAMILIES =
      List.of(
          RegisterFamily.of(StoredAccess.TOKEN),
          RegisterFamily.of(StoredAccess.PAUSED_TOKEN),
          RegisterFamily.of(StoredConsoles.KIND),
          RegisterFamily.of(StoredAccess.PUBLISHED),
          RegisterFamily.of(StoredAccess.PAUSED_PUBLISHED),
          RegisterFamily.of(StoredAccess.OUTDOOR),
          RegisterFamily.of(StoredAccess.PAUSED_OUTDOOR),
          RegisterFamily.of(StoredDisclosures.KIND),
          RegisterFamily.of(StoredDeliveries.KIND),
          RegisterFamily.of(StoredDeliveries.PAUSED),
          RegisterFamily.of(Settings.ALERT_RULES),
          RegisterFamily.of(StoredSite.KIND),
          RegisterFamily.of(RememberedAnswers.KIND),
          new RegisterFamily<>(
              NameRegisters.FORMER,
              NameSetting.parser(),
              BackupPolicy.of(
                  Part.MEANING, "former names of networks", (former, current) -> former)),
          PARTNERS,
          RegisterFamily.of(ClusterKeys.KIND),
          RegisterFamily.of(ClusterKeys.PAUSED),
          new RegisterFamily<>(
              StoredAccess.ADDED,
              PeerSettings.parser(),
              BackupPolicy.<PeerSettings>of(Part.ACCESS, "added peers", (name, peer) -> name)
                  .withSecrets(peer -> null, "the added peers %s: add them again")));

  /**
   * Prefixes of the registers that mark other clusters. They give no access, and are kept whole.
   */
  private static final List<String> MARKS =
      List.of(
          StoredAccess.REMOVED,
          StoredAccess.TOKEN_HOLDER,
          AccessRules.REMOVED,
          SharedRows.PULLED_FROM);

  /**
   * The settings of a backup.
   *
   * @param registers by name, with the notes
   * @param omitted the secrets that were left out, one line for each kind
   */
  record Saved(Map<String, ByteString> registers, List<String> omitted) {}

  private BackedUpSettings() {}

  static Saved of(Registers all, ServiceAccess service, boolean withSecrets) {
    SortedMap<String, ByteString> kept = selected(all);
    PARTNERS.replaceIn(kept, BackedUpSettings::withoutInvitation);
    if (PARTNERS.in(kept).values().stream().noneMatch(PartnerSetting::hasLink)) {
      // No partner knows the key. It may have served the invitation of a member.
      kept.remove(ClusterKeys.KIND.register(ClusterKeys.NAME));
    }
    List<String> omitted =
        withSecrets
            ? List.of()
            : FAMILIES.stream().flatMap(family -> family.removeSecrets(kept).stream()).toList();
    var notes =
        BackupNotes.newBuilder()
            .setKnowsDisclosures(true)
            .setClusterName(service.clusterName())
            .addAllConfiguredTokens(service.configuredTokens())
            .addAllOmitted(omitted)
            .setWithSecrets(withSecrets);
    kept.put(NOTES, notes.build().toByteString());
    return new Saved(kept, omitted);
  }

  /** The registers of a cluster or a backup that are settings to be backed up, by name. */
  static SortedMap<String, ByteString> selected(Registers all) {
    var prefixes = new ArrayList<>(MARKS);
    FAMILIES.forEach(family -> prefixes.add(family.prefix()));
    var selected = new TreeMap<String, ByteString>();
    all.only(prefixes).byName().forEach((name, value) -> selected.put(name, value.bytes()));
    return selected;
  }

  /** An invitation may be used after the backup, and must not work a second time. */
  private static @Nullable PartnerSetting withoutInvitation(PartnerSetting partner) {
    return partner.hasInvitation() ? null : partner.toBuilder().clearRenewal().build();
  }

  /** Fails as INVALID if a former name in one catalogue would hide a network of the other. */
  static void requireSameNames(CatalogueState here, CatalogueState backup) {
    requireUnused(
        backup,
        here,
        "the backup has renamed the network %1$s to %2$s; nothing was changed: first run 'mesohub network rename %1$s %2$s' here");
    requireUnused(
        here,
        backup,
        "this cluster has renamed the backup's network %s to %s; nothing was changed: restore into a new cluster, and rename it there");
  }

  private static void requireUnused(CatalogueState renamed, CatalogueState other, String message) {
    var used = new HashSet<>(NameRegisters.former(other.registers()).values());
    other.days().values().forEach(day -> used.addAll(day.networks()));
    NameRegisters.former(renamed.registers())
        .forEach((former, current) -> {
          if (used.contains(former)) {
            throw ApiException.invalid(message.formatted(former, current));
          }
        });
  }
}
