package org.mesohub.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.mesohub.api.ListedSettings;
import org.mesohub.api.settings.Names;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredSite;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.ImpliedZones;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.v1.SiteSetting;
import org.mesohub.query.local.StationSettings;

/**
 * Supplies the current {@link StationSettings}: the same instance until they change. Cheap enough
 * for every request. Thread-safe.
 */
final class StationSettingsView implements Supplier<StationSettings> {
  private final SensorStore sensors;
  private final Supplier<String> siteZone;
  private final Supplier<Renames> renames;
  private final Supplier<Names> names;
  private final Supplier<Map<String, ListedSettings>> peers;

  // Guarded by this.
  private List<Object> sources = List.of();
  private StationSettings last = StationSettings.NONE;

  /**
   * @param peers what each peer listed last
   */
  StationSettingsView(
      Settings settings,
      SensorStore sensors,
      Supplier<Renames> renames,
      Supplier<Names> names,
      Supplier<Map<String, ListedSettings>> peers) {
    this.sensors = sensors;
    this.siteZone =
        settings.view(
            StoredSite.KIND,
            all -> all.values().stream().map(SiteSetting::getZone).findAny().orElse(""));
    this.renames = renames;
    this.names = names;
    this.peers = peers;
  }

  @Override
  public synchronized StationSettings get() {
    Map<String, ListedSettings> listed = peers.get();
    String zone = siteZone.get();
    Names named = names.get();
    var current = new ArrayList<Object>(List.of(sensors.version(), zone, renames.get(), named));
    current.addAll(listed.values());
    if (!isSame(current, sources)) {
      sources = current;
      StationSettings read = read(zone, named, listed);
      last = read.equals(last) ? last : read.next();
    }
    return last;
  }

  @SuppressWarnings("ReferenceEquality") // each source is the same instance until it changes
  private static boolean isSame(List<Object> some, List<Object> others) {
    return some.size() == others.size()
        && IntStream.range(0, some.size()).allMatch(i -> some.get(i) == others.get(i));
  }

  private StationSettings read(String zone, Names named, Map<String, ListedSettings> listed) {
    var othersNetworks = new HashSet<String>();
    var ownNetworks = new HashSet<String>();
    for (String pair : named.owned()) {
      int tab = pair.lastIndexOf('\t');
      (pair.substring(tab + 1).equals(named.cluster()) ? ownNetworks : othersNetworks)
          .add(named.network(pair.substring(0, tab)));
    }
    othersNetworks.removeAll(ownNetworks);
    var ofOwners = new HashMap<StationKey, ImpliedZones>();
    listed.forEach((peer, settings) ->
        settings
            .zones()
            .forEach((station, zones) -> {
              // Another holder of a copy would only repeat what it remembers.
              if (QualifiedName.isQualified(station.network())
                  || named.owned().contains(station.network() + "\t" + peer)) {
                ofOwners.merge(station, zones, ImpliedZones::and);
              }
            }));
    return new StationSettings(
        last.version(),
        zone,
        sensors.fileZones(),
        sensors.held(network -> true),
        othersNetworks,
        ofOwners);
  }
}
