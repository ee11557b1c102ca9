package org.mesohub.query.question;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where the result of a question is computed, for each network that it selects.
 *
 * @param owners the peers that compute it for the networks that they alone hold. Without any, a
 *     client's question is one ordinary read.
 * @param local the networks that this cluster alone holds. It reads their stored days or rows.
 * @param fetched the networks whose rows are merged here: several clusters have rows or records of
 *     them, or their holder cannot be asked
 */
public record Plan(List<Owners.Owner> owners, Set<String> local, Set<String> fetched) {

  /** One ordinary read, which finds the rows wherever they are. */
  public static final Plan ROWS = new Plan(List.of(), Set.of(), Set.of());

  /** The networks that this cluster computes. */
  Set<String> here() {
    var networks = new TreeSet<>(local);
    networks.addAll(fetched);
    return networks;
  }
}
