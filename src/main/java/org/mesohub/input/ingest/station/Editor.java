package org.mesohub.input.ingest.station;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.StationEdits.Outcome;
import org.mesohub.api.StationEdits.Request;
import org.mesohub.input.ingest.EarlierRenames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.rules.EditNames;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditScope;
import org.mesohub.observation.station.HistoryBuilder;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Shift;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRecord.Kind;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.scan.StoredVersions;

/** One attempt to commit the edits of a request, without those that change nothing. Blocks. */
public final class Editor {
  private static final int WARNINGS_MAX = 10;

  private final EditWriter writer;
  private final CatalogueState state;
  private final Request request;
  private final EarlierRenames unmarked;
  private final boolean hasWithdrawal;
  private final boolean canStoreByValue;
  private final List<Edit> added = new ArrayList<>();
  private final Set<Edit> withdrawn = new LinkedHashSet<>();

  /** The stored edits that the request repeats with the other public mark. */
  private final Set<Edit> remarked = new LinkedHashSet<>();

  private final Set<Notice> warnings = new LinkedHashSet<>();
  private final Map<StationKey, HistoryBuilder> histories = new HashMap<>();
  private final Map<StationKey, List<Edit>> addedRules = new HashMap<>();

  /** The edits of the request that are still to come, without their reasons. */
  private final Map<Edit, Integer> pending = new HashMap<>();

  /** Stored renames with their joins, which are committed again under their own stamps. */
  private final Set<Edit> amended = new LinkedHashSet<>();

  private int unchanged;

  Editor(EditWriter writer, StoredVersions stored, EarlierRenames unmarked, Request request) {
    this.writer = writer;
    this.state = stored.at();
    this.unmarked = unmarked;
    this.request = request;
    this.hasWithdrawal =
        request.edits().stream().anyMatch(edit -> edit.change() instanceof Change.Withdraw);
    this.canStoreByValue = writer.isSupported(state, Snapshots.WITH_FLAGS_BY_VALUE);
  }

  /** Runs the attempt; returns null on a write conflict. */
  @Nullable Outcome run() {
    request.edits().forEach(edit -> pending.merge(content(edit), 1, Integer::sum));
    for (Edit edit : request.edits()) {
      pending.computeIfPresent(content(edit), (same, count) -> count == 1 ? null : count - 1);
      boolean changes =
          edit.change() instanceof Change.Withdraw withdraw
              ? withdraw(withdraw, edit.reason())
              : add(edit);
      unchanged += changes ? 0 : 1;
    }
    dropEntriesWithoutEffect();
    warnings.addAll(IdChanges.check(writer, state, added));
    List<Edit> all = Stream.concat(added.stream(), remarks()).toList();
    writer.requireOpen(state, all);
    withdrawn.stream()
        .filter(edit -> edit.change() instanceof Change.Adjust)
        .forEach(this::warnOfRepeats);
    if ((added.isEmpty() && amended.isEmpty()) || request.dryRun()) {
      writer.requireSupported(state, added);
      return writer.isCurrent(state) ? outcome(0, added) : null;
    }
    List<Edit> batch = EditWriter.batch(all, request.principal(), "");
    List<Edit> stamped = Stream.concat(amended.stream(), batch.stream()).toList();
    Done done = writer.commit(state, stamped, Map.of(), CommitRows.newBuilder(), record());
    if (done == null) {
      return null;
    }
    long time = state.edits().nextTime(done.getTimeUs());
    return outcome(
        done.getCommit(),
        batch.stream()
            .map(edit -> edit.stamped(edit.stamp().committed(done.getCommit(), time), edit.index()))
            .toList());
  }

  /** A withdrawal also reaches the copies of partners, which get no private note. */
  private Stream<Edit> remarks() {
    return remarked.stream()
        .map(old ->
            Edit.withdrawal(
                old.station().network(),
                old.id(),
                old.isPublic() ? Ledger.MADE_PRIVATE : "made public"));
  }

