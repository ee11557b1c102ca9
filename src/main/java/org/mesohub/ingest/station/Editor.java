package org.mesohub.ingest.station;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.StationEdits.Outcome;
import org.mesohub.api.StationEdits.Request;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRecord.Kind;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.quality.EditCheck;
import org.mesohub.quality.Target;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.History;
import org.mesohub.station.Ledger;

/** One attempt to commit the edits of a request, without those that change nothing. Blocks. */
final class Editor {
  private static final int WARNINGS_MAX = 10;

  private final EditWriter writer;
  private final CatalogueState state;
  private final Request request;
  private final List<Edit> added = new ArrayList<>();
  private final List<Edit> withdrawn = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final Map<StationKey, History> histories = new HashMap<>();
  private final Set<Edit> seen = new HashSet<>();
  private int unchanged;

  Editor(EditWriter writer, CatalogueState state, Request request) {
    this.writer = writer;
    this.state = state;
    this.request = request;
  }

  /** Null on a conflict. */
  @Nullable Outcome run() {
    writer.requireSupport(state);
    for (Edit edit : request.edits()) {
      boolean changes =
          seen.add(edit)
              && (edit.change() instanceof Change.Withdraw withdraw
                  ? withdraw(withdraw.target(), edit.reason())
                  : add(edit));
      unchanged += changes ? 0 : 1;
    }
    if (added.isEmpty() || request.dryRun()) {
      return writer.isCurrent(state) ? outcome(0, added) : null;
    }
    List<Edit> batch = EditWriter.batch(added, request.principal(), "");
    Done done = writer.commit(state, batch, Map.of(), CommitRows.newBuilder(), record());
    if (done == null) {
      return null;
    }
    var stamp = batch.get(0).stamp().committed(done.getCommit(), done.getTimeUs());
    return outcome(
        done.getCommit(), batch.stream().map(edit -> edit.stamped(stamp, edit.index())).toList());
  }

  private Outcome outcome(long commit, List<Edit> edits) {
    var shown = new ArrayList<>(withdrawn);
    edits.stream().filter(edit -> !(edit.change() instanceof Change.Withdraw)).forEach(shown::add);
    return new Outcome(commit, shown, unchanged, warnings.stream().limit(WARNINGS_MAX).toList());
  }

  private CommitRecord.Builder record() {
    Change first = added.get(0).change();
    List<String> targets =
        added.stream()
            .flatMap(
                edit ->
                    edit.change() instanceof Change.Withdraw one
                        ? Stream.of(one.target())
                        : Stream.empty())
            .distinct()
            .toList();
    long stored =
        added.stream().filter(edit -> !(edit.change() instanceof Change.Withdraw)).count();
    return CommitRecord.newBuilder()
        .setPrincipal(request.principal())
        .setKind(
            first instanceof Change.Withdraw
                ? Kind.REVERT
                : first instanceof Change.Flag
                    ? Kind.FLAG
                    : first instanceof Change.Adjust ? Kind.ADJUST : Kind.STATIONS)
        .setReverts(
            targets.isEmpty()
                ? ""
                : targets.size() == 1 ? "edit " + targets.get(0) : targets.size() + " edits")
        .addPuts(RecordedPut.newBuilder().setStored(stored).setDeleted(withdrawn.size()));
  }

  private boolean withdraw(String target, String reason) {
    Ledger inline = state.edits().ledger();
    boolean isPaged =
        state.edits().batches().stream()
            .anyMatch(
                batch -> !batch.pages().isEmpty() && target.startsWith(batch.stamp().batch()));
    Ledger ledger = isPaged ? writer.described(state).ledger() : inline;
    List<Edit> named =
        ledger.all().stream()
            .filter(
                edit -> edit.isNamedBy(target) && request.networks().test(edit.station().network()))
            .toList();
    if (named.isEmpty()) {
      throw new ApiException(
          Reason.NOT_FOUND,
          "there is no edit '%.64s' to withdraw; 'mesohub flag --list' and 'mesohub adjust --list' show the ids"
              .formatted(target));
    }
    List<Edit> inForce = named.stream().filter(edit -> ledger.withdrawalOf(edit) == null).toList();
    withdrawn.addAll(inForce);
    inForce.stream()
        .map(edit -> edit.station().network())
        .distinct()
        .forEach(network -> added.add(checked(Edit.withdrawal(network, target, reason))));
    return !inForce.isEmpty();
  }

  private Edit checked(Edit edit) {
    if (!request.networks().test(edit.station().network())) {
      throw new ApiException(
          Reason.FORBIDDEN,
          "this token may not change network '%.64s'; use a token for it"
              .formatted(edit.station().network()));
    }
    try {
      EditCheck.check(edit);
      return edit;
    } catch (IllegalArgumentException e) {
      throw new ApiException(
          Reason.INVALID, "%.140s: %s".formatted(edit.station(), e.getMessage()));
    }
  }

  private boolean add(Edit asked) {
    StationKey station = state.edits().ledger().renames().current(checked(asked).station());
    Edit edit = asked.of(station);
    boolean changes;
    if (edit.change() instanceof Change.Rename rename) {
      changes = !rename.id().equals(station.station());
    } else if (edit.change() instanceof Change.Rule rule) {
      changes = isNewRule(edit, rule);
    } else {
      History before = histories.computeIfAbsent(station, writer.described(state)::history);
      History after = before.with(edit);
      histories.put(station, after);
      changes =
          !after.equals(before) || (edit.change() instanceof Change.Remove && isRemovable(station));
    }
    if (changes) {
      added.add(edit);
    }
    return changes;
  }

  /** A list may name a station and say nothing else about it. */
  private boolean isRemovable(StationKey station) {
    return state.edits().ledger().renames().idsOf(station).stream()
        .anyMatch(writer.described(state).keys()::contains);
  }

  /** A repeated rule is new only if it is a flag that a later one contradicts. */
  private boolean isNewRule(Edit edit, Change.Rule rule) {
    var station = new StationSelector(edit.station().network(), edit.station().station());
    Target target = Objects.requireNonNull(Target.parse(rule.variable()));
    boolean repeated = false;
    var overlapping = new ArrayList<String>();
    for (Edit other :
        state.edits().rules().select(edit.period(), List.of(station), Set.of()).edits()) {
      var known = (Change.Rule) other.change();
      if (known.equals(rule) && other.period().equals(edit.period())) {
        repeated = true;
      } else if (target.overlaps(Objects.requireNonNull(Target.parse(known.variable())))) {
        if (rule instanceof Change.Adjust && known instanceof Change.Adjust) {
          overlapping.add(
              "adjustment %s of %s overlaps this one, and both apply; withdraw it if this one replaces it"
                  .formatted(other.id(), other.station()));
        } else if (rule instanceof Change.Flag flag
            && known instanceof Change.Flag earlier
            && flag.grade() != earlier.grade()) {
          repeated = false;
          overlapping.add(
              "flag %s of %s (%s) is overridden where the periods overlap"
                  .formatted(other.id(), other.station(), earlier.grade()));
        }
      }
    }
    if (!repeated) {
      warnings.addAll(overlapping);
    }
    return !repeated;
  }
}
