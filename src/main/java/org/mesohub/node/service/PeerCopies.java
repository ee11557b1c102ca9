package org.mesohub.node.service;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.CopyRequest;

/**
 * Starts and stops the copies of partners' networks.
 *
 * @param configured tests whether the configuration file has a pull from a peer
 */
public record PeerCopies(
    Settings settings, FederationApi federation, Predicate<String> configured) {
  /** Serves {@code SettingsService.Copy}; blocks. */
  public List<Notice> change(CopyRequest request) {
    String peer = request.getCluster();
    if (configured.test(peer)) {
      throw ApiException.invalid(
          "the configuration file has a pull from " + peer + ": change or remove it there");
    }
    var copies = new TreeSet<String>();
    settings.update(
        Partner.KIND,
        peer,
        old -> {
          if (old == null || old.hasInvitation()) {
            throw ApiException.invalid(
                peer
                    + " is not a partner: see mesohub peer status, and peer invite or peer separate");
          }
          copies.clear();
          copies.addAll(old.getCopiesList());
          for (String network : request.getNetworksList()) {
            if (!request.getStop()) {
              copies.add(granted(peer, network));
            } else if (!copies.removeAll(names(peer, network))) {
              throw ApiException.invalid(
                  "network %s of %s is not being copied; these are: %s"
                      .formatted(network, peer, old.getCopiesList()));
            }
          }
          return old.toBuilder().clearCopies().addAllCopies(copies).build();
        });
    return Notice.notes(
        "copying %s from %s; mesohub peer status shows %s"
            .formatted(
                copies.isEmpty() ? "nothing" : String.join(", ", copies),
                peer,
                request.getStop()
                    ? "the copies that stay stored, and how to delete them"
                    : "the progress"));
  }

  private static List<String> names(String peer, String network) {
    return List.of(network, QualifiedName.of(network, peer));
  }

  /** The local name of a network that may be copied. */
  private String granted(String peer, String network) {
    String owner = QualifiedName.owner(network);
    if (!owner.isEmpty() && !owner.equals(peer)) {
      throw ApiException.invalid(
          network + " can only be copied from its owner: become a partner of " + owner);
    }
    var grants = EnumSet.of(Grant.COPY);
    for (AnnouncedNetwork one : federation.announced()) {
      if (one.peer().equals(peer) && names(peer, network).contains(one.network())) {
        if (QualifiedName.owner(one.network()).isEmpty()) {
          throw ApiException.invalid(
              "network %s is joint: a copy would mix the rows of %s with this cluster's for good, and restrict both by its grants; query it without a copy, or first end that with mesohub peer unshare %2$s %1$s"
                  .formatted(one.network(), peer));
        }
        if (one.grants().contains(Grant.COPY)) {
          return one.network();
        }
        grants.addAll(one.grants());
      }
    }
    grants.remove(Grant.JOINT);
    throw ApiException.invalid(
        "%s has not granted a copy of %s; its operator must run: mesohub peer share %s %s --allow %s"
            .formatted(
                peer,
                network,
                federation.cluster(),
                QualifiedName.bare(network),
                grants.stream()
                    .map(Grant::name)
                    .collect(Collectors.joining(","))
                    .toLowerCase(Locale.ROOT)));
  }
}
