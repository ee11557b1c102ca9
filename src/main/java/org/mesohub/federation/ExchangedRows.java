package org.mesohub.federation;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.GuardedCopies;
import org.mesohub.federation.sync.CopyLedger;
import org.mesohub.federation.sync.DeletionExchange;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.SharedRows;

/** The networks of which replication or overflow has moved rows between this cluster and a peer. */
public record ExchangedRows(Registers registers, String peer) {
  private static final String PUSH = "push/";

  /** For every current or former peer with which rows were exchanged, by name. */
  public static List<ExchangedRows> all(Registers registers) {
    return Stream.of(PUSH, SharedRows.PULLED_BY, Sharing.GIVEN, NotedDays.OVERFLOW)
        .flatMap(prefix ->
            registers.startingWith(prefix).keySet().stream()
                .map(name -> name.substring(prefix.length())))
        .distinct()
        .sorted()
        .map(peer -> new ExchangedRows(registers, peer))
        .toList();
  }

  /** Those of which the peer's rows are stored here. */
  public SortedSet<String> received() {
    Registers.Value given = registers.get(Sharing.GIVEN + peer);
    return new TreeSet<>(given == null ? List.of() : given.bytes().toStringUtf8().lines().toList());
  }

  /** Those with rows that only the peer stores, because this cluster was full. */
  public SortedSet<String> overflowed() {
    Registers.Value noted = registers.get(NotedDays.OVERFLOW + peer);
    var networks = new TreeSet<String>();
    NotedDays.read(noted == null ? null : noted.bytes().toByteArray())
        .days()
        .values()
        .forEach(networks::addAll);
    return networks;
  }

  /** Whether the peer's last pull asked for a network. */
  public boolean isPulled(String network) {
    Registers.Value pull = registers.get(SharedRows.PULLED_BY + peer);
    return pull != null && DeletionExchange.puller(pull).choice().has(network);
  }

  /** Whether the peer's last pull named a network, which a pull of all networks does not. */
  public boolean namesInPull(String network) {
    Registers.Value pull = registers.get(SharedRows.PULLED_BY + peer);
    return pull != null && DeletionExchange.puller(pull).choice().networks().contains(network);
  }

  /** Whether any network was pushed to the peer. */
  public boolean hasPush() {
    return registers.get(PUSH + peer) != null;
  }

  /** What remains at the peer after its access has ended, for the operator. */
  public String remainingThere() {
    Registers.Value pull = registers.get(SharedRows.PULLED_BY + peer);
    if (pull == null && !hasPush()) {
      return "no copy was replicated to " + peer + "; it keeps only what its users have downloaded";
    }
    Set<String> networks =
        pull == null ? Set.of() : DeletionExchange.puller(pull).choice().networks();
    return "%s keeps the rows that it has copied%s: only its operator can delete them"
        .formatted(
            peer,
            networks.isEmpty() ? "" : " (most recently of " + String.join(", ", networks) + ")");
  }

  /** The changes that record a received network under another name, and its copy as incomplete. */
  public List<SetRegister> renaming(String network, String name) {
    SortedSet<String> given = received();
    given.remove(network);
    given.add(name);
    Registers.Value stored = registers.get(NotedDays.COPIES);
    NotedDays copied = NotedDays.read(stored == null ? null : stored.bytes().toByteArray());
    var days = new TreeMap<>(copied.days());
    days.values().removeIf(networks -> !networks.contains(network));
    days.replaceAll((day, networks) -> new TreeSet<>(Set.of(name)));
    return List.of(
        registers.change(Sharing.GIVEN + peer, ByteString.copyFromUtf8(String.join("\n", given))),
        registers.change(
            NotedDays.COPIES,
            copied.isEmpty() ? ByteString.EMPTY : ByteString.copyFrom(copied.with(days).toBytes())),
        registers.change(CopyLedger.PREFIX + peer, ByteString.EMPTY),
        GuardedCopies.renaming(registers, network, name));
  }
}
