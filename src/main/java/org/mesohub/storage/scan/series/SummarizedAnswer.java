package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.series.SummaryKeeper.Span;
import org.mesohub.storage.scan.tile.SummaryFile;

/**
 * An answer that gives a {@link DaySummaries.Reader} the summaries of the days that have valid
 * ones, and returns only the other rows. Together they are in time order for each station.
 */
public final class SummarizedAnswer implements Answer {
  /** More stations are found by a scan of all, and are worth a build. */
  private static final int NAMED_MAX = 256;

  private record OpenSet(SummarySet set, SummaryFile file) {}

  private final SummaryKeeper keeper;
  private final CatalogueState at;
  private final Query query;
  private final Answer whole;
  private final Function<Selection, Answer> reads;
  private final IntConsumer summarizedDays;

  /** Each may begin a {@link #part}. */
  private final Deque<Runnable> steps = new ArrayDeque<>();

  /** By station, the time from which the rows of the current part are returned. */
  private ToLongFunction<StationKey> rowsFrom = station -> Long.MIN_VALUE;

  /** The stations whose latest days came from blocks, so that their next rows need a margin. */
  private Set<StationKey> skipped = Set.of();

  /** The end of the rows that all other stations have had. */
  private long delivered = Long.MIN_VALUE;

  private boolean isDivided;
  private volatile @Nullable Answer part;
  private volatile boolean closed;

  /**
   * @param whole the answer to the query
   * @param reads starts the answer for some of its rows
   */
  public SummarizedAnswer(
      SummaryKeeper keeper,
      CatalogueState at,
      Query query,
      Answer whole,
      Function<Selection, Answer> reads,
      IntConsumer summarizedDays) {
    this.keeper = keeper;
    this.at = at;
    this.query = query;
    this.whole = whole;
    this.reads = reads;
    this.summarizedDays = summarizedDays;
  }

  @Override
  public void offerSummaries(DaySummaries.Reader reader) {
    TimeRange range = query.selection().range();
    TimeRange days = reader.replaceable().intersect(range);
    List<DaySummaries.Recipe> recipes = days.isEmpty() ? List.of() : reader.recipes(query);
    // A move changes coordinates without changing any stamp.
    if (recipes.isEmpty() || QueryEdits.heedsMoves(query)) {
      return;
    }

    int named = query.selection().stations().size();
    if (named == 0 || named > NAMED_MAX) {
      keeper.request(at, recipes, days);
    }
    long time = range.fromMicros();
    for (Span stored : keeper.spans(at, recipes, days)) {
      Span span = extended(stored, range);
      addRows(new TimeRange(time, span.days().fromMicros()), reader);
      steps.add(() -> summarize(span, reader));
      time = span.days().toMicros();
      isDivided = true;
    }
    if (isDivided) {
      addRows(new TimeRange(time, range.toMicros()), reader);
      whole.close();
    }
  }

  /**
   * Extends a span to each end of a range that has no further rows. Its blocks also have the local
   * days that reach out of its first and last UTC day.
   */
  private Span extended(Span span, TimeRange range) {
    long from = span.days().fromMicros();
    long to = span.days().toMicros();
    boolean isFirst =
        span.sets().stream().allMatch(set -> set.period().fromMicros() == from)
            && !hasRows(new TimeRange(range.fromMicros(), from));
    boolean isLast =
        span.sets().stream().allMatch(set -> set.period().toMicros() == to)
            && !hasRows(new TimeRange(to, range.toMicros()));
    var days = new TimeRange(isFirst ? range.fromMicros() : from, isLast ? range.toMicros() : to);
    return new Span(days, span.sets(), span.edits());
  }

  private boolean hasRows(TimeRange range) {
    return !range.isEmpty() && !at.daysBetween(range.firstDay(), range.lastDay()).isEmpty();
  }

  private void addRows(TimeRange days, DaySummaries.Reader reader) {
    if (!days.isEmpty()) {
      steps.add(() -> read(reader.rowsFor(days), Set.of(), null));
    }
  }

  /**
   * Begins the part with the rows that the stations have not had, and with their margin after
   * blocks.
   *
   * @param stored the stations that need no rows
   * @param others all that need rows; null if they are not known
   */
  private void read(TimeRange needed, Set<StationKey> stored, @Nullable Set<StationKey> others) {
    Set<StationKey> resumed = skipped;
    long continued = delivered;
    boolean resumes = others == null ? !resumed.isEmpty() : !Collections.disjoint(others, resumed);
    long from = resumes ? needed.fromMicros() : Math.max(needed.fromMicros(), continued);
    TimeRange range = new TimeRange(from, needed.toMicros()).intersect(query.selection().range());
    skipped = stored;
    delivered = needed.toMicros();
    rowsFrom =
        station ->
            stored.contains(station) || (others != null && !others.contains(station))
                ? Long.MAX_VALUE
                : resumed.contains(station) ? Long.MIN_VALUE : continued;
    if (!hasRows(range) || (others != null && others.isEmpty())) {
      return;
    }
    Selection rows = query.selection().withRange(range);
    if (others != null && others.size() <= NAMED_MAX) {
      rows =
          rows.withStations(
              others.stream()
                  .map(one -> new StationSelector(one.network(), one.station()))
                  .toList());
    }
    part = reads.apply(rows);
  }

