package org.mesohub.api.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.routing.Grant;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.storage.catalog.NetworkRename;

/**
 * A peer whose networks stay apart from this cluster's, and that reads only what is shared with it.
 * Networks have the names of this cluster.
 *
 * @param shares the networks that it may read
 * @param copies its networks of which this cluster keeps a copy
 */
public record Partner(Map<String, Set<Grant>> shares, Set<String> copies) {
  /** By cluster name; includes invitations that are not redeemed yet. */
  public static final Settings.Kind<PartnerSetting> KIND =
      new Settings.Kind<>(
          "partner",
          PartnerSetting.parser(),
          BackupPolicy.<PartnerSetting>of(
                  BackupPolicy.Part.MEANING, "partners", (name, partner) -> name)
              .withSecrets(
                  Partner::withoutProxy,
                  "the proxy of the link to %s: give --proxy when you join again"));

  /** The partners among the stored settings, by cluster name. */
  public static Map<String, Partner> all(Map<String, PartnerSetting> stored) {
    return stored.values().stream()
        .filter(one -> !one.hasInvitation())
        .collect(Collectors.toUnmodifiableMap(PartnerSetting::getCluster, Partner::of));
  }

  /** The URL of a proxy may have a password. */
  private static PartnerSetting withoutProxy(PartnerSetting stored) {
    return stored.hasLink()
        ? stored.toBuilder().setLink(stored.getLink().toBuilder().clearProxy()).build()
        : stored;
  }

  /** Some shares and further ones, by network. Of two shares of one network, the second counts. */
  public static List<NetworkShare> joined(List<NetworkShare> first, List<NetworkShare> second) {
    var all = new TreeMap<String, NetworkShare>();
    first.forEach(share -> all.put(share.getNetwork(), share));
    second.forEach(share -> all.put(share.getNetwork(), share));
    return List.copyOf(all.values());
  }

  /** The shares of a setting: those in force, the paused ones, and those of a new invitation. */
  public static List<NetworkShare> allShares(PartnerSetting stored) {
    return Stream.of(
            stored.getSharesList(),
            stored.getPausedSharesList(),
            stored.getRenewal().getSharesList())
        .flatMap(List::stream)
        .toList();
  }

  /** A setting whose shares and copies follow a rename. */
  public static PartnerSetting renamed(PartnerSetting stored, NetworkRename rename) {
    PartnerSetting.Builder next =
        stored.toBuilder()
            .clearShares()
            .addAllShares(renamed(stored.getSharesList(), rename))
            .clearPausedShares()
            .addAllPausedShares(renamed(stored.getPausedSharesList(), rename))
            .clearCopies();
    if (stored.hasRenewal()) {
      next.getRenewalBuilder()
          .clearShares()
          .addAllShares(renamed(stored.getRenewal().getSharesList(), rename));
    }
    stored.getCopiesList().stream()
        .map(network -> network.equals(rename.from()) ? rename.to() : network)
        .distinct()
        .forEach(next::addCopies);
    return next.build();
  }

  /** A share that already has the new name keeps its grants. */
  private static List<NetworkShare> renamed(List<NetworkShare> shares, NetworkRename rename) {
    boolean hasNewName = shares.stream().anyMatch(share -> share.getNetwork().equals(rename.to()));
    var renamed = new ArrayList<NetworkShare>();
    for (NetworkShare share : shares) {
      if (!share.getNetwork().equals(rename.from())) {
        renamed.add(share);
      } else if (!hasNewName) {
        renamed.add(share.toBuilder().setNetwork(rename.to()).build());
      }
    }
    return renamed;
  }

  static Partner of(PartnerSetting stored) {
    return new Partner(
        stored.getSharesList().stream()
            .collect(Collectors.toUnmodifiableMap(NetworkShare::getNetwork, Partner::grants)),
        Set.copyOf(stored.getCopiesList()));
  }

  public static Set<Grant> grants(NetworkShare share) {
    var grants = EnumSet.allOf(Grant.class);
    grants.removeIf(grant ->
        !switch (grant) {
          case FORWARD -> share.getForward();
          case ANONYMOUS -> share.getAnonymous();
          case COPY -> share.getCopy();
          case INDOOR -> share.getIndoor();
          case PRIVATE -> share.getPrivateParts();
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
        .setIndoor(grants.contains(Grant.INDOOR))
        .setPrivateParts(grants.contains(Grant.PRIVATE))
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
