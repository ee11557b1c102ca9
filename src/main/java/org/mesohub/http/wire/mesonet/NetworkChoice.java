package org.mesohub.http.wire.mesonet;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;

/** Which networks a request means, and in which order. */
public record NetworkChoice(
    Choice ids, Choice names, boolean alphabetic, String status, TimeText times) {
  private static final Set<String> KNOWN =
      Set.of(
          "token",
          "apikey",
          "id",
          "shortname",
          "sortby",
          "output",
          "status",
          "timeformat",
          "scope",
          "partial");

  /** Throws {@link org.mesohub.storage.scan.InvalidQueryException}. */
  public static NetworkChoice parse(Params params) {
    params.allow(KNOWN);
    params.choice("output", "json");
    return new NetworkChoice(
        Choice.of(params.list("id")),
        Choice.of(params.list("shortname")),
        !params.choice("sortby", "", "alphabet").isEmpty(),
        params.has("status") ? params.choice("status", "active", "inactive") : "",
        TimeText.of(params.get("timeformat"), false));
  }

  boolean has(Site site) {
    String id = site.key().network();
    return ids.has(id, ApiIds.network(id)) && names.has(site.networkName(), id);
  }

  List<NetworkSummary> sorted(Collection<NetworkSummary> byId) {
    var chosen = byId.stream().filter(one -> status.isEmpty() || status.equals(one.status()));
    return (alphabetic ? chosen.sorted(Comparator.comparing(NetworkSummary::name)) : chosen)
        .toList();
  }
}
