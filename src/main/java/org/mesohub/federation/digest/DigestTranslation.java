package org.mesohub.federation.digest;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.routing.DayFilter;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.RenamedFilter;

/** Gives the digests of one peer the network names of this cluster. Confined to one event loop. */
final class DigestTranslation {
  private final Vertx vertx;
  private final Map<RenamedFilter, Future<DayFilter>> filters = new HashMap<>();
  private final Set<RenamedFilter> inUse = new HashSet<>();

  DigestTranslation(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Omits the clusters that are not queried by this link. */
  Told toLocal(Told remote, LinkNames names) {
    inUse.clear();
    var reachable = new ArrayList<Reachable>();
    for (Reachable one : remote.reachable()) {
      if (!names.excluded().contains(one.cluster())) {
        Digest digest = toLocal(one.digest(), names);
        reachable.add(
            new Reachable(
                one.cluster(), one.hops(), one.version(), one.ageMillis(), digest, one.about()));
      }
    }
    Digest digest = toLocal(remote.digest(), names);
    Digest beyond = toLocal(remote.beyond(), names);
    if (beyond == null && remote.beyond() != null) {
      digest = null; // it would be advertised in place of the restricted one
    }
    filters.keySet().retainAll(inUse);
    return new Told(
        remote.version(), remote.ageMillis(), digest, beyond, reachable, remote.copied());
  }

  /** Null while a worker rebuilds its filter. */
  private @Nullable Digest toLocal(@Nullable Digest remote, LinkNames link) {
    if (remote == null) {
      return null;
    }
    var names = new HashMap<String, String>();
    remote.networks().forEach(network -> names.computeIfAbsent(network, link::toLocal));
    var networks = new TreeSet<>(names.values());
    DayFilter filter = remote.filter();
    if (!names.keySet().equals(networks)) {
      var renamed =
          new RenamedFilter(filter, remote.firstDay(), remote.lastDay(), remote.objects(), names);
      inUse.add(renamed);
      filter = filters.computeIfAbsent(renamed, this::build).result();
    }
    return filter == null ? null : remote.holding(networks, filter, remote.objects());
  }

  private Future<DayFilter> build(RenamedFilter filter) {
    return filter.isQuick()
        ? Future.succeededFuture(filter.build())
        : vertx.executeBlocking(filter::build, false);
  }
}
