package org.mesohub.input.ingest.sensor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.rules.EditNames;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.catalog.CatalogueState;

/** The edits by which flags and adjustments follow values that move to other columns. */
final class FollowingRules {
  final List<Edit> edits = new ArrayList<>();
  final Set<Notice> warnings = new LinkedHashSet<>();
  int count;

  /**
   * @param period that of the correction
   */
  FollowingRules(CatalogueState state, ValueMove move, TimeRange period) {
    Map<StationKey, Map<ValueMove.Route, TimeRange>> byStation = new TreeMap<>();
    move.moved.forEach((route, moved) ->
        moved.stations.forEach((station, span) ->
            byStation.computeIfAbsent(station, any -> new LinkedHashMap<>()).put(route, span)));
    byStation.forEach((station, routes) -> {
      var selector = new StationSelector(station.network(), station.station());
      for (Edit rule : state.edits().rules().select(period, List.of(selector), Set.of()).edits()) {
        follow(rule, station, routes, move.remaining.getOrDefault(station, Set.of()), period);
      }
    });
  }

  private void follow(
      Edit edit,
      StationKey station,
      Map<ValueMove.Route, TimeRange> routes,
      Set<Column> remaining,
      TimeRange period) {
    var rule = (Change.Rule) edit.change();
    Target target = Target.of(rule);
    Set<Change> copies = new LinkedHashSet<>();
    boolean isStillNeeded = remaining.stream().anyMatch(target::covers);
    boolean coversOthers = false;
    for (Map.Entry<ValueMove.Route, TimeRange> route : routes.entrySet()) {
      Column to = route.getKey().to();
      // A rule without an end also applies to the values that arrive later.
      if (to == null
          || edit.period()
              .intersect(
                  new TimeRange(route.getValue().fromMicros() - Day.MICROS, period.toMicros()))
              .isEmpty()) {
        continue;
      }
      boolean covered = target.covers(route.getKey().from());
      if (covered && !target.covers(to)) {
        copies.add(copy(edit, rule, to));
      }
      isStillNeeded |= covered && target.covers(to);
      coversOthers |= !covered && target.covers(to);
    }
    boolean ends = !copies.isEmpty() && !isStillNeeded;
    if (ends) {
      edits.add(
          Edit.withdrawal(
              edit.station().network(), edit.id(), "its values have moved to another column"));
      Stream.of(
              new TimeRange(edit.period().fromMicros(), period.fromMicros()),
              new TimeRange(period.toMicros(), edit.period().toMicros()))
          .filter(rest -> !rest.isEmpty())
          .forEach(rest -> edits.add(edit.of(station).repeated(rest)));
    } else if (coversOthers) {
      warnings.add(ChangeCode.RULE_COVERS_MOVED_VALUES.of(EditNames.withEffect(edit, station)));
    }
    copies.forEach(
        copy -> edits.add(edit.of(station).with(copy).repeated(edit.period().intersect(period))));
    if (rule instanceof Change.Estimate && !copies.isEmpty()) {
      warnings.add(ChangeCode.ESTIMATE_FOLLOWS_VALUE.of(EditNames.withEffect(edit, station)));
    }
    count += copies.isEmpty() ? 0 : 1;
  }

  private static Change copy(Edit edit, Change.Rule rule, Column to) {
    if (rule instanceof Change.Estimate) {
      return rule.of(Target.exactly(to).toString());
    }
    String variable = Target.ofInstrument(to).toString();
    if (!(rule instanceof Change.Adjust adjust)) {
      return rule.of(variable);
    }
    boolean isOffset = adjust.operation() == Change.Operation.OFFSET;
    var copy =
        isOffset && Compass.isDirection(to)
            ? adjust.as(Change.Operation.ROTATE, "")
            : adjust.as(
                adjust.operation(),
                isOffset && adjust.unit().isEmpty() ? to.unit() : adjust.unit());
    try {
      EditCheck.check(copy, to);
      return copy.of(variable);
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid(
          ChangeCode.ADJUSTMENT_CANNOT_FOLLOW.of(EditNames.byId(edit), Noticed.orPlain(e)));
    }
  }
}
