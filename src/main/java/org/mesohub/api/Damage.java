package org.mesohub.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.observation.Day;
import org.mesohub.storage.segment.ChunkId;

/**
 * The result of comparing the store with the catalogue.
 *
 * @param checked false before the first comparison
 * @param losses one for each use of a chunk that no member has intact
 * @param unreachable chunks that were not found while a member was unreachable
 */
public record Damage(boolean checked, List<Loss> losses, long unreachable) {
  public static final Damage UNCHECKED = new Damage(false, List.of(), 0);

  /** Maximum number of days, networks or objects that a message names. */
  private static final int NAMED_MAX = 5;

  /** What a chunk holds. */
  public enum Kind {
    ROWS,
    MANIFEST,
    STATION_PAGE,
    OBJECT_INDEX_PAGE,
    OBJECT_PAGE,
    OBJECT_BLOCK
  }

  /**
   * A lost chunk.
   *
   * @param corrupt whether other bytes are stored under its id; else it is missing
   * @param days the days that need it, each with the networks that it may hold
   * @param object id of the object that needs it; empty for none and for an unfinished upload
   */
  public record Loss(
      ChunkId id,
      Kind kind,
      boolean corrupt,
      SortedMap<Day, SortedSet<String>> days,
      String object) {}

  /** The lost chunks of one day. */
  public record OfDay(SortedSet<String> networks, long missing, long corrupt) {
    private OfDay plus(OfDay other) {
      var all = new TreeSet<>(networks);
      all.addAll(other.networks);
      return new OfDay(all, missing + other.missing, corrupt + other.corrupt);
    }
  }

  public Damage {
    losses = List.copyOf(losses);
  }

  public boolean isEmpty() {
    return losses.isEmpty();
  }

  /** Ids of the lost chunks. */
  public Set<ChunkId> ids() {
    return losses.stream().map(Loss::id).collect(Collectors.toSet());
  }

  /** Number of lost chunks that are absent. */
  public long missing() {
    return count(loss -> !loss.corrupt);
  }

  /** Number of lost chunks that are stored with other bytes. */
  public long corrupt() {
    return count(Loss::corrupt);
  }

  /** Number of lost chunks of one kind. */
  public long count(Kind kind) {
    return count(loss -> loss.kind == kind);
  }

  private long count(Predicate<Loss> filter) {
    return losses.stream().filter(filter).map(Loss::id).distinct().count();
  }

  /** The days that have lost rows. */
  public SortedMap<Day, OfDay> days() {
    var days = new TreeMap<Day, OfDay>();
    for (Loss loss : losses) {
      loss.days.forEach((day, networks) ->
          days.merge(
              day, new OfDay(networks, loss.corrupt ? 0 : 1, loss.corrupt ? 1 : 0), OfDay::plus));
    }
    return days;
  }

  /** Ids of the objects that have lost blocks. */
  public SortedSet<String> objects() {
    return losses.stream()
        .map(Loss::object)
        .filter(id -> !id.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** What is affected, for a message: {@code rows of 2018-03-16 (network 1)}. */
  public String affected() {
    return affected(true);
  }

  /**
   * @param named whether it names networks and objects, which not every reader may know of
   */
  public String affected(boolean named) {
    List<String> parts = new ArrayList<>();
    SortedMap<Day, OfDay> days = days();
    if (!days.isEmpty()) {
      var networks = new TreeSet<String>();
      days.values().forEach(day -> networks.addAll(day.networks));
      String names =
          " (network%s %s)".formatted(networks.size() == 1 ? "" : "s", abbreviate(networks));
      parts.add("rows of " + abbreviate(days.keySet()) + (named ? names : ""));
    }
    if (count(Kind.STATION_PAGE) > 0) {
      parts.add("station descriptions");
    }
    if (count(Kind.OBJECT_INDEX_PAGE) > 0) {
      parts.add("the object index");
    }
    if (!objects().isEmpty()) {
      parts.add(named ? "object " + abbreviate(objects()) : "the object");
    }
    return parts.isEmpty()
        ? "superseded rows or an unfinished upload"
        : String.join(" and ", parts);
  }

  private static String abbreviate(Set<?> all) {
    return all.stream().limit(NAMED_MAX).map(Object::toString).collect(Collectors.joining(", "))
        + (all.size() > NAMED_MAX ? " and " + (all.size() - NAMED_MAX) + " more" : "");
  }
}
