package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;
import static org.mesohub.proto.v1.Scope.SCOPE_LOCAL;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.Service;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutSession;
import org.mesohub.api.Reach;
import org.mesohub.api.Right;
import org.mesohub.api.StationEdits;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.routing.Scope;
import org.mesohub.grpc.AnnouncementCodec;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.TypedNotes;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.v1.AsideRequest;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.EditResponse;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.ListEditsResponse;
import org.mesohub.proto.v1.NetworksRequest;
import org.mesohub.proto.v1.NetworksResponse;
import org.mesohub.proto.v1.RuleEnd;
import org.mesohub.proto.v1.ShowRequest;
import org.mesohub.proto.v1.ShowResponse;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.Stations;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.PartnerHistories;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.EditPlan;
import org.mesohub.query.question.RuleEnding;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.storage.scan.Selection;

/** Serves {@code mesohub.v1.StationService}. */
public record StationApi(NodeApi node) {
  private static final int EDITS_MAX = 2_000;
  private static final int SHOWN_MAX = 100;

  /** Length of a message from which no further edit is added. */
  private static final int MESSAGE_BYTES = 1 << 20;

  private static final List<String> KINDS =
      StationEdit.getDescriptor().getRealOneofs().get(0).getFields().stream()
          .map(field -> field.getName().replace("_from_us", ""))
          .toList();

  public static Service of(
      ServiceContext context,
      NodeApi node,
      NetworkDescriptions networks,
      @Nullable FederationApi federation) {
    var api = new StationApi(node);
    return context
        .service(Stations.getDescriptor().findServiceByName("StationService"))
        .unary("Edit", Right.CURATE, EditRequest.parser(), api::edit)
        .unary("Aside", Right.CURATE, AsideRequest.parser(), api::aside)
        .serverStream("ListEdits", Right.READ, ListEditsRequest.parser(), api::list)
        .unary("Show", Right.READ, ShowRequest.parser(), api::show)
        .unary(
            "Networks",
            Right.READ,
            NetworksRequest.parser(),
            (principal, request) ->
                networks(networks.shownTo(NetworkView.of(principal.caller().scope(), federation))))
        .build();
  }

  private static Future<NetworksResponse> networks(Map<String, NetworkDescription> shown) {
    var response = NetworksResponse.newBuilder();
    shown.forEach(
        (network, about) -> response.addNetworks(AnnouncementCodec.write(network, about)));
    return Future.succeededFuture(response.build());
  }

  private Future<EditResponse> edit(Principal principal, EditRequest request) {
    return (request.hasEndRule() ? end(principal, request) : commit(principal, request))
        .map(done ->
            EditResponse.newBuilder()
                .setCommit(done.commit())
                .addAllEdits(
                    done.edits().stream()
                        .limit(2L * EDITS_MAX)
                        .map(EditCodec::write)
                        .map(TypedNotes::withFields)
                        .toList())
                .setUnchanged(done.unchanged())
                .addAllWarnings(done.warnings())
                .addAllTypedNotices(NoticeCodec.write(done.notices()))
                .build());
  }

  private Future<StationEdits.Outcome> commit(Principal principal, EditRequest request) {
    if (request.getEditsCount() == 0 || request.getEditsCount() > EDITS_MAX) {
      throw invalid("edits: " + request.getEditsCount() + " given; send 1 to " + EDITS_MAX);
    }
    List<Edit> edits = request.getEditsList().stream().map(StationApi::read).toList();
    NodeApi view =
        node.calledBy(principal.caller()).reaching(new Reach(Scope.AUTO, Reach.NO_DEADLINE));
    return EditPlan.commit(
        ReadContext.of(view, Notices.acceptingFailures()),
        view.edits(),
        cells -> putCells(view, principal, cells),
        new StationEdits.Request(
            edits,
            request.getDryRun(),
            principal.name(),
            any -> true,
            principal.rights().containsAll(Set.of(Right.PUT, Right.DELETE))),
        request.getOneSite());
  }