  /** Warns of duplicates of a withdrawn adjustment, which leave its values adjusted. */
  private void warnOfRepeats(Edit undone) {
    var station = new StationSelector(undone.station().network(), undone.station().station());
    for (Edit other :
        state.edits().rules().select(undone.period(), List.of(station), Set.of()).edits()) {
      if (!withdrawn.contains(other) && Overlaps.countOnce(undone, other)) {
        warnings.add(
            ChangeCode.REPEAT_STILL_APPLIES.of(
                Overlaps.name(other), EditNames.as(undone.id(), undone)));
      }
    }
  }

  private Edit content(Edit edit) {
    StationKey station = state.edits().ledger().renames().current(edit.station());
    Change change = edit.change() instanceof Change.Rule rule ? rule.byValue(false) : edit.change();
    return new Edit(station, edit.period(), change, "");
  }

  /**
   * Drops entries that together leave a history unchanged. Entries that override each other each
   * look like a change, even in a repeated request.
   */
  private void dropEntriesWithoutEffect() {
    var same = new HashSet<StationKey>();
    histories.forEach((station, after) -> {
      ListDiff.requireWithinLimit(station, after.details());
      if (after.build().equals(writer.described(state).history(station))) {
        same.add(station);
      }
    });
    for (Edit edit : added) {
      // Removals and renames change something that a history does not show.
      if (edit.change() instanceof Change.Remove || edit.change() instanceof Change.Rename) {
        same.remove(edit.station());
      }
    }
    int before = added.size();
    if (withdrawn.isEmpty() && remarked.isEmpty()) {
      added.removeIf(
          edit -> edit.change() instanceof Change.Entry && same.contains(edit.station()));
    }
    unchanged += before - added.size();
  }

  private Outcome outcome(long commit, List<Edit> edits) {
    var shown = new ArrayList<>(withdrawn);
    amended.stream()
        .filter(edit -> state.edits().ledger().withdrawalOf(edit) == null)
        .forEach(shown::add);
    edits.stream().filter(edit -> !(edit.change() instanceof Change.Withdraw)).forEach(shown::add);
    return new Outcome(commit, shown, unchanged, warnings.stream().limit(WARNINGS_MAX).toList());
  }

  private CommitRecord.Builder record() {
    List<String> targets =
        added.stream()
            .flatMap(edit ->
                edit.change() instanceof Change.Withdraw one
                    ? Stream.of(one.target())
                    : Stream.empty())
            .distinct()
            .toList();
    long stored =
        added.stream().filter(edit -> !(edit.change() instanceof Change.Withdraw)).count();
    return CommitRecord.newBuilder()
        .setPrincipal(request.principal())
        .setKind(kind((added.isEmpty() ? amended : added).iterator().next()))
        .setReverts(
            targets.isEmpty()
                ? ""
                : targets.size() == 1 ? "edit " + targets.get(0) : targets.size() + " edits")
        .addPuts(
            RecordedPut.newBuilder()
                .setStored(stored + amended.size())
                .setDeleted(withdrawn.size()));
  }

  private static Kind kind(Edit first) {
    return switch (first.change()) {
      case Change.Withdraw _ -> Kind.REVERT;
      case Change.Flag _ -> Kind.FLAG;
      case Change.Rule _ -> Kind.ADJUST;
      default -> Approval.of(first).isPresent() ? Kind.APPROVE : Kind.STATIONS;
    };
  }

  private boolean withdraw(Change.Withdraw withdrawal, String reason) {
    String target = withdrawal.target();
    String batch = withdrawal.batch();
    Ledger ledger = writer.ledger(state, stamp -> stamp.batch().equals(batch));
    List<Edit> named =
        ledger.all().stream()
            .filter(
                edit -> edit.isNamedBy(target) && request.networks().test(edit.station().network()))
            .toList();
    if (named.isEmpty()) {
      throw new ApiException(
          Reason.NOT_FOUND, ChangeCode.UNKNOWN_EDIT.of("%.64s".formatted(target)));
    }
    List<Edit> inForce =
        named.stream()
            .filter(edit -> ledger.withdrawalOf(edit) == null && !withdrawn.contains(edit))
            .toList();
    inForce.forEach(this::checkWithoutRows);
    withdrawn.addAll(inForce);
    inForce.stream()
        .map(edit -> edit.station().network())
        .distinct()
        .forEach(network -> added.add(checked(Edit.withdrawal(network, target, reason))));
    return !inForce.isEmpty();
  }

