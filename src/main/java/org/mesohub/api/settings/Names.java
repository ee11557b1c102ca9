package org.mesohub.api.settings;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.mesohub.observation.QualifiedName;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Registers;

/**
 * The current names of this cluster and its networks, and the configuration that refers to them.
 *
 * @param aliases the stored names of networks, by configured alias and by former name, also of a
 *     partner's network
 * @param former the current names of the own networks that were renamed, by each former name
 * @param closed the restricted networks, each with the clusters that may read it. Former names stay
 *     restricted, for results that were read before a rename.
 * @param owned (network, cluster) pairs written {@code network + "\t" + cluster}
 */
public record Names(
    String cluster,
    Map<String, String> aliases,
    Map<String, String> former,
    Map<String, Set<String>> closed,
    Set<String> owned) {
  /** The stored name for any name of a network. */
  public String network(String name) {
    return aliases.getOrDefault(name, name);
  }

  /** The former names of an own network, ascending. */
  public List<String> formerNamesOf(String network) {
    return former.keySet().stream()
        .filter(name -> network.equals(former.get(name)))
        .sorted()
        .toList();
  }

  /** The current names of partners' networks that their owners renamed, by each former name. */
  public Map<String, String> followed() {
    var followed = new HashMap<>(aliases);
    followed.entrySet().removeIf(one -> !QualifiedName.haveSameOwner(one.getKey(), one.getValue()));
    return followed;
  }

  /** {@link #closed}, and the parts of formerly joint networks that remain at some peers. */
  public Map<String, Set<String>> closedWith(List<String> peers) {
    var all = new HashMap<>(closed);
    for (String old : former.keySet()) {
      peers.forEach(
          peer -> all.computeIfAbsent(QualifiedName.of(old, peer), absent -> closed.get(old)));
    }
    return all;
  }

  /** Supplies these configured names as the registers change them: one instance until they do. */
  @SuppressWarnings("ReferenceEquality") // most log entries leave the registers as they are
  public Supplier<Names> following(Supplier<Registers> registers) {
    Registers first = registers.get();
    var cache = new AtomicReference<>(Map.entry(first, in(first)));
    return () -> {
      Registers now = registers.get();
      Map.Entry<Registers, Names> last = Objects.requireNonNull(cache.get());
      if (last.getKey() != now) {
        Names next = in(now);
        last = Map.entry(now, next.equals(last.getValue()) ? last.getValue() : next);
        cache.set(last);
      }
      return last.getValue();
    };
  }

  private Names in(Registers registers) {
    String name = NameRegisters.cluster(registers, cluster);
    Map<String, String> renamed = NameRegisters.former(registers);
    var all = new HashMap<>(renamed);
    aliases.forEach((alias, network) -> all.put(alias, renamed.getOrDefault(network, network)));
    Map<String, Set<String>> restricted = restrictions(closed, all);
    renamed.forEach(
        (old, current) -> restricted.computeIfAbsent(old, absent -> restricted.get(current)));
    var owners = new HashSet<String>();
    for (String pair : owned) {
      String[] parts = pair.split("\t", 2);
      owners.add(
          renamed.getOrDefault(network(parts[0]), parts[0])
              + "\t"
              + (parts[1].equals(cluster) ? name : parts[1]));
    }
    var own = new HashMap<>(renamed);
    own.keySet().removeIf(QualifiedName::isQualified);
    return new Names(
        name, Map.copyOf(all), Map.copyOf(own), Map.copyOf(restricted), Set.copyOf(owners));
  }

  /** A network with policies under several names is open only to the clusters that all allow. */
  private static Map<String, Set<String>> restrictions(
      Map<String, Set<String>> policies, Map<String, String> aliases) {
    Map<String, Set<String>> restricted = new HashMap<>();
    policies.forEach((network, clusters) ->
        restricted.merge(
            aliases.getOrDefault(network, network),
            clusters,
            (one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet())));
    return restricted;
  }
}
