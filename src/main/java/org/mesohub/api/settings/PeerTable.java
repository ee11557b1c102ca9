package org.mesohub.api.settings;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.storage.catalog.Registers;

/**
 * All that the configuration and the registers say about other clusters. Immutable; {@link #of} is
 * the only place that merges these sources.
 *
 * @param entries by cluster name: the configured peers in their order, then the added ones, then
 *     the others
 */
public record PeerTable(Map<String, Entry> entries) {
  public static final PeerTable EMPTY = new PeerTable(Map.of());

  /** Where this cluster's connection to another is defined, in order of precedence. */
  public enum Connection {
    CONFIGURED,
    ADDED,
    INVITED,
    /** This cluster does not query the other, which may still call it. */
    NONE
  }

  /**
   * One cluster.
   *
   * @param added the stored settings of {@code peer add}, also if the configuration overrides them
   * @param setting that of a partner, or of an invitation that is not used yet
   * @param isRemoved whether its tokens and certificates are suspended
   * @param isFormerPartner whether it was a partner, and has not become an ordinary peer since
   */
  public record Entry(
      String cluster,
      Connection connection,
      @Nullable ByteString added,
      @Nullable PartnerSetting setting,
      boolean isRemoved,
      boolean isFormerPartner) {
    public boolean isPartner() {
      return setting != null && !setting.hasInvitation();
    }

    /** Its shares and copies; null unless it is a partner. */
    public @Nullable Partner partner() {
      return setting != null && isPartner() ? Partner.of(setting) : null;
    }

    /** Whether this cluster queries it at an address or tunnel that an operator has entered. */
    public boolean isConfiguredOrAdded() {
      return connection == Connection.CONFIGURED || connection == Connection.ADDED;
    }
  }

  /**
   * @param configured the names of the peers in the configuration file
   */
  public static PeerTable of(List<String> configured, Registers registers) {
    Map<String, ByteString> added = values(registers, StoredAccess.ADDED);
    Map<String, PartnerSetting> settings = Partner.KIND.in(registers);
    Set<String> removed = values(registers, StoredAccess.REMOVED).keySet();
    Set<String> formerPartners = values(registers, AccessRules.REMOVED).keySet();
    var names = new LinkedHashSet<>(configured);
    Stream.of(added.keySet(), settings.keySet(), removed, formerPartners).forEach(names::addAll);
    var entries = new LinkedHashMap<String, Entry>();
    for (String name : names) {
      PartnerSetting setting = settings.get(name);
      Connection connection =
          connection(configured.contains(name), added.containsKey(name), setting);
      boolean entered = configured.contains(name) || added.containsKey(name);
      entries.put(
          name,
          new Entry(
              name,
              connection,
              added.get(name),
              setting,
              removed.contains(name) && !entered,
              formerPartners.contains(name) && !(entered && setting == null)));
    }
    return new PeerTable(Collections.unmodifiableMap(entries));
  }

  private static Connection connection(
      boolean configured, boolean added, @Nullable PartnerSetting setting) {
    if (configured) {
      return Connection.CONFIGURED;
    }
    if (added) {
      return Connection.ADDED;
    }
    return setting != null && setting.hasLink() ? Connection.INVITED : Connection.NONE;
  }

  private static Map<String, ByteString> values(Registers registers, String prefix) {
    var values = new TreeMap<String, ByteString>();
    registers
        .startingWith(prefix)
        .forEach((name, value) -> values.put(name.substring(prefix.length()), value.bytes()));
    return values;
  }

  /** Supplies the table of the current registers: one instance until it changes. */
  @SuppressWarnings("ReferenceEquality") // most log entries leave the registers as they are
  public static Supplier<PeerTable> following(
      List<String> configured, Supplier<Registers> registers) {
    var cache = new AtomicReference<Map.@Nullable Entry<Registers, PeerTable>>();
    return () -> {
      Registers now = registers.get();
      Map.Entry<Registers, PeerTable> last = cache.get();
      if (last == null || last.getKey() != now) {
        PeerTable next = of(configured, now);
        last =
            Map.entry(now, last != null && next.equals(last.getValue()) ? last.getValue() : next);
        cache.set(last);
      }
      return last.getValue();
    };
  }

  /** The entry of any cluster; a blank one if nothing is known of it. */
  public Entry get(String cluster) {
    Entry entry = entries.get(cluster);
    return entry == null ? new Entry(cluster, Connection.NONE, null, null, false, false) : entry;
  }

  public Set<String> names(Predicate<Entry> test) {
    return entries.values().stream()
        .filter(test)
        .map(Entry::cluster)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The names of invited partners, by the fingerprints of their keys. */
  public Map<String, String> invited() {
    var names = new HashMap<String, String>();
    for (Entry entry : entries.values()) {
      PartnerSetting setting = entry.setting;
      if (setting != null && setting.hasLink()) {
        names.put(setting.getLink().getFingerprint(), entry.cluster);
      }
    }
    return names;
  }

  /**
   * The clusters that read here, or have shares to do so, although this cluster does not query
   * them; ascending.
   *
   * @param callers those that hold a token with the right {@code peer}, or are calling now
   */
  public SortedSet<String> readers(Collection<String> callers) {
    var readers = new TreeSet<>(callers);
    readers.addAll(names(Entry::isPartner));
    readers.removeIf(name ->
        get(name).connection != Connection.NONE || (get(name).isRemoved && !get(name).isPartner()));
    return readers;
  }
}