  /** The withdrawal of an edit moves no rows. */
  private void checkWithoutRows(Edit edit) {
    boolean isShift = Shift.of(edit).isPresent();
    if ((isShift || edit.change() instanceof Change.Withdraw)
        && EditReverts.goWithRows(state, edit.stamp().commit())) {
      throw ApiException.invalid(
          ChangeCode.EDIT_HAS_MOVED_ROWS.of(EditNames.as(edit.id(), edit), edit.stamp().commit()));
    }
    if (isShift) {
      warnings.add(
          Notice.warning(
              "no rows are moved back, because this cluster's history does not have the commit that moved them"));
    }
  }

  static ApiException forbidden(String network) {
    return new ApiException(
        Reason.FORBIDDEN,
        "this token may not change network '%.64s'; use a token for it".formatted(network));
  }

  private Edit checked(Edit edit) {
    return checked(request, edit);
  }

  /** Refuses an edit that is invalid, or beyond the networks of its request. */
  public static Edit checked(Request request, Edit edit) {
    if (!request.networks().test(edit.station().network())) {
      throw forbidden(edit.station().network());
    }
    try {
      EditCheck.check(edit);
      return edit;
    } catch (IllegalArgumentException e) {
      String cause = String.valueOf(e.getMessage());
      throw ApiException.of(
          Reason.INVALID,
          "%.140s: %s".formatted(edit.station(), cause),
          ChangeCode.INVALID_VALUE
              .of(Objects.requireNonNullElse(Noticed.of(e), cause))
              .at(FaultyField.of(edit, cause)));
    }
  }

  private boolean add(Edit requested) {
    StationKey station = state.edits().ledger().renames().current(checked(requested).station());
    Edit edit = requested.of(station);
    boolean changes;
    if (edit.change() instanceof Change.Rename rename) {
      if (rename.join() != null && amend(requested)) {
        return true;
      }
      // A join of two former ids of one station is a repetition, and must not rename it back.
      boolean isOwn =
          state
              .edits()
              .ledger()
              .renames()
              .idsOf(station)
              .contains(new StationKey(station.network(), rename.id()));
      changes =
          !rename.id().equals(station.station())
              && !(isOwn && rename.join() != null && !requested.station().equals(station));
      if (isOwn && rename.join() != null && !state.edits().ledger().renames().isJoined(station)) {
        throw ApiException.invalid(ChangeCode.RENAMED_WITHOUT_JOIN.of(station));
      }
      edit = isOwn ? edit.with(new Change.Rename(rename.id(), null)) : edit;
    } else if (edit.change() instanceof Change.Release release) {
      edit = requested;
      changes =
          !state
              .edits()
              .ledger()
              .renames()
              .isReleasedFrom(requested.station(), release.fromMicros());
    } else if (edit.change() instanceof Change.Rule rule) {
      changes = isNewRule(edit, rule);
      if (changes) {
        edit = withMeaning(edit, rule);
        addedRules.computeIfAbsent(station, absent -> new ArrayList<>()).add(edit);
      }
    } else {
      HistoryBuilder history =
          histories.computeIfAbsent(
              station, key -> new HistoryBuilder(writer.described(state).history(key)));
      // A list may name a station and say nothing else about it.
      changes =
          history.add(edit)
              || remarksNote(edit)
              || !withdrawn.isEmpty()
              || (edit.change() instanceof Change.Remove
                  && writer.described(state).describes(station));
      ListDiff.requireWithinLimit(station, history.visits());
    }
    if (changes) {
      added.add(edit);
    }
    return changes;
  }

  /**
   * A new flag is by value if all members can store that. One that is entered again, after its
   * withdrawal or with the other public mark, keeps its meaning.
   */
  private Edit withMeaning(Edit edit, Change.Rule rule) {
    if (hasWithdrawal) {
      return edit;
    }
    for (Edit old : remarked) {
      if (content(old).equals(content(edit))) {
        return edit.with(old.change());
      }
    }
    return edit.with(rule.byValue(canStoreByValue));
  }

