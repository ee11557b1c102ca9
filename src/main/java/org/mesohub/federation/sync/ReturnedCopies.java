package org.mesohub.federation.sync;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.PassCursor.ChoiceId;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.api.settings.GuardedCopies;
import org.mesohub.api.settings.Partner;
import org.mesohub.federation.LocalCommits;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.grpc.ReclaimParts;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.CopyGuard;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.ReclaimPart;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.DisclosedVersions;

/** Sends the archived copies of a partner's networks back to it, under its own names. */
public final class ReturnedCopies implements ReclaimParts {
  private final String cluster;

  /** The owner's names, by the names of the copies here. */
  private final Map<String, String> names = new HashMap<>();

  private final Deque<ReclaimPart> ready = new ArrayDeque<>();
  private final ReplicationSource rows;

  /** Blocks. Fails as FORBIDDEN without the administrator's consent, and as NOT_FOUND. */
  public ReturnedCopies(
      LocalCommits commits,
      WorkerExecutor workers,
      String cluster,
      String partner,
      List<String> requested) {
    this.cluster = cluster;
    CatalogueState state = commits.now();
    PartnerSetting setting = Partner.KIND.in(state.registers()).get(partner);
    if (setting == null || !setting.hasLink() || !setting.getMayReclaim()) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "%s has not agreed to return its copies: its administrator must run mesohub peer invite %s --replace, and this cluster must join again"
              .formatted(cluster, partner));
    }
    List<ArchivedCopy> all =
        ArchivedCopy.in(state.registers()).stream()
            .filter(copy -> copy.owner().equals(partner) && !copy.network().isEmpty())
            .filter(copy ->
                state.days().values().stream().anyMatch(day -> day.present().contains(copy.name())))
            .toList();
    Map<String, String> renamed = NameRegisters.former(state.registers());
    List<ArchivedCopy> outdated =
        all.stream().filter(copy -> hasLaterName(copy, all, renamed)).toList();
    Map<String, ArchivedCopy> chosen = choose(all, requested);
    if (requested.isEmpty()) {
      chosen.values().removeAll(outdated);
    }
    var first = ReclaimPart.newBuilder();
    Map<String, CopyGuard> guards = GuardedCopies.in(state.registers());
    for (ArchivedCopy copy : all) {
      if (copy.equals(chosen.get(copy.network()))) {
        first.addCopies(copy.bareName());
        names.put(copy.name(), copy.network());
        CopyGuard guard = guards.get(copy.name());
        if (guard == null || guard.getWhole()) {
          first.addWhole(copy.network());
        }
        if (guard != null) {
          first.addPartial(guard.getShown().toBuilder().setNetwork(copy.network()));
        }
      } else if (requested.isEmpty() || chosen.containsKey(copy.network())) {
        first.addOtherCopies(copy.bareName());
      }
    }
    ready.add(first.build());
    PeerEditCodec.messages(cluster, edits(commits), Sharing.OPEN)
        .forEach(edits -> ready.add(part(edits)));
    Choice choice = Objects.requireNonNull(Choice.ALL.within(names.keySet()));
    // The receiver is not named, because the rows that came from it would be left out.
    this.rows =
        new ReplicationSource(
            commits,
            workers,
            cluster,
            "",
            choice,
            PassCursor.start(ChoiceId.of(choice)),
            state.commit(),
            new SentAheadTracker(),
            new ReplicationSource.Curation(
                List.of(), List.of(), null, DisclosedVersions.WHOLE, Set::of));
  }

  /** Whether a copy's network was renamed since, and has a later copy under its new name. */
  private static boolean hasLaterName(
      ArchivedCopy copy, List<ArchivedCopy> all, Map<String, String> renamed) {
    String current = renamed.get(QualifiedName.of(copy.network(), copy.owner()));
    return all.stream()
        .anyMatch(other ->
            other.commit() > copy.commit()
                && QualifiedName.of(other.network(), other.owner()).equals(current));
  }

  /** One copy of each network, by network: the one that is named, or else the newest. */
  private Map<String, ArchivedCopy> choose(List<ArchivedCopy> all, List<String> requested) {
    var chosen = new HashMap<String, ArchivedCopy>();
    all.stream()
        .filter(copy ->
            requested.isEmpty()
                || requested.contains(copy.network())
                || requested.contains(copy.bareName()))
        .forEach(copy -> chosen.put(copy.network(), copy));
    var unmet = new ArrayList<>(requested);
    chosen.values().forEach(copy -> unmet.removeAll(List.of(copy.network(), copy.bareName())));
    if (chosen.isEmpty() || !unmet.isEmpty()) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND,
          all.isEmpty()
              ? cluster
                  + " has no archived copy of a network of this cluster: restore a backup instead"
              : "%s cannot return %s: name at most one copy of each network, of %s"
                  .formatted(
                      cluster,
                      String.join(", ", unmet),
                      all.stream().map(ArchivedCopy::bareName).collect(Collectors.joining(", "))));
    }
    return chosen;
  }

  /** This cluster's own edits of a partner's stations count for its own users only. */
  private List<Edit> edits(LocalCommits commits) {
    var edits = new ArrayList<Edit>();
    for (Edit edit : commits.editsAfter(0)) {
      String network = names.get(edit.station().network());
      if (network != null && !edit.stamp().cluster().isEmpty()) {
        edits.add(edit.of(new StationKey(network, edit.station().station())));
      }
    }
    return edits;
  }

  @Override
  public Future<@Nullable ReclaimPart> next() {
    return !ready.isEmpty()
        ? Future.succeededFuture(ready.poll())
        : rows.next(part -> encode(part.rows()))
            .map(parts -> {
              if (parts != null) {
                ready.addAll(parts);
              }
              return ready.poll();
            });
  }

  private List<ReclaimPart> encode(@Nullable AnswerBatch batch) {
    if (batch == null) {
      return List.of(ReclaimPart.getDefaultInstance());
    }
    var renamed =
        new AnswerBatch(
            NetworkAliases.resolve(batch.rows(), names),
            batch.flags(),
            batch.origins(),
            batch.origin());
    return PassedCodec.messages(cluster, renamed, Sharing.OPEN).stream()
        .map(ReturnedCopies::part)
        .toList();
  }

  private static ReclaimPart part(PassedRows rows) {
    return ReclaimPart.newBuilder().setRows(rows).build();
  }

  @Override
  public void close() {
    rows.close();
  }
}