  private Future<AsideResponse> aside(Principal principal, AsideRequest request) {
    Right further =
        switch (request.getAction()) {
          case LIST -> Right.READ;
          case APPLY -> Right.PUT;
          case DISCARD -> Right.DELETE;
          case UNRECOGNIZED -> throw invalid("action: expected LIST, APPLY or DISCARD");
        };
    Principals.demand(principal, Right.READ);
    Principals.demand(principal, further);
    if (request.getAction() == AsideRequest.Action.DISCARD
        && request.getStationsCount() + request.getNetworksCount() == 0
        && request.getSource().isEmpty()) {
      throw invalid(
          "discarding cannot be undone, and no rows are selected; nothing was changed: name a station, a network or a source");
    }
    var selection =
        new Selection(
            EditCodec.range(
                request.hasFromUs(), request.getFromUs(), request.hasToUs(), request.getToUs()),
            RequestCodec.stations(request.getStationsList()),
            Set.copyOf(request.getNetworksList()),
            null,
            List.of());
    NodeApi view = node.calledBy(principal.caller());
    view.checkAccess(selection);
    return view.edits()
        .aside(
            new StationEdits.Aside(
                selection,
                request.getSource(),
                request.getAction(),
                principal.name(),
                any -> true));
  }

  /** The right to curate suffices, because the cells are missing and replace none. */
  private static Future<?> putCells(
      NodeApi view, Principal principal, List<ObservationBatch> cells) {
    PutSession put =
        view.put(
            PutOptions.builder(principal.name())
                .caller(principal.caller().name())
                .source(Change.Estimate.SOURCE)
                .build());
    Future<Void> sent = Future.succeededFuture();
    for (ObservationBatch batch : cells) {
      sent = sent.compose(before -> put.batch(batch));
    }
    return sent.compose(all -> put.finish()).onFailure(failure -> put.cancel());
  }

  private Future<StationEdits.Outcome> end(Principal principal, EditRequest request) {
    if (request.getEditsCount() > 0) {
      throw invalid("end_rule: given together with edits; send one of them");
    }
    RuleEnd end = request.getEndRule();
    var station = Selection.ALL.withStations(RequestCodec.stations(List.of(end.getStation())));
    NodeApi view = node.calledBy(principal.caller());
    view.checkAccess(station);
    Set<String> kinds = Set.of("flag", "adjust", "rename");
    return withAllIds(view, station, false)
        .map(all -> new StationEdits.Filter(all, kinds, false, 0, any -> true))
        .compose(view.edits()::list)
        .map(entries -> entries.stream().map(StationEdits.Entry::edit).toList())
        .map(new RuleEnding(end.getId(), end.getTimeUs())::plan)
        .map(all ->
            new StationEdits.Request(all, request.getDryRun(), principal.name(), any -> true))
        .compose(view.edits()::edit);
  }

  private static Edit read(StationEdit message) {
    Edit edit;
    try {
      edit = EditCodec.read(TypedNotes.withNote(message)).stamped(Stamp.NONE, 0);
    } catch (IllegalArgumentException e) {
      throw ApiException.of(
          ApiException.Reason.INVALID,
          "edits: " + e.getMessage(),
          ChangeCode.INVALID_VALUE.of(Noticed.orPlain(e)));
    }
    if (edit.change() instanceof Change.Rule rule) {
      requireDaysZone(rule);
    }
    return edit;
  }

  private static void requireDaysZone(Change.Rule rule) {
    try {
      EditCheck.checkDaysZone(rule);
    } catch (IllegalArgumentException e) {
      String cause = String.valueOf(e.getMessage());
      throw ApiException.of(
          ApiException.Reason.INVALID,
          "edits.days_zone: " + cause,
          ChangeCode.INVALID_VALUE.of(cause).at("days_zone"));
    }
  }

