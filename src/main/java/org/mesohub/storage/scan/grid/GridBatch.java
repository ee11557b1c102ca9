package org.mesohub.storage.scan.grid;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.SumGrid;
import org.mesohub.storage.scan.grid.GridSummer.Step;

/** Lays out the steps of a {@link GridSummer} as a batch. */
final class GridBatch {
  /**
   * A sum with more digits than a cell holds continues in further rows, a microsecond apart.
   *
   * @param part 0 for the row that has the counts
   * @param terms for each quantity, the cells that add up to its sum
   */
  private record Row(Step step, int part, List<List<Decimal>> terms) {}

  private GridBatch() {}

  /**
   * @param steps at least one, in key order
   */
  static AnswerBatch of(SumGrid grid, List<Step> steps) {
    List<Row> rows = rows(grid.quantities().size(), steps);
    Map<StationKey, Integer> stations = new LinkedHashMap<>();
    var station = new int[rows.size()];
    var times = new long[rows.size()];
    for (int i = 0; i < times.length; i++) {
      Row row = rows.get(i);
      station[i] = stations.computeIfAbsent(row.step.station(), added -> stations.size());
      times[i] = row.step.timeMicros() + row.part;
    }
    var vectors = new ArrayList<ColumnVector>();
    List<Column> columns = grid.columns();
    for (int quantity = 0; quantity < grid.quantities().size(); quantity++) {
      vectors.add(sums(columns.get(vectors.size()), rows, quantity));
      vectors.add(counts(columns.get(vectors.size()), rows, quantity));
    }
    var batch =
        new ObservationBatch(times.length, List.copyOf(stations.keySet()), station, times, vectors);
    return new AnswerBatch(batch, null, List.of(), null, sources(rows));
  }

  private static List<Row> rows(int quantities, List<Step> steps) {
    var rows = new ArrayList<Row>(steps.size());
    for (Step step : steps) {
      var terms = new ArrayList<List<Decimal>>(quantities);
      int parts = 1;
      for (int quantity = 0; quantity < quantities; quantity++) {
        terms.add(step.sums().terms(quantity));
        parts = Math.max(parts, terms.get(quantity).size());
      }
      for (int part = 0; part < parts; part++) {
        rows.add(new Row(step, part, terms));
      }
    }
    return rows;
  }

  private static ColumnVector sums(Column column, List<Row> rows, int quantity) {
    var states = new byte[rows.size()];
    var digits = new long[rows.size()];
    for (int i = 0; i < states.length; i++) {
      Row row = rows.get(i);
      List<Decimal> terms = row.terms.get(quantity);
      if (row.part < terms.size()) {
        states[i] = (byte) terms.get(row.part).scale();
        digits[i] = terms.get(row.part).unscaled();
      } else {
        states[i] = CellState.MISSING;
      }
    }
    return new ColumnVector.Decimals(column, states.length, states, digits);
  }

  private static ColumnVector counts(Column column, List<Row> rows, int quantity) {
    var counts = new long[rows.size()];
    for (int i = 0; i < counts.length; i++) {
      counts[i] = rows.get(i).part == 0 ? rows.get(i).step.sums().count(quantity) : 0;
    }
    return new ColumnVector.Decimals(column, counts.length, new byte[counts.length], counts);
  }

  /**
   * The rows of one day and network share their sources: clusters drop no smaller unit, and a set
   * for each row could take more bytes than the single rows.
   */
  private static RowSources sources(List<Row> rows) {
    var sets = new ArrayList<List<Source>>();
    var index = new int[rows.size()];
    Set<List<Source>> found = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < index.length; i++) {
      Step step = rows.get(i).step;
      found.addAll(step.sources());
      index[i] = sets.size();
      if (i + 1 == index.length || !isSameDayAndNetwork(step, rows.get(i + 1).step)) {
        sets.add(union(found));
        found = Collections.newSetFromMap(new IdentityHashMap<>());
      }
    }
    return new RowSources(sets, sets.size() == 1 ? null : index);
  }

  private static boolean isSameDayAndNetwork(Step one, Step other) {
    return Day.epochDayOf(one.timeMicros()) == Day.epochDayOf(other.timeMicros())
        && one.station().network().equals(other.station().network());
  }

  /** One source more than a response lists, and beyond that only those with another licence. */
  private static List<Source> union(Set<List<Source>> sets) {
    var all = new TreeSet<Source>();
    sets.forEach(all::addAll);
    var union = new ArrayList<Source>();
    var licences = new HashSet<List<String>>();
    for (Source source : all) {
      boolean newLicence = licences.add(List.of(source.cluster(), source.licence()));
      if (newLicence || union.size() <= AnswerSources.TOLD_MAX) {
        union.add(source);
      }
    }
    return union;
  }
}
