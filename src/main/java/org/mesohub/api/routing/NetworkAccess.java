package org.mesohub.api.routing;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.QualifiedName;

/**
 * The networks that one reader may read. It also decides on networks that do not exist yet.
 *
 * @param only the allow list; null if there is none
 * @param denied the networks that a policy withholds
 * @param owners the clusters whose qualified networks are withheld, except the {@code granted} ones
 */
public record NetworkAccess(
    @Nullable SortedSet<String> only,
    SortedSet<String> denied,
    SortedSet<String> owners,
    SortedSet<String> granted) {
  public static final NetworkAccess ALL = allBut(Collections.emptySortedSet());

  /** Stands for "no network" where an empty set selects all. No policy can restrict this name. */
  public static final String NO_NETWORK = "(none)";

  public static NetworkAccess allBut(SortedSet<String> denied) {
    return new NetworkAccess(
        null, denied, Collections.emptySortedSet(), Collections.emptySortedSet());
  }

  public boolean allows(String network) {
    return (only == null || only.contains(network))
        && !denied.contains(network)
        && (owners.isEmpty()
            || granted.contains(network)
            || !owners.contains(QualifiedName.owner(network)));
  }

  public boolean allowsAll() {
    return only == null && denied.isEmpty() && owners.isEmpty();
  }

  public boolean allowsObject(String id) {
    return allows(Digest.OBJECTS) && !Sharing.hides(only == null ? denied : Set.of(NO_NETWORK), id);
  }

  /** The allowed ones of some networks, as a new set. */
  public SortedSet<String> among(Collection<String> networks) {
    return networks.stream().filter(this::allows).collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Whether a later access lacks a share or grant for one of some networks; empty stands for all.
   */
  public boolean isRevokedBy(NetworkAccess later, Collection<String> networks) {
    if (!networks.isEmpty()) {
      return !among(networks).stream().allMatch(later::allows);
    }
    return (only == null && later.only != null)
        || !among(only == null ? granted : only).stream().allMatch(later::allows);
  }
}