  private void list(Call call, ListEditsRequest request) {
    if (!KINDS.containsAll(request.getKindsList())) {
      throw invalid("kinds: expected some of " + String.join(", ", KINDS));
    }
    var selection =
        new Selection(
            EditCodec.range(
                request.hasFromUs(), request.getFromUs(), request.hasToUs(), request.getToUs()),
            RequestCodec.stations(request.getStationsList()),
            Set.copyOf(request.getNetworksList()),
            null,
            List.of());
    NodeApi view = calledBy(call.caller(), request.getOutside());
    view.checkAccess(selection);
    Set<String> kinds = Set.copyOf(request.getKindsList());
    Set<Long> commits = Set.copyOf(request.getCommitsList());
    withAllIds(view, selection, request.getScope() == SCOPE_LOCAL)
        .map(all ->
            new StationEdits.Filter(
                all, kinds, request.getWithdrawn(), request.getAsOfCommit(), any -> true))
        .compose(view.edits()::list)
        .map(all ->
            all.stream()
                .filter(one -> commits.isEmpty() || commits.contains(one.edit().stamp().commit())))
        .onComplete(entries -> write(call, entries.iterator(), request.getOutside()), call::fail);
  }

  private NodeApi calledBy(Caller caller, boolean outside) {
    return node.calledBy(outside ? caller.asOutsider() : caller);
  }

  /** Adds the other ids of the named stations, since only a peer may know of their renames. */
  private static Future<Selection> withAllIds(NodeApi view, Selection named, boolean isLocal) {
    if (isLocal || named.stations().isEmpty()) {
      return Future.succeededFuture(named);
    }
    ReadContext all =
        ReadContext.of(view, Notices.acceptingFailures())
            .within(Scope.AUTO)
            .aside(ReadCode.FORMER_IDS_UNKNOWN::of);
    return all.asksPeers(named)
        .compose(asks ->
            asks ? all.stations(named) : Future.succeededFuture(List.<NodeApi.StationInfo>of()))
        .map(listed -> {
          var ids = new LinkedHashSet<>(named.stations());
          listed.stream()
              .flatMap(NodeApi.StationInfo::keys)
              .forEach(key -> ids.add(new StationSelector(key.network(), key.station())));
          return named.withStations(List.copyOf(ids));
        });
  }

  private static void write(Call call, Iterator<StationEdits.Entry> remaining, boolean outside) {
    Outbound.pump(
        call,
        () -> {
          var response = ListEditsResponse.newBuilder().setOutside(outside);
          for (int bytes = 0; remaining.hasNext() && bytes < MESSAGE_BYTES; ) {
            StationEdits.Entry entry = remaining.next();
            StationEdit edit =
                TypedNotes.withFields(EditCodec.write(entry.edit())).toBuilder()
                    .setWithdrawnBy(entry.withdrawnBy())
                    .build();
            bytes += edit.getSerializedSize();
            response.addEdits(edit);
            if (!entry.warning().isEmpty()) {
              response.addWarnings(entry.warning());
            }
          }
          return response.getEditsCount() == 0
              ? null
              : Buffer.buffer(response.build().toByteArray());
        },
        () -> null);
  }

  private Future<ShowResponse> show(Principal principal, ShowRequest request) {
    if (request.getStationsCount() == 0 || request.getStationsCount() > SHOWN_MAX) {
      throw invalid("stations: " + request.getStationsCount() + " given; name 1 to " + SHOWN_MAX);
    }
    var selection = Selection.ALL.withStations(RequestCodec.stations(request.getStationsList()));
    NodeApi view = calledBy(principal.caller(), request.getOutside());
    view.checkAccess(selection);
    return view.edits()
        .histories(
            new StationEdits.Filter(
                selection, Set.of(), false, request.getAsOfCommit(), any -> true))
        .compose(stored ->
            request.getAsOfCommit() != 0 || request.getScope() == SCOPE_LOCAL
                ? Future.succeededFuture(stored)
                : PartnerHistories.add(
                    ReadContext.of(view, Notices.acceptingFailures()), selection, stored))
        .map(histories -> {
          var response = ShowResponse.newBuilder().setOutside(request.getOutside());
          histories.forEach((key, history) ->
              response
                  .addStationsBuilder()
                  .setNetwork(key.network())
                  .setStation(key.station())
                  .setHistory(TypedNotes.withFields(EditCodec.write(history))));
          return response.build();
        });
  }
}
