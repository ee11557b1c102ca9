package org.mesohub.settings;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.routing.Grant;

/**
 * A peer whose networks stay apart from this cluster's, and that reads only what is shared with it.
 * Networks have the names of this cluster.
 *
 * @param shares the networks that it may read
 * @param copies its networks of which this cluster keeps a copy
 */
@Internal(shared = true)
public record Partner(Map<String, Set<Grant>> shares, Set<String> copies) {
  /** By cluster name; includes invitations that are not redeemed yet. */
  public static final Settings.Kind<PartnerSetting> KIND =
      new Settings.Kind<>("partner", PartnerSetting.parser());

  /** The partners among the stored settings, by cluster name. */
  public static Map<String, Partner> all(Map<String, PartnerSetting> stored) {
    return stored.values().stream()
        .filter(one -> !one.hasInvitation())
        .collect(Collectors.toUnmodifiableMap(PartnerSetting::getCluster, Partner::of));
  }

  private static Partner of(PartnerSetting stored) {
    return new Partner(
        stored.getSharesList().stream()
            .collect(Collectors.toUnmodifiableMap(NetworkShare::getNetwork, Partner::grants)),
        Set.copyOf(stored.getCopiesList()));
  }

  public static Set<Grant> grants(NetworkShare share) {
    var grants = EnumSet.allOf(Grant.class);
    grants.removeIf(
        grant ->
            !switch (grant) {
              case FORWARD -> share.getForward();
              case ANONYMOUS -> share.getAnonymous();
              case COPY -> share.getCopy();
              case JOINT -> share.getJoint();
            });
    return Collections.unmodifiableSet(grants);
  }

  public static NetworkShare share(String network, Set<Grant> grants) {
    return NetworkShare.newBuilder()
        .setNetwork(network)
        .setForward(grants.contains(Grant.FORWARD))
        .setAnonymous(grants.contains(Grant.ANONYMOUS))
        .setCopy(grants.contains(Grant.COPY))
        .setJoint(grants.contains(Grant.JOINT))
        .build();
  }

  /** The shared networks that have a grant. */
  public Set<String> granted(Grant grant) {
    return shares.entrySet().stream()
        .filter(share -> share.getValue().contains(grant))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Lists networks for an operator, grouped by their grants: {@code a, b; c (forward, copy)}. */
  public static String describe(List<NetworkShare> shares) {
    var groups = new TreeMap<String, String>();
    for (NetworkShare share : shares) {
      String grants =
          grants(share).stream()
              .map(grant -> grant.name().toLowerCase(Locale.ROOT))
              .collect(Collectors.joining(", "));
      groups.merge(
          grants.isEmpty() ? "" : " (" + grants + ")", share.getNetwork(), (a, b) -> a + ", " + b);
    }
    return groups.isEmpty()
        ? "nothing"
        : groups.entrySet().stream()
            .map(group -> group.getValue() + group.getKey())
            .collect(Collectors.joining("; "));
  }
}
