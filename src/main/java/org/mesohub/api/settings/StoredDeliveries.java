package org.mesohub.api.settings;

import java.util.SortedMap;
import java.util.TreeMap;
import org.mesohub.proto.internal.v1.DeliverySetting;
import org.mesohub.storage.catalog.Registers;

/** The deliveries in the replicated log, by name. */
public final class StoredDeliveries {
  public static final Settings.Kind<DeliverySetting> KIND =
      kind("delivery", BackupPolicy.Part.ACCESS);

  /** The deliveries that a restore has brought back, and that send nothing yet. */
  public static final Settings.Kind<DeliverySetting> PAUSED =
      kind("paused-delivery", BackupPolicy.Part.PAUSED);

  public static final String PAUSE = "it is paused since a restore; run 'mesohub access resume'";

  private StoredDeliveries() {}

  private static Settings.Kind<DeliverySetting> kind(String name, BackupPolicy.Part part) {
    return new Settings.Kind<>(
        name,
        DeliverySetting.parser(),
        BackupPolicy.<DeliverySetting>of(part, "deliveries", (key, setting) -> key)
            .withSecrets(
                StoredDeliveries::withoutSecrets,
                "the destinations of the deliveries %s, which continue where they stopped once they are set again"));
  }

  /** Any part of a web address may be a secret, and SFTP always has one. */
  private static DeliverySetting withoutSecrets(DeliverySetting setting) {
    if (setting.getDelivery().getDestination().getUrl().matches("(file|mailto):.*|")) {
      return setting;
    }
    DeliverySetting.Builder bare = setting.toBuilder();
    bare.getDeliveryBuilder().clearDestination();
    return bare.build();
  }

  /** The active and the paused ones. */
  public static SortedMap<String, DeliverySetting> all(Registers registers) {
    var all = new TreeMap<>(PAUSED.in(registers));
    all.putAll(KIND.in(registers));
    return all;
  }

  /** Those that fail or are paused, each with its cause and the time since which it holds. */
  public static SortedMap<String, DeliverySetting> stopped(Registers registers) {
    var stopped = new TreeMap<>(KIND.in(registers));
    PAUSED
        .in(registers)
        .forEach((name, one) ->
            stopped.putIfAbsent(
                name, one.toBuilder().setFailure(PAUSE).clearFailingSinceUs().build()));
    stopped.values().removeIf(one -> one.getFailure().isEmpty());
    return stopped;
  }
}
