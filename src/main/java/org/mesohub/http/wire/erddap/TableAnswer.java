package org.mesohub.http.wire.erddap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.table.Credit;
import org.mesohub.http.wire.table.HeldMeans;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.SpillSpace;
import org.mesohub.http.wire.table.SpillingFunction;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Unadjustable;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.derived.HeldValues;

/**
 * Makes the body of an answer out of rows: those that match, through the functions, written. Used
 * by one thread at a time.
 */
public final class TableAnswer {

  private final TableWriter writer;
  private final Matching matching;
  private final Deque<SpillingFunction> functions = new ArrayDeque<>();
  private final TableCredits credits;

  private final Set<String> names;
  private final boolean hasFunctions;
  private final @Nullable Namesakes namesakes;
  private final @Nullable HeldMeans means;

  /** Empty once the input has ended. */
  private final List<RainSum> rainSums;

  /** Whether the result has {@link HeldValues#COLUMN}. */
  private boolean hasHeld;

  /** Position of {@link Quality#ADJUSTED} in the result; -1 without it. */
  private int marks = -1;

  /** The columns that it has listed. */
  private final Set<String> adjusted = new TreeSet<>();

  private final Unadjustable unadjustable = new Unadjustable();

  private long written;

  /**
   * @param space where functions spill; null for nowhere
   * @param cellsMax the most memory that the response can get
   */
  public TableAnswer(
      TableRequest request, TableWriter writer, @Nullable SpillSpace space, long cellsMax) {
    this.writer = writer;
    this.names = request.names();
    this.hasFunctions = !request.calls().stream().allMatch(call -> call.name().equals("orderBy"));

    this.matching = new Matching(request);
    this.namesakes = Namesakes.of(request, writer);
    this.rainSums = new ArrayList<>(RainSum.of(request));
    this.means =
        request.startsWithMean()
            ? new HeldMeans(
                request.columns(),
                request.calls().get(0).arguments(),
                new Restriction(request).selection().range())
            : null;
    int count = request.functionsLeft().size();
    // At most two functions hold rows at a time. One more part is for merging and for the writer.
    long cellsEach = cellsMax / (Math.min(count, 2) + 1);
    for (int i = request.calls().size() - count; i < request.calls().size(); i++) {
      int call = i;
      functions.add(new SpillingFunction(() -> request.functions().get(call), space, cellsEach));
    }
    this.credits = new TableCredits(request, functions.size(), writer);
  }

  /**
   * The answer begins.
   *
   * @param columns of its header
   */
  public void begin(List<Column> columns) {
    matching.begin(columns);
    rainSums.forEach(sum -> sum.begin(columns));
    hasHeld = columns.contains(HeldValues.COLUMN);
    marks = columns.indexOf(Quality.ADJUSTED);
  }

  /**
   * How many rows of a batch to take at once, so that what is made of them stays small. Callable
   * from any thread.
   */
  public int pieceRows(ObservationBatch batch) {
    return matching.pieceRows(batch, writer);
  }

  /** Takes rows, and writes them unless functions hold them back. */
  public void rows(ObservationBatch batch, ByteBuilder out) {
    add(batch, List.of(), out);
  }

  /** The same, and keeps track of their {@link #sources}. */
  public void add(AnswerBatch batch, ByteBuilder out) {
    if (marks >= 0) {
      for (String cell : ((ColumnVector.Texts) batch.rows().columns().get(marks)).dictionary()) {
        Stream.of(matching.named(cell).split(" ", -1))
            .map(entry ->
                entry.endsWith(":" + ValueMark.ESTIMATED) ? ValueMark.labelOf(entry) : entry)
            .filter(names::contains)
            .forEach(adjusted::add);
      }
    }
    unadjustable.add(batch.rows(), 0, batch.rows().rows(), TimeRange.ALL);

    add(batch.rows(), credits.of(batch), out);
  }

  private void add(ObservationBatch batch, List<Set<Credit>> ofRows, ByteBuilder out) {
    Matching.Matched matched = matching.match(batch, null, ofRows);
    if (namesakes != null) {
      namesakes.check(batch, matched);
    }
    rainSums.forEach(sum -> sum.add(batch, matched));
    if (means != null && hasHeld) {
      means.add(batch, matched.rows(), matched.source(), rows -> add(rows, out));
    } else {
      add(matched.rows(), out);
    }
  }

  /** Sentences that name the stations whose values are unknown. */
  public List<Notice> notices() {
    return unadjustable.notices();
  }

  private void add(Rows matched, ByteBuilder out) {
    Rows rows = credits.after(functions.size() + 1, matched);
    if (rows.count() == 0) {
      return;
    }
    if (functions.isEmpty()) {
      write(rows, out);
    } else {
      functions.element().add(rows);
    }
  }

  private void write(Rows some, ByteBuilder out) {
    Rows rows = credits.after(0, writer.fitting(some));
    if (rows.count() == 0) {
      return;
    }
    if (written == 0) {
      writer.head(out);
    }
    written += rows.count();
    writer.rows(rows, out);
  }

  /**
   * To be called when all rows have been taken, until it says that this was the end.
   *
   * @param notes as {@link TableWriter#tail} takes them
   * @return whether the body is complete; then {@link #isEmpty} tells whether there is one
   */
  public boolean finish(ByteBuilder out, Map<String, String> notes) {
    return finishWith(out, () -> notes);
  }

  /** As {@link #finish}, with notes that are made once the {@link #sources} are complete. */
  public boolean finishWith(ByteBuilder out, Supplier<Map<String, String>> notes) {
    rainSums.forEach(RainSum::check);
    rainSums.clear();
    if (means != null) {
      means.finish(rows -> add(rows, out));
    }
    if (!functions.isEmpty()) {
      drain(out);
    }
    if (!functions.isEmpty()) {
      return false;
    }
    if (written > 0) {
      var all = new LinkedHashMap<>(notes.get());
      if (!adjusted.isEmpty()) {
        all.put("mesohub_adjusted", String.join(" ", adjusted));
      }
      writer.tail(out, all);
    }
    return true;
  }

  /** Moves a piece of the first function's result to the next function, or to the writer. */
  private void drain(ByteBuilder out) {
    SpillingFunction first = functions.remove();
    add(first.next(), out);
    if (!first.isDone()) {
      functions.addFirst(first);
    }
  }

  /** Frees memory by spilling, where that is possible. */
  public void shrink() {
    functions.forEach(SpillingFunction::shrink);
  }

  /**
   * The sources of the rows written.
   *
   * @param read those of all rows that were read
   */
  public AnswerSources sources(AnswerSources read) {
    return credits.result(read);
  }

  /** Stops work on rows that is under way, as nobody waits for it; callable from any thread. */
  public void cancel() {
    matching.cancel();
  }

  /** How much is held, as {@link RowFunction#cells}. */
  public long cells() {
    return writer.cells()
        + (means == null ? 0 : means.cells())
        + rainSums.stream().mapToLong(RainSum::cells).sum()
        + functions.stream().mapToLong(SpillingFunction::cells).sum();
  }

  /** Whether it has a function other than a plain sort. */
  public boolean hasFunctions() {
    return hasFunctions;
  }

  /** Whether no row was written. */
  public boolean isEmpty() {
    return written == 0;
  }
}
