package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description.Field;

/** Folds the records of a renamed station. Of two joined stations, each keeps its own period. */
public final class JoinedHistory {
  private record Scoped(Lineage node, Edit edit) {}

  private JoinedHistory() {}

  /**
   * @param id names the station, and has {@link Renames#events}
   * @param entries of its related ids, in order; those of other stations are ignored
   */
  public static RecordHistory of(Renames renames, StationKey id, List<Edit> entries) {
    IdFamily family = renames.family(id);
    var byPart = new HashMap<Lineage, List<Scoped>>();
    Lineage root = family.at(id, Long.MAX_VALUE).root();
    var listed = new HashMap<Stamp, List<Lineage>>();
    for (Edit edit : entries) {
      if (root.junction != null && edit.stamp().isOfList()) {
        listed
            .computeIfAbsent(edit.stamp(), absent -> new ArrayList<>())
            .addAll(scope(family, id, edit));
      }
    }
    listed.replaceAll((stamp, nodes) -> nodes.stream().distinct().toList());
    for (Edit edit : entries) {
      for (Lineage whole : scope(family, id, edit)) {
        if (whole.root() != root) {
          continue;
        }
        Lineage node = ownSide(whole, listed.getOrDefault(edit.stamp(), List.of()));
        List<Scoped> own = byPart.computeIfAbsent(node.part(), absent -> new ArrayList<>());
        if (edit.change() instanceof Change.Remove && node.junction == null) {
          own.removeIf(earlier -> earlier.node.isWithin(Set.of(node)));
        } else {
          own.add(new Scoped(node, edit));
        }
      }
    }
    var histories = new HashMap<Lineage, RecordHistory>();
    for (Lineage node : family.nodes) {
      Lineage.Junction both = node.junction;
      RecordHistory base =
          both == null
              ? RecordHistory.NONE
              : joined(
                  both.join(),
                  Objects.requireNonNull(histories.remove(both.source())),
                  Objects.requireNonNull(histories.remove(both.target())));
      List<Scoped> own = byPart.get(node);
      histories.put(
          node, own == null ? base : base.withAll(own.stream().map(Scoped::edit).toList()));
    }
    return renames.withIds(id, Objects.requireNonNull(histories.get(root)));
  }

  private static Set<Lineage> scope(IdFamily family, StationKey id, Edit edit) {
    return family.scope(edit.of(new StationKey(id.network(), edit.station().station()))).nodes;
  }

  /** A list that also has a line for the former id of a join describes each side by itself. */
  private static Lineage ownSide(Lineage node, List<Lineage> listed) {
    Lineage.Junction both = node.junction;
    return both != null && listed.stream().anyMatch(one -> one.isWithin(Set.of(both.source())))
        ? ownSide(both.target(), listed)
        : node;
  }

  private static RecordHistory joined(Join join, RecordHistory source, RecordHistory target) {
    RecordHistory predecessor = join.targetSucceeds() ? source : target;
    RecordHistory successor = join.targetSucceeds() ? target : source;
    TimeRange earlier = join.predecessorPeriod();
    // A retired id must not give its status and its site to the later rows of a reporting one.
    long resumed =
        isRetired(successor.at(Long.MAX_VALUE)) && !isRetired(predecessor.at(Long.MAX_VALUE))
            ? join.predecessorMayResumeAt()
            : TimeRange.TIME_END_MICROS;
    var bounds = new TreeSet<>(List.of(resumed, earlier.fromMicros(), earlier.toMicros()));
    Stream.concat(source.periods().stream(), target.periods().stream())
        .forEach(period -> bounds.add(period.range().toMicros()));
    var periods = new ArrayList<Period>();
    long from = TimeRange.TIME_MIN_MICROS;
    for (long to : bounds.tailSet(from, false)) {
      Period facts =
          earlier.contains(from) || from >= resumed
              ? filled(predecessor.at(from), successor.at(from))
              : filled(successor.at(from), predecessor.at(from));

      if (!periods.isEmpty() && periods.getLast().hasFactsOf(facts)) {
        from = periods.removeLast().range().fromMicros();
      }
      periods.add(facts.during(new TimeRange(from, to)));
      from = to;
    }
    return new RecordHistory(List.copyOf(periods), target.notes(), List.of())
        .withAll(source.notes());
  }

  /** Takes unknown facts from the other station, but no retirement or other site's elevation. */
  private static Period filled(Period own, Period other) {
    Description theirs = other.description();
    boolean elsewhere =
        own.hasPosition()
            && Stream.of(Field.LATITUDE, Field.LONGITUDE)
                .anyMatch(field -> own.description().isChangedBy(theirs, field));

    Description shared =
        Description.from(field ->
            (field == Field.STATUS && isRetired(other)) || (field.isCoordinate() && elsewhere)
                ? ""
                : theirs.get(field));
    return new Period(
        own.range(),
        own.description().orElse(shared),
        filled(own.identifiers(), other.identifiers()),
        filled(own.attributes(), other.attributes()),
        own.sensors().isEmpty() ? other.sensors() : own.sensors());
  }

  private static Map<String, String> filled(Map<String, String> own, Map<String, String> other) {
    var all = new HashMap<>(other);
    all.putAll(own);
    return Map.copyOf(all);
  }

  private static boolean isRetired(Period period) {
    return period.description().get(Field.STATUS).equalsIgnoreCase("INACTIVE");
  }
}
