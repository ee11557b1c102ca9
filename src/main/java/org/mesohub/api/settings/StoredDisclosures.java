package org.mesohub.api.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.mesohub.api.routing.Digest;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.proto.v1.NetworkDisclosure;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.storage.catalog.Registers;

/** What this cluster has chosen to show outside its organisation. */
public final class StoredDisclosures {
  /** By the name that a network had at its last choice. */
  public static final Settings.Kind<NetworkDisclosure> KIND =
      new Settings.Kind<>(
          "disclosure",
          NetworkDisclosure.parser(),
          BackupPolicy.of(
              BackupPolicy.Part.MEANING,
              "choices of what networks show",
              (network, value) -> network));

  /**
   * Prefix of the registers that name a network which a release without these choices has published
   * or shared, until its choices are made.
   */
  public static final String PENDING = "disclosure-pending/";

  private StoredDisclosures() {}

  /** The networks that are published or shared with a partner, by the names in those settings. */
  public static Set<String> offered(Registers registers, boolean withPaused) {
    Set<String> networks = shared(registers, withPaused);
    networks.addAll(StoredAccess.PUBLISHED.in(registers).keySet());
    networks.addAll(StoredAccess.OUTDOOR.in(registers).keySet());
    if (withPaused) {
      networks.addAll(StoredAccess.PAUSED_PUBLISHED.in(registers).keySet());
      networks.addAll(StoredAccess.PAUSED_OUTDOOR.in(registers).keySet());
    }
    return networks;
  }

  /** The networks that are shared with a partner, as a new set. */
  public static Set<String> shared(Registers registers, boolean withPaused) {
    return Partner.KIND.in(registers).values().stream()
        .flatMap(
            partner -> (withPaused ? Partner.allShares(partner) : partner.getSharesList()).stream())
        .map(NetworkShare::getNetwork)
        .filter(network -> !network.equals(Digest.OBJECTS))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * @param aliases the stored name of a network, by each of its other names
   */
  public static Disclosures of(Registers registers, Map<String, String> aliases) {
    var chosen = new HashMap<String, Disclosure>();
    KIND.in(registers)
        .forEach((name, stored) -> {
          String network = aliases.getOrDefault(name, name);
          if (network.equals(name) || !chosen.containsKey(network)) {
            chosen.put(network, read(stored));
          }
        });
    return new Disclosures(chosen, Disclosure.DEFAULT);
  }

  public static Disclosure read(NetworkDisclosure message) {
    return new Disclosure(
        false,
        message.getIndoor(),
        Set.copyOf(message.getShownList()),
        Set.copyOf(message.getWithheldList()),
        Set.copyOf(message.getAttributesList()));
  }

  public static NetworkDisclosure write(String network, Disclosure disclosure) {
    return NetworkDisclosure.newBuilder()
        .setNetwork(network)
        .setIndoor(disclosure.indoor())
        .addAllShown(disclosure.shown())
        .addAllWithheld(disclosure.withheld())
        .addAllAttributes(disclosure.attributes())
        .build();
  }
}
