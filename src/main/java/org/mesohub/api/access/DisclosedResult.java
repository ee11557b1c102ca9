package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.GaugeCell;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.HistoryColumns;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.VersionRead;

/**
 * A result without the cells that their networks withhold, and without the marks that name them.
 */
final class DisclosedResult extends ForwardingResult {
  private static final Set<Column> MARKS = Set.of(Quality.FAILED_CHECKS, Quality.ADJUSTED);

  private final Disclosures disclosures;
  private final Set<String> blank;
  private final boolean hasVersions;
  private final List<Column> all;
  private final Set<Column> kept;
  private final AnswerHeader header;
  private final Map<Disclosure, Withheld> byDisclosure = new ConcurrentHashMap<>();
  private final Withheld everything;
  private final Map<List<String>, String> gaugeCells = new ConcurrentHashMap<>();

  /** The columns that a network withholds. */
  private static final class Withheld {
    /** Bounds the remembered cells, which are seldom equal if their marks have values. */
    private static final int KNOWN_MAX = 1_000;

    final Set<Column> columns;
    private final Map<String, String> marks = new ConcurrentHashMap<>();

    Withheld(Stream<Column> columns) {
      this.columns = columns.collect(Collectors.toSet());
    }

    /**
     * A cell of marks without the words for these columns, such as {@code indoor_humidity[%]:bad}.
     */
    String without(String cell) {
      if (marks.size() > KNOWN_MAX) {
        marks.clear();
      }
      return marks.computeIfAbsent(
          cell,
          text -> {
            String rest = text;
            for (Column column : columns) {
              String label = VariableDictionary.label(column);
              if (rest.contains(label)) {
                rest = rest.replaceAll("(?:^| )" + Pattern.quote(label) + "(?::[^ ]*)?(?= |$)", "");
              }
            }
            return rest.strip();
          });
    }
  }

  /**
   * @param headed the variables whose columns stay in the header
   * @param blank the networks of which no value is returned
   * @param hasVersions whether it is the result of a {@link VersionRead}
   */
  DisclosedResult(
      AnswerStream result,
      Disclosures disclosures,
      Predicate<String> headed,
      Set<String> blank,
      boolean hasVersions) {
    super(result);
    this.hasVersions = hasVersions;
    this.disclosures = disclosures;
    this.blank = blank;
    this.all = result.header().columns();
    this.everything = new Withheld(all.stream().filter(DisclosedResult::hasValues));
    List<Column> columns =
        all.stream().filter(one -> !hasValues(one) || headed.test(one.variable())).toList();
    this.kept = Set.copyOf(columns);
    VersionRead.Context context = result.header().context();
    this.header =
        new AnswerHeader(
            result.header().commit(),
            columns,
            context == null ? null : context.with(disclosures.edits(context.edits())));
  }

  /** Partial sums are read only of variables that are shown. */
  private static boolean hasValues(Column column) {
    return !ScanHint.Sums.isSum(column)
        && !MARKS.contains(column)
        && !column.equals(GaugeRules.COLUMN)
        && !column.equals(HistoryColumns.DELETED);
  }

  private Withheld withheldBy(String network) {
    return blank.contains(network)
        ? everything
        : byDisclosure.computeIfAbsent(
            disclosures.of(network),
            disclosure ->
                new Withheld(
                    everything.columns.stream().filter(one -> !disclosure.shows(one.variable()))));
  }

  @Override
  public AnswerHeader header() {
    return header;
  }

  /** A peer's count does not name its columns, so it is omitted if any value is withheld. */
  @Override
  public long removedAtPeers() {
    boolean isWhole =
        kept.size() == all.size()
            && blank.isEmpty()
            && byDisclosure.values().stream().allMatch(one -> one.columns.isEmpty());
    return isWhole ? delegate.removedAtPeers() : 0;
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    return delegate.next(
        batch -> encode.apply(filter(hasVersions ? withoutSuperseded(batch) : batch)));
  }

  /**
   * Removes the cells that a later version from the same cluster replaces, which no merge needs. A
   * correction may have moved their values to a withheld column.
   */
  private static AnswerBatch withoutSuperseded(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    int[] origin = batch.origin();
    if (origin == null
        || IntStream.range(1, rows.rows()).noneMatch(row -> isSameKey(rows, row - 1, row))) {
      return batch;
    }
    IntFunction<String> cluster = row -> batch.origins().get(origin[row]).cluster();
    var columns = new ArrayList<ColumnVector>();
    for (ColumnVector cells : rows.columns()) {
      IntPredicate isReplaced =
          row ->
              IntStream.range(row + 1, rows.rows())
                  .takeWhile(later -> isSameKey(rows, row, later))
                  .anyMatch(later ->
                      cells.states()[later] != CellState.ABSENT
                          && cluster.apply(later).equals(cluster.apply(row)));
      columns.add(
          without(
              cells,
              where(
                  rows,
                  row ->
                      cells.isPresent(row)
                          && row + 1 < rows.rows()
                          && isSameKey(rows, row, row + 1)
                          && isReplaced.test(row))));
    }
    return batch.withRows(rows.withColumns(columns));
  }

