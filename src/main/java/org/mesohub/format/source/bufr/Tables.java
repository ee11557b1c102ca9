package org.mesohub.format.source.bufr;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.mesohub.Resources;

/**
 * WMO's tables B and D by master table version. A descriptor is written as the decimal number
 * FXXYYY.
 */
final class Tables {
  private static final int OLDEST_VERSION = 7;
  private static final Map<Integer, List<Entry>> ENTRIES = load();

  sealed interface Definition {}

  enum Kind {
    NUMBER,
    CODE,
    TEXT
  }

  /** A value is (its bits + reference) / 10^scale. */
  record Element(Kind kind, int scale, long reference, int bits) implements Definition {}

  record Sequence(List<Integer> descriptors) implements Definition {}

  private record Entry(int firstVersion, int lastVersion, Definition definition) {}

  private Tables() {}

  /** Throws {@link UnreadableMessage} for a descriptor that WMO's tables lack. */
  static Definition of(int descriptor, int version) {
    int known = Math.max(version, OLDEST_VERSION);
    for (Entry entry : ENTRIES.getOrDefault(descriptor, List.of())) {
      if (entry.firstVersion <= known && known <= entry.lastVersion) {
        return entry.definition;
      }
    }
    boolean local = descriptor / 1_000 % 100 >= 48 || descriptor % 1_000 >= 192;
    throw new UnreadableMessage(
        (local
                    ? "it needs its centre's local tables (descriptor %06d)"
                    : "descriptor %06d is not among WMO's for surface reports")
                .formatted(descriptor)
            + UnreadableMessage.CONVERT);
  }

  private static Map<Integer, List<Entry>> load() {
    var entries = new HashMap<Integer, List<Entry>>();
    Resources.lines(Tables.class, "tables.txt").forEach(line -> add(entries, line.split(" ", -1)));
    return entries;
  }

  /** The lines of earlier versions follow the current one and take precedence. */
  private static void add(Map<Integer, List<Entry>> entries, String[] fields) {
    String name = fields[0];
    Definition definition =
        name.startsWith("3")
            ? new Sequence(Stream.of(fields).skip(1).map(Integer::valueOf).toList())
            : new Element(
                Kind.values()["nct".indexOf(fields[1])],
                Integer.parseInt(fields[2]),
                Long.parseLong(fields[3]),
                Integer.parseInt(fields[4]));
    String[] versions = (name.contains("@") ? name.substring(7) : "0-255").split("-", -1);
    entries
        .computeIfAbsent(Integer.parseInt(name, 0, 6, 10), descriptor -> new ArrayList<>(1))
        .add(
            0, new Entry(Integer.parseInt(versions[0]), Integer.parseInt(versions[1]), definition));
  }
}
