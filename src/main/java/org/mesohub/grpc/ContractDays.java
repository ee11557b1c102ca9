package org.mesohub.grpc;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.mesohub.Internal;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.grpc.legacy.LegacyAccessPolicy;
import org.mesohub.grpc.legacy.LegacyPartialResults;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.contract.DateResponse;
import org.mesohub.proto.contract.Dates;
import org.mesohub.proto.v1.Scope;

/**
 * Serves {@code getUniqueDateIds} of the legacy (2018) protocol: the days of all clusters, or a
 * failure.
 */
public final class ContractDays {
  /** Request header that limits the list to the cluster called; the request has no sender field. */
  public static final String SCOPE_HEADER = "mesohub-scope";

  /** The value of {@link #SCOPE_HEADER}. */
  public static final String LOCAL = "local";

  private final NodeApi node;
  private final LegacyAccessPolicy policy;

  @Internal
  public ContractDays(NodeApi node, LegacyAccessPolicy policy) {
    this.node = node;
    this.policy = policy;
  }

  @Internal
  public void handle(Call call) {
    boolean local =
        LOCAL.equals(call.request().headers().get(SCOPE_HEADER)) || policy.isPeer(call.principal());
    Future<Listed<Day>> days = days(call, local ? Scope.SCOPE_LOCAL : Scope.SCOPE_AUTO);
    Future<List<Listed<Day>>> legacyDays =
        local ? Future.succeededFuture(List.of()) : policy.legacyDays();
    days.compose(listed -> legacyDays.map(others -> union(listed, others)))
        .compose(ContractDays::response)
        .onComplete(call::end, call::fail);
  }

  private static Listed<Day> union(Listed<Day> first, List<Listed<Day>> others) {
    var days = new TreeSet<>(first.items());
    var peers = new ArrayList<>(first.peers());
    for (Listed<Day> other : others) {
      days.addAll(other.items());
      peers.addAll(other.peers());
    }
    return new Listed<>(List.copyOf(days), peers);
  }

  private Future<Listed<Day>> days(Call call, Scope scope) {
    NetworkAccess access = policy.access(call.principal(), "", true);
    return node.calledBy(call.caller())
        .reaching(ReadCalls.reach(call, scope))
        .countDays(TimeRange.ALL)
        .map(listed -> {
          List<Day> visible =
              listed.items().stream()
                  .filter(day ->
                      access.allowsAll()
                          || day.getValue().networks().stream().anyMatch(access::allows))
                  .map(Map.Entry::getKey)
                  .toList();
          return new Listed<>(visible, listed.peers());
        });
  }

  private static Future<DateResponse> response(Listed<Day> days) {
    var response = DateResponse.newBuilder();
    days.items().forEach(day -> response.addDates(Dates.newBuilder().setDate(day.basic())));
    return LegacyPartialResults.check(
            days.peers(), "send the header " + SCOPE_HEADER + ": " + LOCAL)
        .map(response.build());
  }
}
