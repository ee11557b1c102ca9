package org.mesohub.api.settings;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecords;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.StoredSensors;

/** The changes that are in force at one moment, as a hash for each heading. */
final class ChangeVersion implements SensorRecords.Version {
  private record Heading(String network, String name, boolean isName, String former) {}

  private record Hashed(FieldChanges.Change first, long hash) {}

  private final Map<Heading, Hashed> headings = new HashMap<>();
  private final UnaryOperator<String> canonical;

  /**
   * @param canonical resolves the aliases and former names of networks
   */
  ChangeVersion(UnaryOperator<String> canonical) {
    this.canonical = canonical;
  }

  /** Adds the changes of a table. Call it before the version is shared. */
  void add(String network, StoredSensors table) {
    for (StoredSensors.Entry entry : table.getEntriesList()) {
      if (entry.hasChange() && !entry.getChange().getUndone()) {
        long hash = Arrays.hashCode(entry.toByteArray());
        for (StoredSensors.Sensor sensor : entry.getSensorsList()) {
          headings.merge(
              new Heading(network, sensor.getHeading(), sensor.getIsName(), sensor.getFormer()),
              new Hashed(
                  new FieldChanges.Change("", TimeRange.ALL, SensorCodec.read(sensor)), hash),
              (earlier, later) -> new Hashed(earlier.first, earlier.hash + later.hash));
        }
      }
    }
  }

  @Override
  public long of(Set<String> networks, List<FieldMeaning> fields) {
    if (headings.isEmpty()) {
      return 0;
    }
    List<String> names = networks.stream().map(canonical).toList();
    return headings.entrySet().stream()
        .filter(one -> names.contains(canonical.apply(one.getKey().network)))
        .map(Map.Entry::getValue)
        .filter(one -> fields.stream().anyMatch(one.first::concerns))
        .mapToLong(Hashed::hash)
        .sum();
  }
}