  /** Replaces the stored notes that an edit repeats with the other mark; true if there are any. */
  private boolean remarksNote(Edit edit) {
    if (!(edit.change() instanceof Change.Note)) {
      return false;
    }
    var described = writer.described(state);
    Predicate<Edit> differs =
        old ->
            old.isPublic() != edit.isPublic()
                && old.change().equals(edit.change())
                && content(old).equals(content(edit))
                && !withdrawn.contains(old);
    // The history has only the first of equal notes, but is much shorter than the ledger.
    return described.history(edit.station()).notes().stream().anyMatch(differs)
        && remarked.addAll(described.ledger().inForce().stream().filter(differs).toList());
  }

  /** Adds the join to the stored rename that a request repeats; true if that is in force. */
  private boolean amend(Edit requested) {
    Edit stored = unmarked.amended(requested);
    if (stored == null) {
      return false;
    }
    amended.add(stored);
    warnings.add(
        Notice.warning(
            "the stored rename of %s becomes a join, which cannot be reverted: earlier edits now cover only the rows of their own id"
                .formatted(stored.station())));
    return state.edits().ledger().withdrawalOf(stored) == null;
  }

  /**
   * Whether a rule has an effect. A repeated rule is new only if it has the other public mark, or
   * is a flag or an estimate that a later one contradicts, which the request does not repeat
   * afterwards.
   */
  private boolean isNewRule(Edit edit, Change.Rule rule) {
    var station = new StationSelector(edit.station().network(), edit.station().station());
    Target target = Target.of(rule);
    var others =
        new ArrayList<>(
            state.edits().rules().select(edit.period(), List.of(station), Set.of()).edits());
    others.removeIf(other ->
        withdrawn.contains(other) || remarked.contains(other) || !other.overlaps(edit.period()));
    int committed = others.size();
    addedRules.getOrDefault(edit.station(), List.of()).stream()
        .filter(other -> other.overlaps(edit.period()))
        .forEach(others::add);
    boolean repeated = false;
    Edit replaced = null;
    var overlapping = new ArrayList<Edit>();
    for (int i = 0; i < others.size(); i++) {
      Edit other = others.get(i);
      var known = (Change.Rule) other.change();
      if (known.byValue(false).equals(rule.byValue(false))
          && other.period().equals(edit.period())) {
        EditScope scope = state.edits().ledger().renames().scope(other);
        boolean isSame = scope == null || !scope.isPartial();
        if (isSame && i < committed && other.isPublic() != edit.isPublic()) {
          remarked.add(other);
          replaced = other;
        } else {
          repeated |= isSame;
        }
      } else if (conflict(rule, known) && target.overlaps(Target.of(known))) {
        if (replaced != null && rule instanceof Change.Adjust && i < committed) {
          throw ApiException.invalid(
              ChangeCode.PUBLIC_MARK_FIXED.of(
                  EditNames.byId(replaced), EditNames.as(other.id(), other)));
        }
        repeated &=
            rule instanceof Change.Adjust || (i < committed && pending.containsKey(content(other)));
        if (i < committed) {
          overlapping.add(other);
        }
      }
    }
    if (!repeated) {
      overlapping.stream()
          .limit(WARNINGS_MAX)
          .map(other -> warning(edit, other))
          .forEach(warnings::add);
    }
    return !repeated;
  }

  private static boolean conflict(Change.Rule a, Change.Rule b) {
    return switch (a) {
      case Change.Flag flag -> b instanceof Change.Flag other && flag.grade() != other.grade();
      case Change.Adjust _ -> b instanceof Change.Adjust;
      case Change.Estimate _ -> b instanceof Change.Estimate;
    };
  }

  private static Notice warning(Edit edit, Edit overlapped) {
    return overlapped.change() instanceof Change.Adjust
        ? Overlaps.warning(edit, overlapped)
        : ChangeCode.RULE_OVERRIDDEN.of(EditNames.withEffect(overlapped, overlapped.station()));
  }
}
