package org.mesohub.input.ingest.commit;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.input.ingest.buffer.Fingerprint;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.rules.EditNames;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Shift;
import org.mesohub.observation.station.Shifts;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.PutCounts;
import org.mesohub.storage.segment.RowHistory;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Finds the rows of a commit that still have the wrong clock which a {@link Shift} has corrected.
 * The times alone cannot tell, since a correction by hand has the right clock. So the rows of a put
 * in the shift's period are judged together: they have the wrong clock if more of them are stored
 * at their shifted times than at their own. Blocks.
 */
final class FormerTimes {
  /** Bounds the histories that are held at once. */
  private static final int ROWS_MAX = 4_096;

  /** What one put has shown of its clock in the period of one shift. */
  private static final class Evidence {
    final int put;
    final Shift shift;
    long atShiftedTimes;
    long atOwnTimes;
    boolean isOfSameSource;

    /** Up to two different contents of rows that are stored only at their shifted times. */
    final Set<List<Double>> contents = new HashSet<>();

    long repeated;
    long setAside;
    long undecided;
    long overwriting;

    Evidence(int put, Shift shift) {
      this.put = put;
      this.shift = shift;
    }

    /** Another source may give a run of equal values, such as no rain, by chance. */
    boolean hasWrongClock() {
      return atShiftedTimes > atOwnTimes && (isOfSameSource || contents.size() > 1);
    }
  }

  private final StoredVersions store;
  private final Shifts shifts;
  private final Map<List<Object>, Evidence> evidence = new LinkedHashMap<>();

  FormerTimes(StoredVersions store) {
    this.store = store;
    this.shifts = store.at().edits().shifts();
  }

  /**
   * Returns the rows with a wrong clock. Those that are new go to a sink, with their shifted times
   * if they lie in the period of a shift.
   */
  BitSet take(ComparedRows compared, Consumer<VersionBatch> news) {
    var taken = new BitSet();
    VersionBatch changed = compared.diff().changed();
    if (changed == null || shifts.isEmpty()) {
      return taken;
    }
    ObservationBatch rows = compared.rows().rows();
    var concerned =
        new TreeMap<Shift, IntStream.Builder>(Comparator.comparing(Shift::edit, Edit.ORDER));
    for (int row = 0; row < changed.rows().rows(); row++) {
      at(changed.rows(), row).forEach(shift -> concerned.putIfAbsent(shift, IntStream.builder()));
    }
    for (int row = 0; !concerned.isEmpty() && row < rows.rows(); row++) {
      for (Shift shift : at(rows, row)) {
        concerned.getOrDefault(shift, IntStream.builder()).add(row);
      }
    }
    concerned.forEach((shift, within) ->
        new Period(shift, compared, within.build().filter(row -> !taken.get(row)).toArray())
            .judge(taken, news));
    takeOverwriting(compared, taken, news);
    return taken;
  }

  /**
   * Takes the new rows of a source whose times a shift has given to its earlier ones, as when its
   * clock is still behind.
   */
  private void takeOverwriting(ComparedRows compared, BitSet taken, Consumer<VersionBatch> news) {
    VersionBatch rows = compared.rows();
    ObservationBatch changed = Objects.requireNonNull(compared.diff().changed()).rows();
    Set<RowKey> keys = new HashSet<>();
    for (int row = 0; row < changed.rows(); row++) {
      if (!shifts.into(changed.stationAt(row), changed.timeMicros()[row]).isEmpty()) {
        keys.add(RowKey.of(changed, row));
      }
    }
    int[] suspects =
        IntStream.range(0, keys.isEmpty() ? 0 : compared.putOf().length)
            .filter(row -> !taken.get(row) && keys.contains(RowKey.of(rows.rows(), row)))
            .toArray();
    IntStream.Builder found = IntStream.builder();
    for (int from = 0; from < suspects.length; from += ROWS_MAX) {
      int[] some = Arrays.copyOfRange(suspects, from, Math.min(from + ROWS_MAX, suspects.length));
      Map<RowKey, RowHistory> histories =
          new RowHistories(store)
              .of(
                  Arrays.stream(some)
                      .mapToObj(row -> RowKey.of(rows.rows(), row))
                      .distinct()
                      .toList());
      for (int row : some) {
        RowKey key = RowKey.of(rows.rows(), row);
        RowHistory here = Objects.requireNonNull(histories.get(key));
        for (Shift shift : shifts.into(key.station(), key.timeMicros())) {
          long commit = shift.edit().stamp().commit();
          if (!taken.get(row)
              && here.hasOnlyMoved(commit, rows.originAt(row), Fingerprint::fileName)
              && !here.has(rows, row)) {
            taken.set(row);
            found.add(row);
            evidenceOf(compared.putOf()[row], shift).overwriting++;
          }
        }
      }
    }
    int[] picks = found.build().toArray();
    news.accept(Batches.gather(rows, picks, picks.length));
  }

  private Evidence evidenceOf(int put, Shift shift) {
    return evidence.computeIfAbsent(
        List.of(put, shift.edit().id()), absent -> new Evidence(put, shift));
  }

