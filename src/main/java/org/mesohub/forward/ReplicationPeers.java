package org.mesohub.forward;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.catalog.Registers;
import org.mesohub.catalog.SharedRows;
import org.mesohub.forward.sync.DeletionExchange;
import org.mesohub.routing.NotedDays;
import org.mesohub.routing.Sharing;

/** Finds the clusters that replication or overflow has left with rows of a network. */
@Internal(shared = true)
public final class ReplicationPeers {
  private static final String PUSH = "push/";

  private ReplicationPeers() {}

  /**
   * The clusters that may have copied it from this one.
   *
   * @param mayPush whether a push to a cluster may have included it
   */
  public static Set<String> withCopies(
      String network, Registers registers, Predicate<String> mayPush) {
    Set<String> clusters = matching(registers, PUSH, cursor -> true);
    clusters.removeIf(mayPush.negate());
    clusters.addAll(
        matching(
            registers,
            SharedRows.PULLED_BY,
            value -> DeletionExchange.puller(value).choice().has(network)));
    return clusters;
  }

  /** The clusters that have sent rows of it to this one, or store its overflow. */
  public static Set<String> withOriginals(String network, Registers registers) {
    Set<String> clusters =
        matching(
            registers,
            Sharing.GIVEN,
            value -> value.bytes().toStringUtf8().lines().anyMatch(network::equals));
    clusters.addAll(
        matching(
            registers,
            NotedDays.OVERFLOW,
            value ->
                NotedDays.read(value.bytes().toByteArray()).days().values().stream()
                    .anyMatch(day -> day.contains(network))));
    return clusters;
  }

  private static Set<String> matching(
      Registers registers, String prefix, Predicate<Registers.Value> test) {
    return registers.startingWith(prefix).entrySet().stream()
        .filter(register -> test.test(register.getValue()))
        .map(register -> register.getKey().substring(prefix.length()))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
