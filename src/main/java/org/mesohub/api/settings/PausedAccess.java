package org.mesohub.api.settings;

import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Registers;

/** The access that a restore has brought back, and that waits for an administrator. */
public final class PausedAccess {
  private PausedAccess() {}

  /** One line for each kind and for each partner, with the names; empty if nothing is paused. */
  public static List<String> describe(Registers registers) {
    var lines = new ArrayList<String>();
    Map<String, String> former = NameRegisters.former(registers);
    for (Settings.Kind<?> kind :
        List.of(
            StoredAccess.PAUSED_TOKEN,
            StoredAccess.PAUSED_PUBLISHED,
            StoredAccess.PAUSED_OUTDOOR,
            StoredDeliveries.PAUSED,
            ClusterKeys.PAUSED)) {
      describe(kind, registers, former).ifPresent(lines::add);
    }
    Partner.KIND.in(registers).values().stream()
        .filter(partner -> partner.getPausedSharesCount() > 0)
        .forEach(partner ->
            lines.add(
                "shares with "
                    + partner.getCluster()
                    + ": "
                    + Partner.describe(partner.getPausedSharesList())));
    return lines;
  }

  private static <T extends Message> Optional<String> describe(
      Settings.Kind<T> kind, Registers registers, Map<String, String> former) {
    // A publication is stored under the name that its network had then.
    var current = new TreeMap<String, T>();
    kind.in(registers)
        .forEach((name, value) ->
            current.put(
                value instanceof NameSetting ? former.getOrDefault(name, name) : name, value));
    return kind.backup().describe(current);
  }

  /**
   * Puts all of it in force. What was set since the restore prevails. Blocks; call it on the
   * leader.
   */
  public static void resume(Settings settings) {
    resume(settings, StoredAccess.PAUSED_TOKEN, StoredAccess.TOKEN);
    resume(settings, StoredAccess.PAUSED_OUTDOOR, StoredAccess.OUTDOOR);
    resume(settings, StoredAccess.PAUSED_PUBLISHED, StoredAccess.PUBLISHED);
    resume(settings, StoredDeliveries.PAUSED, StoredDeliveries.KIND);
    Map<String, PartnerSetting> partners = settings.all(Partner.KIND);
    for (String name : partners.keySet()) {
      settings.update(Partner.KIND, name, old -> old == null ? null : resumed(old));
    }
    // The key comes last, so that the first announcement to a partner has all shares.
    if (!settings.all(ClusterKeys.PAUSED).isEmpty()
        || partners.values().stream().anyMatch(PartnerSetting::hasLink)) {
      new ClusterKeys(settings).getOrCreate();
    }
  }

  private static PartnerSetting resumed(PartnerSetting partner) {
    return partner.getPausedSharesCount() == 0
        ? partner
        : partner.toBuilder()
            .clearPausedShares()
            .clearShares()
            .addAllShares(Partner.joined(partner.getPausedSharesList(), partner.getSharesList()))
            .build();
  }

  private static <T extends Message> void resume(
      Settings settings, Settings.Kind<T> paused, Settings.Kind<T> active) {
    settings
        .all(paused)
        .forEach((name, value) -> {
          settings.update(active, name, old -> old == null ? value : old);
          settings.update(paused, name, old -> null);
        });
  }
}