  private List<Shift> at(ObservationBatch rows, int row) {
    return shifts.at(rows.stationAt(row), rows.timeMicros()[row]);
  }

  /** Some rows in the period of one shift. */
  private final class Period {
    private final Shift shift;
    private final VersionBatch rows;
    private final int[] putOf;
    private final int[] positions;

    /** The rows that are stored at their shifted times, and at their own. */
    private final BitSet moved = new BitSet();

    private final BitSet inPlace = new BitSet();

    /** The rows that were stored at their own times, whatever has become of their values since. */
    private final BitSet known = new BitSet();

    Period(Shift shift, ComparedRows compared, int[] positions) {
      this.shift = shift;
      this.positions = positions;
      this.rows = Batches.gather(compared.rows(), positions, positions.length);
      this.putOf = Arrays.stream(positions).map(row -> compared.putOf()[row]).toArray();
    }

    private RowKey own(int row) {
      return RowKey.of(rows.rows(), row);
    }

    private RowKey shifted(int row) {
      RowKey key = own(row);
      long since = shift.edit().stamp().timeMicros();
      return new RowKey(
          key.station(), shifts.moved(key.station(), key.timeMicros(), since).timeMicros());
    }

    void judge(BitSet taken, Consumer<VersionBatch> news) {
      for (int from = 0; from < positions.length; from += ROWS_MAX) {
        compare(from, Math.min(from + ROWS_MAX, positions.length));
      }
      Set<RowKey> knownKeys = known.stream().mapToObj(this::own).collect(Collectors.toSet());
      IntStream.Builder others = IntStream.builder();
      for (int row = 0; row < positions.length; row++) {
        Evidence put = evidenceOf(putOf[row], shift);
        if (!put.hasWrongClock()) {
          put.undecided += inPlace.get(row) ? 0 : 1;
        } else if (known.get(row)) {
          taken.set(positions[row]);
          put.repeated++;
        } else if (!inPlace.get(row) && !knownKeys.contains(own(row))) {
          // A time that the file has twice was repeated by the clock after it was put back.
          taken.set(positions[row]);
          put.setAside++;
          others.add(row);
        }
      }
      int[] picks = others.build().toArray();
      VersionBatch some = Batches.gather(rows, picks, picks.length);
      news.accept(
          new VersionBatch(
              Batches.withTimes(some.rows(), row -> shifted(picks[row]).timeMicros()),
              some.origins(),
              some.origin()));
    }

    private void compare(int from, int to) {
      Set<RowKey> keys = new HashSet<>();
      for (int row = from; row < to; row++) {
        keys.add(own(row));
        keys.add(shifted(row));
      }
      Map<RowKey, RowHistory> histories = new RowHistories(store).of(keys);
      for (int row = from; row < to; row++) {
        Evidence put = evidenceOf(putOf[row], shift);
        RowHistory there = Objects.requireNonNull(histories.get(shifted(row)));
        moved.set(row, there.has(rows, row));
        RowHistory here = Objects.requireNonNull(histories.get(own(row)));
        inPlace.set(row, here.has(rows, row));
        known.set(row, moved.get(row) || here.had(rows, row));
        put.atShiftedTimes += moved.get(row) ? 1 : 0;
        put.atOwnTimes += inPlace.get(row) ? 1 : 0;
        if (moved.get(row) && !inPlace.get(row)) {
          put.isOfSameSource |= there.hasSource(rows.originAt(row), Fingerprint::fileName);
          if (put.contents.size() < 2) {
            put.contents.add(numbers(row));
          }
        }
      }
    }

    private List<Double> numbers(int row) {
      return rows.rows().columns().stream()
          .filter(cells -> cells.isPresent(row) && cells.column().kind() != ValueKind.TEXT)
          .map(cells -> cells.doubleAt(row))
          .toList();
    }
  }

  /** Counts the repeated rows as unchanged, and adds the notices. */
  void report(PutTally[] tallies) {
    for (Evidence one : evidence.values()) {
      PutTally tally = tallies[one.put].plus(new PutCounts(0, one.repeated, 0), 0);
      Argument id = EditNames.byId(one.shift.edit());
      String amount = one.shift.amount();
      if (one.repeated > 0) {
        tally = tally.with(PutCode.FORMER_TIMES_REPEATED.of(rows(one.repeated), amount, id));
      }
      if (one.setAside > 0) {
        tally = tally.with(PutCode.FORMER_TIMES_SET_ASIDE.of(rows(one.setAside), id, amount));
      }
      if (one.overwriting > 0) {
        tally = tally.with(PutCode.MOVED_ROWS_KEPT.of(rows(one.overwriting), id, amount));
      } else if (one.undecided > 0 && one.atOwnTimes == 0) {
        tally = tally.with(PutCode.ROWS_IN_SHIFTED_PERIOD.of(rows(one.undecided), id, amount));
      }
      tallies[one.put] = tally;
    }
  }

  private static String rows(long count) {
    return Wording.count(count, "row");
  }
}
