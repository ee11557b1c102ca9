package org.mesohub.input.ingest.station;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.input.ingest.FinalPeriods;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Join;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.query.local.DescribedStations;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.StoredVersions;

/** Refuses the edits that would change what a final period shows. Blocks. */
final class FinalEdits {
  private final EditWriter writer;
  private final CatalogueState state;
  private final List<Edit> added;
  private final Ledger before;
  private final Ledger after;

  private FinalEdits(EditWriter writer, CatalogueState state, List<Edit> edits) {
    this.writer = writer;
    this.state = state;
    this.added = EditWriter.asCommitted(state, edits);
    this.before = state.edits().ledger();
    this.after =
        before.with(added.stream().filter(one -> !(one.change() instanceof Change.Entry)).toList());
  }

  /** Throws INVALID. An approval that the same edits withdraw protects nothing. */
  static void check(EditWriter writer, CatalogueState state, List<Edit> edits) {
    if (!edits.isEmpty() && !state.edits().approvals().isEmpty()) {
      new FinalEdits(writer, state, edits).check();
    }
  }

  private void check() {
    var isNew = new HashSet<>(added);
    List<Edit> gone =
        before.inForce().stream().filter(edit -> after.withdrawalOf(edit) != null).toList();
    List<Edit> come =
        after.inForce().stream()
            .filter(edit -> before.withdrawalOf(edit) != null || isNew.contains(edit))
            .toList();
    changedRules(gone, come).forEach(this::checkRule);
    gone.forEach(this::checkFormerIdentity);
    come.forEach(this::checkIdentity);
    checkRecords();
  }

  private Stream<Approval> standing(StationKey station) {
    return state.edits().approvals().of(station).stream()
        .filter(approval -> after.withdrawalOf(approval.edit()) == null);
  }

  private static void refuseAny(Stream<Approval> approvals) {
    approvals
        .findFirst()
        .ifPresent(approval -> {
          throw FinalPeriods.refusal(approval);
        });
  }

  /** A rule that is withdrawn and entered again with another end changes only the difference. */
  private List<Edit> changedRules(List<Edit> gone, List<Edit> come) {
    var entered = new LinkedHashMap<List<Object>, Deque<Edit>>();
    rules(come, after)
        .forEach(
            rule -> entered.computeIfAbsent(start(rule), absent -> new ArrayDeque<>()).add(rule));
    var changed = new ArrayList<Edit>();
    for (Edit old : rules(gone, before).toList()) {
      Edit again = entered.getOrDefault(start(old), new ArrayDeque<>()).poll();
      if (again == null) {
        changed.add(old);
      } else if (!again.period().equals(old.period())) {
        long end = old.period().toMicros();
        long otherEnd = again.period().toMicros();
        changed.add(old.repeated(new TimeRange(Math.min(end, otherEnd), Math.max(end, otherEnd))));
      }
    }
    entered.values().forEach(changed::addAll);
    return changed;
  }

  private static Stream<Edit> rules(List<Edit> edits, Ledger ledger) {
    return edits.stream()
        .filter(edit -> edit.change() instanceof Change.Rule)
        .flatMap(edit -> ledger.renames().byStation(edit).stream());
  }

  private static List<Object> start(Edit rule) {
    return List.of(rule.station(), rule.change(), rule.period().fromMicros());
  }

  private void checkRule(Edit edit) {
    Target target = Target.of((Change.Rule) edit.change());
    if (edit.change() instanceof Change.Estimate) {
      // Its cell may not be stored yet.
      Column column = Column.decimal(target.variable(), target.intervalSeconds(), "");
      long time = edit.period().fromMicros();
      refuseAny(standing(edit.station()).filter(one -> one.covers(column, time, null)));
      return;
    }
    var stored = new StoredVersions(writer.engine(), state);
    FinalPeriods.Cells covered =
        (rows, row, cells) ->
            cells.isPresent(row)
                && target.covers(cells.column())
                && RulePeriod.covers(
                    edit,
                    cells.column(),
                    rows.timeMicros()[row],
                    Assignment.tableDate(Assignment.tableDates(rows), row));
    standing(edit.station())
        .forEach(one -> FinalPeriods.requireNone(stored, one, RulePeriod.reach(edit), covered));
  }

  /** A join adds the rows of another station, and a release takes rows away. */
  private void checkIdentity(Edit edit) {
    if (edit.change() instanceof Change.Rename(String id, Join join) && join != null) {
      refuseAny(standing(edit.station()).filter(one -> one.edit().overlaps(join.target())));
      refuseAny(
          standing(new StationKey(edit.station().network(), id))
              .filter(one -> one.edit().overlaps(join.source())));
    } else if (edit.change() instanceof Change.Release(long from)) {
      refuseAny(standing(edit.station()).filter(one -> one.period().toMicros() > from));
    }
  }

  /** An approval may cover rows that only an earlier rename has given to its station. */
  private void checkFormerIdentity(Edit edit) {
    if (edit.change() instanceof Change.Identity) {
      refuseAny(
          before.renames().related(edit.station()).stream()
              .flatMap(this::standing)
              .filter(one -> Edit.ORDER.compare(edit, one.edit()) < 0));
    }
  }

  private void checkRecords() {
    added.stream()
        .filter(edit -> edit.change() instanceof Change.Remove)
        .forEach(edit -> refuseAny(standing(edit.station())));
    if (added.stream().map(Edit::change).noneMatch(FinalEdits::mayChangeReading)) {
      return;
    }
    DescribedStations old = writer.described(state);
    DescribedStations next = old.with(added);
    for (StationKey station :
        state.edits().approvals().all().map(one -> one.edit().station()).distinct().toList()) {
      RecordHistory was = old.history(station);
      RecordHistory now = next.history(station);
      refuseAny(standing(station).filter(one -> readsDifferently(was, now, one.period())));
    }
  }

  private static boolean mayChangeReading(Change change) {
    return change instanceof Change.Withdraw
        || (change instanceof Change.Describe fields
            && (fields.sets(Field.TIME_ZONE)
                || fields.attributes().keySet().stream().anyMatch(Period::isOfReading)));
  }

  private static boolean readsDifferently(RecordHistory was, RecordHistory now, TimeRange range) {
    return Stream.concat(was.periods().stream(), now.periods().stream())
        .map(period -> period.range().intersect(range))
        .filter(part -> !part.isEmpty())
        .map(TimeRange::fromMicros)
        .anyMatch(time -> !reading(was.at(time)).equals(reading(now.at(time))));
  }

  /** The records that decide the days and the statistics of a station. */
  private static List<Object> reading(Period period) {
    var attributes = new HashMap<>(period.attributes());
    attributes.keySet().removeIf(name -> !Period.isOfReading(name));
    return List.of(period.description().get(Field.TIME_ZONE), attributes);
  }
}