  private static boolean isSameKey(ObservationBatch rows, int one, int other) {
    return rows.station()[one] == rows.station()[other]
        && rows.timeMicros()[one] == rows.timeMicros()[other];
  }

  private AnswerBatch filter(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    var byNetwork = new HashMap<String, Withheld>();
    List<Withheld> byStation =
        rows.stations().stream()
            .map(key -> byNetwork.computeIfAbsent(key.network(), this::withheldBy))
            .toList();
    Set<Column> affected =
        byNetwork.values().stream()
            .distinct()
            .flatMap(one -> one.columns.stream())
            .collect(Collectors.toSet());
    if (affected.isEmpty() && kept.size() == all.size() && !kept.contains(GaugeRules.COLUMN)) {
      return batch;
    }
    IntFunction<Withheld> ofRow = row -> byStation.get(rows.station()[row]);
    var columns = new ArrayList<ColumnVector>();
    for (int i = 0; i < all.size(); i++) {
      Column column = all.get(i);
      ColumnVector cells = rows.columns().get(i);
      if (MARKS.contains(column) && cells instanceof ColumnVector.Texts marks) {
        boolean[] withheld = where(rows, row -> !ofRow.apply(row).columns.isEmpty());
        columns.add(rewrite(marks, withheld, (row, text) -> ofRow.apply(row).without(text)));
      } else if (column.equals(GaugeRules.COLUMN) && cells instanceof ColumnVector.Texts rules) {
        IntFunction<String> network = row -> rows.stationAt(row).network();
        columns.add(
            rewrite(
                rules,
                where(rows, rules::isPresent),
                (row, text) -> shownRules(network.apply(row), text)));
      } else if (kept.contains(column)) {
        columns.add(
            affected.contains(column)
                ? without(cells, where(rows, row -> ofRow.apply(row).columns.contains(column)))
                : cells);
      }
    }
    return batch.withRows(rows.withColumns(columns));
  }

  /** Totals need the rules and the instrument of a gauge, but no rule of a withheld variable. */
  private String shownRules(String network, String cell) {
    return blank.contains(network)
        ? ""
        : gaugeCells.computeIfAbsent(
            List.of(network, cell),
            key ->
                GaugeCell.only(cell, target -> target.coversAny(disclosures.of(network)::shows)));
  }

  private static boolean[] where(ObservationBatch rows, IntPredicate test) {
    var passed = new boolean[rows.rows()];
    for (int row = 0; row < passed.length; row++) {
      passed[row] = test.test(row);
    }
    return passed;
  }

  private static ColumnVector without(ColumnVector cells, boolean[] withheld) {
    return cells instanceof ColumnVector.Texts texts
        ? rewrite(texts, withheld, (row, text) -> "")
        : clear(cells, withheld);
  }

  /** Clears the numbers too, since an encoder may send those of absent cells. */
  private static ColumnVector clear(ColumnVector cells, boolean[] withheld) {
    ColumnVector copy = cells.copyNumbers(withheld.length);
    for (int row = 0; row < withheld.length; row++) {
      if (withheld[row]) {
        copy.states()[row] = CellState.ABSENT;
        if (copy instanceof ColumnVector.Decimals decimals) {
          decimals.unscaled()[row] = 0;
        } else {
          ((ColumnVector.Floats) copy).values()[row] = 0;
        }
      }
    }
    return copy;
  }

  /**
   * Builds a new dictionary, which has only the texts that remain.
   *
   * @param change of the text in a withheld row, given its number; an empty result makes the cell
   *     absent
   */
  private static ColumnVector rewrite(
      ColumnVector.Texts cells, boolean[] withheld, BiFunction<Integer, String, String> change) {
    byte[] states = Arrays.copyOf(cells.states(), withheld.length);
    var codes = new int[withheld.length];
    var dictionary = new LinkedHashMap<String, Integer>();
    for (int row = 0; row < codes.length; row++) {
      String text = cells.isPresent(row) ? cells.dictionary()[cells.codes()[row]] : "";
      text = withheld[row] ? change.apply(row, text) : text;
      if (withheld[row] && text.isEmpty()) {
        states[row] = CellState.ABSENT;
      } else if (cells.isPresent(row)) {
        codes[row] = dictionary.computeIfAbsent(text, added -> dictionary.size());
      }
    }
    return new ColumnVector.Texts(
        cells.column(), codes.length, states, codes, dictionary.keySet().toArray(String[]::new));
  }
}
