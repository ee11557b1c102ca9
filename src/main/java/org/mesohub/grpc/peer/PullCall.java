package org.mesohub.grpc.peer;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Given;
import org.mesohub.api.FederationApi.GivenPart;
import org.mesohub.api.FederationApi.PulledCopy;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.PassCursor.ChoiceId;
import org.mesohub.api.routing.Sharing;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.GivenRows;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.segment.Tombstone;

/**
 * Serves {@code Give} of {@code mesohub.v1.FederationService}: streams the rows that another
 * cluster pulls.
 */
final class PullCall {
  private static final ChoiceId UNNAMED = new ChoiceId(0, 0);

  private PullCall() {}

  static void serve(Call call, FederationApi federation, GiveRequest request) {
    long after = request.getAfterCommit();
    long round = request.getUpToCommit() == 0 ? after : request.getUpToCommit();
    if (request.getCluster().isEmpty() || after < 0 || round < after) {
      throw invalid(
          "cluster, after_commit, up_to_commit: expected a name, and after_commit <= up_to_commit");
    }
    if (Math.max(request.getNetworksCount(), request.getGivenCount()) > RequestCodec.LIST_MAX) {
      throw invalid("networks, given: at most " + RequestCodec.LIST_MAX);
    }
    new PeerScope(call).requireNamed(request.getNetworksList());
    var choice =
        new Choice(
            new TreeSet<>(request.getNetworksList()),
            new TreeSet<>(),
            request.getFirstDay(),
            request.getLastDay());
    PeerScope.requireCopy(call, federation, request.getCluster(), choice.networks());
    var cursor = new PassCursor(after, round, request.getNextDay(), 0, UNNAMED);
    String caller = call.principal().authenticatedName();
    var copy =
        new PulledCopy(
            request.hasEditsAfter()
                ? OptionalLong.of(request.getEditsAfter())
                : OptionalLong.empty(),
            Set.copyOf(request.getKeepsUnreadList()),
            Set.copyOf(request.getWithoutRowsList()));
    endOnOtherTerms(call, federation, request.getCluster(), copy.keptUnread());
    Future<Given> pulled = federation.give(request.getCluster(), cursor, choice, caller, copy);
    pulled.onComplete(
        changes -> {
          call.cleanup(changes::close);
          call.vertx()
              .executeBlocking(() -> beforeRows(federation, request, choice, changes), false)
              .onComplete(first -> write(call, federation, request, changes, first), call::fail);
        },
        call::fail);
  }

  /** Fails the call once the puller's copy is to get other parts of its networks. */
  private static void endOnOtherTerms(
      Call call, FederationApi federation, String puller, Set<String> keptUnread) {
    AccessRules shares = federation.shares();
    Set<String> networks = shares.granted(puller, Grant.COPY);
    Disclosures before = shares.copiedTo(puller, networks, keptUnread);
    call.recheck(() -> {
      if (!before.equals(federation.shares().copiedTo(puller, networks, keptUnread))) {
        throw ApiException.unavailable(
            federation.cluster() + " has changed what it shows of a network: pull again");
      }
    });
  }

  private static List<Buffer> beforeRows(
      FederationApi federation, GiveRequest request, Choice choice, Given changes) {
    long after = request.hasDeletionsAfter() ? request.getDeletionsAfter() : Long.MAX_VALUE;
    var deletions =
        new ArrayList<>(
            federation
                .deletions()
                .pull(request.getCluster(), choice, after, request.getAcceptsDeletions()));
    changes.gaps().forEach(days -> deletions.add(gap(days)));
    Sharing sharing = federation.policies().toldTo(request.getCluster());
    return Stream.of(
            presentOnly(changes),
            deletions.stream()
                .map(deletion -> GivenRows.newBuilder().setDeletion(VersionCodec.write(deletion))),
            PeerEditCodec.messages(federation.cluster(), changes.edits(), sharing).stream()
                .map(edits -> GivenRows.newBuilder().setRows(edits)))
        .flatMap(parts -> parts)
        .map(PullCall::buffer)
        .toList();
  }

  /**
   * Encodes a gap as a deletion without an author. No release applies one; the receiver only stops
   * treating its days as complete.
   */
  private static Tombstone gap(DaysPart days) {
    var range =
        new TimeRange(new Day(days.firstDay()).startMicros(), new Day(days.lastDay()).endMicros());
    return new Tombstone(1, range, Set.of(), List.of());
  }

  private static void write(
      Call call, FederationApi federation, GiveRequest request, Given changes, List<Buffer> first) {
    if (call.isDone()) {
      return;
    }
    call.write(GivenRows.newBuilder().setRound(changes.round()).build());
    Sharing sharing = federation.policies().toldTo(request.getCluster());
    if (request.getGivenCount() > 0) {
      var policies =
          PassedCodec.policies(
              federation.cluster(), PeerScope.withPolicies(federation, request), sharing);
      call.write(GivenRows.newBuilder().setPolicies(policies).build());
    }
    var ready = new ArrayDeque<>(first);
    Outbound.pumpLater(
        call,
        () ->
            ready.isEmpty()
                ? changes
                    .next(part -> messages(federation.cluster(), sharing, changes, part))
                    .map(messages -> {
                      if (messages != null) {
                        ready.addAll(messages);
                      }
                      return ready.poll();
                    })
                : Future.succeededFuture(ready.poll()));
  }

  private static Stream<GivenRows.Builder> presentOnly(Given changes) {
    return changes.presentOnly().stream()
        .map(network -> GivenRows.newBuilder().setPresentOnly(network));
  }

  private static List<Buffer> messages(
      String cluster, Sharing sharing, Given changes, GivenPart part) {
    AnswerBatch rows = part.rows();
    return rows == null
        ? Stream.concat(
                presentOnly(changes), Stream.of(GivenRows.newBuilder().setDay(part.epochDay())))
            .map(PullCall::buffer)
            .toList()
        : PassedCodec.messages(cluster, rows, sharing).stream()
            .map(message -> buffer(GivenRows.newBuilder().setRows(message)))
            .toList();
  }

  private static Buffer buffer(GivenRows.Builder message) {
    return Buffer.buffer(message.build().toByteArray());
  }
}