  private void summarize(Span span, DaySummaries.Reader reader) {
    var stored = new HashSet<StationKey>();
    var declined = new HashSet<StationKey>();
    boolean isListed;
    try {
      List<OpenSet> files = open(span);
      isListed = !files.isEmpty();
      Selection named = query.selection().withAllIds(at.edits().ledger().renames());
      KeyScope scope = KeyScope.of(named);
      for (int page : isListed ? pages(files.get(0).file, named) : new int[0]) {
        checkOpen();
        for (StationKey station : files.get(0).file.stations(page)) {
          if (scope.has(station)) {
            (skip(station, span, files, reader) ? stored : declined).add(station);
          }
        }
      }
    } catch (IOException discarded) {
      isListed = false;
    }
    TimeRange summarized = span.days().intersect(span.sets().get(0).period());
    summarizedDays.accept(stored.isEmpty() ? 0 : TilePeriod.days(summarized));
    read(reader.rowsFor(span.days()), stored, isListed ? declined : null);
  }

  /** Those that have columns; each lists every station with rows. None if rows must be read. */
  private List<OpenSet> open(Span span) throws IOException {
    var files = new ArrayList<OpenSet>();
    for (SummarySet set : span.sets()) {
      keeper.store().size(set.files().manifestFile()); // a use protects it from eviction
      var file = new SummaryFile(keeper.store(), set.files().keyFile());
      if (file.head().isRefused()) {
        return List.of();
      }
      if (file.pages() > 0) {
        files.add(new OpenSet(set, file));
      }
    }
    return files;
  }

  private static int[] pages(SummaryFile file, Selection selection) {
    IntStream pages =
        selection.stations().isEmpty()
            ? IntStream.range(0, file.pages())
            : selection.stations().stream().mapToInt(one -> file.pageOf(one.station()));
    return pages.distinct().sorted().toArray();
  }

  /** Returns false if the station's rows are needed. */
  private boolean skip(
      StationKey station, Span span, List<OpenSet> files, DaySummaries.Reader reader)
      throws IOException {
    var sources = new ArrayList<DayBlock>();
    var blocks = new ArrayList<Map<String, DayBlock>>();
    for (OpenSet open : files) {
      SummaryFile.Entry entry = open.file.entry(station);
      if (entry == null
          || entry.blocks().isEmpty()
          || !open.set.holds(station, entry, span.edits())) {
        return false;
      }
      sources.add(entry.sources());
      blocks.add(entry.blocks());
    }
    List<Source> credited = SourceDays.credited(sources, span.days());
    if (credited == null) {
      return false;
    }
    if (reader.skip(station, span.days(), blocks)) {
      sources().add(station.network(), credited);
      return true;
    }
    // The station may have got another zone, or other held values.
    String records = keeper.records(at);
    span.sets().stream()
        .filter(set -> reader.isOutdated() || !set.head().records().equals(records))
        .forEach(set -> keeper.request(set.head().recipe(), set.period()));
    return false;
  }

  @Override
  public @Nullable AnswerBatch next() {
    while (isDivided) {
      checkOpen();
      Answer rows = part;
      AnswerBatch batch = rows == null ? null : rows.next();
      if (batch == null) {
        endPart();
        if (steps.isEmpty()) {
          return null;
        }
        steps.remove().run();
      } else if ((batch = needed(batch)) != null) {
        sources().add(batch);
        return withAllColumns(batch);
      }
    }
    return whole.next();
  }

  private @Nullable AnswerBatch needed(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    long[] from = rows.stations().stream().mapToLong(rowsFrom).toArray();
    long[] times = rows.timeMicros();
    var isNeeded = new boolean[rows.rows()];
    for (int row = 0, end; row < isNeeded.length; row = end) {
      end = RunBounds.end(rows.station(), row, isNeeded.length);
      long first = from[rows.station()[row]];
      int start = first == Long.MIN_VALUE ? row : RunBounds.after(times, row, end, first - 1);
      Arrays.fill(isNeeded, start, end, true);
    }
    int[] picks = SelectionVector.of(isNeeded, isNeeded.length);
    if (picks == null || picks.length == isNeeded.length) {
      return batch;
    }
    return picks.length == 0 ? null : batch.gather(picks);
  }

  /** A part lacks the columns that have no cell in it. */
  private AnswerBatch withAllColumns(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    var cells = new ArrayList<ColumnVector>();
    for (Column column : header().columns()) {
      int own = rows.indexOf(column).orElse(-1);
      cells.add(own < 0 ? EmptyVectors.absent(column, rows.rows()) : rows.columns().get(own));
    }
    return new AnswerBatch(
        rows.withColumns(cells), batch.flags(), List.of(), null, batch.sources());
  }

  private void checkOpen() {
    if (closed) {
      endPart();
      throw new CancellationException("the response was closed");
    }
  }

  private void endPart() {
    Answer rows = part;
    part = null;
    if (rows != null) {
      rows.close();
    }
  }

  @Override
  public AnswerHeader header() {
    return whole.header();
  }

  @Override
  public AnswerSources sources() {
    return whole.sources();
  }

  @Override
  public void close() {
    closed = true;
    whole.close();
    Answer rows = part;
    if (rows != null) {
      rows.close();
    }
  }
}
