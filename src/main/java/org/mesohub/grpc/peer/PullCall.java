package org.mesohub.grpc.peer;

import static org.mesohub.grpc.wire.Invalid.invalid;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Given;
import org.mesohub.api.FederationApi.GivenPart;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.GivenRows;
import org.mesohub.query.AnswerBatch;
import org.mesohub.routing.Choice;
import org.mesohub.routing.DaysPart;
import org.mesohub.routing.PassCursor;
import org.mesohub.routing.PassCursor.ChoiceId;
import org.mesohub.routing.Sharing;
import org.mesohub.segment.Tombstone;

/**
 * Serves {@code Give} of {@code mesohub.v1.FederationService}: streams the rows that another
 * cluster pulls.
 */
final class PullCall {
  private static final ChoiceId UNNAMED = new ChoiceId(0, 0);

  private PullCall() {}

  static void serve(Call call, FederationApi federation, GiveRequest ask) {
    long after = ask.getAfterCommit();
    long round = ask.getUpToCommit() == 0 ? after : ask.getUpToCommit();
    if (ask.getCluster().isEmpty() || after < 0 || round < after) {
      throw invalid(
          "cluster, after_commit, up_to_commit: expected a name, and after_commit <= up_to_commit");
    }
    if (Math.max(ask.getNetworksCount(), ask.getGivenCount()) > RequestCodec.LIST_MAX) {
      throw invalid("networks, given: at most " + RequestCodec.LIST_MAX);
    }
    new PeerScope(call).requireNamed(ask.getNetworksList());
    var choice =
        new Choice(
            new TreeSet<>(ask.getNetworksList()),
            new TreeSet<>(),
            ask.getFirstDay(),
            ask.getLastDay());
    var at = new PassCursor(after, round, ask.getNextDay(), 0, UNNAMED);
    String caller = call.principal().authenticatedName();
    Future<Given> pulled =
        ask.hasEditsAfter()
            ? federation.give(ask.getCluster(), at, choice, caller, ask.getEditsAfter())
            : federation.give(ask.getCluster(), at, choice, caller);
    pulled.onComplete(
        given -> {
          call.cleanup(given::close);
          call.vertx()
              .executeBlocking(() -> beforeRows(federation, ask, choice, given), false)
              .onComplete(first -> write(call, federation, ask, given, first), call::fail);
        },
        call::fail);
  }

  private static List<Buffer> beforeRows(
      FederationApi federation, GiveRequest ask, Choice choice, Given given) {
    long after = ask.hasDeletionsAfter() ? ask.getDeletionsAfter() : Long.MAX_VALUE;
    var deletions =
        new ArrayList<>(
            federation
                .deletions()
                .pull(ask.getCluster(), choice, after, ask.getAcceptsDeletions()));
    given.gaps().forEach(days -> deletions.add(gap(days)));
    Sharing sharing = federation.policies().toldTo(ask.getCluster());
    return Stream.concat(
            deletions.stream()
                .map(deletion -> GivenRows.newBuilder().setDeletion(VersionCodec.write(deletion))),
            PeerEditCodec.messages(federation.cluster(), given.edits(), sharing).stream()
                .map(edits -> GivenRows.newBuilder().setRows(edits)))
        .map(PullCall::buffer)
        .toList();
  }

  /** No release applies a deletion without an author: it only stops taking its days as complete. */
  private static Tombstone gap(DaysPart days) {
    var range =
        new TimeRange(new Day(days.firstDay()).startMicros(), new Day(days.lastDay()).endMicros());
    return new Tombstone(1, range, Set.of(), List.of());
  }

  private static void write(
      Call call, FederationApi federation, GiveRequest ask, Given given, List<Buffer> first) {
    if (call.isDone()) {
      return;
    }
    call.write(GivenRows.newBuilder().setRound(given.round()).build());
    Sharing sharing = federation.policies().toldTo(ask.getCluster());
    if (ask.getGivenCount() > 0) {
      var told = PassedCodec.policies(federation.cluster(), ask.getGivenList(), sharing);
      call.write(GivenRows.newBuilder().setPolicies(told).build());
    }
    var ready = new ArrayDeque<>(first);
    Outbound.pumpLater(
        call,
        () ->
            ready.isEmpty()
                ? given
                    .next(part -> messages(federation.cluster(), sharing, part))
                    .map(
                        messages -> {
                          if (messages != null) {
                            ready.addAll(messages);
                          }
                          return ready.poll();
                        })
                : Future.succeededFuture(ready.poll()));
  }

  private static List<Buffer> messages(String cluster, Sharing sharing, GivenPart part) {
    AnswerBatch rows = part.rows();
    return rows == null
        ? List.of(buffer(GivenRows.newBuilder().setDay(part.epochDay())))
        : PassedCodec.messages(cluster, rows, sharing).stream()
            .map(message -> buffer(GivenRows.newBuilder().setRows(message)))
            .toList();
  }

  private static Buffer buffer(GivenRows.Builder message) {
    return Buffer.buffer(message.build().toByteArray());
  }
}
