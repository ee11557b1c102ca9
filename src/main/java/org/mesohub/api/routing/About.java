package org.mesohub.api.routing;

import java.util.SortedSet;

/**
 * The identity of a cluster and the networks that it owns, as it announces them beside its digest.
 *
 * @param cluster the cluster's name
 * @param identity random id, generated once, that distinguishes clusters with the same name; empty
 *     if none was announced
 * @param owned networks that the cluster claims to own
 * @param skippedCommits how many commit numbers its restores have skipped
 */
public record About(String cluster, String identity, SortedSet<String> owned, long skippedCommits) {
  public About {}
}
