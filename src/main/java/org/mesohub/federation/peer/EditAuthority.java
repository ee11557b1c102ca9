package org.mesohub.federation.peer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.settings.Partner;
import org.mesohub.federation.FederationSettings;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.station.Edit;

/** Decides which edits that arrive from other clusters count here. Immutable. */
public final class EditAuthority {
  private final String cluster;
  private final Supplier<Map<String, Partner>> partners;
  private final Map<String, Set<String>> owners = new HashMap<>();

  public EditAuthority(FederationSettings settings) {
    this.cluster = settings.cluster();
    this.partners = settings.partners();
    for (String pair : settings.owned()) {
      int tab = pair.lastIndexOf('\t');
      String network = pair.substring(0, tab);
      owners
          .computeIfAbsent(
              settings.aliases().getOrDefault(network, network), absent -> new HashSet<>())
          .add(pair.substring(tab + 1));
    }
  }

  /** Only the owner edits an owned network, and no peer speaks for this cluster. */
  public boolean accepts(Edit edit) {
    String author = edit.stamp().cluster();
    Set<String> networkOwners = owners.get(edit.station().network());
    return !author.equals(cluster)
        && !isPassedOn(edit.station().network(), author)
        && (networkOwners == null || networkOwners.contains(author));
  }

  /** A partner's edits of a third cluster's network count for its own users only. */
  private boolean isPassedOn(String network, String author) {
    String owner = QualifiedName.owner(network);
    Partner partner = owner.isEmpty() || owner.equals(author) ? null : partners.get().get(author);
    return partner != null && !partner.granted(Grant.JOINT).contains(network);
  }

  public boolean owns(String network) {
    return owners.getOrDefault(network, Set.of()).contains(cluster);
  }
}
