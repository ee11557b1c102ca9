package org.mesohub.input.ingest.station;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.mesohub.api.ApiException;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.observation.rules.EditNames;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditScope;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.catalog.CatalogueState;

/** Checks what some new edits do to the ids of stations, before they are committed. Blocks. */
final class IdChanges {
  /**
   * Most ids of a station, including all that it was renamed from or to, since a read scans each
   * separately.
   */
  static final int IDS_MAX = 1_000;

  private final Ledger before;
  private final Ledger after;
  private final List<Edit> changed;

  private IdChanges(CatalogueState state, List<Edit> added) {
    this.before = state.edits().ledger();
    long timeMicros = state.edits().nextTime(state.timeMicros());
    var all = new ArrayList<>(before.all());
    all.addAll(EditWriter.asCommitted(state, added));
    this.after = new Ledger(all);
    this.changed =
        all.stream()
            .filter(edit -> edit.change() instanceof Change.Identity)
            .filter(edit ->
                edit.stamp().timeMicros() == timeMicros
                    || (before.withdrawalOf(edit) == null) != (after.withdrawalOf(edit) == null))
            .toList();
  }

  /** Throws INVALID for a change that would join stations implicitly, and returns warnings. */
  static List<Notice> check(EditWriter writer, CatalogueState state, List<Edit> added) {
    if (added.stream()
        .map(Edit::change)
        .noneMatch(one -> one instanceof Change.Identity || one instanceof Change.Withdraw)) {
      return List.of();
    }
    var changes = new IdChanges(state, added);
    changes.refuseConflicts();
    var warnings = new ArrayList<Notice>();
    for (Edit edit : changes.changed) {
      if (changes.after.withdrawalOf(edit) == null) {
        changes.refuseTooManyIds(edit.station());
      } else if (edit.change() instanceof Change.Release) {
        changes.refuseOrphans(writer.described(state).ledger());
      }
    }
    changes.addWarnings(warnings);
    return warnings;
  }

  private void refuseConflicts() {
    var known = new HashSet<>(before.renames().conflicts());
    for (Edit edit : after.renames().conflicts()) {
      if (!known.contains(edit)) {
        throw changed.contains(edit)
            ? ApiException.invalidField(
                edit.change().kind(), ChangeCode.NOTHING_CHANGED.of(conflict(edit)))
            : invalid(dependency(edit));
      }
    }
  }

  private Notice conflict(Edit edit) {
    if (edit.change() instanceof Change.Rename rename) {
      var id = new StationKey(edit.station().network(), rename.id());
      return ChangeCode.ID_IS_FORMER.of(id, before.renames().current(id));
    }
    return Notice.plain(
        Severity.ERROR,
        before.renames().current(edit.station()).equals(edit.station())
            ? "%s is the current id of its station, and only a former id can be released; rename the station first"
                .formatted(edit.station())
            : "%s was already released from a later time; give a time after that one"
                .formatted(edit.station()));
  }

  /**
   * Refuses to withdraw a release if the edits of the station that it created would pass to the
   * earlier station.
   */
  private void refuseOrphans(Ledger withPages) {
    for (Edit edit : withPages.inForce()) {
      if (after.withdrawalOf(edit) == null
          && after.renames().hasLostItsStation(edit)
          && !before.renames().hasLostItsStation(edit)) {
        throw invalid(dependency(edit));
      }
    }
  }

  private static Notice dependency(Edit edit) {
    return ChangeCode.LATER_EDIT_DEPENDS.of(
        EditNames.as(
            "the later edit %s (%s of %s)"
                .formatted(edit.id(), edit.change().kind(), edit.station()),
            edit),
        edit.id());
  }

  private void refuseTooManyIds(StationKey station) {
    if (after.renames().related(station).size()
        > Math.max(IDS_MAX, before.renames().related(station).size())) {
      throw invalid(
          Notice.plain(
              Severity.ERROR,
              "%s would have more than %,d ids, which is the limit; give its sender a fixed id"
                  .formatted(station, IDS_MAX)));
    }
  }

  /**
   * Warns of the rules that a join limits to some rows, or that a withdrawal leaves at two
   * stations.
   */
  private void addWarnings(List<Notice> warnings) {
    for (Edit edit : changed.isEmpty() ? List.<Edit>of() : after.inForce()) {
      EditScope now = edit.change() instanceof Change.Rule ? after.renames().scope(edit) : null;
      if (now == null) {
        continue;
      }
      EditScope was = before.renames().scope(edit);
      var rule = (Change.Rule) edit.change();
      Argument name =
          EditNames.as(
              "rule %s (%s %s)".formatted(edit.id(), rule.variable(), rule.effect(edit.period())),
              edit);
      if (was != null && now.stations().size() > was.stations().size()) {
        warnings.add(
            ChangeCode.RULE_KEEPS_ROWS.of(
                name,
                now.stations().stream()
                    .limit(3)
                    .map(Object::toString)
                    .collect(Collectors.joining(" and "))));
      } else if (now.isPartial()
          && (was == null || !was.isPartial())
          && edit.period().toMicros() == TimeRange.TIME_END_MICROS) {
        warnings.add(
            ChangeCode.RULE_COVERS_ONE_ID.of(name, before.renames().current(edit.station())));
      }
    }
  }

  private static ApiException invalid(Notice cause) {
    return ApiException.invalid(ChangeCode.NOTHING_CHANGED.of(cause));
  }
}
