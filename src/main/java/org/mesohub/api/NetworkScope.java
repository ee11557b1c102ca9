package org.mesohub.api;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.Ticket;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.storage.scan.Groups;

/**
 * The networks that a caller may read and change.
 *
 * @param networks the permitted ones, by their stored names; empty for no such limit
 * @param publicOnly whether networks that a sharing policy restricts are excluded
 * @param path how a request has come to this cluster, as in a {@link Ticket}; empty for a user of
 *     its own. It decides what is disclosed.
 * @param visitor supplies the present scope of a caller without a token, or null if that has none.
 *     A limited token reads those networks too.
 * @param groups limit it further, to their stations
 */
public record NetworkScope(
    Set<String> networks,
    boolean publicOnly,
    List<String> path,
    Supplier<@Nullable NetworkScope> visitor,
    Groups groups) {
  private static final Supplier<@Nullable NetworkScope> NO_VISITOR = () -> null;

  public static final NetworkScope ALL = new NetworkScope(Set.of(), false);

  /** The scope of anonymous readers. */
  public static final NetworkScope PUBLIC = new NetworkScope(Set.of(), true);

  /** A visitor's scope within some networks. */
  private record Within(Supplier<@Nullable NetworkScope> visitor, Set<String> networks)
      implements Supplier<@Nullable NetworkScope> {
    @Override
    public @Nullable NetworkScope get() {
      NetworkScope all = visitor.get();
      return all == null ? null : all.within(networks);
    }
  }

  public NetworkScope {
    networks = Collections.unmodifiableSortedSet(new TreeSet<>(networks));
    path = List.copyOf(path);
  }

  /** Of a client of this cluster. */
  public NetworkScope(Set<String> networks, boolean publicOnly) {
    this(
        networks,
        publicOnly,
        publicOnly ? List.of(Ticket.ANONYMOUS) : List.of(),
        NO_VISITOR,
        Groups.NONE);
  }

  /** The scope of a token with this list of networks; an empty list does not limit it. */
  public static NetworkScope of(Set<String> networks) {
    return new NetworkScope(networks, false);
  }

  /** The same networks, with only what is disclosed along a path. */
  public NetworkScope outside(List<String> other) {
    return new NetworkScope(networks, publicOnly, other, visitor, groups);
  }

  /** Only the stations of some groups, if there are any. Their reader is an outsider. */
  public NetworkScope inGroups(Groups some) {
    return some.isEmpty()
        ? this
        : new NetworkScope(networks, publicOnly, PUBLIC.path, NO_VISITOR, some);
  }

  public boolean isOfGroup() {
    return !groups.isEmpty();
  }

  /** The same networks, with only what visitors would get of them. */
  NetworkScope asOutsider() {
    return publicOnly || isOfGroup()
        ? this
        : outside(Stream.concat(path.stream(), PUBLIC.path.stream()).toList());
  }

  /** Whether it could read all of a network, and has {@link Caller#asOutsider asked} for less. */
  public boolean previews(String network) {
    return !publicOnly && !isOfGroup() && path.equals(PUBLIC.path) && permits(network);
  }

  /** A scope that also reads what a visitor may. Suppliers are compared, so pass a lasting one. */
  public NetworkScope orAs(Supplier<@Nullable NetworkScope> other) {
    return networks.isEmpty() || publicOnly || isOfGroup()
        ? this
        : new NetworkScope(networks, false, path, other, groups);
  }

  /** What it has of some networks. */
  public NetworkScope within(Set<String> some) {
    var permitted = new TreeSet<>(some);
    permitted.removeIf(network -> !permits(network));
    return new NetworkScope(
        permitted.isEmpty() ? Set.of(NetworkAccess.NO_NETWORK) : permitted,
        publicOnly,
        path,
        new Within(visitor, Set.copyOf(some)),
        groups);
  }

  public boolean isAll() {
    return networks.isEmpty() && !publicOnly && path.isEmpty();
  }

  /** Whether this is an anonymous reader of only the networks that were made public. */
  public boolean isPublishedOnly() {
    return publicOnly && !networks.isEmpty();
  }

  /** Whether the list permits a network. Sharing policies are not considered. */
  public boolean permits(String network) {
    return networks.isEmpty() || networks.contains(network);
  }

  /** Fails as FORBIDDEN unless the list permits a network. */
  public void require(String network) {
    if (!permits(network)) {
      throw forbidden("network '" + network + "'");
    }
  }

  /** The error for something outside this scope. */
  public ApiException forbidden(String object) {
    if (publicOnly) {
      return ApiException.of(
          ApiException.Reason.FORBIDDEN,
          "no anonymous access to " + object + ": send a token with the right to read",
          ChangeCode.NO_ANONYMOUS_ACCESS.of(object));
    }
    if (isOfGroup()) {
      // The attribute may be private.
      return new ApiException(
          ApiException.Reason.FORBIDDEN, ChangeCode.ACCESS_IS_OF_GROUP.of(object));
    }
    return ApiException.of(
        ApiException.Reason.FORBIDDEN,
        "no access to %s: this token is limited to the networks %s; use those, or another token"
            .formatted(object, networks),
        ChangeCode.ACCESS_IS_LIMITED.of(object, networks));
  }
}
