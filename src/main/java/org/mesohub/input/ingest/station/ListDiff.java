package org.mesohub.input.ingest.station;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.HistoryBuilder;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Stamp;
import org.mesohub.query.local.DescribedStations;
import org.mesohub.storage.catalog.Edits;
import org.mesohub.storage.scan.InvalidQueryException;

/** Compares a station list with the stored histories. */
public final class ListDiff {
  /** Number of edits beyond two per station above which superseded lines are dropped. */
  public static final int SURPLUS_MAX = 100_000;

  /**
   * Limits of the lists' bytes in the catalogue and of their pages; above either, superseded lines
   * are dropped.
   */
  private static final int LIST_BYTES_MAX = 2 << 20;

  private static final int PAGES_MAX = 512;

  /** Most batches shortened per commit, so that their remainders fit in one log entry. */
  static final int SHORTENED_MAX = 32;

  private static final int NAMED_MAX = 5;

  /** Limits {@link HistoryBuilder#visits} and {@link HistoryBuilder#details} of a station. */
  private static final int OVERLAPS_MAX = 2_000_000;

  private final DescribedStations described;
  private final List<Edit> edits = new ArrayList<>();
  private final List<StationKey> named = new ArrayList<>();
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
    RecordHistory before = described.history(key, known);
    var history = new HistoryBuilder(before);
    Set<String> swapped = history.swappedVariables();
    Set<Map.Entry<TimeRange, Change>> beforeCommand = beforeLastCommand(known);
    RecordHistory ownBefore = described.ownHistory(key);
    HistoryBuilder own = ownBefore == null ? null : new HistoryBuilder(ownBefore);
    boolean isDated = lines.stream().anyMatch(ListDiff::isDated);
    long count = 0;
    long first = 0;
    long changing = 0;
    for (Edit line : lines) {
      boolean changes = false;
      // A repeated dated line must not undo a command, nor an undated one a swap of sensors.
      boolean wouldUndo =
          isDated(line)
              ? beforeCommand.contains(Map.entry(line.period(), line.change()))
              : line.change() instanceof Change.Sensor sensor
                  && swapped.contains(sensor.variable());
      if (!wouldUndo) {
        edits.add(line);
        changes = history.add(line);
        changes |= own != null && own.add(line);
        requireWithinLimit(key, history.visits());
      }
      if (line.change() instanceof Change.Describe) {
        if (isNew && (isDated || count == 0)) {
          first++;
        } else if (changes) {
          changing++;
        }
        count++;
      }
    }
    requireWithinLimit(key, history.details());
    RecordHistory after = history.build();
    if (isNew) {
      newStations++;
    } else {
      boolean changed = !after.equals(before) || (own != null && !own.build().equals(ownBefore));
      changing = changed ? Math.min(count, Math.max(1, changing)) : 0;
    }
    stored += first;
    corrected += changing;
    unchanged += count - first - changing;
    named.add(key);
    if (after.periods().size() > 1 && isOverruled(lines, after)) {
      overruled.add(key);
    }
  }

  private static boolean isDated(Edit line) {
    return !line.period().equals(TimeRange.ALL);
  }

  static void requireWithinLimit(StationKey key, long overlaps) {
    if (overlaps > OVERLAPS_MAX) {
      throw InvalidQueryException.tooLarge(
          "the records of %s would overlap in more than %,d ways, which is the limit; nothing was stored: give its lines periods with the columns 'from' and 'to', or put the positions of a moving station with its observations"
              .formatted(key, OVERLAPS_MAX));
    }
  }

  /** The entries in force after which a command has changed the station. */
  private static Set<Map.Entry<TimeRange, Change>> beforeLastCommand(List<Edit> known) {
    var found = new HashSet<Map.Entry<TimeRange, Change>>();
    boolean edited = false;
    for (int i = known.size() - 1;
        i >= 0 && !(known.get(i).change() instanceof Change.Remove);
        i--) {
      Edit edit = known.get(i);
      if (edited) {
        found.add(Map.entry(edit.period(), edit.change()));
      }
      edited |= !edit.stamp().isOfList();
    }
    return found;
  }

  /** Whether an undated line says something that holds in no period. */
  private static boolean isOverruled(List<Edit> lines, RecordHistory history) {
    return lines.stream()
        .filter(line -> !isDated(line))
        .map(Edit::change)
        .distinct()
        .limit(OVERLAPS_MAX / history.periods().size())
        .anyMatch(change -> history.periods().stream().noneMatch(period -> holds(change, period)));
  }

  private static boolean holds(Change change, Period period) {
    if (change instanceof Change.Describe describe && describe.keepsHistory()) {
      return period.description().updatedBy(describe.values()).equals(period.description());
    }
    return !(change instanceof Change.Sensor sensor) || period.sensors().contains(sensor);
  }

  /**
   * Returns the edits to store. They include unchanged lines, which thus survive the revert of an
   * earlier list.
   */
  public List<Edit> edits() {
    return edits;
  }

  /** Returns the number of described stations once the list is stored. */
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

  public List<Notice> warnings() {
    return overruled.isEmpty()
        ? List.of()
        : List.of(
            PutCode.LIST_DIFFERS_FROM_RECORDS.of(
                overruled.stream().limit(NAMED_MAX).map(Object::toString).collect(joining(", ")),
                overruled.size() > NAMED_MAX
                    ? " and " + (overruled.size() - NAMED_MAX) + " more"
                    : ""));
  }

  /** The argument of {@link #shortened} for a catalogue. */
  public static int surplusMax(Edits stored) {
    return stored.listBytes() > LIST_BYTES_MAX || stored.pages().size() > PAGES_MAX
        ? -1
        : SURPLUS_MAX;
  }

  /**
   * Bounds the edits of lists that are put repeatedly. Returns the remaining edits of the oldest
   * batches that have {@link SupersededLines} of this list's stations, or of any station if it is
   * empty.
   *
   * @param surplusMax edits tolerated beyond the retained lines of every station before any are
   *     dropped; negative for no such allowance
   */
  public Map<Stamp, List<Edit>> shortened(int surplusMax) {
    List<Edit> all = described.ledger().all();
    long retained = (long) SupersededLines.LISTS_RETAINED * described.keys().size();
    if (surplusMax >= 0 && all.size() <= retained + surplusMax) {
      return Map.of();
    }
    Collection<StationKey> stations = named.isEmpty() ? described.keys() : named;
    Set<Edit> dropped = SupersededLines.of(described, stations, any -> true);
    List<String> touched =
        all.stream()
            .filter(dropped::contains)
            .map(edit -> edit.stamp().batch())
            .distinct()
            .toList();
    Set<String> oldest = Set.copyOf(touched.subList(0, Math.min(SHORTENED_MAX, touched.size())));
    if (oldest.size() < touched.size()) {
      dropped = SupersededLines.of(described, stations, oldest::contains);
    }
    var remaining = new LinkedHashMap<Stamp, List<Edit>>();
    for (Edit edit : all) {
      if (oldest.contains(edit.stamp().batch())) {
        List<Edit> own = remaining.computeIfAbsent(edit.stamp(), absent -> new ArrayList<>());
        if (!dropped.contains(edit)) {
          own.add(edit);
        }
      }
    }
    return remaining;
  }
}
