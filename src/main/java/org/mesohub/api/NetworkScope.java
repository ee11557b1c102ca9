package org.mesohub.api;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.Internal;
import org.mesohub.notice.ChangeCode;

/**
 * The networks that a caller may read and change.
 *
 * @param networks the permitted ones, by their stored names; empty for no such limit
 * @param publicOnly whether networks that a sharing policy restricts are excluded
 * @param withoutIndoor the networks whose indoor columns are withheld, by their stored names
 */
public record NetworkScope(
    Set<String> networks, boolean publicOnly, @Internal(shared = true) Set<String> withoutIndoor) {
  public static final NetworkScope ALL = new NetworkScope(Set.of(), false);

  /** The scope of anonymous readers. */
  public static final NetworkScope PUBLIC = new NetworkScope(Set.of(), true);

  @Internal(shared = true)
  public NetworkScope {
    networks = Collections.unmodifiableSortedSet(new TreeSet<>(networks));
    withoutIndoor = Collections.unmodifiableSortedSet(new TreeSet<>(withoutIndoor));
  }

  /** With all columns. */
  public NetworkScope(Set<String> networks, boolean publicOnly) {
    this(networks, publicOnly, Set.of());
  }

  /** The scope of a token with this list of networks; an empty list does not limit it. */
  public static NetworkScope of(Set<String> networks) {
    return new NetworkScope(networks, false);
  }

  public boolean isAll() {
    return networks.isEmpty() && !publicOnly && withoutIndoor.isEmpty();
  }

  /** Whether the indoor columns of a network do not exist for this caller. */
  @Internal(shared = true)
  public boolean withholdsIndoor(String network) {
    return withoutIndoor.contains(network);
  }

  /** Whether this is an anonymous reader of only the networks that were made public. */
  @Internal(shared = true)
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
    return ApiException.of(
        ApiException.Reason.FORBIDDEN,
        "no access to %s: this token is limited to the networks %s; use those, or another token"
            .formatted(object, networks),
        ChangeCode.ACCESS_IS_LIMITED.of(object, networks));
  }
}
