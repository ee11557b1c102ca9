package org.mesohub.ingest.station;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.retrieval.DescribedStations;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.History;
import org.mesohub.station.Stamp;

/** Compares a station list with the stored histories. */
public final class ListDiff {
  /** Lines of lists that are kept of every station, so that the latest list can be reverted. */
  private static final int LINES_KEPT = 2;

  /** Edits beyond those lines, above which superseded lines are dropped. */
  public static final int SURPLUS_MAX = 100_000;

  private static final int NAMED_MAX = 5;

  private final DescribedStations described;
  private final List<Edit> edits = new ArrayList<>();
  private final List<StationKey> overruled = new ArrayList<>();
  private long newStations;
  private long stored;
  private long unchanged;
  private long corrected;

  /**
   * @param list the edits of its lines, of which each has one {@link Change.Describe}
   */
  public ListDiff(DescribedStations described, List<Edit> list) {
    this.described = described;
    list.stream()
        .collect(groupingBy(Edit::station, LinkedHashMap::new, toList()))
        .forEach(this::compare);
  }

  private void compare(StationKey key, List<Edit> lines) {
    // A line with only a start lasts until the next one, in whatever order the file has them.
    lines.sort(Comparator.comparingLong(line -> line.period().fromMicros()));
    List<Edit> known = described.entries(key);
    boolean isNew = !described.keys().contains(key);
    History before = described.history(key, known);
    History after = before;
    long changing = 0;
    long count = 0;
    for (Edit line : lines) {
      History next = after;
      if (!wouldUndoCommand(line, known)) {
        edits.add(line);
        next = after.with(line);
      }
      if (line.change() instanceof Change.Describe) {
        count++;
        changing += next.equals(after) ? 0 : 1;
      }
      after = next;
    }
    if (isNew) {
      long dated = lines.stream().anyMatch(ListDiff::isDated) ? count : 1;
      newStations++;
      stored += dated;
      corrected += Math.max(0, changing - dated);
      unchanged += count - Math.max(changing, dated);
    } else {
      long changed = after.equals(before) ? 0 : Math.min(count, Math.max(1, changing));
      corrected += changed;
      unchanged += count - changed;
    }
    if (after.periods().size() > 1 && isOverruled(lines, after)) {
      overruled.add(key);
    }
  }

  private static boolean isDated(Edit line) {
    return !line.period().equals(TimeRange.ALL);
  }

  /** Whether a dated line is in force already, and a command has changed the station since. */
  private static boolean wouldUndoCommand(Edit line, List<Edit> known) {
    boolean repeated = false;
    boolean edited = false;
    for (Edit edit : isDated(line) ? known : List.<Edit>of()) {
      if (edit.change() instanceof Change.Remove) {
        repeated = false;
        edited = false;
      }
      edited |= repeated && !isListed(edit);
      repeated |= edit.period().equals(line.period()) && edit.change().equals(line.change());
    }
    return edited;
  }

  private static boolean isListed(Edit edit) {
    return !edit.stamp().source().isEmpty();
  }

  /** Whether an undated line says something that holds in no period. */
  private static boolean isOverruled(List<Edit> lines, History history) {
    return lines.stream()
        .anyMatch(
            line ->
                line.change() instanceof Change.Describe describe
                    && describe.keepsHistory()
                    && history.periods().stream()
                        .map(period -> period.description())
                        .noneMatch(known -> known.updatedBy(describe.values()).equals(known)));
  }

  /** Also those of unchanged lines, which then stay if an earlier list is reverted. */
  public List<Edit> edits() {
    return edits;
  }

  /** The number of described stations afterwards. */
  public long stations() {
    return described.keys().size() + newStations;
  }

  public long stored() {
    return stored;
  }

  public long unchanged() {
    return unchanged;
  }

  public long corrected() {
    return corrected;
  }

  public List<String> warnings() {
    return overruled.isEmpty()
        ? List.of()
        : List.of(
            ("the list differs from the dated records of %s%s, which a line without a date does not"
                    + " change; add a column 'from', or use 'mesohub station move' or 'set'")
                .formatted(
                    overruled.stream()
                        .limit(NAMED_MAX)
                        .map(Object::toString)
                        .collect(joining(", ")),
                    overruled.size() > NAMED_MAX
                        ? " and " + (overruled.size() - NAMED_MAX) + " more"
                        : ""));
  }

  /**
   * Bounds the edits of lists that are put again and again: what remains of the batches with lines
   * that no longer matter, even if the last list of their station is reverted. Empty unless there
   * are more than {@code surplusMax} edits beyond {@link #LINES_KEPT} a station.
   */
  public Map<Stamp, List<Edit>> shortened(int surplusMax) {
    List<Edit> all = described.ledger().all();
    if (all.size() <= (long) LINES_KEPT * described.keys().size() + surplusMax) {
      return Map.of();
    }
    Set<String> dropped = new HashSet<>();
    for (StationKey key : described.keys()) {
      List<Edit> entries = described.entries(key);
      List<String> lists =
          entries.stream()
              .filter(ListDiff::isListed)
              .map(edit -> edit.stamp().batch())
              .distinct()
              .toList();
      if (lists.size() <= LINES_KEPT) {
        continue;
      }
      // The first list may be the only record of the site before a move.
      for (int from = 0; from < 2; from++) {
        Set<String> old = Set.copyOf(lists.subList(from, lists.size() - LINES_KEPT));
        if (isRedundant(key, entries, old)
            && isRedundant(key, without(entries, Set.of(lists.get(lists.size() - 1))), old)) {
          entries.stream()
              .filter(edit -> edit.station().equals(key) && old.contains(edit.stamp().batch()))
              .forEach(edit -> dropped.add(edit.id()));
          break;
        }
      }
    }
    Set<String> touched = new HashSet<>();
    all.stream()
        .filter(edit -> dropped.contains(edit.id()))
        .forEach(edit -> touched.add(edit.stamp().batch()));
    var remaining = new LinkedHashMap<Stamp, List<Edit>>();
    for (Edit edit : all) {
      if (touched.contains(edit.stamp().batch())) {
        List<Edit> own = remaining.computeIfAbsent(edit.stamp(), absent -> new ArrayList<>());
        if (!dropped.contains(edit.id())) {
          own.add(edit);
        }
      }
    }
    return remaining;
  }

  private boolean isRedundant(StationKey key, List<Edit> entries, Set<String> batches) {
    return described
        .history(key, entries)
        .equals(described.history(key, without(entries, batches)));
  }

  private static List<Edit> without(List<Edit> entries, Set<String> batches) {
    return entries.stream().filter(edit -> !batches.contains(edit.stamp().batch())).toList();
  }
}
