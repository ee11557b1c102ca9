package org.mesohub.federation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.mesohub.api.settings.Partner;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.storage.catalog.Registers;

/** The partners that have reported that they have removed this cluster. */
final class LeftPartners {
  private LeftPartners() {}

  /** Drops what they have last granted, and returns a warning for each. */
  static List<String> endGrants(Registers registers, List<PeerTracker> peers) {
    List<PeerTracker> down = peers.stream().filter(peer -> !peer.isStreaming()).toList();
    Map<String, PartnerSetting> partners = down.isEmpty() ? Map.of() : Partner.KIND.in(registers);
    var warnings = new ArrayList<String>();
    for (PeerTracker peer : down) {
      PartnerSetting partner = partners.get(peer.cluster());
      if (partner != null && partner.getHasLeft()) {
        peer.onRemoval();
        warnings.add(
            "%1$s has removed this cluster as a partner: run mesohub peer remove %1$s"
                .formatted(peer.cluster()));
      }
    }
    return warnings;
  }
}
